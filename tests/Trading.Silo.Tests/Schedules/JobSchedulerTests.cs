using System.Threading.Channels;
using Microsoft.Extensions.Logging.Abstractions;
using Trading.Silo.Schedules;
using Trading.Silo.Storage;
using Trading.Silo.Subscriptions;
using Trading.Silo.Tests.Subscriptions;

namespace Trading.Silo.Tests.Schedules;

public sealed class JobSchedulerTests : IAsyncLifetime
{
    private static readonly TimeSpan Hour = TimeSpan.FromHours(1);

    private readonly TestClock _centreClock = new();
    private readonly AdjustableTime _systemTime = new();
    private readonly FailingJobs _failing = new();
    private readonly CancellationTokenSource _stop = new();
    private readonly Channel<DateTimeOffset> _runs = Channel.CreateUnbounded<DateTimeOffset>();
    private readonly QuartzJobs _quartz;
    private readonly JobScheduler _jobs;
    private Task _running = Task.CompletedTask;

    public JobSchedulerTests()
    {
        _quartz = new QuartzJobs(new MonotonicTime(_systemTime), new TimerOptions { AtOnce = 1 });
        _jobs = new JobScheduler(_quartz, _centreClock, _failing, NullLogger.Instance);
    }

    public ValueTask InitializeAsync() => ValueTask.CompletedTask;

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await _running;
        await _quartz.DisposeAsync();
        _stop.Dispose();
    }

    [Fact]
    public async Task A_recurring_job_keeps_running_while_another_job_hangs_and_the_system_clock_moves_back()
    {
        var pause = TimeSpan.FromMilliseconds(10);
        _running = Task.WhenAll(
            _jobs.RunPeriodically("stalled", pause, cancellation => Task.Delay(Timeout.Infinite, cancellation), _stop.Token),
            _jobs.RunPeriodically("regular", pause, _ => RecordRun(), _stop.Token));

        for (var i = 0; i < 5; i++)
        {
            await NextRun();
            _systemTime.DaysBack++;
        }

        Assert.Empty(_failing.List());
    }

    [Fact]
    public async Task A_job_reruns_when_signalled_or_when_the_application_clock_jumps_to_its_due_time()
    {
        var (changed, start) = (new AsyncSignal(), _centreClock.GetUtcNow());
        _running = _jobs.Run(
            "job",
            run =>
            {
                run.RerunOn(changed.Next);
                run.RerunAt(_centreClock.GetUtcNow() + Hour);
                run.RerunAt(_centreClock.GetUtcNow() + (2 * Hour));
                return RecordRun();
            },
            _stop.Token);
        Assert.Equal(start, await NextRun());

        _centreClock.Advance(Hour);
        Assert.Equal(start + Hour, await NextRun());

        _centreClock.Advance(Hour / 2);
        changed.Notify();
        Assert.Equal(start + (1.5 * Hour), await NextRun());
    }

    [Theory]
    [InlineData("job")]
    [InlineData("T-1")]
    public async Task A_failing_job_or_item_is_listed_until_a_retry_succeeds(string subject)
    {
        var isBroken = true;
        Task Work() => Volatile.Read(ref isBroken) ? throw new IOException() : Task.CompletedTask;
        _running = _jobs.Run("job", run => subject == "job" ? Work() : run.TryProcess("key", subject, Hour, Work), _stop.Token);

        await RetryUntil(listed: 1);
        Assert.Equal([("job", subject)], _failing.List().Select(job => (job.Queue, job.Subject)));

        Volatile.Write(ref isBroken, false);
        await RetryUntil(listed: 0);
    }

    private Task RetryUntil(int listed) => EventCountingSubscriber.WaitUntil(() =>
    {
        _failing.RetryNow();
        return _failing.List().Length == listed;
    });

    private Task RecordRun() => _runs.Writer.WriteAsync(_centreClock.GetUtcNow()).AsTask();

    private Task<DateTimeOffset> NextRun() => _runs.Reader.ReadAsync().AsTask().WaitAsync(TimeSpan.FromMinutes(1));

    private sealed class AdjustableTime : TimeProvider
    {
        public int DaysBack { get; set; }

        public override DateTimeOffset GetUtcNow() => base.GetUtcNow().AddDays(-DaysBack);
    }
}
