using System.Collections.Immutable;
using Trading.Grains.Acts;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Experts;

/// <summary>
/// 审核、年度复审: approves experts for the pool, initially or at their yearly review. The approval is valid until the given
/// time.
/// </summary>
/// <param name="Credit">
/// The SM3 digest of the file that shows the check of the experts' public credit records; null if no file is attached.
/// </param>
[Act("审核专家", "Approves experts until a given date.")]
[By(Role.Attestation)]
public sealed record ApproveExperts(ImmutableArray<ExpertNumber> Numbers, DateTimeOffset Until, Digest? Credit = null) : ExpertCommand
{
    internal override Decision<ExpertEvent> Decide(ExpertPool pool, CommandEnvelope<ExpertCommand> act)
    {
        if (Numbers.IsDefault || Numbers.Length is 0 or > ExpertRules.EntryLimit)
        {
            return ExpertRefusal.TooManyExperts;
        }

        if (Numbers.Where(number => !pool.Members.ContainsKey(number)).ToList() is [var unknown, ..])
        {
            return ExpertRefusal.ExpertUnknown.With("expert", unknown);
        }

        if (Numbers.Any(number => act.Actor.Is(pool.Members[number].EnteredBy)))
        {
            return ExpertRefusal.EnteredBySame;
        }

        if (ExpertRules.CheckTime(act, Until) is { } refusal)
        {
            return refusal;
        }

        return new ExpertsApproved(Numbers, Until, Credit) { At = act.ReceivedAt, By = act.Actor };
    }
}
