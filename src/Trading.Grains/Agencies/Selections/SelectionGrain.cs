using Trading.Grains.Law;
using Trading.Grains.Outages;
using Trading.Grains.Schedules;
using Trading.Grains.Shell;

namespace Trading.Grains.Selections;

public sealed class SelectionGrain(GrainServices services)
    : DecidingGrain<Selection, SelectionCommand, SelectionEvent, SelectionRules>(services, Kind), ISelectionGrain,
        IPausableGrain,
        IAutomaticStepsGrain
{
    public const string Kind = "selection";

    public Task<SelectionRoom?> View() => Task.FromResult(SelectionRoom.Of(State with { Law = Law }));

    public Task<PausedProcedure?> ReadPause() => Task.FromResult(
        State.Paused is { Pause: { } pause, ResumesAt: var resumesAt } && (resumesAt is not null || SelectionInterrupted.IsPaused(State))
            ? new PausedProcedure(
                Kind, State.Id.Value, State.Terms!.Name, State.Published!.Centre,
                [State.Published.By.Party, .. State.Entries.Values.Select(one => one.Party)], pause, resumesAt)
            : null);

    Task<DateTimeOffset?> IAutomaticStepsGrain.NextStepDue() => Task.FromResult(State switch
    {
        { Holds.IsEmpty: false } => null,
        { Stage: SelectionStage.Entering } => State.Deadline,
        { Stage: SelectionStage.Rating } =>
            AgencyMarketRulePack.Current.Due("rating", State.Reported!.At, Law.Calendar).NotBefore,
        _ => null,
    });

    public Task<bool> HasDeadlineBetween(DateTimeOffset since, DateTimeOffset until) =>
        Task.FromResult(SelectionInterrupted.Deadlines(State).Any(at => at > since && at <= until));

    public Task<SelectionActions?> ActionsOf(Actor actor) => Task.FromResult(SelectionActions.Of(State with { Law = Law }, actor, Services.Time.GetUtcNow()));
}
