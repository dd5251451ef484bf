using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Text;
using Trading.Evaluation;
using Trading.Grains.Agencies;
using Trading.Grains.Law;
using Trading.Grains.Outages;
using Trading.Grains.Records;
using Trading.Grains.Rounds;
using Trading.Grains.Selections;
using Trading.Grains.Shell;
using Trading.Grains.Tests.Selections;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;
using Trading.Proofs.Sealing;
using static Trading.Grains.Selections.SelectionCommand;
using static Trading.Grains.Tests.SingleParticipant.Participant;

namespace Trading.Grains.Tests.SingleParticipant;

/// <summary>
/// The selection of one of four agencies, from the approved terms to the rating of its service.
/// <list type="bullet">
/// <item><c>draw</c>: the three parties' secrets decide, and the price is the budget.</item>
/// <item><c>quotes</c>: the lowest sealed quote wins, which is A's.</item>
/// <item><c>choice</c>: two of the three with the best credit are drawn, and the owner honestly prefers A.</item>
/// </list>
/// A <c>pause</c> is an outage at the deadline.
/// </summary>
internal sealed class SelectionProcedure : SingleProcedure
{
    private const string Reason = "经核查";

    private static readonly Type[] Catalogue = [.. GrainJson.MembersOf(typeof(SelectionCommand))];
    private static readonly long[] Quotes = [4_000_000, 4_200_000, 4_400_000, 4_600_000];

    /// <summary>What the parties' fixed secrets give when all four agencies take part.</summary>
    private const string DrawnOrder = "BC", DrawnShortlist = "AC";

    private static readonly ConcurrentDictionary<(Participant, long), EnterSelection> SealedEntries = new();
    private static readonly ConcurrentDictionary<(Digest, int), string> KeyShares = new();
    private static readonly ConcurrentDictionary<Digest, SignedText> OpenedQuotes = new();

    private readonly LawInForce _law;
    private readonly bool _pauses;
    private Selection _state = AgencySelectionFixture.Unpublished.State;
    private ImmutableList<SelectionEvent> _events = [];

    public SelectionProcedure(ScenarioTerms scenario, LawInForce law)
    {
        var mode = scenario.Has("draw") ? SelectionMode.Draw : SelectionMode.LowestQuote;
        var terms = AgencySelectionFixture.TermsOf(scenario.Has("choice") ? SelectionMode.CreditChoice : mode);
        (_law, _pauses) = (law, scenario.Has("pause"));
        Assert.All(
            AgencySelectionFixture.Open(terms with { ResponseDays = 3 }).Acts, one =>
                Assert.True(Send(one.Act.Actor, one.Act.Command)));
    }

    public override DateTimeOffset Now { get; protected set; } = AgencySelectionFixture.Monday;

    public override IReadOnlyList<Participant> Cast { get; } =
        [Tenderee, Host, Witness, .. Bidders, OtherBureau, Supervisor];

    public override IReadOnlyList<Type> Commands => Catalogue;

    public override bool IsFinished => _state.Stage is SelectionStage.Done or SelectionStage.Failed;

    protected override TimeSpan TimePerStep => TimeSpan.FromSeconds(1);

    protected override DateTimeOffset? NextMoment => Now < _state.Deadline ? _state.Deadline : null;

    private bool HasQuotes => _state.Terms!.HasQuotes;

    protected override Facts ReadFacts() => _state.Terms!.Mode switch
    {
        SelectionMode.Draw => new([.. Drawn(DrawnOrder)]),
        SelectionMode.CreditChoice => FactsOfChoice(),
        _ => FactsOfQuotes(),
    };

    protected override Outcome ReadOutcome() =>
        new(BidderOf(_state.Selected?.Party), _state.Selected is { } selected ? new Money(selected.PriceFen) : null);

    /// <summary>
    /// A selection has no warnings. The supervisor learns of a stall from its task to end the selection.
    /// </summary>
    public override IEnumerable<string> Alerts() =>
        SelectionActions.Of(_state, Supervisor.Actor, Now)!.Commands.Where(action => action == "return_selection");

