using System.Collections.Immutable;
using Trading.Grains.Evaluations;
using Trading.Grains.Law;
using Trading.Proofs.Records;

namespace Trading.Grains.Tenders;

/// <summary>A document that a bid should contain (投标文件的组成).</summary>
/// <param name="Content">
/// The kind of content, which determines the sealed part that the document belongs in when scoring is blind or there
/// are two envelopes.
/// </param>
/// <param name="IsOptional">Whether only some bidders need it, such as a power of attorney.</param>
public sealed record BidDocument(string Name, BidContent Content, bool IsOptional = false);

/// <summary>The kind of content of a bid document.</summary>
public enum BidContent
{
    /// <summary>Commercial and qualification documents (商务及资格文件), which may name the bidder.</summary>
    Commercial,

    /// <summary>Technical documents (技术文件).</summary>
    Technical,

    /// <summary>Price documents (报价文件).</summary>
    Price,
}

/// <summary>
/// The checklist of documents that a bid should contain. It is only guidance for bidders, and is never used to refuse
/// or score a bid.
/// </summary>
public static class BidChecklist
{
    public const int MaximumDocuments = 40;

    public const int MaximumName = 60;

    public const string MarksNote = "评审点页码只为方便评委查阅；未标注或者标注有误的，不影响投标的有效性，也不扣分。";

    private const string SmeDeclaration = "中小企业声明函";

    /// <summary>Returns the default checklist of bid documents for a new tender draft.</summary>
    public static ImmutableArray<BidDocument> Customary(RulePack pack)
    {
        var plan = ProcurementMethodDefinition.Of(pack);
        ImmutableArray<BidDocument> identity =
        [
            new("法定代表人身份证明", BidContent.Commercial),
            new("授权委托书", BidContent.Commercial, IsOptional: true),
            new("资格审查资料", BidContent.Commercial),
        ];
        if (plan.IsUnpriced)
        {
            return identity.Add(plan.Shortlists == ShortlistKind.Qualified
                ? new("资格预审申请函", BidContent.Commercial) : new("技术建议书", BidContent.Technical));
        }

        ImmutableArray<BidDocument> specific = pack.IsProcurement
            ? [new("技术响应文件", BidContent.Technical), new("分项报价表", BidContent.Price), new(SmeDeclaration, BidContent.Commercial, true)]
            : [new("项目管理机构", BidContent.Commercial), new("施工组织设计", BidContent.Technical), new("已标价工程量清单", BidContent.Price)];
        return
        [
            new(plan.HasPublicOpening ? "投标函" : "响应函", BidContent.Price), .. identity, .. specific,
            new("保证金凭证或保函", BidContent.Commercial, IsOptional: true),
        ];
    }

    /// <summary>
    /// Adapts the checklist to a lot. If the lot is reserved for small and medium enterprises, the SME declaration
    /// becomes mandatory (财库〔2020〕46号 第十一条). A method with a bonus for small firms adds it as optional.
    /// </summary>
    public static ImmutableArray<BidDocument> For(LotTerms terms, ImmutableArray<BidDocument> listed)
    {
        var isOptional = terms.Reservation is null;
        if (isOptional && !StepMethodRules.FavoursSmallFirms(terms))
        {
            return listed;
        }

        return listed.Any(IsSmeDeclaration)
            ? [.. listed.Select(one => IsSmeDeclaration(one) && !isOptional ? one with { IsOptional = false } : one)]
            : listed.Add(new(SmeDeclaration, BidContent.Commercial, isOptional));
    }

    /// <summary>
    /// Returns the name of the sealed bid part that a document with this content belongs in, chosen from the parts that
    /// the opening policy defines.
    /// </summary>
    public static string PartOf(BidContent content, ImmutableArray<string> parts)
    {
        string[] preferred = content switch
        {
            BidContent.Technical => ["technical"],
            BidContent.Price => ["price"],
            _ => ["qualify", "all", "technical"],
        };
        return preferred.FirstOrDefault(part => parts.Contains(part), "all");
    }

    internal static bool IsValid(ImmutableArray<BidDocument> documents) =>
        documents is { IsDefaultOrEmpty: false, Length: <= MaximumDocuments }
        && documents.All(one => one is { Name.Length: > 0 and <= MaximumName } && Enum.IsDefined(one.Content)
            && RecordForm.IsParagraph(one.Name) && one.Name == one.Name.Trim() && one.Name.AsSpan().IndexOfAny('|', '\n') < 0)
        && documents.DistinctBy(one => one.Name).Count() == documents.Length;

    private static bool IsSmeDeclaration(BidDocument document) => document.Name.Contains(SmeDeclaration, StringComparison.Ordinal);
}
