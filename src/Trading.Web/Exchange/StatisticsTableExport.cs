using Trading.Evaluation;
using Trading.Evaluation.Tables;
using Trading.Grains.Figures;

namespace Trading.Web.Exchange;

/// <summary>
/// Exports a month's statistics as a table. Amounts are in units of 10,000 yuan (万元) with two decimals, rounded so that
/// the parts add up to the total.
/// </summary>
internal static class StatisticsTableExport
{
    private static readonly string[] Headers = ["统计月份", "分类", "项目", "宗数", "成交金额（万元）", "节约资金（万元）", "节资率（%）", "增值（万元）"];

    public static TableFile Of(MonthlyFigures figures)
    {
        var month = MonthlyStatisticsApi.TextOf(figures.Month);
        var corrections = figures.Corrections.Select(line => ($"更正：{line.Name}（{MonthlyStatisticsApi.TextOf(line.Counted)}）", line.Sum)).ToArray();
        return new("交易统计月报",
            Headers,
            [
                .. Rows(month, "按类别", [.. figures.ByKind.Select(one => (StatisticsLabels.Of(one.Kind), one.Sum)), .. corrections]),
                .. Rows(month, "按层级", [.. figures.ByLevel.Select(one => (StatisticsLabels.Of(one.Level), one.Sum)), .. corrections]),
                .. Rows(month, "合计", [("本月合计", figures.Total)]), .. Rows(month, "合计", [("上年同月", figures.LastYear)]),
            ]);
    }

    private static IEnumerable<IReadOnlyList<object?>> Rows(string month, string part, (string Name, FigureSum Sum)[] lines)
    {
        var (price, saved, gained) = (Parts(line => line.Price), Parts(line => line.Saved), Parts(line => line.Gained));
        return lines.Select((line, index) => (IReadOnlyList<object?>)
        [
            month, part, line.Name, line.Sum.Count, price[index], saved[index], line.Sum.SavedPercent, gained[index]
        ]);

        IReadOnlyList<decimal> Parts(Func<FigureSum, Money> of) => TenThousandYuanRounding.RoundParts([.. lines.Select(line => of(line.Sum))]);
    }
}
