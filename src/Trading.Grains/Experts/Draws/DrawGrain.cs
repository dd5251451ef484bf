using Trading.Grains.Outages;
using Trading.Grains.Rounds;
using Trading.Grains.Schedules;
using Trading.Grains.Shell;

namespace Trading.Grains.Draws;

public sealed class DrawGrain(GrainServices services)
    : DecidingGrain<Draw, DrawCommand, DrawEvent, DrawRules>(services, Kind), IDrawGrain, IPausableGrain,
        IAutomaticStepsGrain
{
    public const string Kind = "draw";

    public Task<DrawRoom?> View() => Task.FromResult(DrawRoom.Of(State));

    public Task<PausedProcedure?> ReadPause() => Task.FromResult(
        State.Paused is { Pause: { } pause, ResumesAt: var resumesAt } && (resumesAt is not null || InterruptDraw.IsPaused(State))
            ? new PausedProcedure(
                Kind, State.Id.Value, State.Id.Value, State.Opened!.Centre,
                [.. State.Rounds.Commits.Values.Select(one => one.By.Party)], pause, resumesAt)
            : null);

    Task<DateTimeOffset?> IAutomaticStepsGrain.NextStepDue() => Task.FromResult(EarliestDue(
        from awaited in State.Awaited
        where State.Holds.IsEmpty
        select (awaited.Until, (DrawCommand)new NoteAnswer(awaited.Place, SeatAnswer.Silent))));

    public Task<bool> HasDeadlineBetween(DateTimeOffset since, DateTimeOffset until) =>
        Task.FromResult(InterruptDraw.Deadlines(State).Any(at => at > since && at <= until));

    public Task<Draw?> Dossier() => Task.FromResult(State.Opened is null ? null : State);

    public Task<DrawCalls?> CallsFor(Actor actor) => Task.FromResult(DrawCalls.Of(State, actor, Services.Time.GetUtcNow()));

    public Task<LetterJob?> LetterFor(Actor actor) => Task.FromResult(LetterJob.Of(State, actor));

    public Task<DrawActions?> ActionsOf(Actor actor) => Task.FromResult(AvailableDrawActions.Of(State, actor, Services.Time.GetUtcNow()));
}
