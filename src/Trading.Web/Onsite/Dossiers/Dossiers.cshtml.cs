using System.Collections.Immutable;
using Microsoft.AspNetCore.Mvc;
using Microsoft.AspNetCore.Mvc.RazorPages;
using Trading.Application.Onsite.Dossiers;
using Trading.Grains.Dossiers;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Web.Platform.Components;
using Trading.Web.Platform.Identity;

namespace Trading.Web.Onsite.Dossiers;

/// <summary>Dossiers (现场记录卷宗): lists the lots that have ended. With <c>?tender=</c>, shows one lot's checklist, volumes and files.</summary>
internal sealed class DossiersModel(
    CurrentUserAccessor visitors,
    IDossierService dossiers,
    IRetentionPeriodQuery retention,
    IGrainFactory grains,
    ILawProvider law) : PageModel
{
    public const int RowsOfPage = 50;

    public string Search { get; private set; } = "";

    /// <summary>
    /// One page of the list of ended lots. Lots whose dossier volume has not been compiled yet come first.
    /// </summary>
    public ImmutableArray<(DossierView Dossier, LotDossierView Lot)> Rows { get; private set; } = [];

    public PaginationLinks Pages { get; private set; } = null!;

    /// <summary>The selected dossier; null on the list page.</summary>
    public DossierView? Dossier { get; private set; }

    /// <summary>
    /// The volumes of the selected lot's dossier. Null on the list page, or if none of the tender's lots has ended.
    /// </summary>
    public DossierVolumesViewModel? Parts { get; private set; }

    public DossierTasks Tasks { get; private set; } = null!;

    /// <summary>Whether an open complaint or access case puts the dossier on a retention hold.</summary>
    public bool IsHeld { get; private set; }

    /// <summary>Whether the user compiles and signs this dossier.</summary>
    public bool IsKeeper { get; private set; }

    public bool MayMake => IsKeeper && Parts is not null && (Parts.Shown is null || Tasks.Unfiled > 0);

    public bool MaySign => IsKeeper && Parts?.Shown is { CountersignedAt: null };

    public async Task<IActionResult> OnGetAsync(string? tender, string? lot, int? part, string? q, int at = 1)
    {
        var visitor = (await visitors.Find())!;
        Actor[] actors = [.. DossierApi.Readers.Roles.Where(visitor.Is).Select(visitor.As)];
        if (string.IsNullOrEmpty(tender))
        {
            List(actors, q?.Trim() ?? "", at);
            return Page();
        }

        if (DossierAccessModel.Read(tender, TenderId.Create) is not { } id || await DossierLookup.Find(grains, id) is not { } dossier
            || (actors = [.. actors.Where(actor => actor.Serves(dossier.Matter!.Centre))]).Length == 0)
        {
            return NotFound();
        }

        (Dossier, IsKeeper) = (DossierView.Of(dossier, law.InForce.Calendar), actors.Any(actor => actor.Role == Role.Attestation));
        if ((dossier.Lots.FirstOrDefault(one => one.Lot.Value == lot) ?? dossier.Lots.FirstOrDefault()) is { } shown)
        {
            var aborted = HttpContext.RequestAborted;
            var source = actors.Any(actor => DossierApi.FileReaders.Roles.Contains(actor.Role)) ? $"/api/dossiers/{id}/lots/{shown.Lot}" : null;
            Parts = await DossierVolumesViewModel.Of(
                dossiers, shown, Dossier.Lots.First(one => one.Lot == shown.Lot), terms: null, part, at,
                $"/dossiers?tender={id}&lot={shown.Lot}", source, aborted);
            Tasks = await dossiers.Tasks(id, shown, aborted);

            // Show the retention hold only to supervisors and auditors. A hold can reveal a complaint, which the
            // attestation department must not learn of before it is decided.
            IsHeld = source is not null && (await retention.Of(id, aborted)).IsHeld;
        }

        return Page();
    }

    private void List(Actor[] actors, string search, int page)
    {
        var found = dossiers.Find(actors, search, page, RowsOfPage);
        (Search, Pages) = (
            search,
            new PaginationLinks(
                other => FormattableString.Invariant($"/dossiers?q={Uri.EscapeDataString(search)}&at={other}"),
                found.Page,
                found.Pages));
        Rows = [.. from row in found.Rows let view = DossierView.Of(row.Dossier, law.InForce.Calendar) select (view, view.Lots[row.Lot])];
    }
}
