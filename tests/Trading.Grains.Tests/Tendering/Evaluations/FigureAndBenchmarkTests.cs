using Trading.Evaluation;
using Trading.Evaluation.Scoring;
using Trading.Grains.Evaluations;
using Trading.Grains.Issuing;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Grains.Tests.Issuing;
using Trading.Grains.Tests.Tenders.Support;
using Trading.Proofs.Records;
using static Trading.Grains.Tests.Evaluations.MemberActScenarios;
using static Trading.Grains.Tests.Tenders.Support.OptionalTermsFixture;

namespace Trading.Grains.Tests.Evaluations;

/// <summary>Neither a replaced member, a mistyped figure nor a bidder's answer decides the winner.</summary>
[Trait(TestTier.Name, TestTier.Standard)]
public sealed class FigureAndBenchmarkTests
{
    private const string Nearest = "let score = 100 - abs(corrected - benchmark) / 100000|rank score down";

    // A quotes 950, but its rows give 730. With 730 the mean is 890, nearest to B. Without A it is 930, nearest to D.
    private static readonly long[] Prices = [950, 885, 910, 935, 990];

    private static readonly LotTerms ByParameters = Steps("stage review|rank quoted up") with
    {
        OtherMethod = new ReasonableLowPrice
        {
            Transaction = TransactionKind.Works, Price = new() { Trimming = [], BelowPerPercent = 1 },
        },
    };

    [Theory]
    [InlineData(null, true)]
    [InlineData(null, false)]
    [InlineData("", true)]
    [InlineData("stage detailed_review|", true)]
    [InlineData("stage detailed_review law.correction|", true)]
    [InlineData("stage detailed_review law.correction|", false)]
    public void A_refused_or_ignored_correction_counts_in_the_benchmark(string? stage, bool refuses)
    {
        var asked = Corrected(TermsOf(stage), 730, Latest, Prices);

        var end = (refuses ? asked.AnswerOfA(accepts: false) : asked.Lapse()).EndReview().CompleteReport();

        Assert.Equal("BCDE", end.Order());
        Assert.Contains("仍按规则计入基准价", end.Printed(), StringComparison.Ordinal);
        var published = Publish(end.Play);
        var hidden = published.State.Lots[end.Lot.Id] with { Evaluation = null };
        Assert.Equal(end.Lot.Award.Completed!.Result.Ranking[0], EvaluationResultCalculator.Of(published.State, hidden, []).Ranking[0]);
    }

