using Trading.Evaluation;
using Trading.Evaluation.Scoring;
using Trading.Grains.Evaluations;
using Trading.Grains.Issuing;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Grains.Tests.Issuing;
using Trading.Grains.Tests.Tenders.Support;
using Trading.Proofs.Records;
using static Trading.Grains.Tests.Tenders.Support.OptionalTermsFixture;

namespace Trading.Grains.Tests.Evaluations;

/// <summary>A committee evaluates by steps. Bids are named A to E and priced in units of 10,000 yuan.</summary>
[Trait(TestTier.Name, TestTier.Standard)]
public sealed class StepMethodEvaluationTests
{
    private const string Nearest = "stage detailed_review|let score = 100 - abs(quoted - benchmark) / 100000|rank score down";
    private const string Fixed = "stage review|let benchmark = mean(quoted)|" + Nearest;
    private const string Scored = "stage scoring|let total = technical + business|rank total down, quoted up";

    // With A the mean is 890, which B is nearest to. Without A it is 930, which D is nearest to.
    private static readonly long[] Prices = [730, 885, 910, 935, 990];

    [Theory]
    [InlineData("law.price", "", "BCDE")]
    [InlineData("law.response", "", "DCBE")]
    [InlineData("law.response", " law.response", "BCDE")]
    public void Only_a_rejection_in_the_preliminary_review_moves_a_fixed_benchmark(string ground, string lateGrounds, string order)
    {
        var steps = Fixed.Replace("detailed_review", "detailed_review" + lateGrounds, StringComparison.Ordinal);

        AssertResult(order, RejectA(Begin(steps, Prices), ground).EndReview());
    }

    [Theory]
    [InlineData("law.unlawful", null)]
    [InlineData("law.collusion", "law.collusion")]
    public void The_detailed_review_can_name_only_grounds_of_a_works_review(string ground, string? unknown) =>
        Assert.Equal(unknown, LateRejections.FindUnknownGround(TermsOf($"stage review|stage detailed_review {ground}|rank quoted up")));

    [Theory]
    [InlineData("law.correction", 12, true)]
    [InlineData("law.correction", 13, false)]
    [InlineData("law.response", 12, false)]
    public void The_report_points_out_a_bid_that_left_the_benchmark_over_a_correction(string ground, int edition, bool isPointedOut)
    {
        var report = Finish(RejectA(MemberActScenarios.Begin(TermsOf(Fixed), edition, Prices), ground).EndReview()).Play.Text(IssuedKind.EvaluationReport);

        Assert.Equal(isPointedOut, report.Contains("不再计入基准价", StringComparison.Ordinal));
    }

    [Fact]
    public void Any_rejection_after_the_review_has_closed_leaves_a_fixed_benchmark_unchanged()
    {
        var closed = AskA(Begin(Fixed, Prices)).SubmitReview().EndReview();

        AssertResult("BCDE", RejectA(Reopen(closed), "law.response").EndReview());
    }

    [Fact]
    public void A_bid_is_scored_if_the_benchmark_reads_its_scores_before_it_is_rejected()
    {
        var steps = "stage review|stage scoring|let benchmark = mean(filter(quoted; technical + business > 20))|" + Nearest;

        var scoring = RejectA(Begin(steps, Prices), "law.price").EndReview();

        Assert.Equal("ABCDE", BidsShown(scoring));
        AssertResult("BCDE", scoring.ScoreAll());
    }

    [Fact]
    public void Members_score_only_the_shortlist_and_then_the_bid_that_takes_a_rejected_ones_place()
    {
        var scoring = Begin("stage review|take 3 by quoted up|" + Scored, 900, 910, 920, 930, 940).SubmitReview().EndReview();
        Assert.Equal("ABC", BidsShown(scoring));

        var again = RejectA(Reopen(scoring.ScoreAll()), "law.response").EndReview();

        Assert.Equal("D", BidsShown(again));
        Assert.Equal("E", Letters(AssertResult("BCD", again.ScoreAll()).Excluded));
    }

