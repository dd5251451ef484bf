using Trading.Grains.Law;

namespace Trading.Grains.Tests.SingleParticipant;

/// <summary>When honest people work: from 09:00 to 17:00 on working days. The product's own rule is not used.</summary>
internal static class OfficeHours
{
    private static readonly TimeSpan Start = TimeSpan.FromHours(9), End = TimeSpan.FromHours(17);

    public static bool Include(DateTimeOffset at) => From(at) == at;

    /// <summary>Returns the first time, from this one on, at which an appointment of this length fits into a day.</summary>
    public static DateTimeOffset From(DateTimeOffset at, TimeSpan length = default)
    {
        for (var day = BeijingDay.Of(at); ; day = day.AddDays(1))
        {
            var midnight = BeijingDay.StartOf(day).ToUniversalTime();
            var start = at > midnight + Start ? at : midnight + Start;
            if (WorkingCalendar.OfRelease.IsWorkingDay(day) && start + length < midnight + End)
            {
                return start;
            }
        }
    }

    /// <summary>Returns the next 23:30.</summary>
    public static DateTimeOffset NightAfter(DateTimeOffset at)
    {
        var tonight = BeijingDay.StartOf(BeijingDay.Of(at)).ToUniversalTime().AddHours(23.5);
        return tonight > at ? tonight : tonight.AddDays(1);
    }
}