    [Theory]
    [InlineData(null, 12, false)]
    [InlineData("", 12, false)]
    [InlineData(null, Latest, true)]
    [InlineData("stage detailed_review|", Latest, true)]
    public void A_refusal_moves_the_benchmark_under_earlier_rules_or_if_the_documents_say_so(string? stage, int edition, bool isStated)
    {
        var terms = TermsOf(stage);
        terms = terms with { OtherMethod = terms.OtherMethod! with { AnswersMoveBenchmark = isStated } };

        Assert.Equal("DCBE", Corrected(terms, 730, edition, Prices).AnswerOfA(accepts: false).EndReview().SubmitReport().Order());
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_correction_above_the_ceiling_leaves_the_benchmark_whatever_the_answer(bool accepts) =>
        Assert.Equal("DCBE", Corrected(TermsOf(""), 1300, Latest, Prices).AnswerOfA(accepts).EndReview().SubmitReport().Order());

    // With 1300 the mean would be 1004, nearest to E.
    [Theory]
    [InlineData("law.correction", false)]
    [InlineData("law.price", false)]
    [InlineData("law.price", true)]
    [InlineData("law.response", true, "stage detailed_review law.response|")]
    public void A_correction_above_the_ceiling_leaves_the_benchmark_if_the_members_also_fail_it(string ground, bool accepts, string stage = "")
    {
        var end = FailA(Corrected(TermsOf(stage), 1300, Latest, Prices).AnswerOfA(accepts), ground).EndReview().CompleteReport();

        Assert.Equal("DCBE", end.Order());
        var grounds = end.Evaluation.Review!.Rejections.Single().Grounds;
        Assert.Equal([(ground, 5), ("law.price", 0)], grounds.Select(one => (one.Ground, one.For.Length)));
        Assert.Contains("高于最高投标限价", grounds[1].Reasons.Single(), StringComparison.Ordinal);
        VerifyArchives(end.Play);
    }

    [Fact]
    public void A_correction_within_the_ceiling_stays_in_the_benchmark_if_the_members_fail_it() => Assert.Equal(
        "BCDE", FailA(Corrected(TermsOf(""), 730, Latest, Prices).AnswerOfA(accepts: false), "law.correction").EndReview().SubmitReport().Order());

    [Fact]
    public void Failing_a_correction_above_the_ceiling_does_not_spare_the_chair_its_decision()
    {
        var failed = FailA(Proposed(TermsOf(""), 1300, Latest, Prices).AskA().Lapse(), "law.correction");

        failed.AssertRefused(EvaluationRefusal.CorrectionUndecided, 1, new CloseReview(failed.Lot.Id, null));
        Assert.Equal("DCBE", failed.ConfirmCorrectionOfA().EndReview().SubmitReport().Order());
    }

    [Theory]
    [InlineData(null)]
    [InlineData("")]
    public void A_low_price_left_unexplained_counts_in_the_benchmark(string? stage)
    {
        var end = Begin(TermsOf(stage), Latest, 730, 885, 910, 935, 990).AskA().Lapse()
            .ForEachMember((all, n) => all.SubmitReview(n, new ReviewFault(Party('A').Value, "law.price", "未作说明"))).EndReview().CompleteReport();

        Assert.Equal("BCDE", end.Order());
        VerifyArchives(end.Play);
    }

    [Theory]
    [InlineData(Latest, "ABC")]
    [InlineData(12, "BCA")]
    public void A_figure_lapses_with_the_member_whose_vote_carried_it(int edition, string order)
    {
        var reviewed = Begin(Steps("figure credit = 好:1 差:2|stage review|rank quoted * credit up"), edition).SubmitReview();
        EnterFigures Credit(int ofA) => new(reviewed.Lot.Id, [.. "ABC".Select(one => new MethodFigure("credit", Party(one).Value, one == 'A' ? ofA : 1))]);
        var entered = reviewed.ForEachMember((all, n) => all.When(n, Credit(n is 3 or 4 ? 1 : 2)));

        var replaced = entered.Replace(2, CommitteeScenario.Reserves[0]).Declare(2).SubmitReview(2);

        var isAsked = replaced.Commands(2).Contains("enter_figures");
        Assert.Equal(order, (isAsked ? replaced.When(2, Credit(1)) : replaced).EndReview().SubmitReport().Order());
    }

    [Fact]
    public void A_declined_correction_lapses_with_a_member_who_voted_for_it()
    {
        var asked = Corrected(Lowest, 899);
        var declined = asked.Outvote(new DecideCorrection(asked.Lot.Id, Party('A'), Money.FromYuan(8_990_000), IsConfirmed: false, "并非错误"));

        Assert.Empty(PriceCorrectionRules.Of(declined.Play.State, declined.Replace(5, CommitteeScenario.Reserves[0]).Lot));
        Assert.Single(PriceCorrectionRules.Of(declined.Play.State, declined.Replace(2, CommitteeScenario.Reserves[0]).Lot));
    }

    [Fact]
    public void A_figure_stays_within_its_limits_and_its_bidder_is_heard_before_it_excludes_the_bid()
    {
        var steps = "figure ratio within 1 200|stage review|let twice = ratio * 2|check twice >= 172 else exclude|rank quoted up";
        var reviewed = Begin(Steps(steps), Latest, 900, 910, 920, 930).SubmitReview();
        EnterFigures Ratio(int ofA) => new(reviewed.Lot.Id, [.. "ABCD".Select(one => new MethodFigure("ratio", Party(one).Value, one == 'A' ? ofA : 200))]);
        reviewed.AssertRefused(EvaluationRefusal.FigureNotRequested, 1, Ratio(201));
        reviewed.AssertRefused(EvaluationRefusal.FigureNotRequested, 1, Ratio(0));

        var mistyped = reviewed.Carry(Ratio(68));

        Assert.Equal("A", Letters(mistyped.RoomOf(1).Unheard));
        Assert.Contains("ask_clarification", mistyped.Commands(1));
        mistyped.AskA().AssertRefused(EvaluationRefusal.FigureUnheard, 1, new CloseReview(reviewed.Lot.Id, null));
        var heard = mistyped.AskA().AnswerOfA(accepts: false);
        Assert.Equal("BCD", heard.EndReview().SubmitReport().Order());
        Assert.Equal("ABCD", heard.Carry(Ratio(86)).EndReview().SubmitReport().Order());
    }

    [Theory]
    [InlineData("let benchmark = mean(filter(quoted; price < 1))")]
    [InlineData("let 均价 = mean(filter(quoted; price < 1))|let benchmark = 均价 * 1")]
    public void A_typed_value_keeps_the_benchmark_within_the_ceiling(string steps)
    {
        var reviewed = Begin(Steps($"stage review|{steps}|{Nearest}")).SubmitReview();
        var (name, ceiling) = (reviewed.RoomOf(1).Figures!.Value[0].Figure.Name, reviewed.Lot.Terms!.Ceiling.InYuan);
        EnterFigures Typed(Rational value) => new(reviewed.Lot.Id, [new(name, null, value)]);

        reviewed.AssertRefused(EvaluationRefusal.BenchmarkOutsideCeiling, 1, Typed(ceiling + 1));
        reviewed.AssertRefused(EvaluationRefusal.BenchmarkOutsideCeiling, 1, Typed(0));
        Assert.Equal("CBA", reviewed.Carry(Typed(ceiling)).EndReview().SubmitReport().Order());
    }

    [Theory]
    [InlineData(880, 880)]
    [InlineData(915, 900)]
    [InlineData(2_000, 900)]
    public void A_correction_that_only_goes_down_gives_the_price_for_ranking_and_the_contract(long rows, long price)
    {
        var terms = Lowest with { Clearing = new() { CorrectsOnlyDown = true } };

        var end = Corrected(terms, rows).AnswerOfA(accepts: true).EndReview().CompleteReport();

        Assert.Equal("ABC", end.Order());
        var published = AfterPublicity(Publish(end.Play));
        var awarded = published.When(ShortlistScenarios.Tenderee, Award(published, 'A'));
        Assert.Equal(Money.FromYuan(price * 10_000), awarded.State.Lots[end.Lot.Id].Award.Awarded!.Price);
    }

    [Fact]
    public void A_price_of_the_bill_is_typed_only_if_bid_checking_could_not_read_it()
    {
        var terms = Steps("figure fee from measures|stage review|take 3 by quoted up|rank fee up");
        var formed = CommitteeScenario.Form(Open(terms, 900, 910, 920, 930), isCleared: false);
        MethodFigure Fee(char bidder, int yuan, bool? isFromBill = null) => new("fee", Party(bidder).Value, yuan) { IsFromBill = isFromBill };
        var results = TenderStageFixture.BidCheckResults(formed.Play, null, findings: 0) with
        {
            Figures = [Fee('A', 30, true), Fee('B', 10, true), Fee('D', 5, true)],
        };
        var reviewed = formed.When(Actor.Platform, results).DeclareAndElectChair().SubmitReview();

        Assert.Equal(Party('C'), Assert.Single(reviewed.RoomOf(1).Figures!.Value).Bidder);
        reviewed.AssertRefused(EvaluationRefusal.FigureNotRequested, 1, new EnterFigures(formed.Lot.Id, [Fee('A', 1)]));
        reviewed.AssertRefused(EvaluationRefusal.FigureNotRequested, 1, new EnterFigures(formed.Lot.Id, [Fee('C', 20, true)]));
        var end = reviewed.Carry(new EnterFigures(formed.Lot.Id, [Fee('C', 20)])).EndReview().CompleteReport();

        Assert.Equal("BCA", end.Order());
        Assert.Contains("取自投标清单的价格", end.Play.Text(IssuedKind.EvaluationReport), StringComparison.Ordinal);
        var (result, published) = (end.Lot.Award.Completed!.Result, Publish(end.Play));
        Assert.Equal([Fee('A', 30, true), Fee('B', 10, true), Fee('C', 20)], result.Figures!.Value.AsEnumerable());
        var hidden = published.State.Lots[end.Lot.Id] with { Evaluation = null, Cleared = null };
        Assert.Equal(CanonicalJson.DigestOf(result), CanonicalJson.DigestOf(EvaluationResultCalculator.Of(published.State, hidden, [])));
    }

    [Fact]
    public void A_draw_ranks_works_bids_only_once_the_ban_has_ended()
    {
        var documents = TestTenderTerms.Documents with { Lots = [Steps("stage review|rank quoted up, drawn_place up")] };
        var end = new DateTimeOffset(2027, 9, 1, 0, 0, 0, TimeSpan.FromHours(8));
        Refusal? Check(DateTimeOffset at) => NoticeTermsValidator.CheckTerms(TenderStageFixture.Published.State, documents, at);

        Assert.Equal(TieRules.NoDrawArticle, Check(end.AddTicks(-1))?.Article);
        Assert.Null(Check(end));
    }

    /// <param name="stage">The lines between the benchmark and the score; null for a method given by parameters.</param>
    private static LotTerms TermsOf(string? stage) =>
        stage is null ? ByParameters : Steps($"stage review|let benchmark = mean(corrected)|{stage}{Nearest}");

    private static CommitteeScenario FailA(CommitteeScenario panel, string ground) =>
        panel.ForEachMember((all, n) => all.SubmitReview(n, new ReviewFault(Party('A').Value, ground, "报价不符合要求")));
}
