using System.Collections.Immutable;
using Trading.Grains.Clearings;
using Trading.Grains.Evaluations;
using Trading.Grains.Issuing;
using Trading.Grains.Journal;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Grains.Tests.Issuing;
using Trading.Grains.Tests.Tenders;
using Trading.Grains.Tests.Tenders.Support;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;

namespace Trading.Grains.Tests.Evaluations;

public sealed class ReviewMatrixTests
{
    private const string Reason = "已核对投标函";

    private static readonly PartyId First = TestParticipants.Bidders[0].Party;

    private static readonly Lazy<CommitteeScenario> _reviewing = new(() => CommitteeScenario.Form(TenderStageFixture.Evaluating).DeclareAndElectChair());

    private static CommitteeScenario Reviewing => _reviewing.Value;

    private static CommitteeScenario Legacy => field ??= CommitteeScenario.Form(TenderStageFixture.EvaluatingWithLegacyTerms).DeclareAndElectChair();

    [Fact]
    public void A_review_that_lists_only_failures_is_refused_if_the_terms_require_a_verdict_for_every_bid_and_criterion()
    {
        var panel = Reviewing;
        var member = panel.People[0];
        var list = new ReviewRecord(TestTenderTerms.Id.Value, TestTenderTerms.Lot.Value, member.Sign.Id, [], panel.Play.Now);

        panel.AssertRefused(EvaluationRefusal.ReviewMatrixRequired, 1, new ReviewBids(TestTenderTerms.Lot, member.SignStatement(list), member.Pem));
        Assert.Equal(AllPass(panel).Rows, MatrixReviewRecord.Parse(panel.TasksOf(1).Single(task => task.Command == "review_bids").Text!).Verdicts.Rows);
        Assert.Empty(Omissions(panel.ForEachMember((all, n) => all.When(n, Sign(all, n, AllPass(all)))).EndReview()));
    }

    [Fact]
    public void A_review_is_refused_unless_its_verdicts_cover_exactly_the_lots_requirements_and_bids()
    {
        var matrix = Reviewing.RoomOf(1).Matrix!;
        void AssertRefused(Refusal refusal, MatrixVerdicts verdicts) => Reviewing.AssertRefused(refusal, 1, Sign(Reviewing, 1, verdicts));

        AssertRefused(EvaluationRefusal.ReviewMatrixDiffers, (matrix with { Rows = matrix.Rows[1..] }).Judge((_, _) => new(true)));
        AssertRefused(EvaluationRefusal.ReviewMatrixDiffers, (matrix with { Bidders = matrix.Bidders[1..] }).Judge((_, _) => new(true)));
        AssertRefused(EvaluationRefusal.GroundUnknown, AllPass(Reviewing) with { Failed = [new(First.Value, "notice:9", Reason)] });
        AssertRefused(EvaluationRefusal.BidUnknown, AllPass(Reviewing) with { Passed = [new(TestParticipants.Tenderee.Party.Value, "law.signed", Reason)] });
    }

    [Fact]
    public void A_review_cannot_close_if_the_requirements_in_the_review_matrix_changed_after_members_signed_it()
    {
        var signed = Reviewing.ForEachMember((all, n) => all.When(n, Sign(all, n, AllPass(all))));

        WithTerms(terms => terms with { Review = [ReviewGround.Requiring("site", GroundKind.Response, "4.2", "承诺到岗")] }, signed)
            .AssertRefused(EvaluationRefusal.ReviewMatrixDiffers, 1, new CloseReview(TestTenderTerms.Lot, null));
    }

    [Fact]
    public void Passing_a_bid_on_a_requirement_that_the_system_flagged_needs_a_reason()
    {
        var panel = WithTerms(terms => terms with { Review = [ReviewGround.Requiring("time", GroundKind.Response, "4.1", "★工期不超过 10 天")] });
        var matrix = panel.RoomOf(1).Matrix!;
        var reasoned = matrix.Judge((row, bidder) => new(true, row.Flagged.Contains(bidder) ? Reason : null));

        Assert.Equal(("★工期不超过 10 天", 3), (matrix.Rows[^1].Requirement, matrix.Rows[^1].Flagged.Length));
        panel.AssertRefused(EvaluationRefusal.PassReasonMissing, 1, Sign(panel, 1, reasoned with { Passed = reasoned.Passed[1..] }));
        Assert.Equal(reasoned.Passed.AsEnumerable(), panel.When(1, Sign(panel, 1, reasoned)).RoomOf(1).Matrix!.Signed!.Passed);
    }

