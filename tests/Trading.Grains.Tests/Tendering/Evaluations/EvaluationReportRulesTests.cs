using System.Collections.Immutable;
using Trading.Grains.Clearings;
using Trading.Grains.Evaluations;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Grains.Tests.Tenders.Support;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;

namespace Trading.Grains.Tests.Evaluations;

public sealed class EvaluationReportRulesTests
{
    private static readonly EvaluationFinding EqualPricesFinding = new(
        "S8 1 2", FindingWeight.Grave, null, [TestParticipants.Bidders[0].Party, TestParticipants.Bidders[1].Party], "招标投标法实施条例 第四十条", "单价雷同。", "Equal prices.");

    [Fact]
    public void A_report_contains_the_required_sections_derived_from_the_evaluation()
    {
        var report = CommitteeFixture.Of(CommitteeFixture.Signing).Report!.Report;

        Assert.Equal((TestTenderTerms.Id, 3), (report.Basics.Tender, report.Basics.Received));
        Assert.Equal([1, 2, 3, 4, 5], report.Members.Select(member => member.Number));
        Assert.Equal(1, Assert.Single(report.Members, member => member.IsLeader).Number);
        Assert.Equal(3, report.Conforming.Length);
        Assert.Equal([1, 2, 3], report.Result!.Ranking.Select(one => one.Rank));
        Assert.Equal(report.Result.Ranking.Select(one => one.Bid.Bidder), report.Candidates.Select(one => one.Value));
        Assert.Equal(
            TenderStageFixture.Drawn.State.Lots[TestTenderTerms.Lot].Opening!.Draw.Result!.Coefficient, report.Result.Coefficient);
    }

    [Fact]
    public void Errors_in_a_report_signature_are_checked_in_the_documented_order() => CommandDefects.AssertRefusedInOrder(
        new CommandTestCase(
            CommitteeFixture.Signing, CommitteeFixture.MemberActor(0), CommitteeFixture.Report(CommitteeFixture.Signing, 0), TestParticipants.Experts[0],
            testCase => new SignReport(TestTenderTerms.Lot, testCase.Statement, testCase.Pem)),
        CommandDefects.NotRegistered,
        CommandDefects.LotUnknown,
        CommandDefects.RoleNotAllowed,
        CommandDefects.WrongStage(LotStage.Opened),
        new(TenderRefusal.CertificateMalformed, testCase => testCase with { Pem = "" }),
        new(TenderRefusal.SignatureMissing, testCase => testCase with { Tamper = signed => signed with { Signatures = [] } }),
        CommandDefects.MismatchedField<ReportRecord>(record => record with { ReportSm3 = Digest.OfUtf8("other") }),
        new(EvaluationRefusal.ReportSignedAlready, testCase => testCase.WithScenario(scenario => scenario.When(CommitteeFixture.MemberActor(0), CommitteeFixture.Sign(scenario, 0)))));

    [Fact]
    public void Findings_recorded_by_the_platform_must_be_answered_by_the_chair_before_the_report_is_filed()
    {
        var found = CommitteeFixture.Summary.When(Actor.Platform, new RecordFindings(TestTenderTerms.Lot, [EqualPricesFinding]));
        found.AssertRefused(EvaluationRefusal.FindingUnanswered, CommitteeFixture.MemberActor(0), new FileReport(TestTenderTerms.Lot, null));
        found.AssertRefused(EvaluationRefusal.FindingMalformed, Actor.Platform, new RecordFindings(TestTenderTerms.Lot, [EqualPricesFinding]));
        found.AssertRefused(EvaluationRefusal.FindingUnknown, CommitteeFixture.MemberActor(0), new AnswerFinding(TestTenderTerms.Lot, "S9", "说明"));
        found.AssertRefused(EvaluationRefusal.NotLeader, CommitteeFixture.MemberActor(1), new AnswerFinding(TestTenderTerms.Lot, EqualPricesFinding.Id, "说明"));

        var filed = found.When(CommitteeFixture.MemberActor(0), new AnswerFinding(TestTenderTerms.Lot, EqualPricesFinding.Id, "两家均采用同一定额"))
            .When(CommitteeFixture.MemberActor(0), new FileReport(TestTenderTerms.Lot, "签订合同前核对安全生产许可证"));
        Assert.Equal("两家均采用同一定额", Assert.Single(CommitteeFixture.Of(filed).Report!.Report.Findings).Answer);
        filed.AssertRefused(EvaluationRefusal.EvaluationStageOther, Actor.Platform, new RecordFindings(TestTenderTerms.Lot, [EqualPricesFinding with { Id = "S9" }]));
    }