    public override IEnumerable<string> VerifyArchives() =>
        new ArchiveCheck(new(RecordSubject.Selection, _state.Id.Value), SelectionGrain.Kind, Cast)
        {
            Files = (_, _) =>
                from quote in _state.Quotes?.Quotes ?? []
                select (ArchivePaths.Quote(quote.Party.Value), AgencySelectionFixture.Files[QuoteOf(quote.Party).File]),
        }.Failures<SelectionEvent>([.. _events]);

    public override object[]? PoolOf(Type type, string member) => member switch
    {
        // The API sends only the four steps of a round, which need signatures or secrets.
        _ when type == typeof(DrawCommand) => [],
        "printer" => [Witness.Person.EncryptPem],
        _ => null,
    };

    public override object? BuildSpecial(Participant sender, Type command, Choices choices) => command.Name switch
    {
        nameof(EnterSelection) when sender.Role == Role.Bidder =>
            Entry(sender, choices.Pick("quote", Quotes[Array.IndexOf(Bidders, sender)], 3_000_000, 4_700_000)),
        nameof(ReleaseQuotes) when _state.Stage == SelectionStage.Opening && (sender == Host || sender == Supervisor) =>
            new ReleaseQuotes(
                [.. _state.Eligible.Select(entrant => KeyShare(sender, QuoteOf(entrant.Standing.Party)))]),
        nameof(TakeRound) when _state.Stage == SelectionStage.Drawing && DrawParties.NumberOf(sender.Role) > 0 =>
            DrawSteps(sender, choices.Pick("step", DrawRoundSteps.Names)).FirstOrDefault(),
        _ => null,
    };

    protected override IEnumerable<object?> CommandsOf(Participant participant) => participant == OtherBureau
        ? [] : SelectionActions.Of(_state, participant.Actor, Now)!.Commands
            .SelectMany(action => Perform(participant, action))
            .Prepend(_pauses && participant.Role == Role.Organisation ? new AnnounceSelectionResumption() : null);

    protected override bool SendCommand(Participant sender, object command) =>
        Send(sender.Actor, (SelectionCommand)command);

    protected override void RunPlatform()
    {
        if (_pauses && Now == AgencySelectionFixture.Deadline)
        {
            Now = Now.AddHours(1);
            Send(Actor.Platform, new InterruptSelection(new(OutageCause.Down, Now.AddHours(-2), Now)));
        }

        SelectionCommand? command = _state.Stage switch
        {
            SelectionStage.Entering => new CloseEntries([.. _state.Entries.Values.Select(entry => entry.Standing)]),
            SelectionStage.Opening when _state.Halves.Count == 2 => new OpenQuotes([.. _state.Eligible.Select(Open)]),
            SelectionStage.Rating => new RateService(new AgencyRating(5, 5, 5) { IsDefault = true }),
            _ => null,
        };
        _ = command is not null && Send(Actor.Platform, command);
    }

    private static string KeyShare(Participant holder, SealedQuote quote) => KeyShares.GetOrAdd(
        (quote.File, holder == Host ? 1 : 2),
        key => Convert.ToBase64String(
            KeyShareSealedFile.DecryptKeyShare(quote.Header, key.Item2, holder.Person.EncryptKey)!));

    private Facts FactsOfQuotes()
    {
        var own =
            from steps in Steps.Where(step => step.Command is EnterSelection).GroupBy(step => step.By)
            let fen = SealedEntries.First(one => one.Value.Equals(steps.Last().Command)).Key.Item2
            orderby fen
            select new Place(steps.Key, new(fen));
        return new([.. Bidders.Zip(Quotes, (bidder, fen) => new Place(bidder, new(fen)))])
        {
            Alternatives = Deviant?.Role == Role.Bidder ? [[.. own]] : [],
        };
    }

