using Microsoft.Extensions.DependencyInjection;
using Trading.Silo.Revocations;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Identity;

public sealed class RevocationHoursTests
{
    [Fact]
    public async Task A_list_is_fetched_by_itself_once_for_each_of_the_fixed_hours()
    {
        await using var host = await CentreHost.Begin("--Revocations:Hours=08:00 14:00");
        var (minute, keeper) = (host.App.Services.GetRequiredService<ListMinute>(), host.App.Services.GetRequiredService<RevocationKeeper>());
        Assert.Empty((await keeper.Book()).Lists);

        // It is nine in Beijing; then a millisecond before two, and two.
        foreach (var (later, lists) in new[] { (TimeSpan.FromMilliseconds(1), 1), (TimeSpan.FromHours(5) - TimeSpan.FromMilliseconds(2), 1), (TimeSpan.FromMilliseconds(1), 2) })
        {
            host.Clock.Advance(later);
            await minute.Pass().WaitAsync(TimeSpan.FromMinutes(3));
            Assert.Equal(lists, (await keeper.Book()).Lists.Count);
        }
    }
}
