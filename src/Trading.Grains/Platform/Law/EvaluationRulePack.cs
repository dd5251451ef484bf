using System.Collections.Immutable;
using System.Globalization;
using Trading.Evaluation;

namespace Trading.Grains.Law;

/// <summary>Ids of the evaluation thresholds, which are defined in <c>Law/evaluations</c>.</summary>
public static class EvaluationThresholdIds
{
    /// <summary>The source cited for a threshold that no legal text sets.</summary>
    public const string PlatformDefault = "本平台默认值（platform default）";

    /// <summary>
    /// The number of conforming bids below which the committee's report must assess whether competition is lacking.
    /// </summary>
    public const string CompetingBids = "competing_bids";

    /// <summary>
    /// The minimum number of conforming bids for an award (政府采购法 第三十六条). A rule pack omits it if the committee decides
    /// whether enough bids remain.
    /// </summary>
    public const string ConformingBids = "conforming_bids";

    /// <summary>
    /// The minimum number of qualified bidders for an evaluation, if the purchaser checks qualifications first
    /// (政府采购货物和服务招标投标管理办法 第四十四条); absent if the committee checks them.
    /// </summary>
    public const string QualifiedBidders = "qualified_bidders";

    /// <summary>
    /// The id of the threshold for the minutes that a bidder has to answer the committee's request for clarification.
    /// </summary>
    public const string ClarificationMinutes = "clarification_minutes";

    /// <summary>
    /// The id of the threshold at which a member's score is flagged for being far from the median. The distance is
    /// measured as a share of the item's maximum score.
    /// </summary>
    public const string MarkDistanceNoticed = "mark_distance_noticed";

    /// <summary>
    /// The id of the threshold for how far a member's score may be from the committee's median before the member must
    /// explain it.
    /// </summary>
    public const string MarkDistance = "mark_distance";

    /// <summary>
    /// The id of the threshold for how many committee members may give identical subjective scores before this is
    /// flagged.
    /// </summary>
    public const string EqualSheets = "equal_sheets";

    /// <summary>
    /// The id of the threshold for the minimum time that a member should spend scoring. It is in minutes for each group
    /// of scoring items in each bid. A rule pack omits it if scoring time is not checked.
    /// </summary>
    public const string MarkingMinutes = "marking_minutes";

    /// <summary>
    /// The minutes that each member has to respond to the report; absent for committees that predate this limit.
    /// </summary>
    public const string SigningMinutes = "signing_minutes";

    /// <summary>
    /// The id of the threshold for an abnormally low price, as a share of the mean price of the other conforming bids.
    /// A rule pack omits it if the evaluation method itself defines what is abnormally low.
    /// </summary>
    public const string PriceShare = "price_share";

    /// <summary>
    /// One of two related threshold ids. <c>LargeProject</c> is the estimated value, in fen, from which a larger
    /// committee is required, and <c>LargeCommittee</c> is that committee's size (政府采购货物和服务招标投标管理办法 第四十七条). A rule pack
    /// omits them if its kind of transaction has no such rule.
    /// </summary>
    public const string LargeProject = "large_project_fen";

    /// <inheritdoc cref="LargeProject"/>
    public const string LargeCommittee = "large_committee_members";

    /// <summary>
    /// The id of the rule that forbids a purchaser's representative to chair the committee. A pack omits it if a
    /// representative may chair.
    /// </summary>
    public const string LeadingRepresentatives = "leading_representatives";

    /// <summary>
    /// The committee size for a technically complex project (第四十七条（二）). A rule pack that omits
    /// <see cref="LargeProject"/> omits this threshold too.
    /// </summary>
    public const string ComplexCommittee = "complex_committee_members";

    /// <summary>The committee size for a project with major social impact (第四十七条（三）).</summary>
    public const string EffectCommittee = "effect_committee_members";

    /// <summary>The maximum number of hours between the expert draw and the evaluation.</summary>
    public const string DrawHours = "draw_hours";

    /// <summary>
    /// The restriction on disclosing rooms and seats to drawn experts; absent if the kind of transaction has no such
    /// rule.
    /// </summary>
    public const string DrawRooms = "draw_rooms";

    /// <summary>
    /// The maximum number of working days between the expert draw and the evaluation; absent if the limit is in hours.
    /// </summary>
    public const string DrawWorkingDays = "draw_working_days";

    internal static ImmutableArray<string> Required { get; } =
        [DrawHours, CompetingBids, ClarificationMinutes, MarkDistanceNoticed, MarkDistance, EqualSheets];
}

/// <summary>The part of the preliminary bid review to which a ground for rejection belongs.</summary>
public enum GroundKind
{
    /// <summary>The review of a bid's formal requirements (形式评审).</summary>
    Form,

