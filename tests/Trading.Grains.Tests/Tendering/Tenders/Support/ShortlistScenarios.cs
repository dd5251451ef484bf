using System.Collections.Immutable;
using System.Text.Json;
using Trading.Evaluation;
using Trading.Evaluation.Scoring;
using Trading.Grains.Evaluations;
using Trading.Grains.Journal;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Grains.Tests.Evaluations;
using Trading.Proofs.Records;
using ScoredKind = Trading.Evaluation.Scoring.TransactionKind;

namespace Trading.Grains.Tests.Tenders.Support;

/// <summary>
/// Scenarios for invited lots and for lots that end with a shortlist, using the ordinary tender commands.
/// </summary>
internal static class ShortlistScenarios
{
    public static readonly LotTerms Unpriced = TestTenderTerms.LotTerms with
    {
        Method = null, Marks = null, Ranking = null, OtherMethod = new PassOrFail { Transaction = ScoredKind.Works }, Bond = Money.Zero, FewOpened = FewOpened.Retender,
        OpeningList = new OpeningListSchema([new OpeningListField("manager", "项目经理", OpeningListFieldKind.Text, 32)]),
    };

    public static readonly LotTerms UnitPriced = QuotationScenarios.LotTerms with { Bond = Money.Zero };

    private static readonly Lazy<TenderScenario> _prequalified = new(() => Determine(Examined(Applied("works-prequalification/2026", 4), unqualified: [3])));

    private static readonly Lazy<TenderScenario> _proposed = new(() => Determine(Applied("works-proposals/2026", 3)));

    private static readonly Lazy<TenderScenario> _frameworkAdmitted = new(() => Determine(Ranked(UnitPriced, 5_000_000, 4_900_000, 5_100_000, 5_250_000, 5_500_000)));

    public static Actor Tenderee => TestParticipants.Tenderee.As(Role.Tenderee);

    /// <summary>A completed prequalification with four applicants, of which the last did not pass.</summary>
    public static TenderScenario Prequalified => _prequalified.Value;

    public static TenderScenario Proposed => _proposed.Value;

    /// <summary>
    /// A completed tender for a framework agreement. Five suppliers offered a unit price, and all but the last were
    /// admitted.
    /// </summary>
    public static TenderScenario FrameworkAdmitted => _frameworkAdmitted.Value;

    public static Lot LotOf(TenderScenario scenario) => scenario.State.Lots[scenario.Lot];

    public static ImmutableArray<Invitee> Of(params int[] bidders) => [.. bidders.Select(n => new Invitee(TestParticipants.Code(101 + n), "测试理由"))];

    public static TenderScenario Registered(string pack, ProcurementMethod? after = null) => TenderScenario.Empty
        .When(TestParticipants.Reception.As(Role.Reception), Registration(pack, after))
        .When(TestParticipants.Reception.As(Role.Reception), TenderStageFixture.HandOver(TestParticipants.Reception, Department.Reception, Department.Organisation));

    public static RegisterTender Registration(string pack, ProcurementMethod? after) => TestTenderTerms.Registration with
    {
        RulePack = pack,
        Lots = [new LotPlan(TestTenderTerms.Lot, "一标段", Money.FromYuan(9_000_000)) { Follows = after is null ? null : new FollowedLot(new TenderId("SZ2026-000"), TestTenderTerms.Lot, After: after) }],
    };

    public static PublishTender Notice(LotTerms terms)
    {
        // The documents stay available long enough to satisfy government procurement law too.
        var documents = TestTenderTerms.Documents with { Lots = [terms] };
        return TestTenderTerms.Publish(documents, schedule: TestTenderTerms.Schedule with { Documents = Grains.Tenders.Notice.DigestOf(documents), SaleTo = TestTenderTerms.SaleTo.AddDays(1) });
    }

    public static TenderScenario Published(TenderScenario registered, LotTerms terms) => registered.At(TestTenderTerms.Published).When(TenderStageFixture.Host, Notice(terms)).At(TestTenderTerms.SaleFrom);