    [Fact]
    public void Votes_against_a_bid_on_different_rows_with_the_same_rejection_ground_are_added_together()
    {
        string[] rows = ["terms:duration", "terms:duration", "law.response", "", ""];
        var panel = Reviewing.ForEachMember((all, n) => all.When(n, Sign(all, n, all.RoomOf(n).Matrix!.Judge((row, bidder) =>
            row.Id == rows[n - 1] && bidder == First ? new(false, "过长") : new(true)))));

        var ground = Assert.Single(Assert.Single(panel.RoomOf(1).Rejections).Grounds);
        Assert.Equal("law.response", ground.Ground);
        Assert.Equal(["【工期或交付期符合要求】过长", "【工期或交付期符合要求】过长", "过长"], ground.Reasons.AsEnumerable());
    }

    [Theory]
    [InlineData(5, true, null)]
    [InlineData(3, true, "评委4、评委5只列出了不通过的投标")]
    [InlineData(2, false, "评委3、评委4、评委5只列出了不通过的投标")]
    public void The_report_shows_pass_ticks_only_if_most_members_signed_a_verdict_for_every_bid_and_requirement(int matrices, bool hasTicks, string? omission)
    {
        var verdicts = AllPass(Legacy) with { Passed = [new(First.Value, "law.signed", Reason)] };
        var panel = Legacy.ForEachMember((all, n) => n <= matrices ? all.When(n, Sign(all, n, verdicts)) : all.SubmitReview(n)).EndReview().ScoreAll().SubmitReport();
        var text = panel.Play.Plan().Last(IssuedKind.EvaluationReport).Text();

        Assert.Equal(hasTicks, text.Contains("|√|", StringComparison.Ordinal));
        Assert.Equal(omission is not null, text.Contains(omission ?? "没有逐项作出结论", StringComparison.Ordinal));
        Assert.Equal(5 - matrices, Omissions(panel).Length);
        IssuedDocumentFixture.AssertContains(text, "已按要求签字、盖章|评委1、评委2", Reason);
    }

    [Theory]
    [InlineData(true, "terms:deposit")]
    [InlineData(false, "law.unlawful")]
    public void Passing_a_bid_flagged_by_an_outside_check_needs_a_reason_both_on_submission_and_when_events_are_replayed(bool isDeposit, string flaggedRow)
    {
        var flags = isDeposit ? new ExternalFlags([First], []) : new ExternalFlags([], [First]);
        var reasoned = flags.AddTo(Reviewing.RoomOf(1).Matrix!).Judge((row, bidder) => new(true, row.Flagged.Contains(bidder) ? Reason : null));
        var unreasoned = Sign(Reviewing, 1, AllPass(Reviewing)) with { Flags = flags };

        Assert.Equal(new CellReason(First.Value, flaggedRow, Reason), Assert.Single(reasoned.Passed));
        Reviewing.AssertRefused(EvaluationRefusal.PassReasonMissing, 1, unreasoned);

        var recorded = (BidsReviewed)Reviewing.When(1, Sign(Reviewing, 1, reasoned) with { Flags = flags }).Play.Events[^1];
        Assert.Equal(Visibility.Restricted, EventCodec<TenderEvent>.Instance.VisibilityOf(recorded));
        Reviewing.Play.AssertReplayRefuses(EvaluationRefusal.PassReasonMissing, recorded with { Statement = unreasoned.Statement });
    }

    [Fact]
    public void A_file_that_bid_checking_could_not_read_flags_only_the_bid_that_contains_it()
    {
        var reports = TenderStageFixture.BidCheckResults(Reviewing.Play, BidCheckInputs.CoefficientOf(Reviewing.Lot));
        var panel = CommitteeScenario.Form(TenderStageFixture.Evaluating, isCleared: false).DeclareAndElectChair()
            .When(Actor.Platform, reports with { Failures = [new(First, "bill", default), new(null, "bill", default)] });

        Assert.Equal([("law.response", First), ("law.correction", First)], FlaggedIn(panel));
        panel.AssertRefused(EvaluationRefusal.PassReasonMissing, 1, Sign(panel, 1, AllPass(panel)));
    }