    /// <summary>The review of the bidder's qualifications (资格评审).</summary>
    Qualification,

    /// <summary>The review of whether a bid meets the tender's requirements (响应性评审).</summary>
    Response,
}

/// <summary>
/// A ground for rejecting a bid. A bid may be rejected only on grounds stated in the law or in the tender documents.
/// </summary>
/// <param name="Id">The ground's id, consisting of 1 to 32 letters, digits, dots, underscores or hyphens.</param>
/// <param name="Source">The article of law, or the clause of the tender documents.</param>
public sealed record ReviewGround(string Id, GroundKind Kind, string Source, string Zh, string? En = null)
{
    /// <summary>
    /// The requirement that a bid must meet to avoid rejection on this ground; null if the tender documents describe
    /// only the defect.
    /// </summary>
    public string? Requirement { get; init; }

    /// <summary>The requirement in English; null if there is no translation.</summary>
    public string? RequirementEn { get; init; }

    /// <summary>Returns the ground on which a bid is rejected if it does not meet a requirement.</summary>
    public static ReviewGround Requiring(string id, GroundKind kind, string source, string requirement, string? english = null) =>
        new(id, kind, source, $"不符合要求：{requirement}", english is null ? null : $"Requirement not met: {english}")
        {
            Requirement = requirement, RequirementEn = english,
        };
}

/// <summary>The notice that publishes the committee members' names.</summary>
public enum CommitteeDisclosureNotice
{
    /// <summary>The result notice (结果公告).</summary>
    Result,

    /// <summary>The award notice (中标公告), published after the award.</summary>
    Award,
}

/// <summary>
/// The duty to publish the names of the evaluation committee's members (公布评审专家名单). It comes from the rules for a kind
/// of transaction or from a regional rule pack.
/// </summary>
/// <param name="Source">The legal article that requires the names to be published.</param>
public sealed record CommitteeDisclosureRule(CommitteeDisclosureNotice With, string Source, string Zh, string En);

/// <summary>
/// 信用查询: the duty to check every bidder's public credit, its effective date and the resulting ground for rejection.
/// </summary>
/// <param name="Source">The legal article that requires the credit check.</param>
public sealed record BidderCreditCheckRule(string Source, DateOnly EffectiveFrom, ReviewGround Ground);

/// <summary>A legal ground for re-evaluating bids (重新评审). A re-evaluation is allowed only on a listed ground.</summary>
/// <param name="IsNew">Whether a new committee is required.</param>
/// <param name="Source">The legal article that states the ground.</param>
public sealed record ReevaluationCause(string Id, bool IsNew, string Source, string Zh, string En);