    [Fact]
    public void A_figure_counts_only_with_a_majority_and_is_final_once_the_review_closes()
    {
        var reviewed = Begin("figure 信用 = 好:2 差:1|stage review|rank quoted up, 信用 down", 900, 900, 920).SubmitReview();
        EnterFigures Credit(int a, int b) => new(reviewed.Lot.Id, [new("信用", Party('A').Value, a), new("信用", Party('B').Value, b)]);
        reviewed.AssertRefused(EvaluationRefusal.FigureNotRequested, 1, Credit(3, 1));
        reviewed.AssertRefused(EvaluationRefusal.FigureNotRequested, 1, new EnterFigures(reviewed.Lot.Id, [new("信用", Party('C').Value, 1)]));

        var split = reviewed.When(1, Credit(2, 1)).When(2, Credit(1, 2)).When(3, Credit(1, 2));
        split.AssertRefused(EvaluationRefusal.MotionVotedAlready, 1, Credit(2, 1));
        split.AssertRefused(EvaluationRefusal.FigureMissing, 1, new CloseReview(split.Lot.Id, null));
        Assert.Equal(["enter_figures"], split.TasksOf(1).Select(task => task.Command));

        var closed = split.When(4, Credit(1, 2)).When(4, Credit(2, 1)).EndReview();
        closed.AssertRefused(EvaluationRefusal.FigureNotRequested, 5, Credit(2, 1));
        Assert.Contains(closed.RoomOf(1).Findings, one => one.Finding.Chinese.Contains("差（评委1填写 好）", StringComparison.Ordinal));
        AssertResult("BAC", closed);
    }

    [Fact]
    public void The_report_waits_for_a_figure_that_is_needed_only_after_scoring()
    {
        var summary = Begin($"figure 信用|stage review|{Scored}, 信用 down", 900, 900, 920).SubmitReview().EndReview().ScoreAll();

        summary.AssertRefused(EvaluationRefusal.FigureMissing, 1, new FileReport(summary.Lot.Id, null));
        AssertResult("BAC", summary.Carry(new EnterFigures(summary.Lot.Id, [new("信用", Party('A').Value, 0), new("信用", Party('B').Value, 1)])));
    }

    [Fact]
    public void A_bidder_below_the_methods_cost_line_must_be_asked_to_explain()
    {
        var reviewed = Begin("stage review|check quoted >= 9100000 else explain|rank quoted up", 900, 910, 920).SubmitReview();

        reviewed.AssertRefused(EvaluationRefusal.LowPriceNotExplained, 1, new CloseReview(reviewed.Lot.Id, null));
        AssertResult("ABC", AskA(reviewed).EndReview());
    }

    [Fact]
    public void A_failed_check_ends_the_lot_without_scoring_and_the_report_says_why()
    {
        var steps = "stage review|let 最高价 = large(quoted; 1)|check 最高价 > 9250000 else fail # 报价全部过低|" + Scored;

        var end = Finish(Begin(steps, 900, 910, 920).SubmitReview().EndReview());

        Assert.Equal(LotStage.Failed, end.Lot.Stage);
        Assert.Contains(end.Evaluation.Report!.Report.Findings, one => one.Finding.Chinese.Contains("报价全部过低", StringComparison.Ordinal));
        Assert.Contains("报价全部过低", FailureView.Of(end.Play.State, end.Lot)!.Reason, StringComparison.Ordinal);
        IssuedDocumentFixture.AssertContains(end.Play.Text(IssuedKind.EvaluationReport), "各投标共同的计算步骤");
        VerifyArchives(end.Play);
    }

