using Trading.Grains.Law;

namespace Trading.Demo;

/// <summary>Finds the earliest demo dates that the statutory time limits and working calendar allow, using the production rules.</summary>
internal static class DemoCalendar
{
    /// <summary>The number of days to search, which exceeds any wait in the demo even with holidays.</summary>
    private const int MaxSearchDays = 120;

    public static WorkingCalendar Days => WorkingCalendar.OfRelease;

    public static readonly RulePack Works = RulePack.Load(DemoNotice.RulePack);

    /// <summary>Whether a time is on a working day that no future holiday notice is expected to change.</summary>
    public static bool IsWorkingDay(DateTimeOffset at) => Days.KindOf(BeijingDay.Of(at), Outlook.Latest) == DayKind.Working;

    /// <summary>Returns the first time at this Beijing hour, at or after <paramref name="from"/>, that meets a condition.</summary>
    public static DateTimeOffset First(DateTimeOffset from, TimeSpan hour, Func<DateTimeOffset, bool> isSuitable)
    {
        var day = BeijingDay.Of(from);
        for (var searched = 0; searched < MaxSearchDays && Days.Covers(day.AddDays(1)); searched++, day = day.AddDays(1))
        {
            var at = At(day, hour);
            if (at >= from && isSuitable(at))
            {
                return at;
            }
        }

        throw new DemoFailedException($"the working calendar has no suitable day after {BeijingDay.Of(from):yyyy-MM-dd}; restart the demo");
    }

    /// <summary>Whether the period from <paramref name="start"/> to the given end meets a statutory time limit for works.</summary>
    public static bool MeetsTimeLimit(string ruleId, DateTimeOffset start, DateTimeOffset end) => Works.Check(ruleId, start, end, Days).IsKept;

    /// <summary>
    /// Returns a time well after the end of an objection period. It first skips to a working day, because the period
    /// has one working day of grace that a holiday can delay. It then returns 10:00 on the first working day at least a
    /// week later.
    /// </summary>
    public static DateTimeOffset AfterObjections(DateTimeOffset end)
    {
        var hour = TimeSpan.FromHours(10);
        return First(First(end, hour, IsWorkingDay).AddDays(7), hour, IsWorkingDay);
    }

    /// <summary>Returns the end of a publicity period after extending it for a suspension.</summary>
    public static DateTimeOffset AfterSuspension(DateTimeOffset published, DateTimeOffset ends, DateTimeOffset stopped, DateTimeOffset lifted)
    {
        if (stopped >= ends)
        {
            return lifted;
        }

        var pause = new ClockPause(BeijingDay.Of(stopped), BeijingDay.Of(lifted), StoodStill: true);
        var moved = ends.AddDays(pause.To.DayNumber - pause.After.DayNumber + 1);
        return ClockCheck.Due(Works.Clock(RuleIds.Publicity), published, Days, Works.Version, null, pause).NotBefore
            is { } earliest
            && earliest > moved
            ? earliest
            : moved;
    }

    public static DateTimeOffset At(DateOnly day, TimeSpan hour) => (BeijingDay.StartOf(day) + hour).ToUniversalTime();
}
