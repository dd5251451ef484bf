using Microsoft.Extensions.DependencyInjection;
using Trading.Grains.Cards;
using Trading.Grains.Compliance;
using Trading.Grains.Dossiers;
using Trading.Grains.Ledgers;
using Trading.Grains.Shell;
using Trading.Proofs.Records;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Application;

public sealed class StaleServiceTests
{
    [Fact]
    public async Task Services_refuse_instead_of_hanging_while_subscriptions_are_paused()
    {
        var subscriptions = new HeldSubscriptions();
        await using var host = await CentreHost.Begin(subscriptions.AddTo);
        var services = host.App.Services;
        var cards = services.GetRequiredService<ICards>();
        Func<Task>[] queries =
        [
            () => cards.Of(TenderPlay.Id, default),
            () => cards.All(default),
            () => services.GetRequiredService<IRetention>().Of(TenderPlay.Id).AsTask(),
            () => services.GetRequiredService<IDepositAccounts>().Settle("account", default),
            () => services.GetRequiredService<IEventTally>().Read(default),
            () => ExpirySweep.Run(services),
        ];

        await subscriptions.During(host, name: null, async () =>
        {
            await host.NewParty("测试公司", CentreHost.Code(1), PartyKind.Bidder);
            await Task.WhenAll(queries.Select(Assert.ThrowsAsync<ReadModelBehindException>)).WaitAsync(TimeSpan.FromMinutes(1));

            // Inboxes stay available.
            Assert.Empty(await cards.Active(default));
        });

        await Task.WhenAll(queries.Select(query => query()));
    }
}
