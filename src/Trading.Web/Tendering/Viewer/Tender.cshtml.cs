using Trading.Application.Parties;
using Trading.Grains.Clearings;
using Trading.Grains.Documents;
using Trading.Grains.Journal;
using Trading.Grains.Tenders;
using Trading.Parsing;
using Trading.Web.Platform.Resources;
using Trading.Web.Tendering.Tenders;

namespace Trading.Web.Tendering.Viewer;

/// <summary>
/// Shows the current tender documents. If the URL names a file from an earlier version, shows that file instead.
/// </summary>
internal sealed class TenderViewerModel(
    IGrainFactory grains, IPartyNames names, TimeProvider clock, ViewerResources resources, IDocumentStore store,
    IBidCheckFileSource copies, IVisibleEventReader eventReader, PageLocalizer texts) : ViewerPage(grains, names, clock, ParserQueue.Public)
{
    private List<PublishedFile> _published = [];

    protected override async Task<bool> LoadFiles()
    {
        if (!await Load((string)RouteData.Values["tender"]!, lot: null, Aborted))
        {
            return false;
        }

        (Title, Source) = (texts["招标文件"], $"{Address}/viewer");
        _published = [.. Tender.Documents?.Files ?? []];
        if (Request.Query["file"] is [{ } id] && _published.All(file => IdOf(file) != id)
            && (await NoticeVersions.Read(eventReader, Tender.Id, Aborted)).SelectMany(version => version.Published)
                .FirstOrDefault(file => IdOf(file) == id) is { } earlier)
        {
            _published = [earlier];
            Notice = texts["这个文件已被替换或撤下，不要按它编制投标文件。"];
        }

        foreach (var file in _published.DistinctBy(file => file.Digest))
        {
            if (await store.Describe(file.Digest, Aborted) is { Class: DocumentClass.Public } stored)
            {
                var listed = new ViewerFile(IdOf(file), file.Name, ViewerFile.FormatOf(file.Kind()), stored.Size)
                {
                    Download = $"{DocumentModel.AddressOf(Address, file)}&handler=File",
                };
                Files = Files.Add(resources.Conversions.MarkIfConvertible(listed, file.Kind()).WithSupportCheck(texts, PublishedFiles.MaximumShown));
            }
        }

        return true;
    }

    protected override async Task<Stream?> Open(ViewerFile file)
    {
        var digest = _published.First(one => IdOf(one) == file.Id).Digest;
        return await copies.OpenInPlace(digest, Aborted)
            ?? await resources.PublishedCopies.Open(file.Id, async () => await copies.Open(digest, CancellationToken.None), Aborted);
    }

    protected override Task<ConvertedWordFile?> OpenAsPdf(ViewerFile file) => resources.Conversions.OpenPublished(
        file.Id, async stopping => await copies.Open(_published.First(one => IdOf(one) == file.Id).Digest, stopping), Aborted);

    private static string IdOf(PublishedFile file) => ViewerFile.IdOf(file.Digest, 0);
}
