using System.Collections.Immutable;

namespace Trading.Evaluation.Scoring;

/// <summary>A validation error in a scoring table, with its message in Chinese and English.</summary>
/// <param name="Label">The row's name; empty if the error concerns the whole table.</param>
public sealed record ScoreTableError(string Parameter, string Label, string Zh, string En);

/// <summary>Validates the items and sections of a scoring table.</summary>
public static class ScoreTableValidator
{
    private const int MaxName = 200;
    private const int MaxStandard = 4_000;
    private const int MaxChoices = 100;

    /// <summary>Returns the first error, or null.</summary>
    public static ScoreTableError? FirstError(MarkMethod method)
    {
        if (method.Items.IsDefault || method.Items.Length is 0 or > MarkMethod.MaxItems || method.Items.Any(item => item is null))
        {
            return new("items", "", $"须有 1 至 {MarkMethod.MaxItems} 个评分项", $"has 1 to {MarkMethod.MaxItems} items");
        }

        var sections = method.Sections ?? [];
        if (sections.Length > MarkMethod.MaxItems || sections.Any(section => section is null))
        {
            return new("sections", "", $"最多 {MarkMethod.MaxItems} 个分组", $"has at most {MarkMethod.MaxItems} sections");
        }

        var known = sections.DistinctBy(one => one.Id).ToDictionary(one => one.Id);
        var seen = new HashSet<string>();
        foreach (var (index, item) in method.Items.Index())
        {
            if ((ValidateId(item.Id, item.Section, seen, known)
                ?? ValidateItem(item, method)
                ?? ValidateRow(item.Weight, item.Name, item.Standard)) is { } fault)
            {
                return new(FormattableString.Invariant($"items[{index}]"), item.Label, fault.Zh, fault.En);
            }
        }

        var rows = method.Rows().Where(row => row.Section is not null).ToLookup(row => row.Id);
        foreach (var (index, one) in sections.Index())
        {
            if ((ValidateId(one.Id, one.Section, seen, known) ?? ValidateRow(one.Weight, one.Name, one.Standard)
                ?? ValidateSection(one, rows[one.Id].FirstOrDefault(), method)) is { } fault)
            {
                return new(FormattableString.Invariant($"sections[{index}]"), one.Name ?? one.Id, fault.Zh, fault.En);
            }
        }

        return null;
    }

    private static MethodSentence? ValidateId(
        string id, string? parent, HashSet<string> seen, Dictionary<string, ScoreSection> sections)
    {
        if (id.Length is 0 or > 64)
        {
            return new("代码须为 1 至 64 个字符", "id has 1 to 64 characters");
        }

        if (!seen.Add(id))
        {
            return new("代码重复", "id is there twice");
        }

        if (parent is not null && !sections.ContainsKey(parent))
        {
            return new("所属分组不存在", "section must be the id of a section");
        }

        if (ScoreRow.PathOf(parent, sections).Count > MarkMethod.MaxDepth)
        {
            return new(
                $"分组最多 {MarkMethod.MaxDepth} 层，且不能互相包含",
                $"sections nest at most {MarkMethod.MaxDepth} deep, without a cycle");
        }

        return null;
    }

    private static MethodSentence? ValidateRow(Rational weight, string? name, string? standard)
    {
        if (weight.Sign <= 0)
        {
            return new("权重须大于 0", "weight is positive");
        }

        if (!IsName(name))
        {
            return new($"名称不超过 {MaxName} 个字", $"name has 1 to {MaxName} characters");
        }

        if (standard is { Length: 0 or > MaxStandard })
        {
            return new($"评分标准不超过 {MaxStandard} 个字", $"standard has 1 to {MaxStandard} characters");
        }

        return null;
    }

    private static MethodSentence? ValidateItem(ScoreItem item, MarkMethod method)
    {
        if (!Enum.IsDefined(item.Group))
        {
            return new("类别须为技术或商务", "group is technical or business");
        }

        if (!Enum.IsDefined(item.DecidedBy))
        {
            return new("须选择主观分或客观分", "decided_by is members or committee");
        }

        if (item.Claim is not null && item.DecidedBy != ScoreDecider.Committee)
        {
            return new("只有客观分可以由投标人申报", "claim requires decided_by committee");
        }

        if (item.Choices is { } choices
            && ValidateChoices(item, choices, Math.Clamp(method.MarkDecimals, 0, 4)) is { } fault)
        {
            return fault;
        }

        if (item.Maximum.Sign < 0 || (item.Maximum.Sign == 0 && item.Lowest() >= 0))
        {
            return new("分值须大于 0；只扣分的评分项填 0", "maximum is positive, or 0 for an item that only deducts");
        }

        if (item.Minimum >= item.Maximum)
        {
            return new("最低分须低于分值", "minimum must be below maximum");
        }

        if (item.Quantity is { } quantity && ValidateQuantity(item, quantity) is { } malformed)
        {
            return malformed;
        }

        if (item.Demonstration is { } demonstration
            && (demonstration.AbsentEntry(item) is not { } absent
                || item.ProblemOf(absent, Math.Clamp(method.MarkDecimals, 0, 4)) is not null))
        {
            return new("缺席演示的记分须是本项允许填写的数值", "demonstration.absent must be an entry that the item permits");
        }

        return null;
    }

