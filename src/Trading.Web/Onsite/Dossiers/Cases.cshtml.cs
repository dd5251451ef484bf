using System.Collections.Immutable;
using System.Security.Cryptography;
using Microsoft.AspNetCore.Mvc;
using Microsoft.AspNetCore.Mvc.RazorPages;
using Trading.Application.Parties;
using Trading.Grains.Dossiers;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Web.Platform.Components;
using Trading.Web.Platform.Identity;

namespace Trading.Web.Onsite.Dossiers;

/// <summary>
/// The dossier access page (卷宗调阅). It lists the access cases that the user may see, each an authority's request to read
/// a tender's dossier, and has a form to open a new case. With <c>?case=</c>, it shows one case's files and access log.
/// </summary>
internal sealed class DossierAccessModel(
    CurrentUserAccessor visitors,
    UserDirectory people,
    IDossierService dossiers,
    IGrainFactory grains,
    ILawProvider law,
    TimeProvider time) : PageModel
{
    public ImmutableArray<CaseRow> Rows { get; private set; } = [];

    /// <summary>The pagination of the case list, or of one case's access log.</summary>
    public PaginationLinks Pages { get; private set; } = null!;

    /// <summary>The id for a new case; null if the user cannot open one.</summary>
    public string? NewId { get; private set; }

    /// <summary>The tender number that prefills the form.</summary>
    public string? Tender { get; private set; }

    /// <summary>The selected case; null on the list page.</summary>
    public CaseView? Case { get; private set; }

    /// <summary>One page of the access log, newest first, with each user's name.</summary>
    public List<(CaseLook Look, string Name)> Looks { get; } = [];

    /// <summary>
    /// The dossier volumes of the selected lot; null if the user currently has no access, or if no lot has ended.
    /// </summary>
    public DossierVolumesViewModel? Parts { get; private set; }

    public bool MayClose { get; private set; }

    /// <summary>Parses an id; null if it is invalid.</summary>
    public static TId? Read<TId>(string text, Func<string, TId> create) where TId : struct
    {
        try
        {
            return create(text);
        }
        catch (FormatException)
        {
            return null;
        }
    }

    public async Task<IActionResult> OnGetAsync(string? @case, string? tender, string? lot, int? part, int at = 1, int from = 1)
    {
        var (visitor, now) = ((await visitors.Find())!, time.GetUtcNow());
        Actor[] person = [.. visitor.Roles.Select(visitor.As), visitor.Itself];
        if (string.IsNullOrEmpty(@case))
        {
            Rows = [.. Page(DossierAccessApi.RowsFor(dossiers, person, now).Page(from, DossiersModel.RowsOfPage), "/cases?")];
            var today = BeijingDay.Of(now);
            (Tender, NewId) = (tender, visitor.Is(Role.Attestation) && DossierSchedule.Clock.IsInForceOn(today)
                ? FormattableString.Invariant($"DY{today:yyyyMMdd}-{RandomNumberGenerator.GetHexString(8)}") : null);
            return Page();
        }

        if (Read(@case, CaseId.Create) is not { } id
            || await grains.GetGrain<ICaseGrain>(id.Value).Whole() is not { Opened.Terms: { } terms } found
            || !person.Any(found.IsKnownTo))
        {
            return NotFound();
        }

        var (dossier, aborted) = (await grains.GetGrain<IDossierGrain>(terms.Tender.Value).Whole(), HttpContext.RequestAborted);
        Case = CaseView.Of(found, dossier, now, law.InForce.Calendar);
        MayClose = Case.IsOpen && person.Any(actor => actor.Role == Role.Attestation && found.IsLookedAtBy(actor));
        var looks = Paged.Of(found.Looks.Count, from, DossiersModel.RowsOfPage, found.Looks.Reverse().Skip);
        foreach (var look in Page(looks, $"/cases?case={id}&"))
        {
            Looks.Add(
                (look,
                    (await people.View(look.By.Party, aborted))?.Certificates
                        .FirstOrDefault(one => one.Id == look.By.Certificate)?.Name
                        ?? look.By.Party.Value));
        }

        if (Case.Dossier is { } view
            && person.Any(found.IsLookedAtBy)
            && (dossier.Lots.FirstOrDefault(one => one.Lot.Value == lot) ?? dossier.Lots.FirstOrDefault()) is { } shown)
        {
            Parts = await DossierVolumesViewModel.Of(
                dossiers, shown, view.Lots.First(one => one.Lot == shown.Lot), terms, part, at,
                $"/cases?case={id}&lot={shown.Lot}", $"/api/cases/{id}/lots/{shown.Lot}", aborted);
        }

        return Page();
    }

    private ImmutableArray<TRow> Page<TRow>(Paged<TRow> list, string address)
    {
        Pages = new PaginationLinks(other => FormattableString.Invariant($"{address}from={other}"), list.Page, list.Pages);
        return list.Rows;
    }
}
