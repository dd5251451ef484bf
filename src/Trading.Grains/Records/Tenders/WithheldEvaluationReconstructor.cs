using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Grains.Records;

/// <summary>
/// Rebuilds the <c>EvaluationCompleted</c> events that are hidden in a public archive. Replay needs them before it can
/// check the publication of the award candidates. The evaluation result is copied from that publication, and the time
/// from the hidden event's header.
/// </summary>
internal sealed class WithheldEvaluationReconstructor(TenderArchive record)
{
    public static readonly string Type = GrainJson.NameOf(typeof(EvaluationCompleted));

    private readonly HashSet<long> _used = [];

    /// <summary>
    /// Returns the tender's state just before an event, for replay. If the event publishes award candidates, this first
    /// reconstructs the completed evaluation, which a public archive omits.
    /// </summary>
    public Tender StateBefore(Tender tender, TenderEvent first, int at)
    {
        if (first is not CandidatesPublished published || tender.Lots.GetValueOrDefault(published.Lot)?.Stage != LotStage.Evaluating)
        {
            return tender;
        }

        Tender? fallback = null;
        foreach (var act in record.Acts.AsSpan(0, at))
        {
            var line = act.Shown.Line;
            if (line.Type != Type || act.Event is not null || _used.Contains(line.Version))
            {
                continue;
            }

            // The public archive hides the content of evaluation events, including their lot. Try each hidden event as
            // this lot's evaluation. Use the first one with which the publication of the candidates replays correctly.
            var evaluated = Tender.Evolve(
                tender, new EvaluationCompleted(published.Lot, published.Result) { At = line.RecordedAt, By = Actor.Platform });
            var command = published.ToCommand();
            if (TenderReplay.Decide(new WithheldEvidenceReconstructor(record).Assume(evaluated, first, at), first, command)
                    is Decision<TenderEvent>.Accepted { Events: [.., CandidatesPublished replayed] }
                && replayed.IsLate == published.IsLate && replayed.IsUnconfirmed == published.IsUnconfirmed)
            {
                _used.Add(line.Version);
                return evaluated;
            }

            fallback ??= evaluated;
        }

        // The publication of the candidates did not replay correctly with any of the hidden evaluation events. Use the
        // first one anyway, so that the replay reports which rule was broken.
        return fallback ?? tender;
    }
}
