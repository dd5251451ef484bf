using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;

namespace Trading.Grains.Dossiers;

/// <summary>
/// Logs that a user viewed or copied a dossier (查阅、复制卷宗). The server returns no content until the access is recorded.
/// </summary>
/// <param name="Path">The path of the viewed file; null if the whole volume is copied.</param>
/// <param name="Sm3">
/// The SM3 digest of the viewed file or, for a copy, of the volume's manifest (format dossier/1).
/// </param>
[Act("查阅、复制卷宗", "Logs a view or copy before the content is returned.", IsAutomatic = true)]
[By(Role.Platform)]
public sealed record LookAtDossier(LotId Lot, int Volume, string? Path, Digest Sm3) : CaseCommand
{
    internal override Decision<CaseEvent> Decide(AuthorityCase state, CommandEnvelope<CaseCommand> act)
    {
        if (!state.IsLookedAtBy(act.Actor))
        {
            return DossierRefusal.CaseUnknown;
        }

        if (!state.IsOpenAt(act.ReceivedAt))
        {
            return DossierRefusal.CaseEnded;
        }

        if (!state.Opened!.Terms.Covers(Path))
        {
            return DossierRefusal.OutsideOfCase;
        }

        if (state.Looks.Count >= DossierCopyRecord.MostLooks)
        {
            return DossierRefusal.TooManyLooks;
        }

        return new DossierLookedAt(Lot, Volume, Path, Sm3) { At = act.ReceivedAt, By = act.Actor };
    }
}

[Title("查阅、复制卷宗", "Dossier viewed or copied")]
[Visible(Visibility.Restricted)]
public sealed record DossierLookedAt(LotId Lot, int Volume, string? Path, Digest Sm3) : CaseEvent
{
    internal override AuthorityCase Evolve(AuthorityCase state) =>
        state with { Looks = state.Looks.Add(new CaseLook(state.Looks.Count + 1, At, By, Lot, Volume, Path, Sm3)) };
}
