using System.Globalization;
using System.Text.Json;
using Trading.Grains.Tenders;
using Trading.Silo.Tests;

namespace Trading.Web.Tests.Platform.Rooms;

/// <summary>A viewer disconnects fifty times during one opening. It may miss frames, but not the final state, a price or a feed entry.</summary>
public sealed class DroppedWatcherTests(ITestOutputHelper output)
{
    private const int Drops = 50;

    [Theory]
    [InlineData("events")]
    [InlineData("hub")]
    public async Task A_viewer_that_disconnects_fifty_times_still_receives_the_final_state_and_every_price_and_feed_entry(string transport)
    {
        var seed = Random.Shared.Next();
        output.WriteLine($"seed {seed.ToString(CultureInfo.InvariantCulture)}");
        var random = new Random(seed);
        await using var host = await LiveRoomTestHost.StartAsync(new TestClock(ScriptedTenderEvents.Deadline));
        await host.Centre.Append(ScriptedTenderEvents.Notice());
        TenderEvent[] events = [.. OpeningEvents()];
        var drops = Enumerable.Range(0, Drops).Select(_ => random.Next(events.Length)).ToLookup(at => at);
        var seen = new ReceivedRoomState();
        var watcher = await RawRoomConnection.Open(transport, host, seen.Version);
        try
        {
            for (var i = 0; i < events.Length; i++)
            {
                await host.Centre.Append(events[i]);
                foreach (var _ in drops[i])
                {
                    // Disconnect before reading, in the middle of a frame, or after one.
                    switch (random.Next(3))
                    {
                        case 0:
                            break;
                        case 1:
                            await watcher.ReadSome(random.Next(1, 400));
                            break;
                        default:
                            seen.Apply(await watcher.Next());
                            break;
                    }

                    await watcher.DisposeAsync();
                    watcher = await RawRoomConnection.Open(transport, host, seen.Version);
                }
            }

            await host.WaitForCatchUp();
            using var now = JsonDocument.Parse(await host.Client.GetStringAsync(host.RoomJson));
            var last = now.RootElement.GetProperty("version").GetInt64();
            while (seen.Version < last)
            {
                seen.Apply(await watcher.Next());
            }

            Assert.Equal(now.RootElement.GetRawText(), seen.View);
            Assert.Equal("confirmed", now.RootElement.GetProperty("lot").GetProperty("opening").GetProperty("phase").GetString());
            Assert.Equal(
                ScriptedTenderEvents.Bidders.Take(4).Select(bidder => bidder.Yuan * 100).Order(), seen.Prices.Values.Order());
        }
        finally
        {
            await watcher.DisposeAsync();
        }

        // Paging backwards through the opening's feed must return every entry once, including entries that the viewer
        // missed. The entries must equal those received live.
        var lines = new List<JsonElement>();
        for (int? before = int.MaxValue; before is not null;)
        {
            var page = JsonDocument.Parse(await host.Client.GetStringAsync(
                $"{host.RoomJson}/lines?before={before.Value.ToString(CultureInfo.InvariantCulture)}")).RootElement;
            lines.InsertRange(0, page.GetProperty("lines").EnumerateArray());
            before = page.TryGetProperty("before", out var next) ? next.GetInt32() : null;
        }

        Assert.Equal(Enumerable.Range(1, events.Count(AddsFeedEntry)), lines.Select(line => line.GetProperty("number").GetInt32()));
        Assert.All(seen.Lines, shown => Assert.Equal(shown.Value, lines[shown.Key - 1].GetRawText()));
    }

    /// <summary>
    /// Returns the events of a whole opening with failures, objections and answers, enough for more than three pages of
    /// the feed.
    /// </summary>
    private static IEnumerable<TenderEvent> OpeningEvents()
    {
        IEnumerable<TenderEvent> released = Enumerable.Range(0, 4).SelectMany(bidder => (TenderEvent[])
            [ScriptedTenderEvents.Fetched(bidder), .. Enumerable.Repeat(ScriptedTenderEvents.Failed(bidder), 8), ScriptedTenderEvents.Released(bidder)]);
        return
        [
            .. ScriptedTenderEvents.Bids(5), .. ScriptedTenderEvents.OpeningStartEvents(5), .. released, .. ScriptedTenderEvents.Custody(), ScriptedTenderEvents.Opened(5),
            .. ScriptedTenderEvents.Confirmed(),
        ];
    }

    private static bool AddsFeedEntry(TenderEvent @event) => @event is not (BidSubmitted or BiddingClosed or LiveSetSigned);

    /// <summary>Everything one viewer received across its connections.</summary>
    private sealed class ReceivedRoomState
    {
        public long Version { get; private set; }

        public string? View { get; private set; }

        public Dictionary<string, long> Prices { get; } = [];

        public Dictionary<int, string> Lines { get; } = [];

        public void Apply(JsonElement frame)
        {
            if (!frame.TryGetProperty("view", out var view))
            {
                return;
            }

            Assert.True(frame.GetProperty("version").GetInt64() > Version, "A view that is not newer was sent.");
            Version = frame.GetProperty("version").GetInt64();
            View = view.GetRawText();
            if (!view.GetProperty("lot").TryGetProperty("opening", out var opening))
            {
                return;
            }

            foreach (var row in opening.GetProperty("rows").EnumerateArray().Where(row => row.TryGetProperty("price", out _)))
            {
                Prices[row.GetProperty("bidder").GetString()!] = row.GetProperty("price").GetInt64();
            }

            foreach (var line in opening.GetProperty("feed").EnumerateArray())
            {
                Lines[line.GetProperty("number").GetInt32()] = line.GetRawText();
            }
        }
    }
}
