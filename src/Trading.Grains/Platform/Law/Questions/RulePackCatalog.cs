using System.Collections.Concurrent;
using System.Collections.Immutable;

namespace Trading.Grains.Law;

/// <summary>
/// Lists every revision of the built-in rule packs that define legal time limits or thresholds. Values that the centre
/// has overridden replace the defaults.
/// </summary>
public sealed class RulePackCatalog
{
    private static readonly ConcurrentDictionary<string, RulePackCatalog> Catalogs = new();

    private static readonly ImmutableArray<string> WorksSupplements =
        ["works-answers", "works-complaints", "works-deposits", "works-evaluation", "contracts/works", "contracts/small-firms"];

    private static readonly ImmutableArray<string> ProcurementSupplements =
        ["procurement-answers", "procurement-complaints", "purchases", "contracts/procurement", "contracts/small-firms"];

    private RulePackCatalog(string? parameters) => Packs =
    [
        .. RulePacks.All.Select(pack => LawParameterOverrides.ApplyTo(pack, parameters)).Select(pack => new LawPack(
            pack.Name, pack.Revision, "程序的时限与限额", "Clocks and limits of the procedure", pack.Clocks, pack.Limits,
            pack.Waivers ?? [], pack.EffectiveFrom, pack.EffectiveTo,
            pack.Method is ProcurementMethod.OpenTender or ProcurementMethod.InvitedTender)),
        .. EnquiryRulePack.All.Select(pack => LawParameterOverrides.ApplyTo(pack, parameters))
            .Select(pack => CreateSupplement(
                pack.Name, pack.Revision, "提问、异议与保证金", "Questions, objections and bonds", pack.Clocks)),
        .. ComplaintRulePack.All.Select(pack => CreateSupplement(pack.Name, pack.Revision, "投诉", "Complaints", pack.Clocks)),
        .. DepositRulePack.All.Where(pack => pack is { Methods: null, Clocks.IsDefaultOrEmpty: false })
            .Select(pack => CreateSupplement(
                pack.Name, pack.Revision, "撤回投标的保证金", "Deposits of bids withdrawn", pack.Clocks!.Value)),
        .. EvaluationRulePack.All.Select(pack => CreateSupplement(pack.Name, pack.Revision, "评标", "Evaluation", [], pack.Limits)),
        .. AuctionRulePack.All.Select(pack => LawParameterOverrides.ApplyTo(pack, parameters)).Select(pack => CreateSupplement(
            pack.Name, pack.Revision, "竞价的时限", "Clocks of the auction", pack.EveryClock, pack.StartPrice is { } price ? [price] : [])),
        .. ContractPack.All.Select(pack => CreateSupplement(
            pack.Name, pack.Revision, pack.Name == ContractPack.SmallFirms.Name ? "中小企业款项" : "合同",
            pack.Name == ContractPack.SmallFirms.Name ? "Payments to small and medium firms" : "Contract",
            pack.Clocks, pack.Limits)),
        .. FrameworkPack.All.Select(pack => CreateSupplement(pack.Name, pack.Revision, "协议与第二阶段", "Agreement and call-offs", pack.Clocks, pack.Limits)),
        CreateSupplement(
            GovernmentProcurementRulePack.Current.Name, GovernmentProcurementRulePack.Current.Revision, "采购政策与紧急采购", "Procurement policy and emergencies",
            GovernmentProcurementRulePack.Current.Clocks, GovernmentProcurementRulePack.Of(parameters).Limits),
        CreateSupplement(
            OnsiteRulePack.National.Name, OnsiteRulePack.National.Revision, "线索、提醒与档案", "Leads, reminders and dossiers",
            OnsiteRulePack.National.Clocks),
        CreateSupplement(
            AgencyMarketRulePack.Current.Name, AgencyMarketRulePack.Current.Revision, "选取与评价的时限",
            "Clocks of selection and rating", AgencyMarketRulePack.Current.Clocks),
    ];

