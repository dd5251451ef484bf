using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Grains.Shell;

namespace Trading.Grains.Experts;

/// <summary>
/// An expert denies having declined or missed a call (对应答记录提出异议). This alerts the supervisor, and changes no seat.
/// </summary>
/// <param name="Refusal">The id of the record.</param>
[Act("对应答记录提出异议", "Disputes the record that the caller declined or did not answer, which alerts the supervisor.")]
[By(Role.Expert)]
public sealed record DisputeRefusal(string Refusal) : ExpertCommand
{
    internal override Decision<ExpertEvent> Decide(ExpertPool pool, CommandEnvelope<ExpertCommand> act) =>
        pool.RefusalsOf(act.Actor.Party, act.ReceivedAt).FirstOrDefault(one => one.Id == Refusal) is { } recorded
            ? new RefusalDisputed(recorded) { At = act.ReceivedAt, By = act.Actor }
            : ExpertRefusal.NothingToDispute;
}

/// <summary>An expert disputed being recorded as not coming (对应答记录提出异议).</summary>
[Title("对应答记录提出异议", "Recorded refusal disputed")]
[Visible(Visibility.Restricted)]
public sealed record RefusalDisputed(RecordedRefusal Refusal) : ExpertEvent
{
    internal override ExpertPool Evolve(ExpertPool pool) => pool with { Refusals = pool.Refusals.Remove(Refusal) };
}
