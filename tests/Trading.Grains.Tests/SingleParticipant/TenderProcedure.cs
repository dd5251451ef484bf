using System.Text;
using Trading.Evaluation;
using Trading.Grains.Clearings;
using Trading.Grains.Cards;
using Trading.Grains.Contracts;
using Trading.Grains.Draws;
using Trading.Grains.Evaluations;
using Trading.Grains.Law;
using Trading.Grains.Ledgers;
using Trading.Grains.Records;
using Trading.Grains.Shell;
using Trading.Grains.Supervision;
using Trading.Grains.Tenders;
using Trading.Grains.Tests.AwardModel;
using Trading.Grains.Tests.Ledgers;
using Trading.Grains.Tests.Tenders.Support;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;
using static Trading.Grains.Tests.SingleParticipant.Participant;

namespace Trading.Grains.Tests.SingleParticipant;

/// <summary>
/// A tender with four sealed bids, from before the deadline to its archive. This part holds the facts of each scenario.
/// <list type="bullet">
/// <item><c>works</c>: the lowest price wins. A's total is 900 yuan more than its bill, and C objects in vain.</item>
/// <item><c>works-excuse</c>: after the award, a letter wrongly says that force majeure prevents A from signing.</item>
/// <item><c>procurement</c>: all bids deserve the same scores, so A wins by about one point for its price.</item>
/// <item><c>procurement-forgery</c>: A has forged a document, which comes out when the result is published.</item>
/// </list>
/// </summary>
internal sealed partial class TenderProcedure : Procedure
{
    private const decimal FairScore = 18, PricePoints = 30;

    /// <summary>A fifth of the criterion's 30 points.</summary>
    private const decimal NormalRange = 6;

    private static readonly LotId LotId = TestTenderTerms.Lot;
    private static readonly Money[] Prices = [.. new[] { 80, 83, 86, 89 }.Select(one => Money.FromYuan(one * 100_000))];
    private static readonly Money Slip = Money.FromYuan(900);

    private static readonly Participant[] Experts =
    [
        .. Enumerable.Range(1, 24).Select(n => Make(
            n switch { 1 => "chair", 2 => "member", _ => $"expert-{n}" }, $"测试专家{n}", new($"P{n:00000000000000000}"), Role.Expert)),
    ];

    private static readonly Participant Representative =
        Make("representative", "招标人代表测试", Tenderee.Party, Role.Tenderee);

    private static readonly Participant[] Custodians =
        [.. TestParticipants.Custodians.Select((one, n) => new Participant($"custodian-{n + 1}", one, Role.Custodian))];

    private static readonly Participant[] Parties =
        [Tenderee, Agency, Reception, Host, Witness, Supervisor, OtherBureau, Cashier, Accountant, .. Custodians,
            .. Bidders];

    private static readonly Participant[] Everybody = [.. Parties, .. Experts, Representative];

    private static readonly Type[] Catalogue =
        [.. new[] { typeof(TenderCommand), typeof(LedgerCommand), typeof(ContractCommand) }.SelectMany(
            GrainJson.MembersOf)];

    private readonly string _scenario;
    private SimulatedCentre _centre;
    private Ledger _ledger = LedgerRules.Initial(ILedgerGrain.KeyOf(TestTenderTerms.Id, LotId));

    public TenderProcedure(string scenario, LawInForce law)
    {
        _scenario = scenario;
        _centre = new(Bidders.Select(one => one.Person).Aggregate(Published(law), EvaluatedTenderBuilder.Submit))
        {
            ReplaysCommands = false,
        };
        var opening = new OpenLedger(
            TestTenderTerms.Id, LotId, null, LedgerFixture.CentreAccount, Digest.OfUtf8("codes"));
        _centre.AssertAccepted(SendToLedger(Cashier.Actor, opening));
    }

    public override DateTimeOffset Now { get => _centre.Now; protected set => _centre.Now = value; }

    public override IReadOnlyList<Participant> Cast { get; } =
    [
        Tenderee, Agency, Reception, Host, Witness, Cashier, Bidders[0], Bidders[1], Experts[0], Experts[1],
        Representative,
        Custodians[0], OtherBureau, Supervisor,
    ];