    private static MethodSentence? ValidateChoices(ScoreItem item, ImmutableArray<ScoreChoice> choices, int decimals)
    {
        if (item.Quantity is not null || item.Minimum is not null)
        {
            return new("分档的评分项不另设数量或最低分", "choices exclude quantity and minimum");
        }

        if (choices.Length is 0 or > MaxChoices || choices.Any(one => one is null || !IsName(one.Label)))
        {
            return new(
                $"须有 1 至 {MaxChoices} 档，每档名称不超过 {MaxName} 个字",
                $"choices has 1 to {MaxChoices} entries, with labels of 1 to {MaxName} characters");
        }

        if (choices.Any(one => one.To < one.Points))
        {
            return new("每档的上限不得低于下限", "a choice's to must not be below its points");
        }

        if (choices.Any(one => one.Points != one.Points.HalfUp(decimals) || one.To != one.To?.HalfUp(decimals)))
        {
            return new($"各档最多 {decimals} 位小数", "a choice has more decimals than mark_decimals permits");
        }

        if (choices.Max(one => one.To ?? one.Points) != item.Maximum)
        {
            return new("最高一档须等于分值", "maximum must equal the highest choice");
        }

        return null;
    }

    private static MethodSentence? ValidateQuantity(ScoreItem item, ScoreQuantity quantity) => quantity switch
    {
        { Decimals: < 0 or > 4 } => new("数量最多 4 位小数", "quantity.decimals must be from 0 to 4"),
        _ when !IsName(quantity.Unit) => new($"单位不超过 {MaxName} 个字", $"quantity.unit has 1 to {MaxName} characters"),
        { Rate: { Sign: not 0 } rate, RankPoints: null, LowestFirst: false, Proportional: false } =>
            item.PointsOf([0, ScoreQuantity.MaxValue]) is var ends && ends[0] != ends[1] && ends[rate.Sign > 0 ? 1 : 0] == item.Maximum ? null
            : new(
                $"数量在 0 至 {ScoreQuantity.MaxValue} 之间时，得分须有变化并能达到分值",
                $"quantities from 0 to {ScoreQuantity.MaxValue} must change the points and reach the maximum"),
        { Rate: null, Base: null, RankPoints: null, Proportional: true } when item is { Minimum: null, Maximum.Sign: > 0 } => null,
        { Rate: null, Base: null, RankPoints: { Length: > 0 } points, Proportional: false } when item.Minimum is null =>
            AreRankPoints(points) && points[0] == item.Maximum ? null
            : new("第一名的得分须等于分值，其后不得升高或为负", "quantity.rank_points must start at the maximum, and neither rise nor be negative"),
        _ => new("须填写每单位的分数，或者各名次的得分", "quantity needs a rate other than 0, or else 1 to 100 rank_points or proportional, without base and minimum"),
    };

    private static MethodSentence? ValidateSection(ScoreSection section, ScoreRow? row, MarkMethod method)
    {
        if (row is null)
        {
            return new("分组之下须有评分项", "a section must contain an item");
        }

        if (row.Flatten().Any(one => one.Group != row.Group))
        {
            return new("同一分组的评分项须属同一类别", "all items of a section must have the same group");
        }

        if (section.Floor >= section.Cap)
        {
            return new("最低分须低于封顶分", "floor must be below cap");
        }

        if (section.Decimals is < 0 or > 10)
        {
            return new("最多保留 10 位小数", "decimals must be from 0 to 10");
        }

        if (section.DropFrom < 3)
        {
            return new("去掉最高最低分的起点不少于 3 人", "drop_from must be 3 or more");
        }

        if (section.DropFrom is not null
            && (method.DropFrom is not null || row.Flatten().Skip(1).Any(one => one.Section?.DropFrom is not null)))
        {
            return new("最高最低分只能在一个层级去掉", "drop_from may be set on only one level");
        }

        if (section.RankPoints is { } points && !AreRankPoints(points))
        {
            return new(
                "各名次的得分须从正数开始，其后不得升高或为负",
                $"rank_points lists 1 to {MaxChoices} points that start above 0, and neither rise nor are negative");
        }

        var ranksInsideTrimmedTotal = section.RankPoints is not null
            && method is { DropScope: DropScope.PerBidder, DropFrom: not null };
        var ranksOrTrims = section.RankPoints is not null || section.DropFrom is not null;
        if (ranksInsideTrimmedTotal
            || (ranksOrTrims && row.Flatten().Skip(1).Any(one => one.Section?.RankPoints is not null)))
        {
            return new(
                "按名次得分的分组之外，不能再按名次得分或者按合计分去掉最高最低分",
                "a section with rank_points cannot lie in another such section, or in a total whose extremes are dropped");
        }

        return null;
    }

    private static bool AreRankPoints(ImmutableArray<Rational> points) =>
        points is { Length: <= MaxChoices } and [{ Sign: > 0 }, ..] && points[^1].Sign >= 0 && points.SequenceEqual(points.OrderDescending());

    private static bool IsName(string? text) => text is null or { Length: > 0 and <= MaxName };
}
