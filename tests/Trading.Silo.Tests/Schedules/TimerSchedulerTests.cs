using System.Threading.Channels;
using Trading.Grains.Journal;
using Trading.Grains.Schedules;
using Trading.Grains.Shell;
using Trading.Silo.AtRest;
using Trading.Silo.Journal;
using Trading.Silo.Schedules;
using Trading.Silo.Storage;
using Trading.Silo.Subscriptions;
using Trading.Silo.Tests.Journal;

namespace Trading.Silo.Tests.Schedules;

public sealed class TimerSchedulerTests : IAsyncLifetime
{
    private static readonly TimeSpan WaitTimeout = TimeSpan.FromSeconds(30);

    private static readonly TimerOptions Options = new() { Retry = TimeSpan.Zero };

    private readonly TestClock _clock = new();
    private readonly RecordingTimerHandler _handler = new("tender");
    private readonly TestFolder _folder = new();
    private readonly EventStreamBuilder _stream = new("tender-A");
    private readonly SqlJournal _journal;
    private readonly SubscriptionRuntime _runtime;
    private TimerScheduler _timers = null!;
    private FakeTimerPlan _plan = null!;

    public TimerSchedulerTests()
    {
        var (files, key) = (new SqliteDatabases(_folder.Path), new SoftwareAtRestKey(new byte[32]));
        _journal = new SqlJournal(files, key);
        _runtime = new SubscriptionRuntime(_journal, files, key);
    }

    public async ValueTask InitializeAsync()
    {
        _plan = new FakeTimerPlan(_clock.GetUtcNow());
        _timers = new TimerScheduler(_runtime, [_plan], [_handler], _clock, Options);
        await _timers.StartAsync(default);
        await _timers.CatchUp();
    }

    public async ValueTask DisposeAsync()
    {
        await _timers.StopAsync(default);
        _runtime.Dispose();
        _journal.Dispose();
        _folder.Dispose();
    }

    [Fact]
    public async Task Timers_fire_when_the_clock_jumps_months_ahead()
    {
        await _timers.ScheduleAt("tender", "A", "deadline", _clock.GetUtcNow().AddDays(100));
        await _timers.ScheduleAt("tender", "B", "deadline", _clock.GetUtcNow().AddDays(300));
        _clock.Advance(TimeSpan.FromDays(200));
        Assert.Equal("A", await _handler.Next());
        _clock.Advance(TimeSpan.FromDays(200));
        Assert.Equal("B", await _handler.Next());
    }

    [Fact]
    public async Task A_timer_in_the_past_fires_immediately()
    {
        await _timers.ScheduleAt("tender", "A", "deadline", _clock.GetUtcNow().AddDays(-1));
        Assert.Equal("A", await _handler.Next());
    }

    [Fact]
    public async Task Event_and_timer_handlers_require_current_reads_from_grains()
    {
        await Append("set A");
        await _handler.Next();

        Assert.Equal((true, true), (_plan.HasCurrentReads, _handler.HasCurrentReads));
    }

    [Fact]
    public async Task A_rescheduled_timer_fires_at_its_new_time_and_a_cancelled_one_never_fires()
    {
        var now = _clock.GetUtcNow();
        await _timers.ScheduleAt("tender", "moved", "deadline", now.AddHours(1));
        await _timers.ScheduleAt("tender", "moved", "deadline", now.AddHours(3));
        await _timers.ScheduleAt("tender", "forgotten", "deadline", now.AddHours(1));
        await _timers.ScheduleAt("tender", "forgotten", "deadline", null);
        await _timers.ScheduleAt("tender", "between", "deadline", now.AddHours(2));
        _clock.Advance(TimeSpan.FromHours(2));
        Assert.Equal("between", await _handler.Next());
        _clock.Advance(TimeSpan.FromHours(1));
        Assert.Equal("moved", await _handler.Next());
        Assert.Equal(2, _handler.Count);
    }

    [Fact]
    public async Task A_failed_timer_handler_is_retried()
    {
        _handler.Failures = 1;
        await _timers.ScheduleAt("tender", "A", "deadline", _clock.GetUtcNow());
        await _handler.Failed.Task.WaitAsync(WaitTimeout);
        Assert.Equal("A", await _handler.Next());
        Assert.Equal(1, _handler.Count);
    }

