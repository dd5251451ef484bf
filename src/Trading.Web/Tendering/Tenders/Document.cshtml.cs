using System.Globalization;
using Microsoft.AspNetCore.Mvc;
using Trading.Application.Parties;
using Trading.Evaluation.Bills;
using Trading.Grains.Documents;
using Trading.Grains.Evaluations;
using Trading.Grains.Journal;
using Trading.Grains.Packages;
using Trading.Grains.Tenders;
using Trading.Parsing;
using Trading.Web.Platform.Api;

namespace Trading.Web.Tendering.Tenders;

/// <summary>Displays or downloads a file from any version of a tender's documents.</summary>
internal sealed class DocumentModel(
    IGrainFactory grains,
    IVisibleEventReader eventReader,
    IDocumentStore store,
    IPartyNames names,
    TimeProvider clock,
    Trading.Web.Platform.Identity.CurrentUserAccessor visitors,
    DocumentDownloadRecorder downloads)
    : TenderPage(grains, names, clock)
{
    /// <summary>An upper bound on the page number of a worksheet.</summary>
    private const int MaxPageNumber = 10_000;

    /// <summary>Limits the workbooks and text files parsed concurrently, across all visitors. Further requests wait.</summary>
    private static readonly SemaphoreSlim ParseSlots = new(2);

    public PublishedFile Shown { get; private set; } = null!;

    /// <summary>Whether the file belongs to the current version of the documents.</summary>
    public bool IsInForce { get; private set; }

    public WorkbookPage? Table { get; private set; }

    /// <summary>The table's page number, starting at 1.</summary>
    public int PageNumber { get; private set; } = 1;

    public string? Text { get; private set; }

    public async Task<IActionResult> OnGetAsync(string tender, string file, CancellationToken cancellation)
    {
        if (!await Find(tender, file, cancellation))
        {
            return NotFound();
        }

        if (Shown.NeedsViewer())
        {
            Trading.Web.Platform.Components.SecurityHeaders.AllowFrames(Response);
        }
        else if (Shown.IsParsedOnServer() && await store.Describe(Shown.Digest, cancellation) is { Size: <= PublishedFiles.MaximumShown })
        {
            await Read(cancellation);
        }

        return Page();
    }

    public async Task<IActionResult> OnGetFileAsync(string tender, string file, CancellationToken cancellation) => await Find(tender, file, cancellation)
        ? await Send(ApiResults.File(HttpContext, await store.Open(Shown, cancellation), "application/octet-stream", Shown.SafeName())) : NotFound();

    /// <summary>Serves a PDF for the browser's built-in viewer.</summary>
    public async Task<IActionResult> OnGetPdfAsync(string tender, string file, CancellationToken cancellation) =>
        await Find(tender, file, cancellation) && Shown.Kind() == "pdf"
            ? await Send(ApiResults.InlineFile(HttpContext, await store.Open(Shown, cancellation), "application/pdf")) : NotFound();

    /// <summary>Returns the URL of a file's page. The name distinguishes files with identical content.</summary>
    public static string AddressOf(string tender, PublishedFile file) => $"{tender}/documents/{file.Digest}{QueryString.Create("name", file.Name)}";

    public string UrlWith(int sheet, int page) => $"{AddressOf(Address, Shown)}&sheet={sheet}&rows={page}";

    private async Task<bool> Find(string tender, string digest, CancellationToken cancellation)
    {
        if (!await Load(tender, lot: null, cancellation))
        {
            return false;
        }

        var found = FindIn(Tender.Documents?.Files ?? []);
        IsInForce = found is not null;
        if (IsInForce)
        {
            await downloads.Record((await visitors.Find())?.InEachRole ?? [], Tender);
        }

        found ??= FindIn((await NoticeVersions.Read(eventReader, Tender.Id, cancellation)).SelectMany(version => version.Published));
        Shown = found!;
        return found is not null && await store.ArePublic([found], cancellation);

        PublishedFile? FindIn(IEnumerable<PublishedFile> files) =>
            files.Where(one => one.Digest.ToString() == digest).OrderBy(one => one.Name != Request.Query["name"]).FirstOrDefault();
    }

    private async Task Read(CancellationToken cancellation)
    {
        await ParseSlots.WaitAsync(cancellation);
        try
        {
            using var bytes = new MemoryStream();
            await using var content = await store.Open(Shown, cancellation);
            await content.CopyToAsync(bytes, cancellation);
            bytes.Position = 0;
            if (Shown.Kind() is not ("xlsx" or "xls"))
            {
                Text = await OpenedBidFileReader.ReadText(bytes, cancellation);
            }
            else
            {
                PageNumber = Math.Clamp(QueryInt("rows"), 1, MaxPageNumber);
                Table = await ParserQueue.Public.ReadRows(bytes, QueryInt("sheet"), PageNumber, cancellation);
            }
        }
        finally
        {
            ParseSlots.Release();
        }
    }

    private async Task<IActionResult> Send(IResult answer)
    {
        await answer.ExecuteAsync(HttpContext);
        return new EmptyResult();
    }

    private int QueryInt(string name) => int.TryParse(Request.Query[name], NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : 0;
}
