using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Grains.Shell;

namespace Trading.Grains.Experts;

/// <summary>The borrowing region accepts an offer to share experts (同意共享). The proposer cannot accept.</summary>
/// <param name="Share">The agreement's number.</param>
[Act("同意专家共享", "Accepts an expert-sharing offer on behalf of the borrowing region.")]
[By(Role.Reception, Role.Attestation)]
public sealed record AgreeToShare(int Share) : ExpertCommand
{
    internal override Decision<ExpertEvent> Decide(ExpertPool pool, CommandEnvelope<ExpertCommand> act) =>
        pool.ShareOf(Share, act.ReceivedAt) is not { AgreedAt: null } share ? ExpertRefusal.ShareUnknown
        : act.Actor.Is(share.OfferedBy) ? ExpertRefusal.AgreedBySame
        : new ShareAgreed(Share) { At = act.ReceivedAt, By = act.Actor };
}

/// <summary>The borrowing region accepted an offer to share experts (同意共享).</summary>
[Title("同意专家共享", "Expert sharing agreed")]
[Visible(Visibility.Restricted)]
public sealed record ShareAgreed(int Share) : ExpertEvent
{
    internal override ExpertPool Evolve(ExpertPool pool) => pool.Change(Share, share => share with { AgreedAt = At });
}
