using System.Collections.Frozen;
using Trading.Grains.Law;

namespace Trading.Grains.Tenders;

/// <summary>
/// Describes a procurement method (采购方式) as data, from notice to award. Rules and pages read this definition instead of
/// testing for a method. Limits and periods are in the method's rule pack.
/// </summary>
public sealed record ProcurementMethodDefinition
{
    internal const string Order74 = "政府采购非招标采购方式管理办法";

    private const string Notice214 = "财库〔2014〕214号";

    private static readonly ProcurementMethodDefinition _openTender = new();

    private static readonly FrozenDictionary<ProcurementMethod, ProcurementMethodDefinition> _definitions =
        new Dictionary<ProcurementMethod, ProcurementMethodDefinition>
        {
            [ProcurementMethod.OpenTender] = _openTender,
            [ProcurementMethod.InvitedTender] = new() { IsByInvitation = true },
            [ProcurementMethod.Prequalification] = new() { HasPublicOpening = false, Shortlists = ShortlistKind.Qualified },
            [ProcurementMethod.Proposals] = new() { HasPublicOpening = false, Shortlists = ShortlistKind.Proposers },
            [ProcurementMethod.Framework] = new() { Shortlists = ShortlistKind.Ranked },
            [ProcurementMethod.Quotation] = new()
            {
                HasPublicOpening = false, GroupQualifies = true, TakesLowestPrice = true, IsForGoodsAlone = true,
                Measures = Order74,
            },
            [ProcurementMethod.Negotiation] = new()
            {
                HasPublicOpening = false,
                GroupQualifies = true,
                HasTalks = true,
                TakesLowestPrice = true,
                Measures = Order74
            },
            [ProcurementMethod.SingleSource] = new()
            {
                HasPublicOpening = false, GroupQualifies = true, HasTalks = true, TakesLowestPrice = true, HasSingleSource = true, Measures = Order74,
                Articles = new Dictionary<string, string>
                {
                    [NegotiationCitations.Group] = $"{Order74} 第四十一条", [NegotiationCitations.Rounds] = $"{Order74} 第四十一条",
                    [NegotiationCitations.Changes] = $"{Order74} 第四十一条",
                    [NegotiationCitations.LastOffers] = $"{Order74} 第四十一条",
                    [NegotiationCitations.Leaving] = $"{Order74} 第四十三条",
                    [NegotiationCitations.Ranking] = $"{Order74} 第四十二条",
                    [NegotiationCitations.Ending] = $"{Order74} 第四十三条",
                }.ToFrozenDictionary(),
            },
            [ProcurementMethod.Consultation] = new()
            {
                HasPublicOpening = false, GroupQualifies = true, HasTalks = true, Measures = Notice214,
                Articles = new Dictionary<string, string>
                {
                    [NegotiationCitations.Changeable] = $"{Notice214} 第九条",
                    [NegotiationCitations.Group] = $"{Notice214} 第十四条", [NegotiationCitations.Rounds] = $"{Notice214} 第十九条",
                    [NegotiationCitations.Changes] = $"{Notice214} 第二十条",
                    [NegotiationCitations.LastOffers] = $"{Notice214} 第二十一条",
                    [NegotiationCitations.Leaving] = $"{Notice214} 第二十二条",
                    [NegotiationCitations.Ranking] = $"{Notice214} 第二十三条、第二十五条", [NegotiationCitations.Ending] = $"{Notice214} 第三十四条",
                }.ToFrozenDictionary(),
            },
        }.ToFrozenDictionary();

    /// <summary>
    /// Whether submissions are opened in public (开标). Otherwise only the panel reads them, and no supplier learns
    /// another's offer (政府采购法 第三十八条, 政府采购非招标采购方式管理办法 第二十五条).
    /// </summary>
    public bool HasPublicOpening { get; private init; } = true;

    /// <summary>
    /// Whether the panel reviews qualifications, instead of the purchaser doing so beforehand (第十七条).
    /// </summary>
    public bool GroupQualifies { get; private init; }

    /// <summary>Whether the lowest fully compliant offer wins, without scoring.</summary>
    public bool TakesLowestPrice { get; private init; }

    /// <summary>Whether the panel negotiates with the compliant suppliers and ranks their final offers.</summary>
    public bool HasTalks { get; private init; }

    /// <summary>
    /// Whether this is single-source procurement, in which the sole supplier and the legal ground are stated before the
    /// documents are issued (<see cref="SingleSourceRules"/>).
    /// </summary>
    public bool HasSingleSource { get; private init; }

    public bool IsForGoodsAlone { get; private init; }

    /// <summary>
    /// The regulation that governs the method in addition to the procurement law; null for open tenders.
    /// </summary>
    public string? Measures { get; private init; }

    /// <summary>Whether only invitees may bid. Any lot that follows a shortlist is restricted too.</summary>
    public bool IsByInvitation { get; private init; }

    /// <summary>
    /// The kind of shortlist that the method produces instead of an award; null if the method ends with an award.
    /// </summary>
    public ShortlistKind? Shortlists { get; private init; }

    /// <summary>Whether submissions have no price, as with applications and technical proposals.</summary>
    public bool IsUnpriced => Shortlists is ShortlistKind.Qualified or ShortlistKind.Proposers;

    /// <summary>
    /// Maps the default articles in <see cref="NegotiationCitations"/> to the articles that apply to this procurement
    /// method.
    /// </summary>
    private FrozenDictionary<string, string> Articles { get; init; } = FrozenDictionary<string, string>.Empty;

    /// <summary>
    /// Converts a default legal citation for negotiations to the citation that applies under this procurement method.
    /// Returns it unchanged if the method has no citation of its own.
    /// </summary>
    public string Cite(string article) => Articles.GetValueOrDefault(article, article);

    /// <summary>Returns the definition of a rule pack's procurement method.</summary>
    public static ProcurementMethodDefinition Of(RulePack pack) => _definitions.GetValueOrDefault(pack.Method, _openTender);

    /// <summary>Returns the definition of the procurement method under which a tender was registered.</summary>
    public static ProcurementMethodDefinition Of(Tender tender) =>
        RulePacks.Find(tender.Registration?.RulePack) is { } pack ? Of(pack) : _openTender;
}
