using Microsoft.Extensions.DependencyInjection;
using Trading.Silo.Journal;
using Trading.Silo.TimeStamps;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Platform;

public sealed class LogTimestampTests
{
    [Fact]
    public async Task Events_share_the_timestamp_that_covers_them_and_a_later_event_gets_its_own()
    {
        await using var host = await CentreHost.StartNew();
        var timestamps = host.App.Services.GetRequiredService<ILogTimestamps>();
        var journal = host.App.Services.GetRequiredService<SqlJournal>();
        var position = await journal.LastPositionAsync();

        await timestamps.EnsureTimestamped(position, default);
        await timestamps.EnsureTimestamped(position, default);
        Assert.Single(await timestamps.All());

        await timestamps.EnsureTimestamped(await journal.LastPositionAsync(), default);
        Assert.Equal(2, (await timestamps.All()).Length);
    }
}
