using System.Collections.Immutable;

namespace Trading.Grains.Law;

/// <summary>
/// The category of a lot in a construction tender (标段类别). The category determines which ministry's rules apply.
/// </summary>
public enum LotCategory
{
    /// <summary>Construction work (施工).</summary>
    Construction,

    /// <summary>Construction of buildings and municipal infrastructure (房屋建筑和市政基础设施工程施工).</summary>
    Buildings,

    /// <summary>Goods for a construction project (与工程建设有关的货物).</summary>
    Goods,

    /// <summary>Survey and design (勘察设计).</summary>
    SurveyDesign,

    /// <summary>Construction supervision and other services (监理等其他服务).</summary>
    Services,
}

/// <summary>
/// Ids of a rule pack's time limits and thresholds. For rules that several kinds of transaction share, the summaries
/// cite the law on construction works. <c>Law/packs</c> defines the values for each kind.
/// </summary>
public static class RuleIds
{
    /// <summary>The minimum time from issuing the tender documents to the bid deadline (招标投标法 24).</summary>
    public const string Preparation = "preparation";

    /// <summary>The minimum period for which the tender documents are available (实施条例 16).</summary>
    public const string DocumentSale = "document_sale";

    /// <summary>The minimum time from a clarification or amendment to the bid deadline (招标投标法 23, 实施条例 21).</summary>
    public const string Clarification = "clarification";

    /// <summary>
    /// The time limit for objecting to the tender documents. For works it is counted back from the bid deadline (实施条例
    /// 22); in procurement it starts when the documents stop being offered (政府采购法 52).
    /// </summary>
    public const string DocumentObjection = "document_objection";

    /// <summary>The time to publish the candidates after receiving the evaluation report (实施条例 54).</summary>
    public const string PublicityStart = "publicity_start";

    /// <summary>The minimum length of the candidates' publicity period (实施条例 54).</summary>
    public const string Publicity = "publicity";

    /// <summary>
    /// The time to report to the supervisor after determining the winner (招标投标法 47); absent for procurement.
    /// </summary>
    public const string SupervisorReport = "supervisor_report";

    /// <summary>The time to sign the contract after the award is notified (招标投标法 46).</summary>
    public const string Contract = "contract";

    /// <summary>The time to refund bid bonds after the contract is signed (实施条例 57).</summary>
    public const string BondRefund = "bond_refund";

    /// <summary>The minimum number of bidders at the deadline (招标投标法 28, 实施条例 44).</summary>
    public const string MinimumBidders = "minimum_bidders";

    /// <summary>Milliseconds from the bid deadline to the scheduled opening (招标投标法 34).</summary>
    public const string OpeningDelay = "opening_delay_milliseconds";

    /// <summary>The required size of the evaluation committee (招标投标法 37).</summary>
    public const string CommitteeMembers = "committee_members";

    /// <summary>Experts as a share of the committee's members (招标投标法 37).</summary>
    public const string CommitteeExpertShare = "committee_expert_share";

    /// <summary>The permitted number of recommended candidates (实施条例 53).</summary>
    public const string Candidates = "candidates";

    /// <summary>The bid bond as a share of the estimated price (实施条例 26).</summary>
    public const string BondShare = "bond_share";

    /// <summary>The maximum bid bond in fen for construction and goods (30号令 37, 27号令 27).</summary>
    public const string BondCap = "bond_cap";

    /// <summary>The maximum bid bond for buildings and municipal works (89号令 26).</summary>
    public const string BondCapBuildings = "bond_cap_buildings";

    /// <summary>The maximum bid bond for survey and design (2号令 24).</summary>
    public const string BondCapSurveyDesign = "bond_cap_survey_design";

    /// <summary>
    /// The citation for the ban on choosing among candidates by random draw. Older rule packs give the ban no end date.
    /// </summary>
    public const string NoDraws = "发改法规规〔2022〕1117号";

    /// <summary>The temporary ban on draws among tied candidates (发改法规规〔2022〕1117号).</summary>
    public const string TieDraws = "tie_draws";

    /// <summary>
    /// The id of the rule for how long the tender notice is displayed. The time limit for objections starts when that
    /// period ends (87号令 16). Works tenders have no such rule.
    /// </summary>
    public const string NoticePeriod = "notice_period";

    /// <summary>
    /// The time limit for determining the winner after receiving the evaluation report (87号令 68). Publishing the result
    /// has a separate time limit. Packs for construction works do not have this rule.
    /// </summary>
    public const string Determination = "determination";

    /// <summary>The time to deliver the report to the purchaser after the evaluation ends (政府采购法实施条例 43).</summary>
    public const string Report = "report";

    /// <summary>
    /// The minimum number of conforming final offers within the budget (74号令 33, 37, 50). It is checked in addition to
    /// <see cref="MinimumBidders"/>, which applies at the bid deadline.
    /// </summary>
    public const string LastOffers = "last_offers";

    /// <summary>
    /// The required committee size for purchases whose value reaches the open tendering threshold, and for works large
    /// enough to require a tender (74号令 7).
    /// </summary>
    public const string CommitteeMembersFromThreshold = "committee_members_from_threshold";

