using System.Collections.Immutable;
using System.Globalization;
using System.Text.Json;

namespace Trading.Grains.Law;

/// <summary>Ids of the time limits for on-site management, which are defined in <c>Law/onsite</c>.</summary>
public static class OnsiteTimeLimitIds
{
    /// <summary>The time to report a suspected violation after finding it (现场管理暂行办法 37).</summary>
    public const string ClueReport = "clue_report";

    /// <summary>
    /// The time until a suspected violation becomes a task for the centre's attestation department. The task appears on
    /// the period's last day.
    /// </summary>
    public const string ClueTask = "clue_task";

    /// <summary>
    /// The time from finding a suspected violation until its alert is flagged red, as being at risk of becoming
    /// overdue. The flag appears on the period's last day.
    /// </summary>
    public const string ClueRed = "clue_red";

    /// <summary>The time for a committee member to answer a reminder after it is shown.</summary>
    public const string ExpertAnswer = "expert_answer";

    /// <summary>The time limit for contesting the conclusion reached on a supervision alert.</summary>
    public const string Contest = "card_contest";

    /// <summary>The time limit for reviewing a supervision alert's conclusion after it is contested.</summary>
    public const string Review = "card_review";

    /// <summary>
    /// The time to complete the dossier after the contract is signed or the tender ends (现场管理暂行办法 23).
    /// </summary>
    public const string Dossier = "dossier";
}

/// <summary>A supervision alert's kind.</summary>
public enum CardKind
{
    /// <summary>A reminder (提醒) to the party concerned.</summary>
    Reminder,

    /// <summary>A hint (提示) to the evaluation committee about a bidder.</summary>
    Hint,

    /// <summary>A suspected violation (违法线索) to report to the authority.</summary>
    Clue,
}

/// <summary>The role of the party that a supervision alert is about or is sent to.</summary>
public enum CardSide
{
    Tenderee,
    Agency,
    Bidder,

    /// <summary>One member of a committee.</summary>
    Expert,
    Committee,
    Authority,
}

/// <summary>
/// A category of supervision alert: one situation in which the trading centre issues a reminder, a hint or a report of
/// a suspected violation.
/// </summary>
/// <param name="Source">The legal citation.</param>
/// <param name="Article">
/// The article number in the national on-site management regulation (Order 43); null for a provincial rule.
/// </param>
public sealed record CardRow(string Id, CardKind Kind, CardSide About, CardSide To, string Source, string Zh, string En, int? Article = null)
{
    /// <summary>
    /// The maximum length, in characters, of the legal citation and of the Chinese and English descriptions.
    /// </summary>
    public const int TextCharacters = 200;

    /// <summary>
    /// Whether this is a recorded supervision warning (监察预警): a reminder to the authority, which the centre does not see.
    /// </summary>
    [System.Text.Json.Serialization.JsonIgnore]
    public bool IsWarning => (Kind, To) is (CardKind.Reminder, CardSide.Authority);

    /// <summary>
    /// The category of a supervisor's message to the host of an opening: the agency and the centre's organisation
    /// department. It accuses nobody, so its subject is the authority itself.
    /// </summary>
    public static CardRow HostMessage { get; } = new(
        "host_message", CardKind.Reminder, CardSide.Authority, CardSide.Agency, "招标投标法 第七条",
        "监督人员给主持人的留言", "Message from the supervisor to the host");

    /// <summary>Whether this is the category <see cref="HostMessage"/>.</summary>
    [System.Text.Json.Serialization.JsonIgnore]
    public bool IsHostMessage => (About, To) is (CardSide.Authority, CardSide.Agency);

    internal bool IsValid =>
        Id is { Length: > 0 and <= 40 }
            && Id.All(character =>
                char.IsAsciiLetterLower(character) || char.IsAsciiDigit(character) || character == '_')
            && new[] { Source, Zh, En }.All(text => !string.IsNullOrWhiteSpace(text) && text.Length <= TextCharacters && !text.Any(char.IsControl))
            && (Kind, About, To) is (CardKind.Reminder, CardSide.Tenderee or CardSide.Expert, CardSide.Tenderee)
                or (CardKind.Reminder, CardSide.Agency, CardSide.Agency)
                or (CardKind.Reminder, CardSide.Expert, CardSide.Expert)
                or (CardKind.Hint, CardSide.Bidder, CardSide.Committee)
                or (CardKind.Clue, <= CardSide.Expert, CardSide.Authority);
}

