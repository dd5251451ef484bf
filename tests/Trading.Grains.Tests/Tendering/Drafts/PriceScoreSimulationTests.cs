using Trading.Grains.Drafts;
using static Trading.Grains.Tests.Drafts.DraftFixture;

namespace Trading.Grains.Tests.Drafts;

[Trait(TestTier.Name, TestTier.Standard)]
public sealed class PriceScoreSimulationTests
{
    private const string Formula = "K = draw(1%; 2%; 3%)\n基准价 = mean(有效报价) × (1 − K)";

    [Theory]
    [InlineData(Formula, "100 200 300 400 1,500", "K=1%", "495")] // the template's trimming does not apply to a formula
    [InlineData(Formula, "100 200 300 400 1,500", "", "490")]
    [InlineData("", "100 200 300 400 1,500", "K=1%", "297")]
    [InlineData("基准价 = median(有效报价)", "", "", "11160000")]
    public void The_simulation_computes_the_benchmark_with_the_drafts_formula(string formula, string prices, string drawn, string benchmark) =>
        Assert.Equal(benchmark, Simulate(formula, prices, drawn).Result?.Prices?.Benchmark.ToString());

    [Theory]
    [InlineData(Formula, "100 abc", "", "prices")]
    [InlineData(Formula, "0", "", "prices")]
    [InlineData(Formula, "100", "K=4%", "drawn")]
    [InlineData(Formula, "100", "0.01", "drawn")]
    [InlineData("基准价 =", "100", "", "lot/001/formula")]
    public void The_simulation_reports_the_field_of_an_invalid_input(string formula, string prices, string drawn, string field) =>
        Assert.Equal(field, Simulate(formula, prices, drawn).Error?.Field);

    [Theory]
    [InlineData("composite", "", "#2 60")]
    [InlineData("composite", "parts", "#2 60")]
    [InlineData("gated", "", "#2 60")]
    [InlineData("reasonable_low", "", "#2 60")]
    [InlineData("lowest_price", "", "#3 55")]
    [InlineData("lowest_evaluated", "", "#3 900")]
    [InlineData("finalists", "", "#3 900")]
    [InlineData("procurement", "parts", "#3 60")]
    [InlineData("consulted", "", "#3 60")]
    [InlineData("procured_lowest", "", "#3 900")]
    public void Every_priced_method_ranks_sample_prices_and_has_a_curve(string ranking, string priceForm, string first)
    {
        var draft = DraftOf(
            "works-comprehensive", ("ranking", ranking), ("marks", "plan 方案|technical|40"), ("coefficients", ""),
            ("pass", "30"), ("openings", "two"), ("price_form", priceForm), ("price_items", "甲|||20\n乙|||40"));

        var trial = PriceScoreSimulation.Of(draft, "001", "1100 1000 900", "");

        Assert.Null(trial.Error);
        var best = trial.Result!.Bids[0];
        Assert.Equal(first, $"{best.Bidder} {best.Value}");
        Assert.Contains(new TrialPoint(best.Price!.Value, best.Value, 1), trial.Curve);
    }

    [Fact]
    public void Every_template_that_evaluates_prices_can_be_tried() => Assert.All(
        DraftTemplates.All.Where(
            template => !template.Lot["ranking"].EndsWith("pass_or_fail", StringComparison.Ordinal)),
        template => Assert.Null(PriceScoreSimulation.Of(DraftOf(template.Id), "001", "", "").Error));

    private static PriceScoreSimulation Simulate(string formula, string prices, string drawn) => PriceScoreSimulation.Of(
        Started.When(By(Tenderee, Change(("lot/001/ceiling", "12000000"), ("lot/001/formula", formula)))).State, "001", prices, drawn);
}
