using Trading.Grains.Law;

namespace Trading.Grains.Outages;

/// <summary>The hours in which participants can be expected to act: 09:00 to 17:00 on working days.</summary>
internal static class WorkingHours
{
    private static readonly TimeSpan Start = TimeSpan.FromHours(9);
    private static readonly TimeSpan End = TimeSpan.FromHours(17);

    public static bool Include(WorkingCalendar calendar, DateTimeOffset at) => Add(calendar, at, TimeSpan.Zero) == at;

    /// <summary>Returns the first working time by which this much working time has passed.</summary>
    public static DateTimeOffset Add(WorkingCalendar calendar, DateTimeOffset from, TimeSpan length)
    {
        for (var day = BeijingDay.Of(from); ; day = day.AddDays(1))
        {
            var start = ServiceOutage.Later(from, BeijingDay.StartOf(day) + Start);
            var available = BeijingDay.StartOf(day) + End - start;
            if (IsDayOff(calendar, day) || available <= TimeSpan.Zero)
            {
                continue;
            }

            if (length < available)
            {
                return (start + length).ToUniversalTime();
            }

            length -= available;
        }
    }

    /// <summary>Moves a deadline by whole days, to a working day, so that it keeps its published time of day.</summary>
    public static DateTimeOffset Postpone(WorkingCalendar calendar, DateTimeOffset deadline, DateTimeOffset notBefore)
    {
        if (deadline >= notBefore)
        {
            return deadline;
        }

        var moved = deadline.AddDays(Math.Ceiling((notBefore - deadline).TotalDays));

        // A period that ends at midnight belongs to the day before.
        while (IsDayOff(calendar, BeijingDay.Of(moved.AddTicks(-1))))
        {
            moved = moved.AddDays(1);
        }

        return moved.ToUniversalTime();
    }

    private static bool IsDayOff(WorkingCalendar calendar, DateOnly day) =>
        calendar.KindOf(day) is DayKind.Weekend or DayKind.Holiday;
}
