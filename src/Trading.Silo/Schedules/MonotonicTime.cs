namespace Trading.Silo.Schedules;

/// <summary>
/// A clock that ignores changes of the system time. Quartz stores absolute fire times, so setting the system clock back
/// would otherwise stop every recurring job, including the health checks.
/// </summary>
internal sealed class MonotonicTime(TimeProvider machine) : TimeProvider
{
    private readonly DateTimeOffset _start = machine.GetUtcNow();
    private readonly long _since = machine.GetTimestamp();

    public override long TimestampFrequency => machine.TimestampFrequency;

    public override DateTimeOffset GetUtcNow() => _start + machine.GetElapsedTime(_since);

    public override long GetTimestamp() => machine.GetTimestamp();

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period) =>
        machine.CreateTimer(callback, state, dueTime, period);
}
