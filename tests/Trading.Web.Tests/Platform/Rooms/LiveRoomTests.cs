using System.Text.Json;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Silo.Tests;
using Trading.Web.Platform.Following;
using Trading.Web.Platform.Rooms;

namespace Trading.Web.Tests.Platform.Rooms;

[Trait(TestTier.Name, TestTier.Quick)]
public sealed class LiveRoomTests
{
    [Fact]
    public async Task A_slow_watcher_skips_frames_and_ends_with_the_newest()
    {
        var room = new LiveRoom(View(1), TimeProvider.System, NoThrottle);
        await using var watcher = room.Watch(0).GetAsyncEnumerator();

        Assert.True(await watcher.MoveNextAsync());
        Assert.Equal(1, watcher.Current.View?.Version);

        // The watcher reads nothing while four views are published, and publishing does not block.
        foreach (var version in new[] { 2, 3, 4, 5 })
        {
            room.Publish(View(version));
        }

        Assert.True(await watcher.MoveNextAsync());
        Assert.Equal(5, watcher.Current.View?.Version);
    }

    [Fact]
    public async Task An_up_to_date_watcher_gets_a_heartbeat_and_then_the_next_change()
    {
        var room = new LiveRoom(View(7), TimeProvider.System, NoThrottle);
        await using var watcher = room.Watch(after: 7).GetAsyncEnumerator();

        Assert.True(await watcher.MoveNextAsync());
        Assert.Null(watcher.Current.View);
        Assert.Equal(7, watcher.Current.Version);

        var next = watcher.MoveNextAsync().AsTask();
        Assert.False(next.IsCompleted);
        room.Publish(View(8));

        Assert.True(await next.WaitAsync(WaitTimeout));
        Assert.Equal(8, watcher.Current.View?.Version);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(3)]
    [InlineData(99)]
    public async Task A_reconnect_from_any_version_gets_the_current_view(long after)
    {
        var room = new LiveRoom(View(3), TimeProvider.System, NoThrottle);
        room.Publish(View(9));
        await using var watcher = room.Watch(after).GetAsyncEnumerator();

        Assert.True(await watcher.MoveNextAsync());

        Assert.Equal(9, watcher.Current.View?.Version);
    }

    [Fact]
    public void Publishing_a_view_with_the_same_or_an_older_version_is_ignored()
    {
        var room = new LiveRoom(View(5), TimeProvider.System, NoThrottle);
        var before = room.View;

        room.Publish(View(5));
        room.Publish(View(4));

        Assert.Same(before, room.View);
    }

    [Fact]
    public async Task Live_updates_to_one_viewer_are_sent_at_least_the_minimum_interval_apart()
    {
        var clock = new TestClock();
        var room = new LiveRoom(View(1), TimeProvider.System, new UpdateThrottle(TimeSpan.FromMilliseconds(250), TimeSpan.FromHours(1), clock));
        await using var watcher = room.Watch(0).GetAsyncEnumerator();
        Assert.True(await watcher.MoveNextAsync());
        room.Publish(View(2));

        var next = watcher.MoveNextAsync().AsTask();
        clock.Advance(TimeSpan.FromMilliseconds(249));
        Assert.False(next.IsCompleted);
        clock.Advance(TimeSpan.FromMilliseconds(1));

        Assert.True(await next.WaitAsync(WaitTimeout));
    }

    [Fact]
    public async Task An_idle_room_sends_a_heartbeat_with_the_server_time()
    {
        var clock = new TestClock();
        var room = new LiveRoom(View(1), clock, new UpdateThrottle(TimeSpan.Zero, TimeSpan.FromSeconds(5), clock));
        await using var watcher = room.Watch(0).GetAsyncEnumerator();
        Assert.True(await watcher.MoveNextAsync());

        var next = watcher.MoveNextAsync().AsTask();
        clock.Advance(TimeSpan.FromSeconds(5));

        Assert.True(await next.WaitAsync(WaitTimeout));
        Assert.Null(watcher.Current.View);
        Assert.Equal(clock.GetUtcNow(), watcher.Current.ServerTime);
    }

    [Fact]
    public async Task Watchers_get_heartbeats_at_the_same_time_and_a_heartbeat_does_not_delay_the_next_view()
    {
        var clock = new TestClock();
        var room = new LiveRoom(View(1), clock, new UpdateThrottle(TimeSpan.FromMilliseconds(250), TimeSpan.FromSeconds(1), clock));
        await using var early = room.Watch(0).GetAsyncEnumerator();
        await using var late = room.Watch(0).GetAsyncEnumerator();
        Assert.True(await early.MoveNextAsync() && await late.MoveNextAsync());
        var first = early.MoveNextAsync().AsTask();
        clock.Advance(TimeSpan.FromMilliseconds(600));
        var second = late.MoveNextAsync().AsTask();
        clock.Advance(TimeSpan.FromMilliseconds(400));
        await Task.WhenAll(first, second).WaitAsync(WaitTimeout);
        Assert.Equal((null, null), (early.Current.View, late.Current.View));

        room.Publish(View(2));

        Assert.True(await late.MoveNextAsync().AsTask().WaitAsync(WaitTimeout));
        Assert.Equal(2, late.Current.View!.Version);
    }

