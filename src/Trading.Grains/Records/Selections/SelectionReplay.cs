using Trading.Grains.Draws;
using Trading.Grains.Selections;
using Trading.Grains.Shell;
using static Trading.Grains.Selections.SelectionCommand;

namespace Trading.Grains.Records;

/// <summary>Replays a selection's commands, including automatic ones.</summary>
internal sealed class SelectionReplay(SelectionArchive record)
    : CommandReplay<Selection, SelectionEvent>(record, record.Acts, SelectionRules.Initial(record.Id))
{
    protected override Selection Evolve(Selection state, SelectionEvent @event) => Selection.Evolve(state, @event);

    protected override Selection StateBefore(Selection state, SelectionEvent first, int at) => state with { Law = LawAt(at, state.NotedLaw) };

    protected override Decision<SelectionEvent>? Decide(Selection before, SelectionEvent first, int at) =>
        ReconstructCommand(before, first) is { } command
            ? SelectionRules.Decide(
                before,
                new CommandEnvelope<SelectionCommand>(
                    ReplayCommandId, first.By, first.At, command) { Law = before.Law })
            : null;

    protected override Step HandleWithheld(Selection state, ArchivedEventHeader line) => new(state, 1, ArchiveAssert.StandsWhereItCannot);

    /// <summary>
    /// Reconstructs the command from its first event; returns null if no command begins with this event.
    /// </summary>
    private static SelectionCommand? ReconstructCommand(Selection selection, SelectionEvent @event) => @event switch
    {
        SelectionPublished e => new PublishSelection(e.Terms, e.Centre),
        SelectionApproved e => new ApproveSelection(selection.Terms?.ToDigest() ?? default, e.Certificate, e.Signed),
        SelectionFailed { Cause: SelectionRules.TermsRefused or SelectionRules.Stalled, Reason: { } reason } =>
            new ReturnSelection(reason),
        AgencyEntered e => new EnterSelection(e.Certificate, e.Standing, e.Quote),
        AgencyLeft => new LeaveSelection(),
        EntriesClosed e => new CloseEntries([.. e.Entrants.Select(entrant => entrant.Standing)]),
        RoundTaken e => e.Step.ToCommand() is { } step ? new TakeRound(step) : null,
        QuotesReleased e => new ReleaseQuotes(e.Halves),
        QuotesOpened e =>
            new OpenQuotes(
                [
                    .. e.Quotes.Select(quote =>
                        new OpenedQuote(quote.Party, quote.Statement, quote.Statement is null ? quote.Fault : null))
                ]),
        AgencySelected { Reason: { } reason } e => new ChooseAgency(e.Party, reason),
        SelectionDeclined e => new DeclineSelection(e.Reason),
        AgencyPassedOver e => new PassOverAgency(e.Reason),
        SelectionAccepted => new AcceptSelection(),
        SelectionLetterApproved e => new PrintSelectionLetter(e.Printer, e.Reason),
        SelectionLetterNoted { Step: LetterStep.HandedOver } e => new HandOverSelectionLetter(e.Number, e.Text ?? ""),
        SelectionLetterNoted e => new NoteSelectionLetter(e.Number, e.Step, e.Text),
        ContractRecorded e => new RecordContract(e.Document),
        ContractConfirmed e => new ConfirmContract(e.Document),
        ServiceReported e => new ReportService(e.Words),
        ServiceRated e => new RateService(e.Rating),
        SelectionHeld e => new HoldSelection(e.Stop, e.Notice),
        SelectionResumed e => new ResumeSelection(e.Stop),
        SelectionInterrupted e => new InterruptSelection(e.Outage),
        SelectionResumptionAnnounced e => new AnnounceSelectionResumption(e.From),
        ComplaintMade e => new MakeComplaint(e.Text),
        ComplaintDecided e => new DecideComplaint(e.Number, e.IsUpheld, e.Reason),
        _ => null,
    };
}
