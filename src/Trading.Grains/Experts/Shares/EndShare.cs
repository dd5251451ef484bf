using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Grains.Shell;

namespace Trading.Grains.Experts;

/// <summary>
/// Either region terminates an expert-sharing agreement (终止共享). Draws whose candidate list is already fixed are not
/// affected.
/// </summary>
[Act("终止专家共享", "Ends an expert-sharing agreement early.")]
[By(Role.Reception, Role.Attestation)]
public sealed record EndShare(int Share, string Reason) : ExpertCommand
{
    internal override Decision<ExpertEvent> Decide(ExpertPool pool, CommandEnvelope<ExpertCommand> act) =>
        pool.ShareOf(Share, act.ReceivedAt) is null ? ExpertRefusal.ShareUnknown
        : ExpertRules.CheckReason(Reason) is { } refusal ? refusal
        : new ShareEnded(Share, Reason) { At = act.ReceivedAt, By = act.Actor };
}

/// <summary>An expert-sharing agreement was terminated (终止共享).</summary>
[Title("终止专家共享", "Expert sharing ended")]
[Visible(Visibility.Restricted)]
public sealed record ShareEnded(int Share, string Reason) : ExpertEvent
{
    internal override ExpertPool Evolve(ExpertPool pool) => pool.Change(Share, share => share with { EndedAt = At });
}
