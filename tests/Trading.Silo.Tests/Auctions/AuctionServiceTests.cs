using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Trading.Evaluation;
using Trading.Grains.Auctions;
using Trading.Grains.Journal;
using Trading.Grains.Shell;
using Trading.Grains.Tests.Tenders.Support;
using Trading.Proofs.Primitives;
using Trading.Silo.Auctions;
using Trading.Silo.Engines;
using Trading.Silo.Outages;
using Trading.Silo.Tests.Journal;

namespace Trading.Silo.Tests.Auctions;

/// <summary>Tests the auction services on a real node, with events written directly to the journal.</summary>
[Trait(TestTier.Name, TestTier.Standard)]
public sealed class AuctionServiceTests : IDisposable
{
    private static readonly DateTimeOffset Now = new(2026, 3, 10, 1, 0, 0, TimeSpan.Zero);

    private static readonly AuctionTerms Sale = new(
        "state-assets-minor/2026", new AuctionAsset("测试标的", ["测试"], []), TestParticipants.TendereeCode,
        new PriceLadder(Money.FromYuan(6_000_000), Money.FromYuan(50_000)), Money.Zero, Now.AddDays(-1), Now.AddDays(30), AuctionTimes.Usual, []);

    private readonly TestFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("state-assets-minor/2026", 9_007_199_250_000_000)]
    [InlineData("reverse/2026", 1)]
    public async Task An_offer_at_the_price_limit_that_nobody_can_beat_does_not_crash_the_node_even_after_a_restart(string pack, long fen)
    {
        var id = AuctionId.Create("LAST");
        using (var node = await Start())
        {
            await AppendEvents(node, id, new AuctionAnnounced(Sale with { Pack = pack }) { At = Now, By = Actor.Platform },
                new OfferAccepted(1, new Money(fen), null, null, null) { At = Now, By = Actor.Withheld });
            await Check(node, "NEXT");
        }

        using (var node = await Start())
        {
            await Check(node, "AFTER");
        }

        async Task Check(IHost node, string later)
        {
            await AppendEvents(node, AuctionId.Create(later), new AuctionAnnounced(Sale) { At = Now, By = Actor.Platform });
            Assert.Equal(Sale.Ladder.Start, RequireRoom(node, AuctionId.Create(later)).Next);
            var room = RequireRoom(node, id);
            Assert.Equal((new Money(fen), null), (room.Top!.Price, room.Next));
            await node.StopAsync();
        }
    }

    [Fact]
    public async Task An_unreadable_auction_does_not_hide_other_auctions()
    {
        using (var node = await Start())
        {
            await AppendEvents(node, AuctionId.Create("BROKEN"), new AuctionAnnounced(Sale with { Ladder = null! }) { At = Now, By = Actor.Platform });
            await AppendEvents(node, AuctionId.Create("WHOLE"), new AuctionAnnounced(Sale) { At = Now, By = Actor.Platform });
            RequireRoom(node, AuctionId.Create("WHOLE"));
            await node.StopAsync();
        }

        using (var node = await Start())
        {
            RequireRoom(node, AuctionId.Create("WHOLE"));
            Assert.Null(node.Services.GetRequiredService<IAuctionIndex>().Find(AuctionId.Create("BROKEN")));
            await node.StopAsync();
        }
    }

    [Fact]
    public async Task A_failed_write_of_the_heartbeat_file_does_not_stop_the_node_and_is_retried()
    {
        var (heartbeatFile, blockingFolder) = (_folder.File("auctions.alive"), Directory.CreateDirectory(_folder.File("auctions.alive.new")));
        using var node = await Start();
        await AppendEvents(node, AuctionId.Create("FIRST"), new AuctionAnnounced(Sale) { At = Now, By = Actor.Platform });
        RequireRoom(node, AuctionId.Create("FIRST"));
        await AppendEvents(node, AuctionId.Create("LATER"), new AuctionAnnounced(Sale) { At = Now, By = Actor.Platform });
        RequireRoom(node, AuctionId.Create("LATER"));
        blockingFolder.Delete();
        ((TestClock)node.Services.GetRequiredService<TimeProvider>()).Advance(TimeSpan.FromSeconds(1));
        using var timeout = new CancellationTokenSource(TimeSpan.FromMinutes(1));
        while (!File.Exists(heartbeatFile))
        {
            await Task.Delay(10, timeout.Token);
        }

        await node.StopAsync();
    }

    private static async Task AppendEvents(IHost node, AuctionId auction, params AuctionEvent[] events)
    {
        var streamBuilder = new EventStreamBuilder(StreamId.Of(AuctionGrain.Kind, auction.Value).Value, Now);
        Assert.True(await node.Services.GetRequiredService<IJournal>().Append(streamBuilder.Entry(null, [.. events.Select(streamBuilder.Next)])));
    }

    /// <summary>Returns an auction's room, which the index loads from the journal on demand. Fails if there is none.</summary>
    private static AuctionRoom RequireRoom(IHost node, AuctionId auction)
    {
        var live = node.Services.GetRequiredService<IAuctionIndex>().Find(auction);
        Assert.NotNull(live);
        return live.Shown.Room;
    }

    private async Task<IHost> Start()
    {
        var builder = Host.CreateEmptyApplicationBuilder(new HostApplicationBuilderSettings());
        builder.Services.AddLogging();
        builder.Services.AddSingleton<TimeProvider>(new TestClock(Now));
        builder.Services.AddKeyedSingleton<ISm2PrivateKey>(SiloSetup.LogKey, Sm2PrivateKey.FromScalar([.. new byte[31], 7]));
        builder.Services.AddTradingSilo(new SiloOptions { Data = _folder.Path });
        builder.Services.AddAuctions();
        builder.AddOrleansGrains();
        builder.Services.AddOutages(TestParticipants.CentreKey.SignKey);
        var node = builder.Build();
        await node.StartAsync();
        return node;
    }
}
