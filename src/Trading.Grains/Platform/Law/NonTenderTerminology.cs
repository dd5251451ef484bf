using System.Collections.Frozen;

namespace Trading.Grains.Law;

/// <summary>
/// Terminology of the non-tender procurement methods (采购方式), which have no bids and no public opening. Pages about
/// such a procurement apply it after <see cref="GovernmentProcurementTerminology"/>.
/// </summary>
public static class NonTenderTerminology
{
    private const string TenderRegulation = "政府采购货物和服务招标投标管理办法 ";

    private const string NonTenderRegulation = "政府采购非招标采购方式管理办法";

    private const string Negotiation = "竞争性谈判";

    private static readonly FrozenDictionary<ProcurementMethod, string> CommitteeNames = new Dictionary<ProcurementMethod, string>
    {
        [ProcurementMethod.Quotation] = "询价小组",
        [ProcurementMethod.Negotiation] = "谈判小组",
        [ProcurementMethod.Consultation] = "磋商小组",
        [ProcurementMethod.SingleSource] = "协商小组",
    }.ToFrozenDictionary();

    /// <summary>Replacements in order of application: longer terms precede the terms that they contain.</summary>
    private static readonly (string Tender, string Other)[] Chinese =
    [
        ("中标候选人", "成交候选人"), ("中标通知", "成交通知"), ("中标人", "成交供应商"), ("中标", "成交"),
        ("招标公告", "采购公告"), ("终止招标", "终止采购"), ("招标失败", "采购活动终止"),
        ("招标文件", "采购文件"), ("招标项目", "采购项目"), ("招标投标活动", "采购活动"),
        ("投标保证金", "保证金"), ("投标文件", "响应文件"), ("投标报价", "报价"), ("投标人", "供应商"), ("投标截止", "响应截止"), ("递交投标", "递交响应"), ("我的投标", "我的响应"),
        ("怎样投标", "怎样响应"), ("投了标", "响应"), ("封标", "密封"), ("评标报告", "评审报告"), ("评标办法", "评审办法"), ("评标", "评审"),
        ("开标一览表", "报价一览表"), ("开标记录", "开启记录"), ("开标室", "开启响应文件"), ("开标", "开启"), ("废标", "终止采购"), ("投标", "响应"),
    ];

    private static readonly (string Tender, string Other)[] English =
    [
        ("Bidders", "Suppliers"), ("bidders", "suppliers"), ("Bidder", "Supplier"), ("bidder", "supplier"),
        ("Tender documents", "Documents"), ("tender documents", "documents"),
        ("evaluation committee", "group"), ("Evaluation committee", "Group"), ("committee", "group"), ("Committee", "Group"),
    ];

    /// <summary>
    /// Maps the numbers of legal articles on open tenders to the matching articles for non-tender procurement methods.
    /// An article that is not listed has no equivalent.
    /// </summary>
    private static readonly FrozenDictionary<string, string> Articles = new Dictionary<string, string>
    {
        ["第二十八条"] = " 第二十五条", ["第三十三条"] = " 第十五条", ["第三十八条"] = " 第十五条", ["第四十七条"] = " 第七条", ["第六十六条"] = " 第二十五条",
        ["第六十九条"] = " 第十八条",
    }.ToFrozenDictionary(StringComparer.Ordinal);

    /// <summary>
    /// Maps legal articles on open tenders to their equivalents for competitive consultations, which have their own
    /// regulation.
    /// </summary>
    private static readonly FrozenDictionary<string, string> ConsultationArticles = new Dictionary<string, string>
    {
        ["第三十三条"] = " 第十三条", ["第三十八条"] = " 第十三条", ["第四十七条"] = " 第十四条", ["第六十九条"] = " 第二十九条",
    }.ToFrozenDictionary(StringComparer.Ordinal);

    /// <summary>
    /// Replaces tendering terms in a text with those of the given procurement method, such as negotiation. Returns the
    /// text unchanged if the method is itself a tender.
    /// </summary>
    public static string Of(string text, ProcurementMethod method, bool isEnglish)
    {
        if (CommitteeNames.GetValueOrDefault(method) is not { } group)
        {
            return text;
        }

        // Substitute the procurement method's own Chinese words for "committee" and "negotiation", but leave the method
        // name 竞争性谈判 (competitive negotiation) intact.
        text = isEnglish ? text : string.Join(Negotiation, text.Split(Negotiation).Select(part => part.Replace("谈判", group[..2], StringComparison.Ordinal)))
            .Replace("评标委员会", group, StringComparison.Ordinal);
        foreach (var (tender, other) in isEnglish ? English : Chinese)
        {
            text = text.Replace(tender, other, StringComparison.Ordinal);
        }

        return text;
    }

    /// <summary>
    /// Converts a citation from the regulation on tenders into the equivalent citation for a non-tender method. Other
    /// citations are returned unchanged.
    /// </summary>
    public static string ArticleFor(ProcurementMethod method, string tenderArticle) =>
        !CommitteeNames.ContainsKey(method) || !tenderArticle.StartsWith(TenderRegulation, StringComparison.Ordinal) ? tenderArticle
            : method == ProcurementMethod.Consultation ? "财库〔2014〕214号" + ConsultationArticles.GetValueOrDefault(tenderArticle[TenderRegulation.Length..], "")
        : NonTenderRegulation + Articles.GetValueOrDefault(tenderArticle[TenderRegulation.Length..], "");
}
