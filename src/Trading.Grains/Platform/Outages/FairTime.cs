using Trading.Grains.Law;

namespace Trading.Grains.Outages;

/// <summary>
/// The one rule for a time that one person sets for another: it leaves half an hour of working time, so that it cannot
/// run out unseen at night. A person who is present may act sooner. The numbers are platform defaults.
/// </summary>
internal static class FairTime
{
    /// <summary>The least working time for a person who may be away.</summary>
    public static readonly TimeSpan Notice = TimeSpan.FromMinutes(30);

    /// <summary>The least time for a person who is taking part in a live countdown.</summary>
    public static readonly TimeSpan AtScreen = TimeSpan.FromMinutes(1);

    /// <summary>Returns the first time by which somebody who is told now has had fair notice.</summary>
    public static DateTimeOffset Earliest(WorkingCalendar calendar, DateTimeOffset now) =>
        WorkingHours.Add(calendar, now, Notice);

    /// <summary>Returns the requested deadline, lengthened if it gives too little notice.</summary>
    public static DateTimeOffset Deadline(WorkingCalendar calendar, DateTimeOffset now, DateTimeOffset requested) =>
        Earliest(calendar, now) is var earliest && requested < earliest ? earliest : requested;

    /// <summary>Returns when a session that everybody must attend can start: after notice, in working hours.</summary>
    public static DateTimeOffset Start(WorkingCalendar calendar, DateTimeOffset now, DateTimeOffset requested) =>
        WorkingHours.Add(calendar, Deadline(calendar, now, requested), TimeSpan.Zero);
}
