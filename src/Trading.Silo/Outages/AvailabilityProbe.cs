using Trading.Grains.House;
using Trading.Grains.Outages;

namespace Trading.Silo.Outages;

/// <summary>
/// Availability check for one dependency of the platform, such as storage or the signing key. The check throws if the
/// dependency is unavailable.
/// </summary>
/// <param name="part">The component that health shows as down during the outage; null for none.</param>
internal sealed class AvailabilityProbe(OutageCause cause, HealthComponent? part, Func<Task> test)
{
    private Task _running = Task.CompletedTask;

    public OutageCause Cause => cause;

    public HealthComponent? Part => part;

    /// <summary>
    /// Runs the availability check with a timeout. A check that hangs counts as failed, and no new check starts until
    /// it has finished.
    /// </summary>
    public Task Run() => (_running = _running.IsCompleted ? Task.Run(test) : _running).WaitAsync(AvailabilityMonitor.ShortestOutage);
}