/// <summary>
/// The legal rules on evaluation for one kind of transaction: grounds for rejection, and thresholds. They are stored
/// separately from the main tender rule packs.
/// </summary>
/// <param name="Edition">
/// The first version (edition) of the committee rules to which this pack applies. A committee keeps using the pack for
/// its own version, so that the legal citations in its signed report never change.
/// </param>
/// <param name="Credit">The credit check rule; null if no law requires one.</param>
/// <param name="Reevaluations">The grounds for re-evaluation; null in packs that predate them.</param>
/// <param name="Names">
/// The rule for when the committee members' names are published; null if the names stay secret even after the result
/// (招标投标法 第三十七条).
/// </param>
public sealed record EvaluationRulePack(
    string Name, int Revision, TransactionKind Kind, ImmutableArray<ReviewGround> Grounds, ImmutableArray<Limit> Limits,
    CommitteeDisclosureRule? Names = null, int Edition = 0, BidderCreditCheckRule? Credit = null, ImmutableArray<ReevaluationCause>? Reevaluations = null)
{
    /// <summary>The packs that come with this release.</summary>
    public static ImmutableArray<EvaluationRulePack> All { get; } =
        [.. LawJson.ReadAll("evaluations").Select(Parse)];

    /// <summary>Name and revision, such as <c>works-evaluation@1</c>.</summary>
    public string Version => string.Create(CultureInfo.InvariantCulture, $"{Name}@{Revision}");

    /// <summary>Returns the evaluation rules for a kind of transaction.</summary>
    /// <param name="edition">The version of the rules under which the committee works; by default the latest.</param>
    public static EvaluationRulePack For(TransactionKind kind, int edition = int.MaxValue) =>
        All.Where(pack => pack.Kind == kind && pack.Edition <= edition).MaxBy(pack => pack.Edition)!;

    /// <summary>Parses a pack from JSON.</summary>
    /// <exception cref="FormatException">A limit that is needed is missing.</exception>
    /// <exception cref="System.Text.Json.JsonException">The JSON does not have the expected format.</exception>
    public static EvaluationRulePack Parse(string json)
    {
        var pack = LawJson.Read<EvaluationRulePack>(json);
        return EvaluationThresholdIds.Required.FirstOrDefault(id => pack.Limits.Count(limit => limit.Id == id) != 1) is { } missing
            ? throw new FormatException($"The evaluation pack {pack.Name} cannot be used: {missing} is not there once.")
            : pack;
    }

    /// <summary>
    /// Whether a bid was rejected in the purchaser's qualification review (资格审查), not by a committee.
    /// </summary>
    /// <param name="ground">A ground on which the bid was rejected.</param>
    /// <param name="own">The additional grounds in the tender documents.</param>
    public bool IsQualification(string ground, ImmutableArray<ReviewGround>? own) =>
        PurchaserQualifies && Grounds.Concat(own ?? []).FirstOrDefault(one => one.Id == ground)?.Kind == GroundKind.Qualification;

    /// <summary>Checks a value against a limit (<see cref="EvaluationThresholdIds"/>).</summary>
    public LimitCheck Check(string limit, Rational value)
    {
        var found = Limits.Single(one => one.Id == limit);
        return new LimitCheck(found, value, found.Allows(value), Version);
    }

    /// <summary>Checks a value against a limit; returns null if this kind of transaction has no such limit.</summary>
    public LimitCheck? CheckIfDefined(string limit, Rational value) => Find(limit) is null ? null : Check(limit, value);

    /// <summary>
    /// Returns the failed size check if the estimate or the purchaser's classification of the project requires a larger
    /// committee; null if none is required or the committee is large enough.
    /// </summary>
    public LimitCheck? CheckLargeCommittee(Money estimate, int members, bool isComplex = false, bool isOfGreatEffect = false) =>
        new[]
        {
            Find(EvaluationThresholdIds.LargeProject)?.Allows(estimate.Fen) == true ? EvaluationThresholdIds.LargeCommittee : null,
            isComplex ? EvaluationThresholdIds.ComplexCommittee : null,
            isOfGreatEffect ? EvaluationThresholdIds.EffectCommittee : null,
        }.Select(limit => limit is null ? null : CheckIfDefined(limit, members)).FirstOrDefault(check => check is { IsKept: false });

    /// <summary>
    /// The rule that forbids a purchaser's representative to chair the committee; null if that is allowed.
    /// </summary>
    public Limit? LeadingRepresentative => Find(EvaluationThresholdIds.LeadingRepresentatives) is { } limit && !limit.Allows(1) ? limit : null;

    /// <summary>
    /// The time that committee members have to respond to the evaluation report, which the chair cannot shorten. It is
    /// zero in packs that predate this limit.
    /// </summary>
    public TimeSpan SigningTime =>
        Find(EvaluationThresholdIds.SigningMinutes) is { } limit
            ? TimeSpan.FromMinutes((int)limit.AtLeast!.Value.Numerator)
            : TimeSpan.Zero;

    /// <summary>Whether the purchaser or its agency checks qualifications, and not the committee.</summary>
    public bool PurchaserQualifies => Find(EvaluationThresholdIds.QualifiedBidders) is not null;

    /// <summary>Returns the earliest time at which the experts for an evaluation may be drawn.</summary>
    public DateTimeOffset EarliestDrawTime(DateTimeOffset meeting, WorkingCalendar calendar)
    {
        if (DrawDays is not { } days)
        {
            return meeting - DrawLead;
        }

        var day = BeijingDay.Of(meeting);
        for (var left = days; left > 0 && calendar.Covers(day.AddDays(-1));)
        {
            day = day.AddDays(-1);
            left -= calendar.KindOf(day, Outlook.Latest) == DayKind.Working ? 1 : 0;
        }

        return BeijingDay.StartOf(day);
    }

    /// <summary>The maximum lead time of an expert draw in working days; null if the limit is in hours.</summary>
    public int? DrawDays => Find(EvaluationThresholdIds.DrawWorkingDays) is { } limit ? (int)limit.AtMost!.Value.Numerator : null;

    /// <summary>
    /// Returns the legal article that forbids telling drawn experts their evaluation room or seat. Returns null if no
    /// such article is in force on the given day.
    /// </summary>
    public string? RoomSecrecyArticle(DateOnly day) => Find(EvaluationThresholdIds.DrawRooms) is { } limit && limit.IsInForceOn(day) ? limit.Source : null;

    /// <summary>
    /// The maximum time between the draw of experts and the evaluation. Applies only if the rule pack states this limit
    /// in hours.
    /// </summary>
    public TimeSpan DrawLead => TimeSpan.FromHours((int)Find(EvaluationThresholdIds.DrawHours)!.AtMost!.Value.Numerator);

    private Limit? Find(string id) => Limits.SingleOrDefault(limit => limit.Id == id);
}
