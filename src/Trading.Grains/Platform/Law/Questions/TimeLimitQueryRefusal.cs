using System.Globalization;
using Trading.Grains.Shell;

namespace Trading.Grains.Law;

/// <summary>Refusals of a time limit query.</summary>
public static class TimeLimitQueryRefusal
{
    private static readonly RefusalList Declare = new();

    public static readonly Refusal OneDayNeeded = Declare.Invalid(
        "Enter one date: either the start or the intended end of the time limit.", "请填写一个日期：时限开始的日期，或者应当结束的日期。");

    public static readonly Refusal DayUnreadable = Declare.Invalid("The date is invalid.", "没有这一天。");

    public static readonly Refusal PauseUnreadable = Declare.Invalid(
        "Give a pause as its first and last dates, such as 2027-03-05..2027-03-09.",
        "暂停写作首日和末日，例如 2027-03-05..2027-03-09。");

    public static readonly Refusal LawPackUnknown = Declare.Invalid(
        "No legal rules were found for this procurement method on that date. Check the method and the date.",
        "没有这种采购方式，或者当日没有生效的规则版本。");

    public static readonly Refusal ClockUnknown = Declare.Invalid(
        "This time limit was not found in the selected set of legal rules.", "该规则版本没有这个时限。");

    public static readonly Refusal ClockNotInForce = Declare.Invalid(
        "The rule is not in force on that day.", "该规定在当日没有生效。");

    public static readonly Refusal StartNotAsked = Declare.Invalid(
        "This time limit sets a latest date, so it can only be counted forward from its start.",
        "这个时限规定最迟何时办理，只能从开始的日期计算，不能倒推。");

    /// <summary>All refusals, for callers that map their codes to responses.</summary>
    public static IReadOnlyList<Refusal> All { get; } =
    [
        OneDayNeeded, DayUnreadable, PauseUnreadable, LawPackUnknown, ClockUnknown, ClockNotInForce, StartNotAsked
    ];

    internal static Refusal NoSuchDay(string text) => DayUnreadable with
    {
        English = $"“{text}” is not a valid date. Write it as 2027-02-03, or with a time as 2027-02-03T17:30.",
        Chinese = $"没有“{text}”这一天。日期写作 2027-02-03，带时间写作 2027-02-03T17:30。",
    };

    internal static Refusal Beyond(DateOnly day, WorkingCalendar calendar) => TimeLimitRefusal.BeyondCalendar with
    {
        English = string.Create(
            CultureInfo.InvariantCulture,
            $"{day:yyyy-MM-dd} is out of range: calendars cover {calendar.FirstYear} to {WorkingCalendar.LastYear}."),
        Chinese = string.Create(CultureInfo.InvariantCulture, $"{day:yyyy-MM-dd} 无法推算：工作日历从 {calendar.FirstYear} 年到 {WorkingCalendar.LastYear} 年。"),
    };

    internal static Refusal NoSuchPack(string name, DateOnly day) => LawPackUnknown with
    {
        English = string.Create(
            CultureInfo.InvariantCulture,
            $"No rules named “{name}” are in force on {day:yyyy-MM-dd}. Available: {string.Join(", ", RulePackCatalog.Subjects.Select(subject => subject.Id))}."),
        Chinese = string.Create(
            CultureInfo.InvariantCulture,
            $"{day:yyyy-MM-dd} 没有名为“{name}”的有效规则。现有：{string.Join("、", RulePackCatalog.Subjects.Select(subject => subject.Id))}。"),
    };

    internal static Refusal NoSuchClock(string id, LawPack pack) => ClockUnknown with
    {
        English = $"{pack.Version} has no time limit “{id}”. It has {string.Join(", ", pack.Clocks.Select(clock => clock.Id))}.",
        Chinese = $"{pack.Version} 没有名为“{id}”的时限。现有：{string.Join("、", pack.Clocks.Select(clock => clock.Id))}。",
    };

    internal static Refusal NotInForce(Clock clock, DateOnly day) => (ClockNotInForce with
    {
        English = string.Create(
            CultureInfo.InvariantCulture,
            $"The rule is not in force on {day:yyyy-MM-dd}: it applies from {clock.EffectiveFrom:yyyy-MM-dd}{(clock.EffectiveTo is { } end ? $" to before {end:yyyy-MM-dd}" : "")}."),
        Chinese = string.Create(
            CultureInfo.InvariantCulture,
            $"该规定在 {day:yyyy-MM-dd} 没有生效：自 {clock.EffectiveFrom:yyyy-MM-dd} 起{(clock.EffectiveTo is { } last ? $"至 {last:yyyy-MM-dd} 前" : "")}有效。"),
        Article = clock.Source,
    });
}
