using Trading.Grains.Law;
using Trading.Grains.Shell;

namespace Trading.Grains.Outages;

public enum OutageCause
{
    /// <summary>The server was not running.</summary>
    Down,

    /// <summary>The process did not respond.</summary>
    Frozen,

    /// <summary>The database, disk or document store failed.</summary>
    Store,

    /// <summary>The centre's signing key or certificate was unusable.</summary>
    SigningKey,

    /// <summary>The system clock was not trusted.</summary>
    Clock,

    /// <summary>A bid opening had to wait until its decryption key was restored after a server restart.</summary>
    Session,

    /// <summary>Staff and supervisor recorded an outage that the server could not detect.</summary>
    Reported,
}

/// <summary>A period in which participants could not use the platform.</summary>
/// <param name="Until">The end, exclusive. For a reported outage it may be an expected end.</param>
/// <param name="Reason">The public explanation of a reported outage.</param>
public sealed record ServiceOutage(OutageCause Cause, DateTimeOffset Since, DateTimeOffset Until, string? Reason = null)
{
    /// <summary>The least time that participants have after an outage, to notice its end and log in again.</summary>
    public static readonly TimeSpan Grace = TimeSpan.FromMinutes(5);

    /// <summary>
    /// True if the database was restored or rolled back, so that commands acknowledged in this period are lost. It is
    /// not a value of <c>cause</c>, because released clients refuse a value that they do not know.
    /// </summary>
    public bool? IsRestore { get; init; }

    /// <summary>
    /// True if a receipt revealed the loss afterwards, rather than an operator's restore. It then concerns one procedure.
    /// </summary>
    public bool? IsProven { get; init; }

    /// <summary>Whether participants cannot be expected to continue without being told when.</summary>
    internal bool IsLong => IsRestore == true || Until - Since > ProcedurePause.LongestWait;

    /// <summary>Returns a deadline with the lost time added.</summary>
    /// <param name="notedAt">When the procedure records the outage.</param>
    public DateTimeOffset Extend(DateTimeOffset deadline, DateTimeOffset notedAt)
    {
        var (resumed, lost) = (Later(Until, notedAt), (deadline < Until ? deadline : Until) - Since);
        var isRunning = deadline > Since && !PausedClock.IsStopped(deadline);
        return isRunning ? Later(Later(deadline, resumed) + lost, resumed + Grace) : deadline;
    }

    /// <summary>
    /// Whether the outage could make users miss a deadline that was announced days ahead. Any outage in the last five
    /// minutes before the deadline counts. An outage elsewhere in the last hour counts only if the outages that overlap
    /// that hour total at least a minute.
    /// </summary>
    /// <param name="earlier">The outages that the procedure has already recorded.</param>
    public bool Endangers(DateTimeOffset deadline, params IEnumerable<ServiceOutage> earlier) =>
        Endangers(deadline, Grace, earlier);

    /// <summary>Whether the outage endangered a deadline, or lost what was done to meet it.</summary>
    internal bool Affects(DateTimeOffset deadline) => IsRestore == true ? deadline > Since : Endangers(deadline);

    /// <param name="margin">How long before the deadline a brief outage must have ended.</param>
    internal bool Endangers(DateTimeOffset deadline, TimeSpan margin, IEnumerable<ServiceOutage> earlier)
    {
        bool Overlaps(ServiceOutage one, TimeSpan last) => one.Since < deadline && deadline - one.Until < last;
        var hour = TimeSpan.FromHours(1);
        var lost = earlier.Append(this).Where(one => Overlaps(one, hour)).Sum(one => (one.Until - one.Since).Ticks);
        return Overlaps(this, lost < TimeSpan.TicksPerMinute ? margin : hour);
    }

    /// <summary>Whether outages now cover most of a period for objections, or a restore may have lost one.</summary>
    /// <param name="earlier">The outages that the procedure has already recorded.</param>
    internal bool Voids(DateTimeOffset start, DateTimeOffset end, IEnumerable<ServiceOutage> earlier)
    {
        var isMostlyLost = earlier.Append(this).Sum(one => one.TicksWithin(start, end)) > (end - start).Ticks / 2;
        return TicksWithin(start, end) > 0 && (IsRestore == true || isMostlyLost);
    }

    internal long TicksWithin(DateTimeOffset start, DateTimeOffset end) =>
        Math.Max(0, Math.Min(Until.UtcTicks, end.UtcTicks) - Math.Max(Since.UtcTicks, start.UtcTicks));

    internal static DateTimeOffset Later(DateTimeOffset one, DateTimeOffset? other) => other > one ? other.Value : one;
}

/// <summary>An outage together with the time at which an affected procedure, such as a tender, recorded it.</summary>
public sealed record RecordedOutage(ServiceOutage Outage, DateTimeOffset At)
{
    /// <summary>The pause that stopped the time limits; null if they were only extended.</summary>
    public ProcedurePause? Pause { get; init; }

    /// <summary>The announced end of the pause, or null.</summary>
    public DateTimeOffset? ResumesAt { get; init; }

    internal bool AwaitsResumption => Pause is not null && ResumesAt is null;

    /// <summary>Checks an announcement. Its notice runs from the outage's end, which a report may place in the future.</summary>
    internal Refusal? CheckResumption(DateTimeOffset? requested, WorkingCalendar calendar, DateTimeOffset now, out DateTimeOffset from) =>
        ProcedurePause.CheckResumption(requested, calendar, ServiceOutage.Later(now, Outage.Until), out from);

    public DateTimeOffset Extend(DateTimeOffset deadline) => Outage.Extend(deadline, At);
}

/// <summary>An event that records a service outage in an affected procedure, such as a tender or auction.</summary>
public interface IInterruptionEvent
{
    ServiceOutage Period();
}
