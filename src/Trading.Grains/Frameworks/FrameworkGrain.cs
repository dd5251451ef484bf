using Trading.Grains.Outages;
using Trading.Grains.Schedules;
using Trading.Grains.Shell;

namespace Trading.Grains.Frameworks;

/// <summary>
/// The grain of one framework agreement, keyed by <see cref="FrameworkId"/>. Queries go through
/// <see cref="IFrameworkIndex"/>.
/// </summary>
public interface IFrameworkGrain : IDecidingGrain<FrameworkCommand>, ITimedGrain;

public sealed class FrameworkGrain(GrainServices services)
    : DecidingGrain<Framework, FrameworkCommand, FrameworkEvent, FrameworkRules>(services, Kind), IFrameworkGrain,
        IPausableGrain,
        IAutomaticStepsGrain
{
    public const string Kind = "framework";

    public Task<PausedProcedure?> ReadPause() => Task.FromResult(
        State.Paused is { Pause: { } pause, ResumesAt: var resumesAt } && (resumesAt is not null || InterruptFramework.IsPaused(State))
            ? new PausedProcedure(
                Kind, State.Id.Value, State.Terms.Name, State.Begun!.Centre,
                [.. State.Open.Values.SelectMany(one => one.Round?.Invited ?? []).Select(one => one.Supplier)], pause, resumesAt)
            : null);

    Task<DateTimeOffset?> IAutomaticStepsGrain.NextStepDue() =>
        Task.FromResult(EarliestDue(FrameworkStep.Of(State).Select(step => (step.Due, step.Command))));

    public Task<bool> HasDeadlineBetween(DateTimeOffset since, DateTimeOffset until) =>
        Task.FromResult(InterruptFramework.Deadlines(State).Any(at => at > since && at <= until));
}