    /// <summary>The price's share of the total score for goods (财库〔2014〕214号 24).</summary>
    public const string PriceWeightGoods = "price_weight_goods";

    /// <summary>The price's share of the total score for services.</summary>
    public const string PriceWeightServices = "price_weight_services";

    /// <summary>The publicity period for a proposed single-source purchase (74号令 38).</summary>
    public const string SourcePublicity = "source_publicity";

    /// <summary>
    /// The time to hold a supplementary review of objections after the single-source publicity period ends (74号令 40).
    /// </summary>
    public const string SourceObjectionAnswer = "source_objection_answer";

    /// <summary>The total of additional purchases as a share of the original contract (政府采购法 31).</summary>
    public const string Additions = "additions";

    /// <summary>The limit on additional purchases in an emergency (紧急采购管理暂行办法 15).</summary>
    public const string EmergencyAdditions = "emergency_additions";

    /// <summary>
    /// The time to publish an emergency purchase's result after determining the winner (紧急采购管理暂行办法 13).
    /// </summary>
    public const string EmergencyResult = "emergency_result";

    /// <summary>Years for which the file of an emergency purchase is kept (紧急采购管理暂行办法 18).</summary>
    public const string EmergencyFileYears = "emergency_file_years";

    /// <summary>The number of invited bidders (招标投标法 17, 87号令 14).</summary>
    public const string Invitees = "invitees";

    /// <summary>
    /// The required ratio of eligible suppliers to the invitees drawn at random from them (87号令 14). Packs without such
    /// a draw do not have this rule.
    /// </summary>
    public const string InviteePool = "invitee_pool";

    /// <summary>The number of the purchaser's staff who witness the draw of invitees (87号令 14).</summary>
    public const string InviteeWitnesses = "invitee_witnesses";

    /// <summary>The minimum number of parties on a lot's shortlist (实施条例 19, 110号令 27).</summary>
    public const string Shortlisted = "shortlisted";

    /// <summary>
    /// The proportion of compliant suppliers that must be eliminated when suppliers are selected for a framework
    /// agreement (110号令 27).
    /// </summary>
    public const string Eliminated = "eliminated_share";

    /// <summary>
    /// The id of the limit on the proportion of suppliers left out of a framework agreement. It applies when testing or
    /// laboratory equipment is selected by quality.
    /// </summary>
    public const string EliminatedEquipment = "eliminated_share_equipment";

    /// <summary>
    /// Returns the id of the minimum-suppliers rule for a legal exception that allows only two suppliers.
    /// </summary>
    public static string Of(TwoSuffice ground) => ground switch
    {
        TwoSuffice.AfterTender => "two_after_tender",
        TwoSuffice.Research => "two_for_research",
        TwoSuffice.PublicServices => "two_for_public_services",
        _ => throw new ArgumentOutOfRangeException(nameof(ground), ground, "There are three such grounds."),
    };

    /// <summary>
    /// Returns the id of a category's bond cap, or null if it has none. The default category is construction.
    /// </summary>
    public static string? BondCapOf(LotCategory? category) => category switch
    {
        null or LotCategory.Construction or LotCategory.Goods => BondCap,
        LotCategory.Buildings => BondCapBuildings,
        LotCategory.SurveyDesign => BondCapSurveyDesign,
        LotCategory.Services => null,
        _ => throw new ArgumentOutOfRangeException(nameof(category), category, "A lot has one of the categories."),
    };

    /// <summary>
    /// Returns the ids of the time limits and thresholds that a procurement method uses. A rule pack for that method
    /// must define them all.
    /// </summary>
    internal static ImmutableArray<string> RequiredOf(TransactionKind kind, ProcurementMethod method) => method switch
    {
        ProcurementMethod.SingleSource =>
        [
            SourcePublicity, SourceObjectionAnswer, PublicityStart, Publicity, Contract, BondRefund, MinimumBidders,
            CommitteeMembers, BondShare, Additions
        ],
        ProcurementMethod.Consultation => [.. Required.Remove(SupervisorReport), NoticePeriod, Report, Determination, LastOffers],
        ProcurementMethod.Negotiation or ProcurementMethod.Quotation => RequiredOf(kind, ProcurementMethod.Consultation).Remove(DocumentSale),
        ProcurementMethod.InvitedTender => [.. RequiredOf(kind, ProcurementMethod.OpenTender), Invitees],
        ProcurementMethod.Prequalification or ProcurementMethod.Proposals =>
            [Preparation, DocumentSale, Clarification, DocumentObjection, MinimumBidders, OpeningDelay, CommitteeMembers, BondShare, Shortlisted],
        ProcurementMethod.Framework => [.. RequiredOf(kind, ProcurementMethod.OpenTender), Shortlisted, Eliminated, EliminatedEquipment],
        _ => RulePack.IsReported(kind) ? Required : Required.Remove(SupervisorReport),
    };

    private static ImmutableArray<string> Required { get; } =
    [
        Preparation, DocumentSale, Clarification, DocumentObjection, PublicityStart, Publicity, SupervisorReport,
        Contract, BondRefund, MinimumBidders, OpeningDelay, CommitteeMembers, CommitteeExpertShare, Candidates,
        BondShare,
    ];
}