/// <summary>
/// The on-site management regulation (公共资源交易中心招标投标现场管理暂行办法, 发改委令第43号) as data. It lists when the centre reminds a
/// participant, gives the committee a hint, or reports a suspected violation to the authority. It also sets the time
/// limits for these alerts.
/// </summary>
/// <param name="PushRedMinutes">
/// The number of minutes after which a sent alert is flagged red if its receipt has not been acknowledged.
/// </param>
/// <param name="ClueSentHour">
/// The hour (Beijing time) at which a suspected violation is reported automatically, as it stands. This happens on the
/// last day allowed for reporting it.
/// </param>
/// <param name="LeavesDeskMonths">The months after which an alert that was not upheld is no longer shown.</param>
/// <param name="PublicFromCards">
/// The minimum number of alerts that a category needs in a quarter before its totals are published.
/// </param>
/// <param name="RevisionFromCards">
/// The minimum number of concluded alerts that a category needs before it can be flagged for revision.
/// </param>
/// <param name="RevisionBelowPercent">
/// An alert category is flagged for revision if the percentage of its alerts that were upheld is below this value.
/// </param>
/// <param name="DossierYears">The minimum retention period of a dossier.</param>
public sealed record OnsiteRulePack(
    string Name, int Revision, DateOnly EffectiveFrom, int PushRedMinutes, int ClueSentHour, int LeavesDeskMonths, int PublicFromCards, int RevisionFromCards,
    int RevisionBelowPercent, int DossierYears, ImmutableArray<Clock> Clocks, ImmutableArray<CardRow> Rows)
{
    /// <summary>The maximum number of alert categories (rows) that a province can add.</summary>
    public const int MostAddedRows = 200;

    /// <summary>The national rules for on-site management, which ship with the software.</summary>
    public static OnsiteRulePack National { get; } = LawJson.Read<OnsiteRulePack>(LawJson.ReadEmbedded("onsite", "2027")!);

    /// <summary>Name and revision, such as <c>onsite@1</c>.</summary>
    public string Version => string.Create(CultureInfo.InvariantCulture, $"{Name}@{Revision}");

    public bool IsInForceAt(DateTimeOffset moment) => BeijingDay.Of(moment) >= EffectiveFrom;

    /// <summary>Returns the alert category with this id, or null.</summary>
    public CardRow? FindRow(string? id) => Rows.FirstOrDefault(row => row.Id == id);

    /// <summary>Computes the dates of a time limit (<see cref="OnsiteTimeLimitIds"/>) from its start.</summary>
    public ClockCheck Due(string clock, DateTimeOffset start, WorkingCalendar calendar) =>
        ClockCheck.Due(Clocks.Single(one => one.Id == clock), start, calendar, Version);

    /// <summary>
    /// Returns the pack with a province's additional alert categories (第三十一条, 第三十七条). Existing categories cannot be
    /// changed.
    /// </summary>
    /// <param name="json">The additional alert categories, as a JSON array of <c>CardRow</c>.</param>
    /// <exception cref="InvalidDataException">The rows are invalid; the message gives the reason.</exception>
    public OnsiteRulePack With(string json)
    {
        CardRow?[] added;
        try
        {
            added = LawJson.Read<CardRow?[]>(json);
        }
        catch (JsonException e)
        {
            throw new InvalidDataException($"The province's rows must be a JSON array of objects with id, kind, about, to, source, zh and en: {e.Message}", e);
        }

        var ids = Rows.Select(row => row.Id).ToHashSet(StringComparer.Ordinal);
        return added.Length > MostAddedRows ? throw new InvalidDataException($"A province adds at most {MostAddedRows} rows.")
            : Array.FindIndex(added, row => row is not { IsValid: true, Article: null } || !ids.Add(row.Id)) is >= 0 and var wrong
                ? throw new InvalidDataException(
                    $"Row {wrong + 1} of the province must have a unique id, single-line texts, no article, and a kind that is valid for its subject and recipient.")
            : this with { Rows = [.. Rows, .. added.OfType<CardRow>()] };
    }
}
