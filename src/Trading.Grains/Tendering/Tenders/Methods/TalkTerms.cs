using System.Collections.Immutable;
using Trading.Grains.Law;

namespace Trading.Grains.Tenders;

/// <summary>A lot's negotiation terms.</summary>
/// <param name="Changeable">
/// 可能实质性变动的内容: the names of the technical, service and contract terms that the panel may change
/// (政府采购非招标采购方式管理办法 第十一条).
/// </param>
/// <param name="TwoSuffice">The ground on which two suppliers suffice; null if three are needed.</param>
public sealed record TalkTerms(ImmutableArray<string> Changeable, TwoSuffice? TwoSuffice = null)
{
    /// <summary>The maximum number of negotiable terms.</summary>
    public const int MaximumChangeable = 20;

    /// <summary>The maximum length of a term's name, in characters.</summary>
    public const int MaximumName = 100;

    /// <summary>
    /// Keywords of the terms that are never negotiable, such as qualifications, scoring criteria and budget, because
    /// changing them would amount to a different procurement.
    /// </summary>
    private static readonly ImmutableArray<string> _nonNegotiable = ["资格条件", "资格要求", "评审标准", "评分标准", "评审方法", "评审办法", "评审因素", "权重", "分值", "预算", "最高限价"];

    /// <summary>Whether a term with this name may be negotiable.</summary>
    public static bool MayChange(string? name) =>
        !string.IsNullOrWhiteSpace(name)
            && name.Length <= MaximumName
            && name == name.Trim()
            && !name.Any(char.IsControl)
            && !_nonNegotiable.Any(word => name.Contains(word, StringComparison.Ordinal));

    internal bool IsValid() =>
        Changeable is { IsDefault: false, Length: <= MaximumChangeable }
        && Changeable.All(MayChange)
        && Changeable.Distinct().Count() == Changeable.Length;
}

/// <summary>
/// The articles for competitive negotiation. <see cref="ProcurementMethodDefinition.Cite"/> returns another method's equivalents.
/// </summary>
public static class NegotiationCitations
{
    public const string Changeable = ProcurementMethodDefinition.Order74 + " 第十一条";

    public const string Group = ProcurementMethodDefinition.Order74 + " 第七条";

    public const string AfterTender = ProcurementMethodDefinition.Order74 + " 第二十七条";

    public const string Rounds = ProcurementMethodDefinition.Order74 + " 第三十一条";

    public const string Changes = ProcurementMethodDefinition.Order74 + " 第三十二条";

    public const string LastOffers = ProcurementMethodDefinition.Order74 + " 第三十三条";

    public const string Leaving = ProcurementMethodDefinition.Order74 + " 第三十四条";

    public const string Ranking = ProcurementMethodDefinition.Order74 + " 第三十五条";

    public const string Ending = ProcurementMethodDefinition.Order74 + " 第三十七条";
}