    /// <summary>
    /// Submits and decrypts the given number of unpriced applications, then confirms the opening record.
    /// </summary>
    public static TenderScenario Applied(string pack, int applicants)
    {
        var begun = TenderStageFixture.Begin(TenderStageFixture.Close(QuotationScenarios.Submitted(Published(Registered(pack), Unpriced), applicants)));
        var windowClosed = TenderStageFixture.AfterWindowClosed(Enumerable.Range(0, applicants).Aggregate(begun, (scenario, n) => scenario.When(TenderStageFixture.BidderActor(n), TenderStageFixture.Release(scenario, n)))
            .When(TenderStageFixture.Host, new CloseWindow(TestTenderTerms.Lot)));
        var shares = windowClosed.When(TenderStageFixture.CustodianActor(1), TenderStageFixture.ReleaseShares(windowClosed, 1)).When(TenderStageFixture.CustodianActor(3), TenderStageFixture.ReleaseShares(windowClosed, 3));
        var verdicts = TenderStageFixture.Verdicts(shares);
        var opened = shares.When(Actor.Platform, verdicts with
        {
            Verdicts = [.. verdicts.Verdicts.Select(one => one with { OpeningList = JsonSerializer.SerializeToElement(new { manager = "测试经理" }) })],
        });
        return opened.When(TenderStageFixture.Host, TenderStageFixture.ConfirmBy(opened, TestParticipants.Host)).When(TestParticipants.Officer.As(Role.Attestation), TenderStageFixture.ConfirmBy(opened, TestParticipants.Officer));
    }

    /// <summary>
    /// A committee of five rejects the given applicants after clarification, then files and signs its report.
    /// </summary>
    public static TenderScenario Examined(TenderScenario applied, int[] unqualified)
    {
        ImmutableArray<ReviewFault> faults = [.. unqualified.Select(n => new ReviewFault(TestParticipants.Bidders[n].Party.Value, "law.qualification", "没有要求的资质"))];
        var reviewed = CommitteeScenario.Form(applied).DeclareAndElectChair().ForEachMember((all, n) => all.SubmitReview(n, faults));
        var clarified = unqualified.Aggregate(reviewed, (all, n) => all.When(1, new AskClarification(TestTenderTerms.Lot, TestParticipants.Bidders[n].Party, "请说明资质", all.Play.Now.AddMinutes(30)))).After(30);
        var isEnough = LotOf(applied).LiveBids.Count() - unqualified.Length >= 3;
        return clarified.EndReview(isEnough ? null : new Competition(false, "不足三家")).SubmitReport().ForEachMember((all, n) => all.Sign(n)).Play;
    }

    /// <summary>Runs the purchaser's qualification check, in which all applicants pass except the given ones.</summary>
    public static TenderScenario Checked(TenderScenario opened, params int[] unqualified)
    {
        var faults = unqualified.Select(n => new ReviewFault(TestParticipants.Bidders[n].Party.Value, QualificationRules.GroundsOf(opened.State, LotOf(opened))[0].Id, "缺少证明")).ToImmutableArray();
        return opened.When(Tenderee, opened.QualificationCheck(faults));
    }

    /// <summary>
    /// Runs a framework agreement tender with the given prices in yuan, up to the publication of its ranking.
    /// </summary>
    public static TenderScenario Ranked(LotTerms terms, params long[] yuan) => CommitteeScenario.Form(Checked(QuotationScenarios.Opened(Published(Registered("framework/2026"), terms), yuan)))
        .DeclareAndElectChair().SubmitReview().EndReview().SubmitReport().ForEachMember((all, n) => all.Sign(n)).Play.PublishResult(Tenderee, QuotationScenarios.PublicNoticeEnd);

    public static TenderScenario Determine(TenderScenario scenario) => scenario.When(Tenderee, new DetermineShortlist(TestTenderTerms.Lot));

    /// <summary>Returns a scenario's public data: its public events and the public view of its state.</summary>
    public static string PublicDataOf(TenderScenario scenario)
    {
        var codec = EventCodec<TenderEvent>.Instance;
        var publicEvents = scenario.Events.Where(one => codec.Encode(one).Visibility == Visibility.Public).ToArray();
        var view = JsonSerializer.Serialize(TenderViews.Of(scenario.State), GrainJson.Options);
        Assert.Equal(view, JsonSerializer.Serialize(TenderViews.Of(publicEvents.Aggregate(Tender.Initial(TestTenderTerms.Id.Value), Tender.Evolve)), GrainJson.Options));
        return view + string.Concat(publicEvents.Select(one => codec.Encode(one).Body));
    }

    public static IEnumerable<string> TasksOf(TenderScenario scenario, Actor actor) => TenderTasks.Of(scenario.State, actor, scenario.Now).Select(task => task.Command);

    public static Refusal Refusal(TenderScenario scenario, Actor actor, TenderCommand command) => Assert.IsType<Decision<TenderEvent>.Refused>(scenario.Decide(actor, command)).Refusal;
}