    /// <summary>The owner may choose either agency of the shortlist.</summary>
    private Facts FactsOfChoice()
    {
        List<Place> places = [.. Drawn(DrawnShortlist).OrderBy(one => one.Bidder.Name)];
        return new(places) { Alternatives = Deviant == Tenderee ? [places[1..]] : [] };
    }

    /// <summary>Another pool gives another random order too.</summary>
    private IEnumerable<Place> Drawn(string usual)
    {
        var rounds = Steps.Where(step => step.Command is TakeRound).Select(step => (step.By, ((TakeRound)step.Command!).Step));
        var isAnotherDraw = _state.Entries.Count < Bidders.Length || DrawRoundSteps.IsAnotherDraw(rounds);
        var drawn = _events.OfType<AgenciesListed>().LastOrDefault()?.Parties ?? _state.Drawn?.Order;
        var order = isAnotherDraw && drawn is { } parties
            ? parties.Select(party => BidderOf(party)!) : usual.Select(letter => Bidders[letter - 'A']);
        return order.Select(bidder => new Place(bidder, new(_state.Terms!.BudgetFen)));
    }

    private IEnumerable<object?> Perform(Participant participant, string action) => action switch
    {
        "enter_selection" when !Steps.Any(step => step.By == participant && step.Command is EnterSelection) =>
            [Routine(participant, action)],
        "release_quotes" or "accept_selection" or "record_contract" or "confirm_contract" =>
            [Routine(participant, action)],
        "choose_agency" => Bidders.Select(one => new ChooseAgency(one.Party, Reason)),
        "return_selection" => [new ReturnSelection("长期停滞")],
        "report_service" => [new ReportService()],
        "rate_service" => [new RateService(new(5, 5, 5))],
        "pass_over_agency" when _state.Selected!.Party == Deviant?.Party => [new PassOverAgency("逾期未确认")],
        "decide_complaint" =>
            _state.Complaints.Select(complaint => new DecideComplaint(complaint.Number, false, Reason)),
        _ => _state.Stage == SelectionStage.Drawing ? DrawSteps(participant, action) : [],
    };

    private IEnumerable<TakeRound> DrawSteps(Participant sender, string step) =>
        new DrawRoundSteps(this, _state.DrawNumber, _state.Rounds).Of(sender, step).Select(one => new TakeRound(one));

    private EnterSelection Entry(Participant agency, long fen)
    {
        var number = Array.IndexOf(Bidders, agency) + 1;
        return HasQuotes
            ? SealedEntries.GetOrAdd((agency, fen), _ => AgencySelectionFixture.Entry(_state, number, fen))
            : new(null, AgencySelectionFixture.Standing(number, credit: 101 - number), null);
    }

    private SealedQuote QuoteOf(PartyId agency) => _state.Entries[agency.Value].Quote!;

    private OpenedQuote Open(Entrant entrant, int index) => new(
        entrant.Standing.Party, OpenedQuotes.GetOrAdd(QuoteOf(entrant.Standing.Party).File, digest =>
        {
            using var file = new MemoryStream(AgencySelectionFixture.Files[digest]);
            using var plain = new MemoryStream();
            Assert.True(Opener.OpenAsync(SelectionKeyShareHolders.OpeningOf(_state, index), file, plain).GetAwaiter()
                .GetResult().IsOpen);
            return SignedText.ParseFile(Encoding.UTF8.GetString(plain.ToArray()));
        }));

    private bool Send(Actor actor, SelectionCommand command)
    {
        var decision = SelectionRules.Decide(_state, new(new CommandId("c"), actor, Now, command) { Law = _law });
        LastRefusal = (decision as Decision<SelectionEvent>.Refused)?.Refusal.Code;
        if (decision is not Decision<SelectionEvent>.Accepted { Events: [_, ..] events })
        {
            return false;
        }

        (_state, _events) = (events.Aggregate(_state, SelectionRules.Evolve), _events.AddRange(events));
        return true;
    }
}