    [Fact]
    public void The_report_marks_a_pass_for_which_the_credit_check_gave_no_answer()
    {
        var now = TestTenderTerms.Beijing(2027, 1, 4, 9, 0);
        var answers = Reviewing.RoomOf(1).Matrix!.Bidders.Select(bidder => bidder == First
            ? new CreditAnswer(bidder, now, null, null, [], "网站无法访问")
            : new CreditAnswer(bidder, now, "信用中国", Digest.Of("无记录"u8), []));
        var looked = (Reviewing with { Play = Reviewing.Play.At(now) }).When(1, new LookUpCredit(TestTenderTerms.Lot, [.. answers]));
        var verdicts = AllPass(looked) with { Passed = [new(First.Value, "law.credit", Reason)] };

        var panel = looked.ForEachMember((all, n) => all.When(n, Sign(all, n, verdicts))).EndReview().ScoreAll().SubmitReport();

        var text = panel.Play.Plan().Last(IssuedKind.EvaluationReport).Text();
        Assert.Equal(1, text.AsSpan().Count("√*"));
        IssuedDocumentFixture.AssertContains(text, "系统没有该单位的信用查询结果", "以保证金台账为准");
    }

    [Fact]
    public void A_bid_is_flagged_if_its_bidders_credit_could_not_be_looked_up()
    {
        var now = TestTenderTerms.Beijing(2027, 1, 4, 9, 0);
        var panel = (Reviewing with { Play = Reviewing.Play.At(now) })
            .When(1, new LookUpCredit(TestTenderTerms.Lot, [new CreditAnswer(First, now, null, null, [], "网站无法访问")]));

        Assert.Equal([("law.credit", First)], FlaggedIn(panel));
        panel.AssertRefused(EvaluationRefusal.PassReasonMissing, 1, Sign(panel, 1, AllPass(panel)));
    }

    /// <summary>
    /// Signed reviews in existing archives contain the digest of the review matrix rows, so a later release must not
    /// change the rows generated for a tender.
    /// </summary>
    [Fact]
    public void The_ids_order_and_wording_of_the_review_matrix_rows_are_pinned()
    {
        const string Rows = """
            law.signed 已按要求签字、盖章
            law.consortium 联合体投标的，附有共同投标协议
            law.several 投标文件和报价唯一（要求备选投标的除外）
            law.qualification 具备法定及招标文件规定的其他资格条件
            terms:deposit 已按规定提交投标保证金
            terms:duration 工期或交付期符合要求
            law.price 报价不低于成本，不超过最高限价
            law.response 响应招标文件的实质性要求
            law.correction 报价无需修正，或已确认修正
            law.unlawful 依法独立投标，无串通、作假、行贿

            """;
        var matrix = Legacy.RoomOf(1).Matrix!;

        Assert.Equal(Rows, string.Concat(matrix.Rows.Select(row => $"{row.Id} {row.Requirement}\n")));
        Assert.Equal(Digest.OfUtf8(Rows), matrix.RowsSm3);
    }

    private static IEnumerable<(string Row, PartyId Bidder)> FlaggedIn(CommitteeScenario panel) =>
        panel.RoomOf(1).Matrix!.Rows.SelectMany(row => row.Flagged, (row, bidder) => (row.Id, bidder));

    private static MatrixVerdicts AllPass(CommitteeScenario panel) => panel.RoomOf(1).Matrix!.Judge((_, _) => new(true));

    private static ImmutableArray<EvaluationSign> Omissions(CommitteeScenario panel) =>
        panel.RoomOf(TestParticipants.Supervisor.As(Role.Supervisor)).Signs.RemoveAll(sign => sign.Rule != "reviews_without_matrix");

    private static ReviewBids Sign(CommitteeScenario panel, int member, MatrixVerdicts verdicts)
    {
        var person = panel.People[member - 1];
        return new(TestTenderTerms.Lot, person.SignStatement(new MatrixReviewRecord(TestTenderTerms.Id.Value, TestTenderTerms.Lot.Value, person.Sign.Id, verdicts, panel.Play.Now)), person.Pem);
    }

    private static CommitteeScenario WithTerms(Func<LotTerms, LotTerms> change, CommitteeScenario? from = null)
    {
        var panel = from ?? Reviewing;
        var state = panel.Play.State;
        return panel with { Play = panel.Play with { State = state with { Lots = state.Lots.SetItem(TestTenderTerms.Lot, panel.Lot with { Terms = change(panel.Lot.Terms!) }) } } };
    }
}
