using System.Globalization;
using Microsoft.Extensions.DependencyInjection;
using Trading.Grains.Outages;
using Trading.Grains.Schedules;

namespace Trading.Silo.Schedules;

/// <summary>
/// Lets a timer's handler set further timers. It resolves the scheduler lazily, because the scheduler depends on the
/// handlers.
/// </summary>
internal sealed class FollowUpTimers(IServiceProvider services)
{
    /// <summary>
    /// Adds a timer. It is named after its time, so that concurrent handlers cannot replace each other's timers.
    /// A stopped time limit needs none.
    /// </summary>
    public ValueTask Add(string kind, string key, DateTimeOffset at, CancellationToken cancellation) =>
        PausedClock.IsStopped(at) ? default : services.GetRequiredService<ITimerScheduler>()
            .ScheduleAt(kind, key, at.UtcTicks.ToString(CultureInfo.InvariantCulture), at, cancellation);
}

internal static class TimerSetup
{
    public static IServiceCollection AddTimers<T>(this IServiceCollection services)
        where T : class, ITimerPlan, ITimerHandler => services
        .AddSingleton<T>()
        .AddSingleton<ITimerPlan>(provider => provider.GetRequiredService<T>())
        .AddSingleton<ITimerHandler>(provider => provider.GetRequiredService<T>());
}
