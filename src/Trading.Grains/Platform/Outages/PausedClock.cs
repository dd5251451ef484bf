using Trading.Grains.Law;

namespace Trading.Grains.Outages;

/// <summary>
/// Represents a stopped time limit as its full window, starting in the year 2098. Every rule, timer and released client
/// then sees a limit that has not expired, and needs no case for pauses.
/// </summary>
public static class PausedClock
{
    internal static readonly DateTimeOffset Origin = new(2098, 1, 1, 0, 0, 0, TimeSpan.Zero);

    /// <summary>Whether this is the end of a stopped time limit, which must not be shown as a date.</summary>
    public static bool IsStopped(DateTimeOffset? end) => end?.UtcDateTime.Year == Origin.Year;

    /// <summary>Stops a time limit, unless it ended before the outage or its whole window lies after it.</summary>
    internal static DateTimeOffset Stop(DateTimeOffset end, TimeSpan window, ServiceOutage outage)
    {
        var isAffected = !IsStopped(end) && end > outage.Since && end - window < outage.Until;
        return isAffected ? Origin + window : end;
    }

    /// <summary>Starts a stopped time limit again, in full.</summary>
    internal static DateTimeOffset Restart(DateTimeOffset end, DateTimeOffset from) =>
        IsStopped(end) ? from + (end - Origin) : end;

    /// <summary>Stops a period that was published days ahead, with the time that it had left.</summary>
    internal static DateTimeOffset StopDays(DateTimeOffset end, ServiceOutage outage) => Stop(end, end - outage.Since, outage);

    /// <summary>Continues such a period for at least four working hours, and ends it in working hours.</summary>
    internal static DateTimeOffset ContinueDays(DateTimeOffset end, DateTimeOffset from, WorkingCalendar calendar)
    {
        var earliest = WorkingHours.Add(calendar, from, ProcedurePause.ResponseTime);
        return WorkingHours.Add(calendar, ServiceOutage.Later(earliest, Restart(end, from)), TimeSpan.Zero);
    }
}
