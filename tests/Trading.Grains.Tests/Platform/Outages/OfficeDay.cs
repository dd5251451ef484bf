using Trading.Grains.Law;

namespace Trading.Grains.Tests.Outages;

/// <summary>The times of people who are at their desks only on working days.</summary>
internal static class OfficeDay
{
    /// <summary>Returns 02:00 on the next day.</summary>
    public static DateTimeOffset NightAfter(DateTimeOffset at) => BeijingDay.EndOf(BeijingDay.Of(at)).AddHours(2).ToUniversalTime();

    /// <summary>Returns 09:00 on the next working day.</summary>
    public static DateTimeOffset MorningAfter(DateTimeOffset at) =>
        WorkingCalendar.OfRelease.FirstWorking(NightAfter(at), TimeSpan.FromHours(9))!.Value;

    public static void AssertIncludes(DateTimeOffset at)
    {
        Assert.True(WorkingCalendar.OfRelease.IsWorkingDay(BeijingDay.Of(at)));
        Assert.InRange(at.ToOffset(BeijingDay.Offset).Hour, 9, 16);
    }
}
