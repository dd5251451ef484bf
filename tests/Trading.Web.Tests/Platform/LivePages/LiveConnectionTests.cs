using System.Text;
using Trading.Grains.Shell;
using Trading.Web.Platform.Api;
using Trading.Web.Platform.Following;
using Trading.Web.Platform.LivePages;
using TestClock = Trading.Silo.Tests.TestClock;

namespace Trading.Web.Tests.Platform.LivePages;

/// <summary>Tests how often a live page connection sends updates, using a manual clock.</summary>
[Trait(TestTier.Name, TestTier.Quick)]
public sealed class LiveConnectionTests
{
    private static readonly TimeSpan Heartbeat = TimeSpan.FromSeconds(1);

    private readonly TestClock _clock = new();
    private readonly WriteConcurrencyLimiter _writeLimiter = new();
    private readonly LiveRenderScheduler _scheduler;
    private LivePageSnapshot _room = new(0, new { Text = "" });

    public LiveConnectionTests() => _scheduler = new LiveRenderScheduler(new UpdateThrottle(TimeSpan.Zero, Heartbeat, _clock), _writeLimiter);

    [Fact]
    public async Task A_slow_viewer_gets_no_frames_until_it_acknowledges_and_then_gets_only_the_latest_state()
    {
        var connection = Connect();
        await using var frames = connection.Frames(default).GetAsyncEnumerator();
        foreach (var letter in "ab")
        {
            SetRoomText(new string(letter, LiveConnection.WindowBytes));
            Assert.True(await frames.MoveNextAsync());
            Assert.True(frames.Current.Acknowledge);
        }

        SetRoomText("skipped");
        var next = frames.MoveNextAsync();
        Assert.False(next.IsCompleted);
        _clock.Advance(100 * Heartbeat);
        SetRoomText("latest");
        connection.Acknowledge();

        Assert.True(await next);
        Assert.Equal((3, """{"text":"latest"}"""), (frames.Current.Number, Encoding.UTF8.GetString(frames.Current.Room!)));
    }

    [Theory]
    [InlineData(LiveRenderScheduler.BusyCommands - 1, true)]
    [InlineData(LiveRenderScheduler.BusyCommands, false)]
    public async Task While_the_server_is_busy_with_many_commands_live_page_updates_are_delayed_until_the_next_heartbeat(int commands, bool isImmediate)
    {
        for (var i = 0; i < commands; i++)
        {
            _writeLimiter.Enter(new PartyId($"TEST{i}"));
        }

        await using var frames = Connect().Frames(default).GetAsyncEnumerator();
        Assert.True(await frames.MoveNextAsync());
        SetRoomText("changed");
        var next = frames.MoveNextAsync();
        Assert.Equal(isImmediate, next.IsCompleted);
        _clock.Advance(2 * Heartbeat);

        Assert.True(await next);
        Assert.NotNull(frames.Current.Room);
    }

    [Fact]
    public async Task A_live_page_fragment_is_resent_only_on_change_and_a_503_keeps_it_but_a_403_clears_it()
    {
        RenderedFragment[] answers = [At(1), At(2), new(503), new(200, "b"), new(403)];
        var (rendered, sent) = (0, new List<string?>());
        var panel = new FragmentSubscription((_, _) => Task.FromResult(answers[rendered++]), _ => new FragmentRefreshSchedule(3), _scheduler);
        for (panel.Advance(null, default); panel.Pending is { } pending; panel.Advance(null, default))
        {
            await pending;
            sent.Add(panel.Advance(null, default));
            _clock.Advance(TimeSpan.FromSeconds(3));
        }

        Assert.Equal([answers[0].Text, null, null, "b", ""], sent);

        static RenderedFragment At(int second) =>
            new(200, $"""<p data-now="{second}" data-clock>{second}</p><p data-over="over">{second}</p>""");
    }

    private void SetRoomText(string text) => _room = new LivePageSnapshot(_room.Version + 1, new { Text = text });

    /// <summary>
    /// Creates a connection to a room that always reports a change, so that an unthrottled frame is returned
    /// synchronously.
    /// </summary>
    private LiveConnection Connect() => new(
        new LiveTopic(_ => default) { Document = () => _room, NextChange = () => Task.CompletedTask }, null, null, _scheduler, _clock);
}
