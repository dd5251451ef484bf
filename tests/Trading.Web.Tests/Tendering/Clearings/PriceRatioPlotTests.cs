using Trading.Evaluation.Clearing;
using Trading.Evaluation.Similarity;
using Trading.Web.Tendering.Clearings;

namespace Trading.Web.Tests.Tendering.Clearings;

[Trait(TestTier.Name, TestTier.Quick)]
public sealed class PriceRatioPlotTests
{
    [Theory]
    [InlineData(0, 1, false)]
    [InlineData(1, 0, false)]
    [InlineData(0, 1, true)]
    public void The_plot_has_the_count_and_direction_of_the_signal(int left, int right, bool isGroup)
    {
        const string Measure = "12/12 × 0.980";
        var pair = new Signal("S10", "near_ratio", Severity.Yellow, "", ["A", "B"], null, Measure, [], "", "");
        var group = pair with { Bidders = ["A", "B", "C"], Found = null, Evidence = ["A, C: 1", $"A, B: {Measure}"] };
        var item = new PriceSpread("", "1", "门", "樘", 1, null, 98, 99, 100, [98, 100], 2);
        var report = new LotReport(
            "", new(), [new("A", null, 0, 0, 0, []), new("B", null, 0, 0, 0, [])], [isGroup ? group : pair]);

        var plot = new PriceRatioPlot([item], left, right).AlignedWith(new(report, [], [item]));

        Assert.Equal((Measure, 0.98m), (plot.Measured, plot.RatioOf(item, plot.Right)));
    }
}
