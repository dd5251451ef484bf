using Trading.Grains.Law;
using Trading.Grains.Shell;

namespace Trading.Grains.Outages;

public enum PauseCause
{
    /// <summary>The platform was unavailable.</summary>
    Outage,

    /// <summary>The database was restored or rolled back.</summary>
    Restore,

    /// <summary>The authority suspended the procedure.</summary>
    Suspension,
}

/// <summary>A period in which a procedure's time limits do not run, until somebody announces its end.</summary>
/// <param name="Owner">Who must end the pause.</param>
/// <param name="Due">When the owner is overdue, which alerts the supervisor.</param>
public sealed record ProcedurePause(PauseCause Cause, DateTimeOffset Since, Role Owner, DateTimeOffset Due)
{
    internal const int MaxDelayDays = 30;

    /// <summary>The longest interruption that participants can be expected to wait out at their screens.</summary>
    internal static readonly TimeSpan LongestWait = TimeSpan.FromMinutes(10);

    /// <summary>The working time that a person has to react to a pause.</summary>
    internal static readonly TimeSpan ResponseTime = TimeSpan.FromHours(4);

    /// <summary>Returns the pause that an outage causes; null if extending the time limits is enough.</summary>
    internal static ProcedurePause? After(ServiceOutage outage, DateTimeOffset now, LawInForce law) =>
        law.Switches.PausesUntilAnnounced && outage.IsLong ? Of(outage, Role.Organisation, now, law.Calendar) : null;

    internal static ProcedurePause Of(ServiceOutage outage, Role owner, DateTimeOffset now, WorkingCalendar calendar) => new(
        outage.IsRestore == true ? PauseCause.Restore : PauseCause.Outage, outage.Since, owner,
        WorkingHours.Add(calendar, ServiceOutage.Later(now, outage.Until), ResponseTime));

    /// <param name="ends">The end that the order names, if any.</param>
    internal static ProcedurePause? OfSuspension(DateTimeOffset now, DateTimeOffset? ends, LawInForce law) =>
        law.Switches.PausesUntilAnnounced
            ? new(PauseCause.Suspension, now, Role.Supervisor, ends ?? now.AddDays(MaxDelayDays)) : null;

    /// <summary>
    /// Returns the pause that follows a tender's suspension in its draws and selections, whose participants the
    /// authority's announcement does not reach; null after a brief one.
    /// </summary>
    internal static ProcedurePause? AfterSuspension(DateTimeOffset since, DateTimeOffset now, LawInForce law) =>
        After(new(OutageCause.Reported, since, now), now, law) is { } pause ? pause with { Cause = PauseCause.Suspension } : null;

    /// <summary>Checks the time that somebody announces.</summary>
    /// <param name="requested">Null for the earliest time allowed.</param>
    /// <param name="now">The time from which participants can learn of the announcement.</param>
    /// <param name="from">The time of the resumption.</param>
    internal static Refusal? CheckResumption(
        DateTimeOffset? requested, WorkingCalendar calendar, DateTimeOffset now, out DateTimeOffset from)
    {
        var earliest = FairTime.Earliest(calendar, now);
        from = (requested ?? earliest).ToUniversalTime();
        var isAllowed = from >= earliest && from <= now.AddDays(MaxDelayDays) && WorkingHours.Include(calendar, from);
        return isAllowed ? null : OutageRefusal.ResumptionTimeInvalid.With("earliest", UtcText.Of(earliest));
    }

    /// <summary>Returns this suspension as the time limits see it: an outage that lasts until the given time.</summary>
    internal RecordedOutage AsOutage(DateTimeOffset until) => new(new(OutageCause.Reported, Since, until), Since) { Pause = this };

    /// <summary>Whether participants may have left. After a brief suspension, they need no notice.</summary>
    internal bool NeedsNotice(DateTimeOffset now) => Cause != PauseCause.Suspension || now - Since > LongestWait;
}
