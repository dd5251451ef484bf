using System.Collections.Immutable;
using Microsoft.AspNetCore.Mvc;
using Trading.Application.Parties;
using Trading.Documents;
using Trading.Grains.Documents;
using Trading.Grains.Issuing;
using Trading.Grains.Journal;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Web.Platform.Identity;
using Trading.Web.Platform.Resources;

namespace Trading.Web.Tendering.Tenders;

/// <summary>The documents of a tender in all their published versions.</summary>
internal sealed class DocumentsModel(
    IGrainFactory grains,
    IVisibleEventReader eventReader,
    IPartyNames names,
    TimeProvider clock,
    CurrentUserAccessor visitors,
    Trading.Web.Platform.Api.DocumentDownloadRecorder downloads)
    : DocumentPage(grains, names, clock)
{
    private readonly IGrainFactory _grains = grains;

    public ImmutableArray<NoticeVersion> Versions { get; private set; } = [];

    /// <summary>Whether the viewer is a bidder who has not acknowledged the latest amendment.</summary>
    public bool MustConfirm { get; private set; }

    public async Task<IActionResult> OnGetAsync(string tender, CancellationToken cancellation)
    {
        if (!await Load(tender, lot: null, cancellation))
        {
            return NotFound();
        }

        Versions = await NoticeVersions.Read(eventReader, Tender.Id, cancellation);
        if (await visitors.Find() is { } visitor && visitor.Is(Role.Bidder))
        {
            // Read the bidder's private view, because the public view does not show whether a bidder has acknowledged
            // the amendment.
            var mine = await _grains.GetGrain<ITenderGrain>(Tender.Id.Value).ViewFor(visitor.As(Role.Bidder));
            MustConfirm = mine?.Tasks.Any(task => task.Command == "confirm_amendment") == true;
        }

        return Page();
    }

    /// <summary>Returns all files of a version as a ZIP file. Defaults to the current version.</summary>
    public async Task<IActionResult> OnGetZipAsync(string tender, int? version, [FromServices] IDocumentStore store, CancellationToken cancellation)
    {
        if (!await Load(tender, lot: null, cancellation) || !ModelState.IsValid)
        {
            return NotFound();
        }

        Versions = await NoticeVersions.Read(eventReader, Tender.Id, cancellation);
        if (Versions.FirstOrDefault(one => one.Number == (version ?? Versions.Length)) is not { } asked
            || !await store.ArePublic(asked.Published, cancellation))
        {
            return NotFound();
        }

        if (asked.Number == Versions.Length)
        {
            await downloads.Record((await visitors.Find())?.InEachRole ?? [], Tender);
        }

        var texts = new PageLocalizer(Language.Chinese) { Kind = Rules.Kind, Method = Rules.Method };
        return new DocumentsZip(
            store,
            asked with { Files = [.. await GetGeneratedFiles(asked, cancellation), .. asked.Files] },
            $"{Tender.Id} {texts["招标文件"]} 第{asked.Number}版.zip");
    }

    public static string Of(FileChangeKind change) => change switch
    {
        FileChangeKind.Added => "新增",
        FileChangeKind.Replaced => "替换",
        FileChangeKind.Removed => "撤下",
        _ => "未变",
    };

    public static string ClassOf(FileChangeKind change) => change switch
    {
        FileChangeKind.Added => "good",
        FileChangeKind.Replaced => "wait",
        FileChangeKind.Removed => "bad",
        _ => "",
    };

    /// <summary>
    /// Returns the platform-generated tender document of a version as a PDF with its electronic seal. Empty if there is
    /// no such document or it cannot be rendered.
    /// </summary>
    private async Task<FileChangeRow[]> GetGeneratedFiles(NoticeVersion version, CancellationToken cancellation) =>
        (await LoadDocuments()).Find(one => one.Kind == IssuedKind.TenderDocument && one.Basis == version.ScheduleSm3) is { } document
        && await Issuer.TryIssue(Plan, document, DocumentFileFormat.Pdf, cancellation) is { } file
            ? [new(new PublishedFile($"{document.Number} {document.Title}.pdf", file, 0, DocumentFileFormat.Pdf.MediaType()), FileChangeKind.Kept, null)]
            : [];
}
