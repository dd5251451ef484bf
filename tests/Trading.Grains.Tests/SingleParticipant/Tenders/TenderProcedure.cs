using System.Collections.Immutable;
using System.Text;
using Trading.Grains.Cards;
using Trading.Grains.Clearings;
using Trading.Grains.Contracts;
using Trading.Grains.Draws;
using Trading.Grains.Evaluations;
using Trading.Grains.Law;
using Trading.Grains.Ledgers;
using Trading.Grains.Outages;
using Trading.Grains.Records;
using Trading.Grains.Shell;
using Trading.Grains.Supervision;
using Trading.Grains.Tenders;
using Trading.Grains.Tests.AwardModel;
using Trading.Grains.Tests.Ledgers;
using Trading.Grains.Tests.Tenders.Support;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;

namespace Trading.Grains.Tests.SingleParticipant;

/// <summary>A <see cref="TenderCase"/> from before the deadline to its archive. <see cref="TenderLot"/> plays each lot.</summary>
internal sealed partial class TenderProcedure : Procedure
{
    private static readonly Type[] Catalogue =
    [
        .. new[] { typeof(TenderCommand), typeof(LedgerCommand), typeof(ContractCommand) }.SelectMany(GrainJson.MembersOf),
    ];

    /// <summary>The texts of the files that commands can refer to.</summary>
    private static readonly string[] Files = ["documents", "contract"];

    public TenderProcedure(TenderCase terms, LawInForce law)
    {
        (Case, Centre) = (terms, new(terms.Submitted(law)) { ReplaysCommands = false });
        Ledgers = terms.Lots.ToImmutableDictionary(
            lot => lot, lot => LedgerRules.Initial(ILedgerGrain.KeyOf(TestTenderTerms.Id, lot)));
        foreach (var lot in terms.Lots)
        {
            var opening = new OpenLedger(TestTenderTerms.Id, lot, null, LedgerFixture.CentreAccount, Digest.OfUtf8("codes"));
            Centre.AssertAccepted(SendToLedger(lot, Participant.Cashier.Actor, opening));
        }
    }

    public TenderCase Case { get; }

    public SimulatedCentre Centre { get; private set; }

    public ImmutableDictionary<LotId, Ledger> Ledgers { get; private set; }

    public override DateTimeOffset Now { get => Centre.Now; protected set => Centre.Now = value; }

    public override IReadOnlyList<Participant> Cast => TenderCast.Deviants;

    public override IReadOnlyList<Type> Commands => Catalogue;

    public override bool IsFinished => Lots.All(lot => lot.IsFinished);

    public override IReadOnlyList<Participant> Present => [.. Lots.SelectMany(lot => lot.Members).Union(TenderCast.Parties)];

    public IEnumerable<TenderLot> Lots => Case.Lots.Select(lot => new TenderLot(this, lot));

    public IEnumerable<TenderEvent> Events => Centre.History.Select(one => one.Event).OfType<TenderEvent>();

    protected override TimeSpan TimePerStep => TimeSpan.FromSeconds(30);

    protected override LotId?[] Addresses => [.. Case.Lots.Cast<LotId?>()];

    protected override DateTimeOffset? NextMoment => Lots.SelectMany(lot => lot.Appointments())
        .Concat([Case.SaleTo, Tender.Notice!.Schedule.Deadline])
        .Where(at => at > Now).Cast<DateTimeOffset?>().Min();

    private Tender Tender => Centre.Tender;

    public override Procedure Copy()
    {
        var copy = (TenderProcedure)base.Copy();
        copy.Centre = Centre.Copy();
        return copy;
    }

    public override IEnumerable<(Facts, Outcome)> Results() => Lots.Select(lot => (lot.ReadFacts(), lot.ReadOutcome()));

    public override bool IsInStage(Type command) => command.IsAssignableTo(typeof(TenderCommand))
        ? TenderCommandDefinition.Of(command).Stages is var stages
            && (stages.IsEmpty || Tender.Lots.Values.Any(lot => stages.Contains(lot.Stage)))
        : !command.IsAssignableTo(typeof(ContractCommand)) || Centre.Contracts.Count > 0;

