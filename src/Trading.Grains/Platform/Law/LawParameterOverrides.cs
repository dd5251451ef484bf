using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Globalization;
using Trading.Evaluation;

namespace Trading.Grains.Law;

/// <summary>
/// A statutory value, such as a bond cap or a number of days, that a trading centre may override. Overriding is allowed
/// because the built-in value could not be fully verified: only one copy of its legal text was checked, or none was
/// found (docs/concepts/law.md).
/// </summary>
/// <param name="Pack">The name prefixes of the rule packs that the parameter applies to, separated by spaces.</param>
/// <param name="Rule">The id of the time limit or threshold in the pack.</param>
/// <param name="Scale">
/// The factor that converts the parameter's unit to the rule pack's unit, such as 100 for yuan to fen.
/// </param>
/// <param name="Zh">
/// The rule's text, with {0} for the value. For a share, {0} is the lower bound and {1} the upper bound.
/// </param>
/// <param name="IsLeast">Whether the parameter sets a limit's lower bound instead of its upper bound.</param>
/// <param name="IsPercent">Whether the parameter's value is a percentage.</param>
public sealed record LawParameter(
    string Id, string Pack, string Rule, long Default, long Least, long Most, string Zh, string En, int Scale = 1, bool IsLeast = false, bool IsPercent = false)
{
    /// <summary>Whether the parameter applies to the pack with this name or version.</summary>
    public bool AppliesTo(string pack) => Pack.Split(' ').Any(prefix => pack.StartsWith(prefix, StringComparison.Ordinal));

    /// <summary>
    /// Converts a value of this parameter to the unit that the rule pack uses, such as yuan to fen or a percentage to a
    /// fraction.
    /// </summary>
    public Rational ToPackUnits(long value) => new(value * Scale, IsPercent ? 100 : 1);
}

/// <summary>
/// A trading centre's overrides of statutory values, such as the cap on bid bonds. They are recorded with the calendars
/// in the <see cref="LawNote"/>, so that an archive is verified with the same values. A tender keeps the values that
/// were in force when it was published.
/// </summary>
public static class LawParameterOverrides
{
    private const string GoodsPriceZh = "货物项目的价格分值占总分值的比重为百分之 {0} 至百分之 {1}。";
    private const string GoodsPriceEn = "For goods the price has {0} % to {1} % of the marks.";
    private const string ServicesPriceZh = "服务项目的价格分值占总分值的比重为百分之 {0} 至百分之 {1}。";
    private const string ServicesPriceEn = "For services the price has {0} % to {1} % of the marks.";

    private static readonly ConcurrentDictionary<(string Pack, string Parameters), object> _overriddenPacks = new();

