using System.Collections.Immutable;
using System.Globalization;
using Trading.Grains.Shell;

namespace Trading.Grains.Law;

/// <summary>A computed time limit, as a sentence and as data.</summary>
/// <param name="Question">A permanent id for the time limit within its rule pack, used in URLs.</param>
/// <param name="Pack">The rule pack's name and revision.</param>
/// <param name="Calendar">The calendar years used.</param>
/// <param name="Article">
/// The legal basis. It is marked provisional (暂定) if a future official holiday schedule may change the computed date.
/// </param>
/// <param name="Asked">The question in words.</param>
/// <param name="Said">The answer in words.</param>
/// <param name="Rule">What the law says, in words.</param>
/// <param name="LastDay">The computed day.</param>
/// <param name="NotBefore">
/// The earliest time at which the period may end. Null if the query asked instead for the latest day on which it may
/// start.
/// </param>
/// <param name="Before">The exclusive deadline; null for a minimum period.</param>
/// <param name="Days">
/// The days that are counted specially, each with its reason: days that are skipped, and weekend days that do count.
/// </param>
public sealed record ClockAnswer(
    string Question, string Pack, string Calendar, string Article, LawSentence Asked, LawSentence Said,
    LawSentence Rule, DateOnly LastDay, DateTimeOffset? NotBefore, DateTimeOffset? Before,
    bool IsProvisional, ImmutableArray<CountedDay> Days)
{
    /// <summary>The events in which a party exercises a time-limited right, such as raising an objection.</summary>
    private static readonly string[] LapsingRightEvents =
    [
        "objection_raised", "complaint_lodged", "complaint", "card_contested", "letter_signed", "contract_signed"
    ];

    /// <summary>
    /// The last day on which the platform still lets a party exercise the right, because days off may extend the
    /// period. Null unless it is later than <see cref="LastDay"/>.
    /// </summary>
    public DateOnly? ToleratedDay { get; init; }

    /// <summary>
    /// A sentence that explains why the right can still be exercised after the deadline, until
    /// <see cref="ToleratedDay"/>. Null if there is no such day.
    /// </summary>
    public LawSentence? Tolerance { get; init; }

    /// <summary>Phrases a time limit as a question for users, such as "After X: when is Y at the latest?".</summary>
    public static LawSentence QuestionOf(LawPack pack, Clock clock)
    {
        var (start, end) = GetEventLabels(pack, clock);
        return clock.IsMinimum
            ? new($"{start.Zh}之后，{end.Zh}最早在何时？", $"After {start.En}: when is {end.En} at the earliest?")
            : new($"{start.Zh}之后，{end.Zh}最迟在何时？", $"After {start.En}: when is {end.En} at the latest?");
    }

    internal static (ClockAnswer? Answer, Refusal? Refusal) From(
        LawPack pack, Clock clock, DateTimeOffset start, WorkingCalendar calendar, ImmutableArray<ClockPause> pauses)
    {
        var due = ClockCheck.Due(clock, start, calendar, pack.Version, null, pauses);
        var day = BeijingDay.Of(start);
        if (due.LastDay is not { } last)
        {
            return (null, due.Outcome == ClockOutcome.NotInForce ? TimeLimitQueryRefusal.NotInForce(clock, day) : TimeLimitQueryRefusal.Beyond(day, calendar));
        }

        var end = GetEventLabels(pack, clock).End;
        var answerText = clock.Direction switch
        {
            ClockDirection.FromLastDay => new LawSentence($"{end.Zh}最早在{Zh(last)}。", $"{Capitalize(end.En)} is on {En(last)} at the earliest."),
            ClockDirection.AfterLastDay => new($"{end.Zh}最早在{Zh(last)}二十四时：该日要过完。", $"{Capitalize(end.En)} is at the earliest when {En(last)} is over."),
            _ => new($"{end.Zh}最迟在{Zh(last)}二十四时之前。", $"{Capitalize(end.En)} is on {En(last)} at the latest, before midnight."),
        };
        var answer = Make(pack, clock, due, answerText, last, day, last, calendar, pauses);
        if (!LapsingRightEvents.Contains(clock.End) || !(due.Tolerated > due.Before))
        {
            return (answer, null);
        }

        var tolerated = BeijingDay.Of(due.Tolerated!.Value).AddDays(-1);
        return (answer with
        {
            ToleratedDay = tolerated,
            Tolerance = new(
                $"期限可能因休息日顺延：在{Zh(tolerated)}二十四时之前办理的，本平台不以逾期为由拒绝。",
                $"Days off may extend the period: the platform does not treat the right as lapsed until the end of {En(tolerated)}."),
        }, null);
    }

    internal static (ClockAnswer? Answer, Refusal? Refusal) CountBackFrom(
        LawPack pack, Clock clock, DateOnly end, WorkingCalendar calendar, ImmutableArray<ClockPause> pauses)
    {
        if (!clock.IsMinimum)
        {
            return (null, TimeLimitQueryRefusal.StartNotAsked);
        }

        if (clock.LatestStart(end, calendar, null, pauses) is not { } start || clock.LastDay(start, calendar, null, pauses) is not { } last)
        {
            return (null, TimeLimitQueryRefusal.Beyond(end, calendar));
        }

        if (!clock.IsInForceOn(start))
        {
            return (null, TimeLimitQueryRefusal.NotInForce(clock, start));
        }

        var (begin, until) = GetEventLabels(pack, clock);
        var check = new ClockCheck(
            clock, ClockOutcome.Kept, pack.Version, calendar.VersionOf(start, end),
            IsProvisional: clock.LatestStart(end, calendar, Outlook.Earliest, pauses) != start);
        return (Make(
            pack, clock, check,
            new LawSentence($"{begin.Zh}最迟在{Zh(start)}。", $"{Capitalize(begin.En)} is on {En(start)} at the latest."),
            start, start, last, calendar, pauses) with
        {
            Asked = new LawSentence($"{until.Zh}已定，{begin.Zh}最迟在何时？", $"{Capitalize(until.En)} is set: when is {begin.En} at the latest?"),
        }, null);
    }

    private static ClockAnswer Make(
        LawPack pack,
        Clock clock,
        ClockCheck check,
        LawSentence answerText,
        DateOnly answer,
        DateOnly start,
        DateOnly last,
        WorkingCalendar calendar,
        ImmutableArray<ClockPause> pauses) =>
        new(
            $"{pack.Version}/{clock.Id}", pack.Version, check.Calendar, check.Article, QuestionOf(pack, clock),
            answerText, new LawSentence(clock.Zh, clock.En), answer,
            check.NotBefore, check.Before, check.IsProvisional, CountedDay.Of(clock, start, last, calendar, clock.Outlook, pauses));

    private static ((string Zh, string En) Start, (string Zh, string En) End) GetEventLabels(LawPack pack, Clock clock) =>
        (TimeLimitEventLabels.Of(clock.Start, pack.IsTender), TimeLimitEventLabels.Of(clock.End, pack.IsTender));

    private static string Capitalize(string phrase) => char.ToUpperInvariant(phrase[0]) + phrase[1..];

    private static string Zh(DateOnly day) =>
        string.Create(
            CultureInfo.InvariantCulture,
            $" {day.Year} 年 {day.Month} 月 {day.Day} 日（星期{"日一二三四五六"[(int)day.DayOfWeek]}）");

    private static string En(DateOnly day) => day.ToString("dddd, d MMMM yyyy", CultureInfo.InvariantCulture);
}

/// <summary>A sentence in both languages.</summary>
public sealed record LawSentence(string Zh, string En);
