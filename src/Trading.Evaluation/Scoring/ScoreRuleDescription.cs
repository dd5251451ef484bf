namespace Trading.Evaluation.Scoring;

/// <summary>States the rule of a scoring table's row in words, for documents, pages and explanations.</summary>
public static class ScoreRuleDescription
{
    /// <summary>
    /// Describes the row's scoring rule. Returns null for a plain score from 0 to the maximum, which needs no
    /// explanation.
    /// </summary>
    public static MethodSentence? Of(ScoreRow row)
    {
        MethodSentence[] parts = [.. (row.Item is { } item ? Of(item) : Of(row.Section!)).OfType<MethodSentence>()];
        if (parts.Length == 0)
        {
            return null;
        }

        parts = row.Weight == 1 ? parts : [.. parts, new($"得分乘以权重 {row.Weight}", $"The points are multiplied by {row.Weight}")];
        return new($"{string.Join('；', parts.Select(one => one.Zh))}。", $"{string.Join(". ", parts.Select(one => one.En))}.");
    }

    /// <summary>
    /// Formats the value entered for a scoring item. A quantity is shown with its unit, so that it is not mistaken for
    /// points.
    /// </summary>
    public static string FormatEntry(ScoreItem item, Rational entry) => item.Quantity is null ? $"{entry}" : $"{entry} {item.Unit()}";

    public static string FormatEntry(ScoreChoice choice) => $"{choice.Label} {choice.Points}{(choice.To is { } to ? $"～{to}" : "")}".TrimStart();

    private static MethodSentence?[] Of(ScoreItem item) =>
    [
        item switch
        {
            { Choices: { } choices } => new(
                $"按档给分：{string.Join('、', choices.Select(one => $"{FormatEntry(one)} 分"))}",
                $"Permitted scores: {string.Join(", ", choices.Select(FormatEntry))}"),
            { Quantity.Rate: { } rate } => OfRate(item, rate),
            { Quantity: { RankPoints: { } points, LowestFirst: var lowestFirst } } => new(
                $"按数量{(lowestFirst ? "由少到多" : "由多到少")}排名，依次得 {string.Join('、', points)} 分，其后均得 {points[^1]} 分；并列的占用名次，数量为 0 的不得分",
                $"Ranked by quantity, {(lowestFirst ? "lowest" : "highest")} first, bids score {string.Join(", ", points)}, and the rest {points[^1]}. "
                + "Ranks after a tie are skipped, and a quantity of 0 scores 0"),
            { Quantity: { Proportional: true, LowestFirst: var lowestFirst } } => new(
                $"得分 = {(lowestFirst ? "各有效投标中的最小数量 ÷ 本投标的数量" : "本投标的数量 ÷ 各有效投标中的最大数量")} × {item.Maximum}；数量为 0 的不得分",
                $"Points = {(lowestFirst ? "the lowest quantity ÷ own" : "own ÷ the highest quantity")} × {item.Maximum}. A quantity of 0 scores 0"),
            { Minimum: { } minimum } => new($"在 {minimum}～{item.Maximum} 分之间给分", $"Scores range from {minimum} to {item.Maximum}"),
            _ => null,
        },
        item.DecidedBy == ScoreDecider.Members ? null
            : new("客观分，以过半数评委依证明材料认定的为准", "A majority of the committee establishes one value from the evidence"),
        item.Claim is null ? null : new("投标人的申报仅供核对", "The bidder's claim is for reference only"),
        item.Demonstration?.AbsentEntry(item) is not { } absent ? null : new(
            $"须经演示或答辩后评分；缺席的按 {absent} {item.Unit()}计，不因此否决投标",
            $"Scored after a demonstration. An absent bidder's entry is {absent}, and its bid stays valid"),
    ];

    private static MethodSentence OfRate(ScoreItem item, Rational rate)
    {
        var (start, lowest) = (item.Start(), item.Lowest());
        var hasFloor = lowest is not null && (rate.Sign < 0 || start < lowest);
        var hasCap = rate.Sign > 0 || start > item.Maximum;
        return new(
            $"{(start.Sign == 0 ? "" : $"基础分 {start} 分，")}每{item.Unit()}{(rate.Sign > 0 ? "得" : "扣")} {Rational.Abs(rate)} 分"
            + $"{(hasFloor ? $"，最低 {lowest} 分" : "")}{(hasCap ? $"，最高 {item.Maximum} 分" : "")}",
            $"Starting from {start}, each unit {(rate.Sign > 0 ? "adds" : "deducts")} {Rational.Abs(rate)}"
            + $"{(hasFloor ? $", with a floor of {lowest}" : "")}{(hasCap ? $", with a cap of {item.Maximum}" : "")}");
    }

    private static MethodSentence?[] Of(ScoreSection section) =>
    [
        section.Base.Sign == 0 ? new("所含各项之和", "The sum of its rows")
            : new($"基础分 {section.Base} 分加所含各项", $"{section.Base} plus the sum of its rows"),
        section.Floor is { } floor ? new($"最低 {floor} 分", $"The floor is {floor}") : null,
        section.Cap is { } cap ? new($"最高 {cap} 分", $"The cap is {cap}") : null,
        section.DropFrom is not { } size ? null : new(
            $"评委不少于 {size} 人时，去掉一个最高和一个最低的小计", $"With {size} or more members, the highest and lowest subtotal are dropped"),
        section.Decimals is { } places ? new($"结果四舍五入保留 {places} 位小数", $"The result is rounded half up to {places} decimals") : null,
        section.RankPoints is not { } points ? null : new(
            $"按小计由高到低排名，依次改得 {string.Join('、', points)} 分，其后均得 {points[^1]} 分；并列的占用名次",
            $"Ranked by this subtotal, bids instead score {string.Join(", ", points)}, and the rest {points[^1]}. Ranks after a tie are skipped"),
    ];
}