    [Fact]
    public async Task Watchers_are_counted_while_they_watch()
    {
        var room = new LiveRoom(View(1), TimeProvider.System, NoThrottle);

        await using (var watcher = room.Watch(0).GetAsyncEnumerator())
        {
            Assert.True(await watcher.MoveNextAsync());
            Assert.Equal(1, watcher.Current.Watchers);
        }

        Assert.Equal(0, room.Watchers);
    }

    [Fact]
    public async Task Two_thousand_watchers_all_end_with_the_newest_view()
    {
        var room = new LiveRoom(View(1), TimeProvider.System, NoThrottle);
        using var end = new CancellationTokenSource();
        var watching = Enumerable.Range(0, 2000).Select(_ => WatchUntil(room, 50, end.Token)).ToArray();

        for (var version = 2; version <= 50; version++)
        {
            room.Publish(View(version));
        }

        var last = await Task.WhenAll(watching).WaitAsync(WaitTimeout);
        Assert.All(last, version => Assert.Equal(50, version));
        Assert.Equal(0, room.Watchers);
    }

    [Fact]
    public async Task Two_thousand_slow_watchers_skip_old_views_without_blocking()
    {
        var room = new LiveRoom(View(1), TimeProvider.System, NoThrottle);
        var slow = Enumerable.Range(0, 2000).Select(_ => room.Watch(0).GetAsyncEnumerator()).ToArray();
        foreach (var watcher in slow)
        {
            Assert.True(await watcher.MoveNextAsync());
        }

        // No watcher reads while these views are published.
        for (var version = 2; version <= 500; version++)
        {
            room.Publish(View(version));
        }

        foreach (var watcher in slow)
        {
            Assert.True(await watcher.MoveNextAsync());
            Assert.Equal(500, watcher.Current.Version);
            await watcher.DisposeAsync();
        }
    }

    [Fact]
    public async Task All_watchers_of_a_version_are_given_the_same_bytes()
    {
        var room = new LiveRoom(View(3), TimeProvider.System, NoThrottle);
        var frames = new List<RoomFrame>();
        for (var i = 0; i < 2; i++)
        {
            await using var watcher = room.Watch(0).GetAsyncEnumerator();
            Assert.True(await watcher.MoveNextAsync());
            frames.Add(watcher.Current);
        }

        Assert.Same(frames[0].Shown, frames[1].Shown);
        Assert.True(frames[0].Shown!.Json == frames[1].Shown!.Json, "The view was written twice.");
    }

    [Fact]
    public void A_frame_serialises_to_the_expected_JSON()
    {
        var at = new DateTimeOffset(2026, 3, 24, 1, 30, 0, 7, TimeSpan.Zero);
        var view = View(3);
        var expected = JsonSerializer.Serialize(
            new { Version = 3L, ServerTime = at, Watchers = 12, View = view }, GrainJson.Options);

        Assert.Equal(expected, JsonSerializer.Serialize(new RoomFrame(3, at, 12, new SerializedRoomView(view)), GrainJson.Options));
        Assert.Equal(
            JsonSerializer.Serialize(new { Version = 3L, ServerTime = at, Watchers = 12 }, GrainJson.Options),
            JsonSerializer.Serialize(new RoomFrame(3, at, 12, null), GrainJson.Options));
    }

    private static readonly TimeSpan WaitTimeout = TimeSpan.FromSeconds(30);

    private static readonly UpdateThrottle NoThrottle = new(TimeSpan.Zero, TimeSpan.FromHours(1), TimeProvider.System);

    private static async Task<long> WatchUntil(LiveRoom room, long version, CancellationToken cancellation)
    {
        await foreach (var frame in room.Watch(0, cancellation))
        {
            if (frame.Version >= version)
            {
                return frame.Version;
            }
        }

        return 0;
    }

    private static RoomView View(long version) => RoomViewBuilder.Of(
        new TenderView(
            ScriptedTenderEvents.Tender, "", ScriptedTenderEvents.Tenderee, null, "works/2026", Role.Reception, null, null, null, null, null, [], [], version),
        new LotView(ScriptedTenderEvents.Lot, "", default, LotStage.Bidding, null, null),
        new Dictionary<PartyId, string>());
}
