using Trading.Grains.Contracts;
using Trading.Grains.Shell;

namespace Trading.Grains.Records;

/// <summary>Replays the commands of a contract's performance.</summary>
internal sealed class ContractReplay(ContractArchive record)
    : CommandReplay<Contract, ContractEvent>(record, record.Acts, ContractRules.Initial(record.Id))
{
    protected override Contract Evolve(Contract state, ContractEvent @event) => ContractRules.Evolve(state, @event);

    protected override Decision<ContractEvent>? Decide(Contract before, ContractEvent first, int at) => ReconstructCommand(first) is { } command
        ? ContractRules.Decide(before, new CommandEnvelope<ContractCommand>(ReplayCommandId, first.By, first.At, command) { Law = LawAt(at, before.NotedLaw) }) : null;

    /// <summary>
    /// Returns true for a public archive, so that none of its events is replayed. They depend on events that the public
    /// archive omits.
    /// </summary>
    protected override bool IsEndOfWithheld(Contract state, ContractEvent first, int at) => !Record.Manifest.Restricted;

    protected override Step HandleWithheld(Contract state, ArchivedEventHeader line) => new(state, 1, null);

    private static ContractCommand? ReconstructCommand(ContractEvent @event) => @event switch
    {
        ContractEntered e => new EnterContract(e.Basis),
        PaperDrafted e => new DraftPaper(e.Paper),
        PaperSigned e => new SignPaper(e.Number, e.Statement, e.Certificate),
        PaperWithdrawn e => new WithdrawPaper(e.Number, e.Reason),
        SecurityNoted e => new NoteSecurity(e.Kind, e.Form, e.Amount, e.Day, e.Reference, e.Until, e.Files),
        SecurityReleased e => new ReleaseSecurity(e.Number, e.Day, e.Kept, e.Reason),
        DeliveryNoted e => new NoteDelivery(e.Day, e.Text, e.Files),
        DeliveryAnswered e => new AnswerDelivery(e.Number, e.IsAgreed, e.Text),
        PaymentAsked e => new AskPayment(e.Amount, e.Ground, e.Since, e.Text),
        DepositCredited e => new CreditDeposit(e.Amount),
        PaymentNoted e => new NotePayment(e.Number, e.Amount, e.Day, e.Reference),
        PaymentClaimed e => new NotePayment(e.Number, e.Amount, e.Day, e.Reference),
        PaymentAnswered e => new AnswerPayment(e.Number, e.Claim, e.IsAgreed, e.Text),
        PayerStated e => new StatePayer(e.Kind, e.Days, e.LateRate),
        FirmStated e => new StateFirm(e.IsSmall),
        ArrearsPublished e => new PublishArrears(e.Year),
        InvoiceNoted e => new NoteInvoice(e.Number, e.Day, e.Invoice),
        SupplementPublished e => new PublishSupplement(e.Number, e.Clauses, e.Files),
        HoldsNoted e => new NoteHolds(e.Holds),
        ContractDecided e => new DecideContract(e.Outcome, e.Decision, e.Reason),
        CertificateIssued => new IssueCertificate(),
        ContractEnded { IsTerminated: true } => new VoidSale(),
        ContractEnded => new EndContract(),
        _ => null,
    };
}