    [Fact]
    public async Task A_timer_that_is_scheduled_again_while_its_handler_runs_fires_once()
    {
        var finish = new TaskCompletionSource();
        (_handler.Failures, _handler.Completion) = (1, finish.Task);
        await _timers.ScheduleAt("tender", "running", "deadline", _clock.GetUtcNow().AddHours(-1));
        Assert.Equal("running", await _handler.Next());

        // The timer has failed once, so this schedules it again.
        _runtime.Jobs.RetryNow();
        await _timers.ScheduleAt("tender", "later", "deadline", _clock.GetUtcNow());
        Assert.Equal("later", await _handler.Next());

        finish.SetResult();
        await WaitForPending(0);
        Assert.Equal(2, _handler.Count);
    }

    [Fact]
    public async Task Timers_are_set_from_the_journal_at_startup_and_then_from_new_events()
    {
        await Restart("set old", "set kept", "forget old");
        Assert.Equal("kept", await _handler.Next());
        await Append("set new");
        Assert.Equal("new", await _handler.Next());
        Assert.Equal(2, _handler.Count);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(100)]
    public async Task A_restart_keeps_pending_timers_and_drops_timers_that_already_fired(int hoursDown)
    {
        await _timers.ScheduleAt("tender", "pending", "deadline", _clock.GetUtcNow().AddHours(1));
        await Append("set spent");
        Assert.Equal("spent", await _handler.Next());
        await WaitForPending(1);
        await _timers.StopAsync(default);
        _clock.Advance(TimeSpan.FromHours(hoursDown));

        await InitializeAsync();

        await WaitForPending(0);
        Assert.Equal(("pending", 2), (await _handler.Next(), _handler.Count));
    }

    [Fact]
    public async Task Timer_handlers_run_at_startup_for_open_tenders_but_not_for_closed_ones()
    {
        await Restart("open running", "set running", "open finished", "set finished", "close finished");
        await WaitForPending(0);
        Assert.Equal(("running", 1), (await _handler.Next(), _handler.Count));

        await Restart();

        Assert.Equal(("running", 2), (await _handler.Next(), _handler.Count));
    }

    private async Task WaitForPending(int count)
    {
        for (var changed = _timers.NextChange; _timers.Pending != count; changed = _timers.NextChange)
        {
            await changed.WaitAsync(WaitTimeout);
        }
    }

    private async Task Restart(params string[] meanwhile)
    {
        await _timers.StopAsync(default);
        await Append(meanwhile);
        await InitializeAsync();
    }

    private async Task Append(params string[] events)
    {
        foreach (var words in events.Select(one => one.Split(' ')))
        {
            await _journal.Append(_stream.Entry(null, _stream.Next(type: words[0], body: $"\"{words[1]}\"")));
        }
    }

    private sealed class FakeTimerPlan(DateTimeOffset at) : ITimerPlan
    {
        public string StreamKind => "tender";

        public IEnumerable<Type> EventTypes => [];

        public bool HasCurrentReads { get; private set; }

        public IEnumerable<PlannedTimer> Of(RecordedEvent @event)
        {
            HasCurrentReads = CurrentReads.AreRequired;
            yield return new("tender", @event.Body.Trim('"'), "due", @event.Type is "set" or "open" ? at : null)
            {
                IsOpenWork = @event.Type is "open" or "close",
            };
        }
    }

    private sealed class RecordingTimerHandler(string kind) : ITimerHandler
    {
        private readonly Channel<string> _firedKeys = Channel.CreateUnbounded<string>();
        private int _count;

        public string Kind => kind;

        public int Failures { get; set; }

        public bool HasCurrentReads { get; private set; }

        /// <summary>The task that a successful call returns.</summary>
        public Task Completion { get; set; } = Task.CompletedTask;

        public int Count => Volatile.Read(ref _count);

        public TaskCompletionSource Failed { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public Task OnTimer(string key, CancellationToken cancellation = default)
        {
            if (Failures-- > 0)
            {
                Failed.SetResult();
                throw new InvalidOperationException("The grain is busy.");
            }

            HasCurrentReads = CurrentReads.AreRequired;
            Interlocked.Increment(ref _count);
            _firedKeys.Writer.TryWrite(key);
            return Completion;
        }

        public Task<string> Next() => _firedKeys.Reader.ReadAsync().AsTask().WaitAsync(WaitTimeout);
    }
}