    public override IEnumerable<string> Alerts() =>
    [
        .. from step in Centre.History
           where step.Before is Tender
           let before = (Tender)step.Before
           from lot in before.LotsInOrder
           from warning in RecordedWarnings.Of(new(before, lot, ((TenderEvent)step.Event).At))
           select warning.Row.Id,
        .. TenderWarnings.Of(
            Tender, Now, [], _ => DrawSupervisionIndicators.None, EvaluationWarnings.Of(Tender), default,
            depositIndicators: lot => new(null, null) { ConvertedAt = DepositConversions.LastOf(Ledgers[lot]) })
            .Select(warning => warning.Rule.Id),
        .. Centre.Contracts.Values.SelectMany(contract => ContractWarnings.Of(contract, Tender.Law.Calendar, Now))
            .Select(warning => warning.Rule.Id),
    ];

    public override IEnumerable<string> VerifyArchives()
    {
        var people = TenderCast.Everybody.Append(new("partner", EvaluatedTenderBuilder.Partner, Role.Bidder));
        var tender = new ArchiveCheck(new(RecordSubject.Tender, Tender.Id.Value), TenderGrain.Kind, people)
        {
            Files = (_, restricted) =>
                from text in Files.Take(Events.Any(one => NamesFile(one, restricted)) ? 2 : 1)
                select (ArchivePaths.Document(Digest.OfUtf8(text)), Encoding.UTF8.GetBytes(text)),
        };

        // The verifier's check of bid checking needs bid files, so only its replay is run here.
        var bidChecks =
            from one in Centre.History
            where one is (Tender before, BidsCleared cleared) && !SimulationArchiveVerifier.IsReproduced(before, cleared)
            select "the replay of bid checking gives another event";
        return tender.Failures(Centre.TenderEvents).Concat(bidChecks);
    }

    public bool SendToLedger(LotId lot, Actor actor, LedgerCommand command) =>
        Centre.Send<Ledger, LedgerCommand, LedgerEvent, LedgerRules>(
            Ledgers[lot], actor, command, after => Ledgers = Ledgers.SetItem(lot, after));

    protected override IEnumerable<Addressed> DutiesOf(Participant participant) =>
        Lots.SelectMany(lot => Address(lot.DutiesOf(participant), lot.Id));

    protected override ICommandValues ValuesOf(LotId? lot) => new TenderLot(this, lot!.Value);

    protected override bool Send(Participant sender, Addressed command)
    {
        var before = Centre.History.Count;
        var isAccepted = new TenderLot(this, command.Lot!.Value).Send(sender, command.Command);
        LastRefusal = Centre.LastRefusal?.Code;
        return isAccepted && Centre.History.Count > before;
    }

    protected override void RunPlatform()
    {
        if (Tender.Outages is null && DueOutage() is { } outage)
        {
            Centre.Send(Actor.Platform, new InterruptTender(outage));
        }

        foreach (var lot in Lots)
        {
            lot.RunPlatform();
        }

        Centre.Reconcile();
    }

    private static bool NamesFile(TenderEvent one, bool restricted) =>
        ContractTerms.FilesIn(one, restricted).Any() || (restricted && one is (StopOrdered { File: not null } or CreditLookedUp));

    /// <summary>Lets the scenario's outage happen, and returns it.</summary>
    private ServiceOutage? DueOutage()
    {
        var deadline = Tender.Notice!.Schedule.Deadline;
        var isDue = Case.Has("outage", "restore")
            ? Now >= deadline : Case.Has("pause") && Events.LastOrDefault() is BidsReviewed;
        if (!isDue)
        {
            return null;
        }

        var since = Now.AddMinutes(Case.Has("outage", "restore") ? -20 : 0);
        Now = Now.AddHours(Case.Has("outage", "restore") ? 1 : 14);
        return new(OutageCause.Down, since, Now) { IsRestore = Case.Has("restore") ? true : null };
    }
}