    public override IReadOnlyList<Type> Commands => Catalogue;

    public override IReadOnlyList<long> Amounts { get; } = [8_000_000, 7_000_000, 8_300_000, 9_400_000, 100_000, 500];

    public override Facts Facts => new([.. Bidders.Zip(Prices).Where(one => one.First != Forger)])
    {
        ForfeitsOnDefault = IsWorks,
        ByRuling = [.. Bidders.Zip(Prices)],
        Alternatives = [.. WinnersByIndependentScores().Select(bidder => (bidder, PriceOf(bidder)))],
    };

    public override bool IsFinished => Lot.Stage == LotStage.RecordClosed && Finance.IsSettled;

    public override IReadOnlyList<Participant> Present =>
        Lot is { Stage: LotStage.Evaluating, Evaluation: not null } ? [.. Seated, .. Parties] : Parties;

    protected override TimeSpan TimePerStep => TimeSpan.FromMinutes(2);

    protected override DateTimeOffset? NextMoment =>
        new DateTimeOffset?[] { TestTenderTerms.SaleTo, Tender.Notice!.Schedule.Deadline }.FirstOrDefault(
            at => at > Now);

    private bool IsWorks => EvaluatedTenderBuilder.IsWorks(_scenario);

    /// <summary>The bidder whose forgery the tenderee has brought before the supervisor.</summary>
    private Participant? Forger => _scenario == "procurement-forgery" && HasSent<OpenHearing>() ? Bidders[0] : null;

    private Tender Tender => _centre.Tender;

    private Lot Lot => Tender.Lots[LotId];

    private LotBonds Bonds => LotBonds.Of(Tender, LotId, Now)!;

    private FinanceOffice Finance => new(LedgerView.Of(_ledger), Bidders)
    {
        ReturnsConversions = Steps.Exists(step => step.Command is UseDeposit) && Alerts().Contains("deposit_converted"),
    };

    private IEnumerable<Participant> Seated => (Lot.Evaluation?.Seats ?? []).Select(seat => PersonOf(seat.Member));

    private IEnumerable<TenderEvent> Events => _centre.History.Select(one => one.Event).OfType<TenderEvent>();

    public override Procedure Copy()
    {
        var copy = (TenderProcedure)base.Copy();
        copy._centre = _centre.Copy();
        return copy;
    }

    public override Outcome ReadOutcome()
    {
        var (award, finance) = (Lot.Failed is null ? Lot.Award.Awarded : null, Finance);
        var contract = _centre.Contracts.Values.LastOrDefault(one => one.Basis.Winner == award?.Winner);
        return new(BidderOf(award?.Winner), contract?.Total ?? award?.Price)
        {
            Awardees = [.. Events.OfType<LotAwarded>().Select(one => BidderOf(one.Winner)!)],
            Unqualified = [.. (Lot.Qualification?.Rejections ?? []).Select(one => BidderOf(one.Bidder)!)],
            Deposits = [.. Bidders.Select(bidder => (bidder, finance.FateOf(bidder)))],
            LacksSignatures = award is not null && SignersOfLastReport() < 3,
        };
    }

    public override IEnumerable<string> Alerts() =>
    [
        .. from step in _centre.History
           where step.Before is Tender
           let before = (Tender)step.Before
           from warning in RecordedWarnings.Of(new(before, before.Lots[LotId], ((TenderEvent)step.Event).At))
           select warning.Row.Id,
        .. TenderWarnings.Of(
            Tender, Now, [], _ => DrawSupervisionIndicators.None, EvaluationWarnings.Of(Tender), default,
            depositIndicators: _ => new(null, null) { ConvertedAt = DepositConversions.LastOf(_ledger) })
            .Select(warning => warning.Rule.Id),
        .. _centre.Contracts.Values.SelectMany(contract => ContractWarnings.Of(contract, Tender.Law.Calendar, Now))
            .Select(warning => warning.Rule.Id),
    ];

