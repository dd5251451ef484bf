namespace Trading.Silo.Clocks;

/// <summary>Follows the monotonic clock, so that recurring jobs keep their interval when the system clock is set back.</summary>
internal sealed class SteadyClock(TimeProvider machine) : TimeProvider
{
    private readonly DateTimeOffset _start = machine.GetUtcNow();
    private readonly long _timestamp = machine.GetTimestamp();

    public override DateTimeOffset GetUtcNow() => _start + machine.GetElapsedTime(_timestamp);
}