    /// <summary>
    /// The kinds of procedure that rule packs govern: procurement methods first, then auctions and the agency market.
    /// </summary>
    public static ImmutableArray<RulePackSubject> Subjects { get; } =
    [
        new("works", "工程建设招标", "Works tenders", WorksSupplements),
        new("procurement", "政府采购公开招标", "Government procurement: open tenders", [.. ProcurementSupplements, "procurement-deposits", "procurement-evaluation"]),
        new("works-invited", "工程建设邀请招标", "Works tenders by invitation", WorksSupplements),
        new("works-prequalification", "工程建设资格预审", "Prequalification for works", WorksSupplements),
        new("works-proposals", "两阶段招标的第一阶段", "First stage of a two-stage tender", WorksSupplements),
        new("procurement-invited", "政府采购邀请招标", "Government procurement: tenders by invitation", ProcurementSupplements),
        new("procurement-prequalification", "政府采购资格预审", "Government procurement: prequalification", ProcurementSupplements),
        new("framework", "封闭式框架协议的征集", "Entry to a closed framework agreement", ProcurementSupplements),
        new("consultation", "竞争性磋商", "Competitive consultation", ProcurementSupplements),
        new("negotiation", "竞争性谈判", "Competitive negotiation", ProcurementSupplements),
        new("quotation", "询价", "Request for quotations", ProcurementSupplements),
        new("single-source", "单一来源采购", "Single-source procurement", ProcurementSupplements),
        .. AuctionRulePack.All.DistinctBy(pack => pack.Name.Split('/')[0])
            .Select(pack => new RulePackSubject(
                pack.Name.Split('/')[0], pack.Zh, pack.En, [ContractPack.ForAuction(pack.Name).Name])),
        new("frameworks", "框架协议的履行", "Framework agreements in force", ["contracts/procurement", "contracts/small-firms"]),
        new(OnsiteRulePack.National.Name, "招标投标现场管理（第43号令）", "On-site management (Order 43)", []),
        new(AgencyMarketRulePack.Current.Name, "中介服务选取", "Selection of agencies", []),
    ];

    public ImmutableArray<LawPack> Packs { get; }

    /// <summary>Returns the catalogue with a centre's overrides applied.</summary>
    /// <param name="parameters">See <see cref="LawInForce.Parameters"/>.</param>
    public static RulePackCatalog Of(string? parameters) => Catalogs.GetOrAdd(parameters ?? "", _ => new RulePackCatalog(parameters));

    /// <summary>
    /// Resolves a pack name: <c>consultation/2026@1</c> is that revision, <c>consultation/2026</c> is its latest
    /// revision, and <c>consultation</c> is the pack in force on the day. Returns null if none matches.
    /// </summary>
    public LawPack? Find(string name, DateOnly day) =>
        Packs.FirstOrDefault(pack => pack.Version == name)
        ?? Packs.Where(pack => pack.Name == name).MaxBy(pack => pack.Revision)
        ?? Packs.Where(pack => pack.Name.StartsWith(name + "/", StringComparison.Ordinal) && pack.IsInForceOn(day))
            .MaxBy(pack => (pack.EffectiveFrom, pack.Revision));

    /// <summary>
    /// Returns the rule packs in force on a day for one kind of procedure: its main pack first, then the supplementary
    /// ones.
    /// </summary>
    public ImmutableArray<LawPack> Of(RulePackSubject subject, DateOnly day) =>
        [.. subject.Beside.Prepend(subject.Id).Select(name => Find(name, day)).OfType<LawPack>().Where(pack => !pack.Clocks.IsEmpty || !pack.Limits.IsEmpty)];

    /// <summary>
    /// Returns the kind of procedure that a pack governs. For a supplementary pack, returns the first kind that uses
    /// the pack.
    /// </summary>
    public static RulePackSubject SubjectOf(LawPack pack) =>
        Subjects.FirstOrDefault(subject => subject.Has(pack))
        ?? Subjects.First(subject => subject.Beside.Contains(pack.Name));

    private static LawPack CreateSupplement(
        string name,
        int revision,
        string zh,
        string en,
        ImmutableArray<Clock> clocks,
        ImmutableArray<Limit>? limits = null) =>
        new(name, revision, zh, en, clocks, limits ?? [], []);
}
