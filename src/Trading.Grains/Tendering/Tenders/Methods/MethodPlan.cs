using System.Collections.Frozen;
using Trading.Grains.Law;

namespace Trading.Grains.Tenders;

/// <summary>
/// The way of a method of procurement (采购方式) from its notice to its winner, as data. Rules and pages ask the plan, and never which method it is; numbers
/// and days stand in the method's pack of law.
/// </summary>
public sealed record MethodPlan
{
    internal const string Order74 = "政府采购非招标采购方式管理办法";

    private const string Notice214 = "财库〔2014〕214号";

    private static readonly MethodPlan _openTender = new();

    private static readonly FrozenDictionary<ProcurementMethod, MethodPlan> _plans = new Dictionary<ProcurementMethod, MethodPlan>
    {
        [ProcurementMethod.OpenTender] = _openTender,
        [ProcurementMethod.InvitedTender] = new() { IsByInvitation = true },
        [ProcurementMethod.Prequalification] = new() { HasPublicOpening = false, Shortlists = Shortlisting.Qualified },
        [ProcurementMethod.Proposals] = new() { HasPublicOpening = false, Shortlists = Shortlisting.Proposers },
        [ProcurementMethod.Framework] = new() { Shortlists = Shortlisting.Ranked },
        [ProcurementMethod.Quotation] = new()
        {
            HasPublicOpening = false, GroupQualifies = true, TakesLowestPrice = true, IsForGoodsAlone = true,
            Measures = Order74,
        },
        [ProcurementMethod.Negotiation] = new() { HasPublicOpening = false, GroupQualifies = true, HasTalks = true, TakesLowestPrice = true, Measures = Order74 },
        [ProcurementMethod.SingleSource] = new()
        {
            HasPublicOpening = false, GroupQualifies = true, HasTalks = true, TakesLowestPrice = true, HasSingleSource = true, Measures = Order74,
            Articles = new Dictionary<string, string>
            {
                [TalkArticles.Group] = $"{Order74} 第四十一条", [TalkArticles.Rounds] = $"{Order74} 第四十一条", [TalkArticles.Changes] = $"{Order74} 第四十一条",
                [TalkArticles.LastOffers] = $"{Order74} 第四十一条", [TalkArticles.Leaving] = $"{Order74} 第四十三条", [TalkArticles.Ranking] = $"{Order74} 第四十二条",
                [TalkArticles.Ending] = $"{Order74} 第四十三条",
            }.ToFrozenDictionary(),
        },
        [ProcurementMethod.Consultation] = new()
        {
            HasPublicOpening = false, GroupQualifies = true, HasTalks = true, Measures = Notice214,
            Articles = new Dictionary<string, string>
            {
                [TalkArticles.Changeable] = $"{Notice214} 第九条", [TalkArticles.Group] = $"{Notice214} 第十四条", [TalkArticles.Rounds] = $"{Notice214} 第十九条",
                [TalkArticles.Changes] = $"{Notice214} 第二十条", [TalkArticles.LastOffers] = $"{Notice214} 第二十一条", [TalkArticles.Leaving] = $"{Notice214} 第二十二条",
                [TalkArticles.Ranking] = $"{Notice214} 第二十三条、第二十五条", [TalkArticles.Ending] = $"{Notice214} 第三十四条",
            }.ToFrozenDictionary(),
        },
    }.ToFrozenDictionary();

    /// <summary>
    /// 开标: whether what was sent in is opened before everybody. Else it is decrypted for the group alone, and what one supplier offers no other learns
    /// (政府采购法 第三十八条, 政府采购非招标采购方式管理办法 第二十五条).
    /// </summary>
    public bool HasPublicOpening { get; private init; } = true;

    /// <summary>Whether the group examines qualifications itself, and not the purchaser before there is one (第十七条).</summary>
    public bool GroupQualifies { get; private init; }

    /// <summary>Whether the lowest price among those who meet every need wins, without marks.</summary>
    public bool TakesLowestPrice { get; private init; }

    /// <summary>Whether the group talks with those whose responses conform, and their last offers are ranked.</summary>
    public bool HasTalks { get; private init; }

    /// <summary>Whether one supplier is named, with its ground, before the documents go out (<see cref="SourceRules"/>).</summary>
    public bool HasSingleSource { get; private init; }

    public bool IsForGoodsAlone { get; private init; }

    /// <summary>The order or notice that rules the method beside the law of procurement; null for open tenders.</summary>
    public string? Measures { get; private init; }

    /// <summary>Whether only those bid who are invited; so it is too on any lot that follows a list.</summary>
    public bool IsByInvitation { get; private init; }

    /// <summary>Who goes on, where a lot ends with a list; null where it is awarded.</summary>
    public Shortlisting? Shortlists { get; private init; }

    /// <summary>Whether what is sent in has no price: applications, and proposals.</summary>
    public bool IsUnpriced => Shortlists is Shortlisting.Qualified or Shortlisting.Proposers;

    /// <summary>Its own articles in the place of those of <see cref="TalkArticles"/>.</summary>
    private FrozenDictionary<string, string> Articles { get; init; } = FrozenDictionary<string, string>.Empty;

    /// <summary>The method's own article in the place of one on negotiations; any other as it is.</summary>
    public string Cite(string article) => Articles.GetValueOrDefault(article, article);

    /// <summary>The plan of a pack's method.</summary>
    public static MethodPlan Of(RulePack pack) => _plans.GetValueOrDefault(pack.Method, _openTender);

    /// <summary>The plan by which a tender was registered.</summary>
    public static MethodPlan Of(Tender tender) =>
        RulePacks.Find(tender.Registration?.RulePack) is { } pack ? Of(pack) : _openTender;
}