    public static ImmutableArray<LawParameter> All { get; } =
    [
        new(
            "bond_cap", "works/", RuleIds.BondCap, 800_000, 1, 100_000_000, "施工、货物招标的投标保证金最高不得超过 {0} 元。",
            "For construction and for goods the bid bond is at most {0} yuan.", 100),
        new(
            "bond_cap_buildings", "works/", RuleIds.BondCapBuildings, 500_000, 1, 100_000_000,
            "房屋建筑和市政基础设施工程施工招标的投标保证金最高不得超过 {0} 元。",
            "For buildings and municipal works the bid bond is at most {0} yuan.", 100),
        new(
            "bond_cap_survey_design", "works/", RuleIds.BondCapSurveyDesign, 100_000, 1, 100_000_000,
            "勘察设计招标的投标保证金最高不得超过 {0} 元。", "For survey and design the bid bond is at most {0} yuan.", 100),
        new(
            "question_days", "works-answers", EnquiryTimeLimitIds.Question, 10, 1, 15, "对招标文件有疑问的，应当在投标截止时间 {0} 日前提出。",
            "A question on the documents is asked at least {0} days before the deadline."),
        new(
            "building_report_days", "works-answers", EnquiryTimeLimitIds.ReportSilence, 5, 0, 30,
            "房屋建筑和市政基础设施工程施工：提交书面报告 {0} 日之后发出中标通知书。",
            "For buildings and municipal works the award notice waits {0} days after the written report."),
        new("state_share_days", "state-shares/", "disclosure", 20, 5, 60, "产权转让的信息披露不少于 {0} 个工作日。", "Shares are public for at least {0} working days."),
        new(
            "state_asset_days", "state-assets/", "disclosure", 20, 5, 60, "底价一千万元以上的资产转让，信息公告不少于 {0} 个工作日。",
            "From 10 million yuan assets are public for at least {0} working days."),
        new(
            "state_asset_minor_days", "state-assets-minor/", "disclosure", 10, 5, 60, "底价不足一千万元的资产转让，信息公告不少于 {0} 个工作日。",
            "Below 10 million yuan assets are public for at least {0} working days."),
        new("land_notice_days", "land/", "notice", 20, 5, 60, "挂牌开始前至少 {0} 日发布公告。", "The notice comes at least {0} days before the listing."),
        new("land_listing_days", "land/", "listing", 10, 5, 60, "挂牌时间不少于 {0} 日。", "The listing lasts at least {0} days."),
        new(
            "consultation_days", "consultation/", RuleIds.Preparation, 10, 1, 60,
            "从磋商文件发出之日起至供应商提交首次响应文件截止之日止不得少于 {0} 日。",
            "From the day the documents are issued to the day first responses are due: at least {0} days."),
        new(
            "consultation_sale_days", "consultation/", RuleIds.DocumentSale, 5, 1, 30, "磋商文件的发售期限自开始之日起不得少于 {0} 个工作日。",
            "The documents are on offer for at least {0} working days."),
        new(
            "consultation_change_days", "consultation/", RuleIds.Clarification, 5, 1, 30,
            "澄清或者修改的内容可能影响响应文件编制的，应当在提交首次响应文件截止时间至少 {0} 日前通知；不足的，应当顺延截止时间。",
            "What may affect the responses is clarified or changed at least {0} days before they are due, else the deadline moves."),
        new(
            "non_tender_notice_days", "consultation/ negotiation/ quotation/", RuleIds.NoticePeriod, 3, 1, 30,
            "竞争性谈判公告、竞争性磋商公告和询价公告的公告期限为 {0} 个工作日。", "The notice stays published for {0} working days."),
        new(
            "non_tender_result_days", "consultation/ negotiation/ quotation/ single-source/", RuleIds.Publicity, 1, 1,
            30, "成交结果公告期限为 {0} 个工作日。", "The notice of the result stays published for {0} working days."),
        new(
            "domestic_rivals", "purchases", GovernmentProcurementRulePack.DomesticRivals, 1, 0, 1,
            "不论有无非本国产品参与竞争，都对本国产品给予价格扣除。", "Domestic products always get their deduction.", IsLeast: true),
        new(
            "consultation_rescoring", "purchases", GovernmentProcurementRulePack.ConsultationRescoring, 1, 0, 1,
            "竞争性磋商不得因评分错误组织重新评审。", "A consultation may not be re-evaluated for scoring errors."),
        new(
            DepositRulePack.ConsultationForfeiture, "consultation-deposits", DepositRulePack.ContractRefused, 1, 0, 1,
            "磋商保证金不予退还的法定情形：{0}（1 适用，0 不适用）。", "Statutory grounds for forfeiture in consultations: {0} (1 on, 0 off)."),
        new(
            "consultation_members", "consultation/", RuleIds.CommitteeMembers, 3, 3, 9, "磋商小组由采购人代表和评审专家共 {0} 人以上单数组成。",
            "The group has an odd number of members, {0} or more.", IsLeast: true),
        new(
            "consultation_research_suppliers", "consultation/", RuleIds.Of(TwoSuffice.Research), 2, 2, 3,
            "市场竞争不充分的科研项目，以及需要扶持的科技成果转化项目，不得少于 {0} 家。",
            "For research with little competition, and for putting results of research to use, {0} suppliers suffice.",
            IsLeast: true),
        new(
            "consultation_service_suppliers", "consultation/", RuleIds.Of(TwoSuffice.PublicServices), 2, 2, 3,
            "政府购买服务项目不得少于 {0} 家。", "Where a state organ buys public services, {0} suppliers suffice.", IsLeast: true),
        new("consultation_goods_price_least", "consultation/", RuleIds.PriceWeightGoods, 30, 1, 45, GoodsPriceZh, GoodsPriceEn, IsLeast: true, IsPercent: true),
        new("consultation_goods_price_most", "consultation/", RuleIds.PriceWeightGoods, 60, 45, 100, GoodsPriceZh, GoodsPriceEn, IsPercent: true),
        new(
            "consultation_services_price_least", "consultation/", RuleIds.PriceWeightServices, 10, 1, 20,
            ServicesPriceZh, ServicesPriceEn, IsLeast: true, IsPercent: true),
        new("consultation_services_price_most", "consultation/", RuleIds.PriceWeightServices, 30, 20, 100, ServicesPriceZh, ServicesPriceEn, IsPercent: true),
    ];

    /// <summary>
    /// Formats the values that differ from their defaults, such as <c>bond_cap=600000 question_days=5</c>; returns null
    /// if none do.
    /// </summary>
    /// <exception cref="InvalidDataException">A value is out of range; the message names it.</exception>
    public static string? TextOf(IEnumerable<(string Id, long Value)> values)
    {
        var set = values.Select(one => (Parameter: All.Single(known => known.Id == one.Id), one.Value)).Where(one => one.Value != one.Parameter.Default)
            .OrderBy(one => one.Parameter.Id, StringComparer.Ordinal).ToArray();
        return set.FirstOrDefault(one => !IsWithin(one.Parameter, one.Value)) is { Parameter: { } wrong }
            ? throw new InvalidDataException(string.Create(
                CultureInfo.InvariantCulture,
                $"The parameter {wrong.Id} of the law is a whole number from {wrong.Least} to {wrong.Most}."))
            : set.Length == 0 ? null
            : string.Join(' ', set.Select(one => string.Create(CultureInfo.InvariantCulture, $"{one.Parameter.Id}={one.Value}")));
    }