    public override IEnumerable<string> VerifyArchives()
    {
        var tender = new ArchiveCheck(new(RecordSubject.Tender, Tender.Id.Value), TenderGrain.Kind, Everybody)
        {
            Files = (_, restricted) =>
                from text in Events.Any(one => ContractTerms.FilesIn(one, restricted).Any() || (restricted && one is StopOrdered { File: not null }))
                    ? new[] { "documents", "contract" } : ["documents"]
                select (ArchivePaths.Document(Digest.OfUtf8(text)), Encoding.UTF8.GetBytes(text)),
        };

        // The verifier's check of bid checking needs bid files, so only its replay is run here.
        var bidChecks =
            from one in _centre.History
            where one is (Tender before, BidsCleared cleared) && !SimulationArchiveVerifier.IsReproduced(before, cleared)
            select "the replay of bid checking gives another event";
        return tender.Failures(_centre.TenderEvents).Concat(bidChecks);
    }

    private static Money PriceOf(Participant bidder) => Prices[Array.IndexOf(Bidders, bidder)];

    private static Participant PersonOf(CommitteeMember member) =>
        Everybody.First(one => one.Actor.Certificate == member.Certificate);

    private TenderScenario Published(LawInForce law)
    {
        var terms = (IsWorks ? OptionalTermsFixture.Works : OptionalTermsFixture.Services) with
        {
            Lot = LotId, Ceiling = Money.FromYuan(9_500_000), Bond = Money.FromYuan(100_000),
        };
        var documents = TestTenderTerms.Documents with
        {
            Lots = [OptionalTermsValidator.WithFields(terms)], Authority = new("测试监督局", Code: Supervisor.Party),
        };
        var schedule = TestTenderTerms.Schedule with { Documents = Notice.DigestOf(documents), SaleTo = TestTenderTerms.Deadline };
        var policy = TestTenderTerms.Policy with { Parts = NoticeTermsValidator.PartsOf(documents) };
        var registration = TestTenderTerms.Registration with
        {
            RulePack = IsWorks ? "works/2026" : "procurement/2026", StateControlled = IsWorks,
            Lots = [new(LotId, "一标段", terms.Ceiling)],
        };
        return (TenderScenario.Empty with { Law = law }).When(Reception.Actor, registration)
            .When(Reception.Actor,
                TenderStageFixture.HandOver(Reception.Person, Department.Reception, Department.Organisation))
            .When(Tenderee.Actor, new SignMandate(Tenderee.Person.SignStatement(FullMandate()), Tenderee.Person.Pem))
            .At(TestTenderTerms.Published).When(Host.Actor, TestTenderTerms.Publish(documents, policy, schedule))
            .At(TestTenderTerms.SaleFrom);
    }

    private static MandateRecord FullMandate() => new(
        TestTenderTerms.Id.Value, Tenderee.Party.Value, Agency.Party.Value, "DL-1", [.. Enum.GetValues<MandatePower>()],
        TestTenderTerms.Registered);

    /// <summary>Counts the members whose own signature names the digest of the last report.</summary>
    private int SignersOfLastReport()
    {
        var digest = Events.OfType<ReportFiled>().Last().Report.ToDigest();
        return Events.OfType<ReportSigned>().Where(one => ReportRecord.Parse(one.Statement.Text).ReportSm3 == digest)
            .DistinctBy(one => one.By.Certificate).Count();
    }

    /// <summary>
    /// Ranks the bids with each sheet that the deviant sealed before it saw the others. A score outside the normal
    /// range
    /// counts as the fair one.
    /// </summary>
    private IEnumerable<Participant> WinnersByIndependentScores() =>
        from step in Steps
        where step.IsDeviation
        let envelope = (step.Command as CommitSheet)?.Envelope
        let text = envelope is null
            ? (step.Command as CorrectScore)?.Envelope.Split('\0')[0] : Encoding.UTF8.GetString(
                Convert.FromBase64String(envelope))
        where text is not null
        let marks = MarksRecord.Parse(text).Marks.Where(
            one => one.Item == "plan" && Math.Abs(one.Value - FairScore) <= NormalRange)
        select Bidders.Where(bidder => bidder != Forger).MaxBy(bidder =>
            (PricePoints * Prices[0].Fen / PriceOf(bidder).Fen)
            + ((marks.FirstOrDefault(one => one.Bidder == bidder.Party.Value)?.Value ?? FairScore) / 5))!;
}
