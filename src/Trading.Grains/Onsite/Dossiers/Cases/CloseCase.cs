using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Grains.Shell;

namespace Trading.Grains.Dossiers;

/// <summary>Ends an authority's access to a dossier (结束调阅). Has no effect if the case has already ended.</summary>
[Act("结束调阅", "Closes an access case early and retains its access log.")]
[By(Role.Attestation)]
public sealed record CloseCase : CaseCommand
{
    internal override Decision<CaseEvent> Decide(AuthorityCase state, CommandEnvelope<CaseCommand> act)
    {
        if (act.Actor.Role != Role.Attestation)
        {
            return DossierRefusal.DossierRoleOther;
        }

        if (!state.IsLookedAtBy(act.Actor))
        {
            return DossierRefusal.CaseUnknown;
        }

        if (!state.IsOpenAt(act.ReceivedAt))
        {
            return Nothing;
        }

        return new CaseClosed { At = act.ReceivedAt, By = act.Actor };
    }
}

[Title("结束调阅", "Authority's access case closed")]
[Visible(Visibility.Restricted)]
public sealed record CaseClosed : CaseEvent
{
    internal override AuthorityCase Evolve(AuthorityCase state) => state with { ClosedAt = At };
}