    [Fact]
    public void A_report_waits_for_bid_checking_and_all_its_findings()
    {
        var report = new FileReport(TestTenderTerms.Lot, null);
        var scenario = WithBill(true);
        scenario.AssertRefused(EvaluationRefusal.NotLeader, CommitteeFixture.MemberActor(1), report);
        scenario.AssertRefused(EvaluationRefusal.ClearingAwaited, CommitteeFixture.MemberActor(0), report);
        Assert.Empty(EvaluationTasks.OfMember(scenario.State, scenario.State.Lots[TestTenderTerms.Lot], CommitteeFixture.MemberActor(0), scenario.Now));

        var coefficient = BidCheckInputs.CoefficientOf(scenario.State.Lots[TestTenderTerms.Lot]);
        Assert.Single(scenario.When(Actor.Platform, TenderStageFixture.BidCheckResults(scenario, coefficient, findings: 0)).Then(CommitteeFixture.MemberActor(0), report));
        var cleared = scenario.When(Actor.Platform, TenderStageFixture.BidCheckResults(scenario, coefficient, findings: 1));
        cleared.AssertRefused(EvaluationRefusal.ClearingAwaited, CommitteeFixture.MemberActor(0), report);
        cleared.When(Actor.Platform, new RecordFindings(TestTenderTerms.Lot, [EqualPricesFinding]))
            .AssertRefused(EvaluationRefusal.ClearingAwaited, CommitteeFixture.MemberActor(0), report);
        var found = cleared.When(Actor.Platform, new RecordFindings(TestTenderTerms.Lot, [EqualPricesFinding with { Id = "clearing S8 1" }]));
        found.AssertRefused(EvaluationRefusal.FindingUnanswered, CommitteeFixture.MemberActor(0), report);
        Assert.Single(found.When(CommitteeFixture.MemberActor(0), new AnswerFinding(TestTenderTerms.Lot, "clearing S8 1", "两家均采用同一定额")).Then(CommitteeFixture.MemberActor(0), report));
    }

    /// <summary>
    /// Covers two legacy cases, so that older archives stay valid. If <c>hasBill</c> is false, the lot has no bill of
    /// quantities, and earlier rules skipped bid checking for such lots. If it is null, the committee was formed before
    /// this flag was recorded.
    /// </summary>
    [Theory]
    [InlineData(false)]
    [InlineData(null)]
    public void The_evaluation_report_can_be_filed_without_bid_check_results_if_the_lot_expects_none(bool? hasBill) =>
        Assert.Single(WithBill(hasBill).Then(CommitteeFixture.MemberActor(0), new FileReport(TestTenderTerms.Lot, null)));

