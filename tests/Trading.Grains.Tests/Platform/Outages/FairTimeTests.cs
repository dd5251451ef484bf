using System.Globalization;
using Trading.Grains.Law;
using Trading.Grains.Outages;

namespace Trading.Grains.Tests.Outages;

public sealed class FairTimeTests
{
    [Theory]
    [InlineData("03-23 10:00", "03-23 10:29", "03-23 10:30", "03-23 10:30")]
    [InlineData("03-23 10:00", "03-23 10:31", "03-23 10:31", "03-23 10:31")]
    [InlineData("03-23 16:00", "03-23 23:00", "03-23 23:00", "03-24 09:00")]
    [InlineData("03-23 16:50", "03-23 23:00", "03-24 09:20", "03-24 09:20")]
    [InlineData("03-23 23:30", "03-23 23:40", "03-24 09:30", "03-24 09:30")]
    [InlineData("03-20 18:00", "03-22 12:00", "03-23 09:30", "03-23 09:30")]
    [InlineData("04-03 18:00", "04-06 12:00", "04-07 09:30", "04-07 09:30")]
    public void A_time_leaves_half_an_hour_of_working_time(string now, string requested, string deadline, string start)
    {
        Assert.Equal(At(deadline), FairTime.Deadline(WorkingCalendar.OfRelease, At(now), At(requested)));
        Assert.Equal(At(start), FairTime.Start(WorkingCalendar.OfRelease, At(now), At(requested)));
    }

    private static DateTimeOffset At(string time) =>
        DateTimeOffset.Parse($"2026-{time} +08:00", CultureInfo.InvariantCulture);
}
