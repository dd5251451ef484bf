using Trading.Evaluation;
using Trading.Evaluation.PriceMethods;
using Trading.Evaluation.Scoring;
using Trading.Grains.Evaluations;
using Trading.Grains.Tenders;
using Trading.Grains.Tests.Tenders.Support;

namespace Trading.Grains.Tests.Evaluations;

/// <summary>
/// Tests that tender documents can use any evaluation method that the method JSON schema describes. The committee
/// enters its reviews and scores, and the system computes the result.
/// </summary>
public sealed class CustomEvaluationMethodTests
{
    private static readonly EvaluationMethod Lowest = EvaluationMethod.Parse(
        """{ "kind": "lowest_evaluated_price", "transaction": "works", "price": { "deviations": [{ "id": "days", "amount_yuan": "1000" }] } }""");

    private static readonly EvaluationMethod Gated = EvaluationMethod.Parse(
        """
        {
          "kind": "two_envelope", "transaction": "works", "opened_at_once": true, "pass_points": "30", "price": { "coefficients": ["0.01"] },
          "marks": { "items": [{ "id": "plan", "group": "technical", "maximum": "30" }, { "id": "team", "group": "business", "maximum": "10" }] }
        }
        """);

    [Fact]
    public void A_price_only_evaluation_method_skips_the_committees_scoring_stage()
    {
        var reviewed = RunThroughReview(Lowest).When(CommitteeFixture.MemberActor(0), new CloseReview(TestTenderTerms.Lot, null));

        Assert.Equal(EvaluationStage.Summary, CommitteeFixture.Of(reviewed).Stage);
        Assert.Null(EvaluationViews.Of(reviewed.State, TestTenderTerms.Lot, CommitteeFixture.MemberActor(0))!.Items);
        var result = FileAndSignReport(reviewed).State.Lots[TestTenderTerms.Lot].Award.Completed!.Result;
        Assert.Equal((null, null, 0, 0), (result.Coefficient, result.Prices, result.Marks.Length, result.Points.Length));

        // Each bid's opening list states 300 days, which adds 300,000 yuan to its evaluated price.
        Assert.Equal(["9400000", "9600000", "9800000"], result.Ranking.Select(one => one.Bid.PriceScore.ToString()));
    }

    [Theory] // With 8.5 points for the team, the plan needs a mean of 21.5 to reach the required 30.
    [InlineData(215, true)]
    [InlineData(214, false)]
    public void A_lot_fails_if_no_bid_passes_the_first_envelope(int tenths, bool passes)
    {
        var plan = tenths / 10m;
        var end = FileAndSignReport(CommitteeFixture.Score(
            RunThroughReview(Gated).When(CommitteeFixture.MemberActor(0), new CloseReview(TestTenderTerms.Lot, null)),
            plan - 1, plan - 0.5m, plan, plan + 0.5m, plan + 1));

        var lot = end.State.Lots[TestTenderTerms.Lot];
        Assert.Equal(passes ? LotStage.Evaluated : LotStage.Failed, lot.Stage);
        Assert.Equal(passes ? 3 : 0, lot.Award.Completed?.Result.Ranking.Length ?? 0);
    }

    [Theory]
    [InlineData("whole", null)]
    [InlineData("beside the three parts", "other_method")]
    [InlineData("of which an item is no word", "other_method.marks")]
    [InlineData("with prices that stay sealed", null)]
    [InlineData("with further draws", null)]
    [InlineData("with parts of a price", "other_method.cost_review")]
    [InlineData("by prices alone, and blind", "is_blind")]
    [InlineData("that asks for what no bid states", "opening_list.weeks")]
    [InlineData("with a fault", "other_method.pass_points")]
    public void A_method_that_the_centre_cannot_evaluate_is_refused(string variant, string? field)
    {
        var gated = (TwoEnvelope)Gated;
        var terms = TermsWith(variant switch
        {
            "of which an item is no word" => gated with { Marks = gated.Marks with { Items = [new ScoreItem("施工", ScoreGroup.Technical, 40)] } },
            "with prices that stay sealed" => gated with { OpenedAtOnce = false },
            "with further draws" => gated with { Price = gated.Price with { CeilingWeights = [new(1, 2)] } },
            "with parts of a price" => gated with { CostReview = new CostReview([new CostLimit("measures", new(1, 2))]) },
            "by prices alone, and blind" => Lowest,
            "that asks for what no bid states" => new LowestEvaluatedPrice
            {
                Transaction = TransactionKind.Works, Price = new() { Deviations = [new PriceDeviation("weeks") { Share = new(1, 100) }] },
            },
            "with a fault" => gated with { PassPoints = 41 },
            _ => gated,
        });
        terms = variant switch
        {
            "beside the three parts" => terms with { Ranking = new RankingMethod() },
            "by prices alone, and blind" => terms with { IsBlind = true },
            _ => terms,
        };

        var documents = TestTenderTerms.Documents with { Lots = [terms] };
        Assert.Equal(field, NoticeTermsValidator.CheckTerms(TenderStageFixture.Published.State, documents, TestTenderTerms.Published)?.Facts["field"]);
    }

