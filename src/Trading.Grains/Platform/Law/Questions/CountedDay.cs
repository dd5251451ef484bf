using System.Collections.Immutable;

namespace Trading.Grains.Law;

/// <summary>Why a day is skipped when a time limit is calculated, or why a weekend day is counted.</summary>
public enum DayReason
{
    /// <summary>A Saturday or Sunday (周末).</summary>
    Weekend,

    /// <summary>A public holiday (节假日).</summary>
    Holiday,

    /// <summary>The day may become a day off once the official holiday schedule is published.</summary>
    PossiblyFree,

    /// <summary>A weekend day that is worked in exchange for a holiday (调休上班), and so counts.</summary>
    WorkedInExchange,

    /// <summary>The procedure was suspended.</summary>
    Paused,
}

/// <summary>
/// A day that needs explaining in a time limit calculation: either it was not counted, or it was counted although it is
/// on a weekend.
/// </summary>
/// <param name="Zh">The reason in words, with the holiday's name.</param>
/// <param name="IsCounted">Whether the day is counted.</param>
/// <param name="IsRolled">Whether the period would have ended on this day, but its end moved to a later day.</param>
/// <param name="IsProvisional">
/// Whether the entry is provisional (暂定), because a future official holiday schedule may change it.
/// </param>
public sealed record CountedDay(DateOnly Day, DayReason Reason, string Zh, string En, bool IsCounted, bool IsRolled, bool IsProvisional)
{
    /// <summary>
    /// Returns the days of a time limit that are counted specially, such as holidays and paused days, each with its
    /// reason. It covers the days after the start, up to the day returned by <see cref="Clock.LastDay"/>.
    /// </summary>
    public static ImmutableArray<CountedDay> Of(
        Clock clock,
        DateOnly start,
        DateOnly last,
        WorkingCalendar calendar,
        Outlook outlook,
        IReadOnlyCollection<ClockPause> pauses)
    {
        var days = ImmutableArray.CreateBuilder<CountedDay>();
        var length = clock.Unit == ClockUnit.Months ? start.AddMonths(clock.Length).DayNumber - start.DayNumber : clock.Length;
        var counted = 0;
        for (var day = start.AddDays(1); day <= last; day = day.AddDays(1))
        {
            var kind = calendar.KindOf(day, outlook);
            var isOver = counted == length;
            if (isOver)
            {
                // All days of the period have been counted, but the deadline was moved to a later day. List the days in
                // between, to show the user why it moved.
                if (day < last)
                {
                    days.Add(Describe(day, kind, calendar, isCounted: false, isRolled: true));
                }
            }
            else if (pauses.Any(pause => pause.Contains(day)))
            {
                days.Add(new CountedDay(
                    day, DayReason.Paused, "程序暂停，不计", "the procedure stood still", IsCounted: false, IsRolled: false,
                    IsProvisional: false));
            }
            else if (clock.Unit != ClockUnit.WorkingDays || kind == DayKind.Working)
            {
                counted++;
                if (counted == length && day < last)
                {
                    days.Add(Describe(day, kind, calendar, isCounted: true, isRolled: true));
                }
                else if (clock.Unit == ClockUnit.WorkingDays && day.DayOfWeek is DayOfWeek.Saturday or DayOfWeek.Sunday && kind == DayKind.Working)
                {
                    days.Add(Describe(day, kind, calendar, isCounted: true, isRolled: false));
                }
            }
            else
            {
                days.Add(Describe(day, kind, calendar, isCounted: false, isRolled: false));
            }
        }

        return days.ToImmutable();
    }

    /// <summary>Merges consecutive days into ranges if a time limit counts or skips them for the same reason.</summary>
    public static IEnumerable<(CountedDay First, DateOnly To)> GroupConsecutive(IEnumerable<CountedDay> days)
    {
        (CountedDay First, DateOnly To)? open = null;
        foreach (var day in days)
        {
            if (open is { } run && run.To.AddDays(1) == day.Day && run.First with { Day = day.Day } == day)
            {
                open = (run.First, day.Day);
                continue;
            }

            if (open is { } over)
            {
                yield return over;
            }

            open = (day, day.Day);
        }

        if (open is { } last)
        {
            yield return last;
        }
    }

    private static CountedDay Describe(DateOnly day, DayKind kind, WorkingCalendar calendar, bool isCounted, bool isRolled)
    {
        var isProvisional = calendar.KindOf(day, Outlook.Latest) != calendar.KindOf(day, Outlook.Earliest);
        var (reason, zh, en) = kind switch
        {
            DayKind.Working => FindExchangedHoliday(day, calendar) is { } holiday
                ? (DayReason.WorkedInExchange, $"为{holiday.Zh}调休上班，计入", $"worked in exchange for {holiday.En}: it counts")
                : (DayReason.WorkedInExchange, "可能调休上班，计入", "possibly worked in exchange: it counts"),
            DayKind.Weekend => (DayReason.Weekend, "周末", "weekend"),
            _ =>
                HolidayOf(day, calendar) is { } free
                    ? (DayReason.Holiday, free.Zh, free.En)
                    : (DayReason.PossiblyFree, "放假通知公布前按放假计", "free until the notice of holidays says otherwise"),
        };
        return isRolled
            ? new CountedDay(day, reason, $"{zh}，最后一日顺延", $"{en}: the last day moves on", isCounted, isRolled, isProvisional)
            : new CountedDay(day, reason, zh, en, isCounted, isRolled, isProvisional);
    }

    private static Holiday? FindExchangedHoliday(DateOnly day, WorkingCalendar calendar) =>
        GetAnnouncedHolidays(day, calendar).FirstOrDefault(holiday => holiday.Work.Contains(day));

    private static Holiday? HolidayOf(DateOnly day, WorkingCalendar calendar) =>
        GetAnnouncedHolidays(day, calendar).FirstOrDefault(holiday => holiday.Contains(day))
        ?? new[] { day.Year, day.Year + 1 }.Where(year => !calendar.HasNotice(year) && year <= WorkingCalendar.LastYear)
            .SelectMany(year => WorkingCalendar.StatutoryDays(year)).FirstOrDefault(holiday => holiday.Contains(day));

    /// <summary>
    /// Returns the announced holidays of the day's year and of the next year. Next year's come first, because that
    /// schedule is newer and may cover the last days of this year.
    /// </summary>
    private static IEnumerable<Holiday> GetAnnouncedHolidays(DateOnly day, WorkingCalendar calendar) =>
        new[] { calendar.YearOf(day.Year + 1), calendar.YearOf(day.Year) }.OfType<CalendarYear>().SelectMany(year => year.Holidays);
}