    /// <summary>
    /// Whether the parameter overrides in a <c>LawNote</c> have known ids and values in range. They are checked because
    /// they come from an archive, which is untrusted input.
    /// </summary>
    public static bool IsValid(string? parameters) => parameters is null || parameters.Split(' ').All(one => Read(one) is not null);

    /// <summary>Returns the pack with a centre's overrides applied.</summary>
    public static RulePack ApplyTo(RulePack pack, string? parameters) =>
        ApplyOverrides(
            pack,
            pack.Version,
            parameters,
            (changed, set) => changed with { Clocks = With(changed.Clocks, set), Limits = With(changed.Limits, set) });

    /// <inheritdoc cref="ApplyTo(RulePack, string?)"/>
    public static EnquiryRulePack ApplyTo(EnquiryRulePack pack, string? parameters) =>
        ApplyOverrides(
            pack, pack.Version, parameters, (changed, set) => changed with { Clocks = With(changed.Clocks, set) });

    /// <inheritdoc cref="ApplyTo(RulePack, string?)"/>
    public static AuctionRulePack ApplyTo(AuctionRulePack pack, string? parameters) =>
        ApplyOverrides(
            pack, pack.Version, parameters, (changed, set) => changed with { Clocks = With(changed.Clocks, set) });

    /// <inheritdoc cref="ApplyTo(RulePack, string?)"/>
    public static GovernmentProcurementRulePack ApplyTo(GovernmentProcurementRulePack pack, string? parameters) =>
        ApplyOverrides(pack, pack.Name, parameters, (changed, set) => changed with { Limits = With(changed.Limits, set) });

    /// <summary>
    /// Whether the centre has switched off a parameter of this rule pack by overriding its value with 0.
    /// </summary>
    internal static bool IsOff(string id, string pack, string? parameters) =>
        (parameters ?? "").Split(' ').Select(Read).Any(one => one is ({ } parameter, 0) && parameter.Id == id && parameter.AppliesTo(pack));

    private static T ApplyOverrides<T>(T pack, string version, string? parameters, Func<T, (LawParameter, long)[], T> change) where T : class
    {
        if (parameters is null)
        {
            return pack;
        }

        var set = parameters.Split(' ').Select(Read).OfType<(LawParameter Parameter, long Value)>().Where(one => one.Parameter.AppliesTo(version)).ToArray();
        return set.Length == 0 ? pack : (T)_overriddenPacks.GetOrAdd((version, parameters), _ => change(pack, set));
    }

    private static ImmutableArray<Limit> With(ImmutableArray<Limit> limits, (LawParameter Parameter, long Value)[] set) =>
        [.. limits.Select(limit => set.Where(one => one.Parameter.Rule == limit.Id).Aggregate(limit, With))];

    private static Limit With(Limit limit, (LawParameter Parameter, long Value) set)
    {
        var ((parameter, value), number) = (set, set.Parameter.ToPackUnits(set.Value));
        var changed = parameter.IsLeast ? limit with { AtLeast = number } : limit with { AtMost = number };
        long[] formatValues = parameter.IsPercent ? [PercentOf(changed.AtLeast), PercentOf(changed.AtMost)] : [value];
        return changed with { Zh = FormatRuleText(parameter.Zh, formatValues), En = FormatRuleText(parameter.En, formatValues) };

        static long PercentOf(Rational? share) => (long)(share!.Value * 100).Floor();
    }

    private static ImmutableArray<Clock> With(ImmutableArray<Clock> clocks, (LawParameter Parameter, long Value)[] set) =>
        // A time limit of zero days is removed, so that there is no waiting period.
        [
            .. clocks.Where(clock => !set.Any(one => one.Parameter.Rule == clock.Id && one.Value == 0))
                .Select(clock =>
                    set.FirstOrDefault(one => one.Parameter.Rule == clock.Id)
                        is { Parameter: { } parameter, Value: var value }
                        ? clock with { Length = (int)value, Zh = FormatRuleText(parameter.Zh, value), En = FormatRuleText(parameter.En, value) } : clock)];

    private static string FormatRuleText(string sentence, params long[] values) =>
        string.Format(CultureInfo.InvariantCulture, sentence, [.. values.Select(value => value.ToString("N0", CultureInfo.InvariantCulture))]);

    private static (LawParameter Parameter, long Value)? Read(string text) =>
        text.Split('=') is [var id, var number] && All.FirstOrDefault(one => one.Id == id) is { } known
        && long.TryParse(number, NumberStyles.None, CultureInfo.InvariantCulture, out var value) && IsWithin(known, value) ? (known, value) : null;

    private static bool IsWithin(LawParameter parameter, long value) => value >= parameter.Least && value <= parameter.Most;
}
