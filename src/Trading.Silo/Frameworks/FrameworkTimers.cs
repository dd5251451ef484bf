using Trading.Grains.Frameworks;
using Trading.Grains.Journal;
using Trading.Grains.Schedules;
using Trading.Grains.Shell;
using Trading.Silo.Schedules;

namespace Trading.Silo.Frameworks;

/// <summary>
/// Timers for framework agreements. They close each second-round competition for a call-off at its deadline, and lift
/// suspensions that have expired.
/// </summary>
internal sealed class FrameworkTimers(
    FrameworkProjection frameworks, IGrainFactory grains, ICommandSequencer sequencer, FollowUpTimers timers, TimeProvider time)
    : ITimerPlan, ITimerHandler
{
    public string Kind => FrameworkGrain.Kind;

    public string StreamKind => Kind;

    public IEnumerable<Type> EventTypes =>
        [typeof(SecondRoundOpened), typeof(SecondRoundExtended), typeof(SecondRoundResumed), typeof(FrameworkStopped), typeof(FrameworkResumed)];

    public IEnumerable<PlannedTimer> Of(RecordedEvent @event) =>
        [new(Kind, @event.Stream.KeyOf(Kind)!, "changed", @event.RecordedAt)];

    public async Task OnTimer(string key, CancellationToken cancellation = default)
    {
        if (await frameworks.Find(FrameworkId.Create(key), cancellation) is not { Framework: { Summary: null } framework })
        {
            return;
        }

        var stream = StreamId.Of(Kind, key).Value;
        foreach (var (due, id, command) in FrameworkStep.Of(framework))
        {
            if (due > time.GetUtcNow())
            {
                await timers.Add(Kind, key, due, cancellation);
                return;
            }

            // Wait until all offers received before the deadline have been processed, however long they are queued.
            await sequencer.WaitForOutstanding(stream, due, cancellation);
            using var ticket = sequencer.IssueTicket(stream);
            await grains.GetGrain<IFrameworkGrain>(key).SendStep(ticket, id, command);
        }
    }
}