    /// <summary>
    /// The report must wait for bid checking even if the committee finishes seconds after the opening. If bid checking
    /// times out, the report must state why its result is missing.
    /// </summary>
    [Fact]
    public void Even_without_a_bill_of_quantities_the_report_cannot_be_filed_until_bid_checking_finishes_or_times_out()
    {
        var (scenario, report) = (WithBill(false, edition: 4), new FileReport(TestTenderTerms.Lot, null));
        scenario.AssertRefused(EvaluationRefusal.ClearingAwaited, CommitteeFixture.MemberActor(0), report);
        var cleared = scenario.When(Actor.Platform, TenderStageFixture.BidCheckResults(scenario, BidCheckInputs.CoefficientOf(scenario.State.Lots[TestTenderTerms.Lot]), findings: 0));
        var filed = CommitteeFixture.Of(cleared.When(CommitteeFixture.MemberActor(0), report with { Uncleared = "没有等到" })).Report!.Report.Clearing!;
        Assert.Equal((cleared.State.Lots[TestTenderTerms.Lot].Cleared!.Report, false, null), (filed.Report, filed.HasBill, filed.Missing));

        var late = scenario.After(BidCheckRules.WaitTimeout - TimeSpan.FromMilliseconds(1));
        late.AssertRefused(EvaluationRefusal.ClearingAwaited, CommitteeFixture.MemberActor(0), report with { Uncleared = "清标服务故障" });
        Assert.Empty(Tasks(late));
        late = scenario.After(BidCheckRules.WaitTimeout);
        Assert.Equal(["file_report"], Tasks(late));
        late.AssertRefused(EvaluationRefusal.ClearingAwaited, CommitteeFixture.MemberActor(0), report);
        var without = late.When(CommitteeFixture.MemberActor(0), report with { Uncleared = "清标服务故障" });
        Assert.Equal(new ReportClearing(null, null, false, "清标服务故障"), CommitteeFixture.Of(without).Report!.Report.Clearing);

        static IEnumerable<string> Tasks(TenderScenario scenario) =>
            EvaluationTasks.OfMember(scenario.State, scenario.State.Lots[TestTenderTerms.Lot], CommitteeFixture.MemberActor(0), scenario.Now).Select(task => task.Command);
    }

    [Fact]
    public void Without_a_bill_of_quantities_collusion_findings_still_need_answers_and_checks_after_the_report_are_refused()
    {
        var (scenario, report) = (WithBill(false), new FileReport(TestTenderTerms.Lot, null));
        var reports = TenderStageFixture.BidCheckResults(scenario, BidCheckInputs.CoefficientOf(scenario.State.Lots[TestTenderTerms.Lot]), findings: 1);
        var cleared = scenario.When(Actor.Platform, reports);
        cleared.AssertRefused(EvaluationRefusal.ClearingAwaited, CommitteeFixture.MemberActor(0), report);
        cleared.When(Actor.Platform, new RecordFindings(TestTenderTerms.Lot, [EqualPricesFinding with { Id = "clearing S3 1" }]))
            .AssertRefused(EvaluationRefusal.FindingUnanswered, CommitteeFixture.MemberActor(0), report);

        scenario.When(CommitteeFixture.MemberActor(0), report).AssertRefused(TenderRefusal.ClearedAlready, Actor.Platform, reports);
    }

    [Fact]
    public void Only_the_member_who_gave_an_outlier_score_can_explain_it()
    {
        var scenario = CommitteeFixture.Score(CommitteeFixture.Scoring, 20, 21, 22, 23, 5);
        var finding = EvaluationFindings.Unanswered(scenario.State, scenario.State.Lots[TestTenderTerms.Lot])[0];

        scenario.AssertRefused(EvaluationRefusal.FindingOfAnother, CommitteeFixture.MemberActor(0), new AnswerFinding(TestTenderTerms.Lot, finding.Id, "说明"));
        var explained = EvaluationFindings.Of(scenario.State, scenario.State.Lots[TestTenderTerms.Lot])
            .Aggregate(scenario, (all, one) => all.When(CommitteeFixture.MemberActor(4), new AnswerFinding(TestTenderTerms.Lot, one.Id, "缺少关键工序")));
        Assert.Single(explained.Then(CommitteeFixture.MemberActor(0), new FileReport(TestTenderTerms.Lot, null)));
    }

