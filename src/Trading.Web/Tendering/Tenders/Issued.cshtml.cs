using Microsoft.AspNetCore.Mvc;
using Trading.Application.Parties;
using Trading.Grains.Issuing;
using Trading.Grains.Shell;
using Trading.Web.Issuing;
using Trading.Web.Platform.Components;

namespace Trading.Web.Tendering.Tenders;

/// <summary>Lists a tender's official documents, or shows one: by its id, or the latest of a kind.</summary>
internal sealed class OfficialDocumentsModel(
    IGrainFactory grains,
    IPartyNames names,
    TimeProvider clock,
    Trading.Web.Platform.Api.DocumentDownloadRecorder downloads)
    : DocumentPage(grains, names, clock)
{
    public ListPage<PlannedDocument> Documents { get; private set; } = null!;

    public OfficialDocumentViewModel? Sheet { get; private set; }

    public async Task<IActionResult> OnGetAsync(string tender, string? document, IssuedKind? kind, string? lot, CancellationToken cancellation)
    {
        if (!await Load(tender, lot, cancellation))
        {
            return NotFound();
        }

        var readable = await LoadDocuments();
        if (readable.FindLast(one => one.Id == document || (one.Kind == kind && one.Lot?.Value == lot)) is { } chosen)
        {
            await ReportAccessLogger.Record(HttpContext, Plan, chosen, Roles);
            await downloads.Record(Roles, Plan, chosen);
            Sheet = await ViewModelOf(chosen);
            return Page();
        }

        Documents = Request.PageOf(readable, "documents");
        await LoadPartyNames(Documents.Items.Select(one => one.Addressee).OfType<PartyId>(), cancellation);
        return document is null ? Page() : NotFound();
    }
}
