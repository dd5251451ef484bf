using Trading.Grains.Shell;

namespace Trading.Grains.Law;

/// <summary>Shared refusals for a time limit that cannot be computed.</summary>
public static class TimeLimitRefusal
{
    private static readonly RefusalList Declare = new();

    public static readonly Refusal BeyondCalendar = Declare.Invalid(
        "The time limit cannot be calculated, because a date is outside the years covered by the working-day "
        + "calendar.",
        "日期超出工作日历可推算的范围。",
        "docs/concepts/procedure.md 日历");

    /// <summary>
    /// Returns the <c>BeyondCalendar</c> refusal with the time limit's id and the calendar version attached.
    /// </summary>
    internal static Refusal Beyond(ClockCheck check) => BeyondCalendar.With("clock", check.Clock.Id).With("calendar", check.Calendar);
}