    [Fact]
    public void The_evaluation_completes_once_every_member_has_signed_or_is_recorded_as_refusing_to_sign()
    {
        var three = new[] { 0, 1, 2 }.Aggregate(CommitteeFixture.Signing, (scenario, n) => scenario.When(CommitteeFixture.MemberActor(n), CommitteeFixture.Sign(scenario, n)));
        var four = three.When(CommitteeFixture.MemberActor(3), CommitteeFixture.Sign(three, 3, "第二名的技术方案更优"));

        Assert.Equal(LotStage.Evaluating, four.State.Lots[TestTenderTerms.Lot].Stage);
        var two = new[] { 0, 1 }.Aggregate(CommitteeFixture.Signing, (scenario, n) => scenario.When(CommitteeFixture.MemberActor(n), CommitteeFixture.Sign(scenario, n)));
        two.AssertRefused(EvaluationRefusal.TooFewSigned, CommitteeFixture.MemberActor(0), new NoteSilence(TestTenderTerms.Lot, 5, "拒绝签字且不说明理由"));
        four.AssertRefused(EvaluationRefusal.ReportSignedAlready, CommitteeFixture.MemberActor(0), new NoteSilence(TestTenderTerms.Lot, 4, "已有意见"));
        four.AssertRefused(EvaluationRefusal.NotLeader, CommitteeFixture.MemberActor(1), new NoteSilence(TestTenderTerms.Lot, 5, "拒绝签字"));

        var noted = four.Then(CommitteeFixture.MemberActor(0), new NoteSilence(TestTenderTerms.Lot, 5, "拒绝签字且不说明理由"));
        Assert.Equal([typeof(SilenceNoted), typeof(EvaluationCompleted)], noted.Select(one => one.GetType()));
        Assert.Equal(LotStage.Evaluated, CommitteeFixture.Completed.State.Lots[TestTenderTerms.Lot].Stage);
    }

    /// <summary>
    /// 实施条例 第四十八条: a replaced member's work is void and the replacement repeats it; the others' work remains.
    /// </summary>
    [Fact]
    public void A_replaced_members_work_is_done_again()
    {
        var reserveExpert = TestParticipants.Make("测试专家六", new PartyId("P00000000000000006"), isNatural: true);
        var actor = reserveExpert.As(Role.Expert);
        var scenario = CommitteeFixture.Signing.When(TenderStageFixture.Host, new ReplaceMember(
            TestTenderTerms.Lot, 3, new CommitteeMember(reserveExpert.Sign.Id, reserveExpert.Party, MemberKind.Expert, null), ReplacementCause.Unable, "突发疾病"));

        Assert.Equal(EvaluationStage.Recusal, CommitteeFixture.Of(scenario).Stage);
        Assert.Null(CommitteeFixture.Of(scenario).Report);
        scenario = scenario.When(actor, new DeclareInterest(
            TestTenderTerms.Lot, reserveExpert.SignStatement(new RecusalRecord(TestTenderTerms.Id.Value, TestTenderTerms.Lot.Value, reserveExpert.Sign.Id, false, null, scenario.Now)), reserveExpert.Pem));
        scenario = scenario.When(actor, scenario.ReviewBy(reserveExpert));
        scenario = scenario.When(CommitteeFixture.MemberActor(0), new CloseReview(TestTenderTerms.Lot, null));
        Assert.Equal(EvaluationStage.Scoring, CommitteeFixture.Of(scenario).Stage);
        Assert.Equal([3], CommitteeFixture.Of(scenario).Seats.Where(seat => seat.Sheet is null).Select(seat => seat.Number));

        var marks = CommitteeFixture.ScoresOf(scenario, 2) with { Member = reserveExpert.Sign.Id };
        var sheet = CommitteeFixture.ScoreSheetOf(scenario, 2, marks) with { Member = reserveExpert.Sign.Id };
        scenario = scenario.When(actor, new CommitSheet(TestTenderTerms.Lot, reserveExpert.SignStatement(sheet), reserveExpert.Pem, "AA==", new SheetCheck(sheet.SheetSm3, null)));
        scenario = scenario.When(Actor.Platform, new RevealSheets(TestTenderTerms.Lot, [new RevealedSheet(3, CommitteeFixture.Salt(2), marks.ToText())]));
        Assert.Equal(EvaluationStage.Summary, CommitteeFixture.Of(scenario).Stage);
    }

    /// <summary>
    /// Builds a committee whose score sheets are already revealed. The arguments set whether the lot has a bill of
    /// quantities and which edition of the committee rules applies.
    /// </summary>
    private static TenderScenario WithBill(bool? hasBill, int? edition = null)
    {
        var events = CommitteeFixture.Summary.Events
            .Select(one => one is CommitteeFormed formed ? formed with { HasBill = hasBill, Edition = edition } : one).ToImmutableArray();
        return CommitteeFixture.Summary with { State = events.Aggregate(TenderScenario.Empty.State, Tender.Evolve), Events = events };
    }
}
