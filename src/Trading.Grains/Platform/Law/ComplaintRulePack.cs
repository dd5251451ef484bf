using System.Collections.Immutable;
using System.Globalization;

namespace Trading.Grains.Law;

/// <summary>Ids of the time limits for complaints, which are defined in <c>Law/complaints</c>.</summary>
public static class ComplaintTimeLimitIds
{
    /// <summary>
    /// The id of the time limit for lodging a complaint (实施条例 60, 政府采购法 55). It starts when the complainant learns of
    /// the matter. In government procurement, it starts when the period for answering the objection ends.
    /// </summary>
    public const string Complaint = "complaint";

    /// <summary>
    /// The time to accept or reject a complaint after it is received or corrected (实施条例 61, 94号令 21).
    /// </summary>
    public const string Intake = "complaint_intake";

    /// <summary>
    /// The id of the time limit for sending out copies of a complaint after receiving it (94号令 21). Works tenders have
    /// no such limit.
    /// </summary>
    public const string Copies = "complaint_copies";

    /// <summary>
    /// The id of the time limit for replying to a complaint after its copy is sent (94号令 22). Works tenders have no
    /// such limit.
    /// </summary>
    public const string Reply = "complaint_reply";

    /// <summary>The time to decide a complaint after receiving it (实施条例 61, 政府采购法 56).</summary>
    public const string Decision = "complaint_decision";

    /// <summary>The time to request an administrative review after a decision is served (行政复议法 20).</summary>
    public const string Review = "complaint_review";

    /// <summary>
    /// The maximum duration of a tender's suspension by the authority (政府采购法 57); absent if the law sets no limit.
    /// </summary>
    public const string Stop = "tender_stop";

    internal static ImmutableArray<string> Required { get; } = [Complaint, Intake, Decision, Review];
}

/// <summary>A ground for not accepting a complaint.</summary>
/// <param name="Id">The id that commands use.</param>
/// <param name="Source">The legal article that states the ground.</param>
public sealed record ComplaintInadmissibilityGround(string Id, string Source, string Zh, string En);

/// <summary>
/// Time limits and grounds for complaints in one kind of transaction, defined in <c>Law/complaints</c>.
/// </summary>
/// <param name="FromAnswer">
/// Whether the complaint period starts when the response period ends, instead of when the matter became known.
/// </param>
/// <param name="CountsCorrections">
/// Whether the days that the complainant takes to correct the complaint count towards the time limit for the decision.
/// </param>
/// <param name="EndsByWithdrawal">
/// Whether withdrawing a complaint ends the case automatically. Otherwise the authority decides whether it ends.
/// </param>
/// <param name="ObjectsFirst">
/// The subjects on which a party must first raise an objection before it may lodge a complaint.
/// </param>
public sealed record ComplaintRulePack(
    string Name, int Revision, TransactionKind Kind, bool FromAnswer, bool CountsCorrections, bool EndsByWithdrawal, ImmutableArray<string> ObjectsFirst,
    ImmutableArray<Clock> Clocks, ImmutableArray<ComplaintInadmissibilityGround> Grounds)
{
    /// <summary>The packs that come with this release.</summary>
    public static ImmutableArray<ComplaintRulePack> All { get; } =
    [
        .. LawJson.Names("complaints").Select(name => Parse(LawJson.ReadEmbedded("complaints", name)!))
    ];

    /// <summary>Name and revision, such as <c>works-complaints@1</c>.</summary>
    public string Version => string.Create(CultureInfo.InvariantCulture, $"{Name}@{Revision}");

    /// <summary>Returns the pack for a kind of transaction.</summary>
    public static ComplaintRulePack For(TransactionKind kind) => All.Single(pack => pack.Kind == kind);

    /// <summary>Parses a pack from JSON.</summary>
    /// <exception cref="FormatException">A required time limit is missing.</exception>
    /// <exception cref="System.Text.Json.JsonException">The JSON does not have the expected format.</exception>
    public static ComplaintRulePack Parse(string json)
    {
        var pack = LawJson.Read<ComplaintRulePack>(json);
        return ComplaintTimeLimitIds.Required.FirstOrDefault(id => pack.Clocks.Count(clock => clock.Id == id) != 1) is { } missing
            ? throw new FormatException($"The complaint pack {pack.Name} cannot be used: {missing} is not there once.")
            : pack;
    }

    public bool HasTimeLimit(string id) => Clocks.Any(clock => clock.Id == id);

    /// <summary>Returns the time limit with this id (<see cref="ComplaintTimeLimitIds"/>).</summary>
    public Clock GetTimeLimit(string id) => Clocks.Single(clock => clock.Id == id);

    /// <summary>Computes a time limit's dates from its start event.</summary>
    /// <param name="pauses">Days that are not counted.</param>
    public ClockCheck Due(string clock, DateTimeOffset start, WorkingCalendar calendar, params IReadOnlyCollection<ClockPause> pauses) =>
        ClockCheck.Due(GetTimeLimit(clock), start, calendar, Version, null, pauses);

    /// <summary>
    /// Returns the pause in a time limit while the complainant corrects its complaint. The pause runs from the day
    /// after the request up to and including the day of the correction. Empty if this rule pack counts those days
    /// towards the limit.
    /// </summary>
    public ImmutableArray<ClockPause> CorrectionPauses(DateTimeOffset? asked, DateTimeOffset? made) =>
        !CountsCorrections && asked is { } from && made is { } to ? [new ClockPause(BeijingDay.Of(from), BeijingDay.Of(to))] : [];
}
