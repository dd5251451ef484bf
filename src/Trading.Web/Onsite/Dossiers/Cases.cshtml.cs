using System.Collections.Immutable;
using System.Security.Cryptography;
using Microsoft.AspNetCore.Mvc;
using Microsoft.AspNetCore.Mvc.RazorPages;
using Trading.Application.Parties;
using Trading.Grains.Dossiers;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Web.Components;
using Trading.Web.Identity;

namespace Trading.Web.Dossiers;

/// <summary>卷宗调阅: the cases that a person may know of and the form that opens one, or with <c>?case=</c> one of them with its files and its looks.</summary>
internal sealed class CasesModel(Visitors visitors, People people, IDossiers dossiers, IGrainFactory grains, ILawBook law, TimeProvider time) : PageModel
{
    public ImmutableArray<CaseRow> Rows { get; private set; } = [];

    /// <summary>Through the cases, or through the looks of one.</summary>
    public PageLinks Pages { get; private set; } = null!;

    /// <summary>The number of the case that the form opens; null where the person opens none.</summary>
    public string? NewId { get; private set; }

    /// <summary>With which the form begins.</summary>
    public string? Tender { get; private set; }

    /// <summary>Null in the list.</summary>
    public CaseView? Case { get; private set; }

    /// <summary>One page of its looks, the last one first, each with the name of who was logged in.</summary>
    public List<(CaseLook Look, string Name)> Looks { get; } = [];

    /// <summary>Null where the person cannot look now, and while no lot has ended.</summary>
    public PartList? Parts { get; private set; }

    public bool MayClose { get; private set; }

    /// <summary>Null for a text that is no such id.</summary>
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
            Rows = [.. Page(CaseApi.RowsFor(dossiers, person, now), from, "/cases?")];
            var today = BeijingDay.Of(now);
            (Tender, NewId) = (tender, visitor.Is(Role.Attestation) && DossierLaw.Clock.IsInForceOn(today)
                ? FormattableString.Invariant($"DY{today:yyyyMMdd}-{RandomNumberGenerator.GetHexString(8)}") : null);
            return Page();
        }

        if (Read(@case, CaseId.Create) is not { } id || await grains.GetGrain<ICaseGrain>(id.Value).Whole() is not { Opened.Terms: { } terms } found || !person.Any(found.IsKnownTo))
        {
            return NotFound();
        }

        var (dossier, aborted) = (await grains.GetGrain<IDossierGrain>(terms.Tender.Value).Whole(), HttpContext.RequestAborted);
        Case = CaseView.Of(found, dossier, now, law.InForce.Calendar);
        MayClose = Case.IsOpen && person.Any(actor => actor.Role == Role.Attestation && found.IsLookedAtBy(actor));
        foreach (var look in Page(found.Looks.Reverse(), from, $"/cases?case={id}&"))
        {
            Looks.Add((look, (await people.View(look.By.Party, aborted))?.Certificates.FirstOrDefault(one => one.Id == look.By.Certificate)?.Name ?? look.By.Party.Value));
        }

        if (Case.Dossier is { } view && person.Any(found.IsLookedAtBy) && (dossier.Lots.FirstOrDefault(one => one.Lot.Value == lot) ?? dossier.Lots.FirstOrDefault()) is { } shown)
        {
            Parts = await PartList.Of(
                dossiers, shown, view.Lots.First(one => one.Lot == shown.Lot), terms, part, at, $"/cases?case={id}&lot={shown.Lot}", $"/api/cases/{id}/lots/{shown.Lot}", aborted);
        }

        return Page();
    }

    private IEnumerable<TRow> Page<TRow>(IReadOnlyList<TRow> rows, int page, string address)
    {
        var pages = Math.Max(1, (rows.Count + DossiersModel.RowsOfPage - 1) / DossiersModel.RowsOfPage);
        Pages = new PageLinks(other => FormattableString.Invariant($"{address}from={other}"), Math.Clamp(page, 1, pages), pages);
        return rows.Skip((Pages.Page - 1) * DossiersModel.RowsOfPage).Take(DossiersModel.RowsOfPage);
    }
}
