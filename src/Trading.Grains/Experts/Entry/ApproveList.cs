using System.Collections.Immutable;
using Trading.Grains.Acts;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Experts;

/// <summary>整张名单审核、年度复审: approves all experts matching a filter; refused if the list has changed.</summary>
/// <param name="Words">
/// The search text that filters the list of experts (see <see cref="ExpertPoolFilter.Of"/>).
/// </param>
/// <param name="Count">The number of experts in the list that the approver reviewed.</param>
/// <param name="Seen">
/// The digest of the list that the approver reviewed (<see cref="ExpertPoolFilter.DigestOf"/>).
/// </param>
/// <param name="Credit">
/// The SM3 digest of the evidence of the public credit check, if attached, as in <see cref="ApproveExperts"/>.
/// </param>
[Act("审核整张名单",
    "Approves all experts matching a filter, provided the list has not changed since it was viewed.",
    IsFinal = true)]
[By(Role.Attestation)]
public sealed record ApproveList(PoolList List, string? Words, int Count, Digest Seen, DateTimeOffset Until, Digest? Credit = null) : ExpertCommand
{
    /// <summary>Splits the list across several events to limit the size of each journal entry.</summary>
    internal override Decision<ExpertEvent> Decide(ExpertPool pool, CommandEnvelope<ExpertCommand> act)
    {
        var listed = ExpertPoolFilter.Of(pool, List, Words, act.ReceivedAt);
        if (listed.IsEmpty || listed.Length != Count || ExpertPoolFilter.DigestOf(listed) != Seen)
        {
            return ExpertRefusal.ExpertListChanged.With("count", listed.Length);
        }

        if (listed.Any(member => act.Actor.Is(member.EnteredBy)))
        {
            return ExpertRefusal.EnteredBySame;
        }

        if (act.ReceivedAt >= pool.BindsFrom && listed.Count(member => member.BoundAt is null) is > 0 and var unbound)
        {
            return ExpertRefusal.ExpertUnbound.With("count", unbound);
        }

        if (ExpertRules.CheckTime(act, Until) is { } refusal)
        {
            return refusal;
        }

        return ImmutableArray.CreateRange<ExpertEvent>(
            listed.Select(member => member.Expert.Number).Chunk(ExpertRules.EntryLimit)
                .Select(numbers =>
                    new ExpertsApproved([.. numbers], Until, Credit) { At = act.ReceivedAt, By = act.Actor }));
    }
}