    [Theory]
    [InlineData(false, "BAC")]
    [InlineData(true, "ABC")]
    public void A_small_firm_gains_its_bonus_unless_the_committee_denies_its_declaration(bool isDenied, string order)
    {
        var terms = TermsOf("stage review|let score = ceiling / quoted * (1 + 3% * small_firm)|rank score down");
        var opened = Opened(terms, lot => [List(lot, 9_000_000), List(lot, 9_100_000, ("supplier", 1)), List(lot, 9_200_000)]);

        var reviewed = CommitteeScenario.Form(opened).DeclareAndElectChair()
            .ForEachMember((all, n) => all.SubmitReview(n, isDenied ? [new(Party('B').Value, "law.deny_supplier", "声明不实")] : []));

        AssertResult(order, reviewed.EndReview());
        var end = Publish(Finish(reviewed.EndReview()).Play);
        Assert.Equal(isDenied, reviewed.RoomOf(1).Findings.Any(one => one.Finding.Id == $"method denial {Party('B')}"));
        Assert.Equal([new BidDocument("中小企业声明函", BidContent.Commercial, IsOptional: true)], BidChecklist.For(terms, []).ToArray());
        IssuedDocumentFixture.AssertContains(end.Text(IssuedKind.KeyFacts), "提交《中小企业声明函》");
        IssuedDocumentFixture.AssertOmits(end.Text(IssuedKind.KeyFacts), "扣除比例");
        IssuedDocumentFixture.AssertContains(end.Text(IssuedKind.EvaluationReport), isDenied ? "不予小微企业优惠" : "已计入小微企业优惠");
    }

    [Fact]
    public void A_denied_declaration_does_not_count_in_a_shortlist()
    {
        var terms = TermsOf("stage review|take 3 by quoted * (1 - 3% * small_firm) up|rank quoted up");
        var opened = Opened(terms, lot =>
            [List(lot, 9_000_000), List(lot, 9_100_000), List(lot, 9_200_000), List(lot, 9_300_000, ("supplier", 1))]);

        var closed = CommitteeScenario.Form(opened).DeclareAndElectChair()
            .ForEachMember((all, n) => all.SubmitReview(n, new ReviewFault(Party('D').Value, "law.deny_supplier", "声明不实"))).EndReview();

        Assert.Equal("D", Letters(closed.Lot.Evaluation!.Review!.Steps!.Excluded));
        AssertResult("ABC", closed);
    }

    [Fact]
    public void Two_envelopes_need_no_scoring_table_and_draw_their_blanks_with_the_prices()
    {
        var terms = TermsOf("blank k = 1% 2%|stage review|stage prices|stage review|let benchmark = 9450000 * (1 - k)|" + Nearest);
        var evaluating = TwoEnvelopeFixture.Evaluating(TestTenderTerms.Documents with { Lots = [terms] });
        var first = Finish(CommitteeScenario.Form(evaluating, isCleared: false).DeclareAndElectChair().SubmitReview().EndReview());

        var opened = TwoEnvelopeFixture.Open(
            TwoEnvelopeFixture.ScheduleSecondOpening(first.Play).When(TenderStageFixture.Host, new BeginOpening(first.Lot.Id, TenderStageFixture.Session())),
            0, 1, 2);
        Assert.Equal(EvaluationStage.PriceOpening, (first with { Play = opened }).RoomOf(1).Stage);
        var priced = TenderStageFixture.Confirm(TenderStageFixture.Draw(opened));
        priced = priced.When(Actor.Platform, TenderStageFixture.BidCheckResults(priced, Rational.Zero, findings: 0));
        var end = Finish((first with { Play = priced }).SubmitReview().EndReview());

        // The bids are 9.1, 9.3 and 9.5 million, and the benchmark is 9.3555 or 9.261 million.
        var score = end.Lot.Opening!.Draw.Result!.Values!.Value.Single().Value == new Rational(1, 100) ? "99.445" : "99.61";
        Assert.Equal(score, end.Lot.Award.Completed!.Result.Ranking[0].Total.ToString());
    }

    [Fact]
    public void The_sealed_documents_place_a_price_below_cost_in_the_detailed_review()
    {
        var end = Finish(RejectA(Begin(Fixed, Prices), "law.price").EndReview()).Play;

        var document = end.Text(IssuedKind.KeyFacts);
        Assert.Matches(@"详细评审\|[^|]*投标报价低于成本。", document);
        IssuedDocumentFixture.AssertContains(document, "“投标报价”是开标时的报价");
        IssuedDocumentFixture.AssertOmits(document, "低于成本或者高于", "修正价用于评审");
        IssuedDocumentFixture.AssertContains(end.Text(IssuedKind.EvaluationReport), "通过，详细评审否决");
    }