    [Theory] // A deduction depends on the bidder's declaration, which is read out with its price.
    [InlineData(0, 0, "28.5", "30")]
    [InlineData(1, 0, "30", "28.42")]
    [InlineData(2, 0, "29.69", "30")]
    [InlineData(0, 1, "30", "25.26")]
    public void Price_deductions_follow_the_bidders_declared_company_size_and_domestic_products(int supplier, int domestic, string first, string second)
    {
        var method = new ProcurementComposite
        {
            Transaction = TransactionKind.GovernmentProcurement,
            Marks = new MarkMethod { Items = [new ScoreItem("plan", ScoreGroup.Technical, 70)] },
            Price = new ProcurementPrice
            {
                Object = ProcurementObject.Goods, Points = 30, SmallMicro = new(1, 10), SharedWithSmallMicro = new(4, 100), Domestic = new(1, 5),
            },
        };
        var list = System.Text.Json.JsonSerializer.SerializeToElement(new { supplier, domestic });
        var bids = new MethodBids
        {
            Bids =
            [
                BidderDeclaredValues.Add(new MethodBid { Bidder = "A", Price = Money.FromYuan(1_000_000) }, method, list),
                new MethodBid { Bidder = "B", Price = Money.FromYuan(950_000) },
            ],
        };

        Assert.Equal([first, second], method.Score(bids).Bids.Select(bid => bid.Value.ToString()));
    }

    private static LotTerms TermsWith(EvaluationMethod method) =>
        TestTenderTerms.LotTerms with { Method = null, Marks = null, Ranking = null, OtherMethod = method };

    /// <summary>
    /// Builds the test tender with the given evaluation method, up to the point where every member has reviewed the
    /// bids.
    /// </summary>
    private static TenderScenario RunThroughReview(EvaluationMethod method)
    {
        var lot = TenderStageFixture.Opened.State.Lots[TestTenderTerms.Lot] with { Terms = TermsWith(method) };
        var opened = TenderStageFixture.Opened with { State = TenderStageFixture.Opened.State with { Lots = TenderStageFixture.Opened.State.Lots.SetItem(TestTenderTerms.Lot, lot) } };
        var scenario = TenderStageFixture.Confirm(opened).When(TenderStageFixture.Host, CommitteeFixture.Form());
        scenario = CommitteeFixture.ForEachMember(scenario, (all, n) => all.When(CommitteeFixture.MemberActor(n), CommitteeFixture.Declare(all, n)));
        scenario = CommitteeFixture.ForEachMember(scenario, (all, n) => CommitteeFixture.Of(all).Leader is null ? all.When(CommitteeFixture.MemberActor(n), new VoteForLeader(TestTenderTerms.Lot, 1)) : all);
        return CommitteeFixture.ForEachMember(scenario, (all, n) => all.When(CommitteeFixture.MemberActor(n), CommitteeFixture.Review(all, n)));
    }

    private static TenderScenario FileAndSignReport(TenderScenario summary) => CommitteeFixture.ForEachMember(
        summary.When(CommitteeFixture.MemberActor(0), new FileReport(TestTenderTerms.Lot, null)), (all, n) => all.When(CommitteeFixture.MemberActor(n), CommitteeFixture.Sign(all, n)));
}
