using Trading.Application.Platform;

namespace Trading.Web.Tests.Application;

[Trait(TestTier.Name, TestTier.Quick)]
public sealed class BeijingTimeTests
{
    [Theory]
    [InlineData(true, "2027-01-11 24:00")]
    [InlineData(false, "2027年1月11日24时")]
    public void A_deadline_at_the_end_of_a_day_is_shown_as_24_hours(bool isEnglish, string expected)
    {
        var midnight = new DateTimeOffset(2027, 1, 12, 0, 0, 0, TimeSpan.FromHours(8));

        Assert.Equal(expected, BeijingTime.Deadline(new DateOnly(2027, 1, 11), isEnglish));
        Assert.Equal(expected, BeijingTime.Deadline(midnight, isEnglish));
    }
}