    [Fact]
    public void The_chair_sees_an_exclusion_before_closing_the_review_and_the_report_gives_its_numbers()
    {
        var steps = "figure 单价比|stage review|check or(quoted > 9050000; 单价比 >= 86) else exclude|rank abs(quoted - 9150000) up, quoted up";
        var reviewed = Begin(steps, 900, 910, 920, 930).SubmitReview();

        var entered = reviewed.Carry(new EnterFigures(reviewed.Lot.Id, [new("单价比", Party('A').Value, 85)]));

        Assert.Contains(entered.RoomOf(1).Findings, one => one.Finding.Id == $"method excluded {Party('A')}");
        var published = Publish(Finish(AskA(entered).EndReview()).Play);
        IssuedDocumentFixture.AssertContains(
            published.Text(IssuedKind.EvaluationReport), "|通过，其后按评标办法排除", "|不参加排序|", "单价比为 85", "|单价比|85", "|投标报价低者在前");
        VerifyArchives(published);
    }

    [Fact]
    public void The_notice_of_a_failed_check_names_the_rule_and_the_benchmark()
    {
        var steps = "stage review|let benchmark = mean(quoted)|check benchmark > 9500000 else fail # 均价过低|rank quoted up";
        var reviewed = Begin(steps, 900, 910, 920, 930).SubmitReview();

        var end = Finish(reviewed.EndReview()).Play;

        Assert.Contains(reviewed.RoomOf(1).Findings, one => one.Finding.Chinese.Contains("9,150,000.00", StringComparison.Ordinal));
        IssuedDocumentFixture.AssertContains(end.Text(IssuedKind.FailureNotice), "按评标办法没有可以排序的投标", "均价过低", "9,150,000.00");
        IssuedDocumentFixture.AssertOmits(end.Text(IssuedKind.FailureNotice), "否决全部投标");
        VerifyArchives(end);
    }

    private static LotTerms TermsOf(string steps)
    {
        var terms = Works with
        {
            Ceiling = TestTenderTerms.LotTerms.Ceiling,
            OtherMethod = new StepMethod
            {
                Transaction = Trading.Evaluation.Scoring.TransactionKind.Works,
                Name = "测试办法",
                Steps = [.. steps.Split('|')],
                Marks = steps.Contains("stage scoring", StringComparison.Ordinal) ? TestTenderTerms.LotTerms.Marks : null,
            },
        };
        return terms with { OpeningList = new([.. terms.OpeningList.Fields, .. BidderDeclaredValues.MissingOf(terms)]) };
    }

    private static CommitteeScenario Begin(string steps, params long[] prices) => CommitteeScenario
        .Form(Opened(TermsOf(steps), lot => prices.Select(price => List(lot, price * 10_000))))
        .DeclareAndElectChair();

    /// <summary>The chair asks A to explain its price, and A stays silent.</summary>
    private static CommitteeScenario AskA(CommitteeScenario panel) =>
        panel.When(1, new AskClarification(panel.Lot.Id, Party('A'), "请说明报价", panel.Play.Now.AddMinutes(60), AboutPrice: true)).After(60);

    private static CommitteeScenario RejectA(CommitteeScenario panel, string ground) =>
        AskA(panel).ForEachMember((all, n) => all.SubmitReview(n, new ReviewFault(Party('A').Value, ground, "未作说明")));

    private static CommitteeScenario Reopen(CommitteeScenario panel) => panel.Carry(new QuestionReview(panel.Lot.Id, "发现新的否决情形"));

    private static CommitteeScenario Finish(CommitteeScenario panel) => panel.SubmitReport().ForEachMember((all, n) => all.Sign(n));

    private static string BidsShown(CommitteeScenario panel) => string.Concat(Letters(panel.RoomOf(2).Bids.Select(bid => bid.Bidder)).Order());

    private static EvaluationResult AssertResult(string order, CommitteeScenario summary)
    {
        var end = Finish(summary);
        var result = end.Lot.Award.Completed!.Result;
        Assert.Equal(order, Letters(result.Ranking.Select(one => new PartyId(one.Bid.Bidder))));
        VerifyArchives(end.Play);
        return result;
    }
}
