using Trading.Application.Platform;
using Trading.Grains.Dossiers;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Application.Onsite.Dossiers;

public static class DossierLookup
{
    /// <summary>
    /// Returns a tender's dossier, even if no lot has ended yet. Returns null if the tender does not exist.
    /// </summary>
    public static async Task<Dossier?> Find(IGrainFactory grains, TenderId tender)
    {
        var dossier = await grains.GetGrain<IDossierGrain>(tender.Value).Whole();
        return dossier.Matter is not null ? dossier
            : await grains.GetGrain<ITenderGrain>(tender.Value).View() is { } view
                ? dossier with { Matter = new DossierMatter(view.Name, view.Centre, view.Lots.Length) }
                : null;
    }

    /// <summary>
    /// Returns a tender's dossier. Throws a refusal if the tender does not exist or the caller does not work for the
    /// tender's centre.
    /// </summary>
    public static async Task<Dossier> Require(IGrainFactory grains, TenderId tender, Actor caller)
    {
        var dossier = await Find(grains, tender) ?? throw new RefusedException(ApiRefusals.NotFound);
        caller.RequireCentre(dossier.Matter!.Centre);
        return dossier;
    }
}
