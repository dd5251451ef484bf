using System.Collections.Immutable;
using Trading.Grains.Law;

namespace Trading.Grains.Tenders;

/// <summary>What the documents of a lot say of its talks.</summary>
/// <param name="Changeable">
/// 可能实质性变动的内容: the technical and service needs and the terms of the draft contract that the group may change, each by a name (政府采购非招标采购方式管理办法 第十一条).
/// </param>
/// <param name="TwoSuffice">Why two suppliers are enough; null where the law's three are needed.</param>
public sealed record TalkTerms(ImmutableArray<string> Changeable, TwoSuffice? TwoSuffice = null)
{
    /// <summary>Things that may change at most.</summary>
    public const int MaximumChangeable = 20;

    /// <summary>Characters of the name of one at most.</summary>
    public const int MaximumName = 100;

    /// <summary>Whoever would change these runs another procurement.</summary>
    private static readonly ImmutableArray<string> _fixed = ["资格条件", "资格要求", "评审标准", "评分标准", "评审方法", "评审办法", "评审因素", "权重", "分值", "预算", "最高限价"];

    /// <summary>Whether a name can stand among what may change.</summary>
    public static bool MayChange(string? name) => !string.IsNullOrWhiteSpace(name) && name.Length <= MaximumName && name == name.Trim() && !name.Any(char.IsControl)
        && !_fixed.Any(word => name.Contains(word, StringComparison.Ordinal));

    internal bool IsWhole() => Changeable is { IsDefault: false, Length: <= MaximumChangeable } && Changeable.All(MayChange) && Changeable.Distinct().Count() == Changeable.Length;
}

/// <summary>The articles on talks as negotiations have them; <see cref="MethodPlan.Cite"/> gives another method's.</summary>
public static class TalkArticles
{
    public const string Changeable = MethodPlan.Order74 + " 第十一条";

    public const string Group = MethodPlan.Order74 + " 第七条";

    public const string AfterTender = MethodPlan.Order74 + " 第二十七条";

    public const string Rounds = MethodPlan.Order74 + " 第三十一条";

    public const string Changes = MethodPlan.Order74 + " 第三十二条";

    public const string LastOffers = MethodPlan.Order74 + " 第三十三条";

    public const string Leaving = MethodPlan.Order74 + " 第三十四条";

    public const string Ranking = MethodPlan.Order74 + " 第三十五条";

    public const string Ending = MethodPlan.Order74 + " 第三十七条";
}
