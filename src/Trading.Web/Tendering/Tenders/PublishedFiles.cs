using Trading.Grains.Documents;
using Trading.Grains.Tenders;

namespace Trading.Web.Tendering.Tenders;

/// <summary>Determines the download names of a notice's files and whether a page can display them.</summary>
internal static class PublishedFiles
{
    /// <summary>
    /// The maximum size, in bytes, of a workbook or text file that the server parses for display. Even anonymous users
    /// can trigger this parsing.
    /// </summary>
    public const long MaximumShown = 16L << 20;

    /// <summary>The maximum length of a file name without its extension.</summary>
    private const int MaximumStem = 200;

    /// <summary>Returns the file's extension in lower case, without the dot.</summary>
    public static string Kind(this PublishedFile file) => Path.GetExtension(file.SafeName()).TrimStart('.').ToLowerInvariant();

    public static bool CanBeShown(this PublishedFile file) => file.IsParsedOnServer() ? file.Size <= MaximumShown : file.NeedsViewer();

    /// <summary>
    /// Whether the file can be displayed only in the JavaScript document viewer. Workbooks and text files can also be
    /// shown without it.
    /// </summary>
    public static bool NeedsViewer(this PublishedFile file) =>
        !file.IsParsedOnServer() && Trading.Web.Tendering.Viewer.ViewerFile.FormatOf(file.Kind()) is not null;

    /// <summary>Whether the server parses the file to display it as a workbook or text.</summary>
    public static bool IsParsedOnServer(this PublishedFile file) => file.Kind() is "xlsx" or "xls" or "txt" or "md" or "csv";

    /// <summary>Returns a portable file name with no path separators, because API clients can publish any text as a name.</summary>
    public static string SafeName(this PublishedFile file)
    {
        var name = string.Concat(file.Name.Select(letter => char.IsControl(letter) || @"\/:*?""<>|".Contains(letter) ? '_' : letter)).Trim(' ', '.');
        var stem = Path.GetFileNameWithoutExtension(name);
        return name.Length == 0 ? $"{file.Digest}.bin" : stem[..Math.Min(stem.Length, MaximumStem)] + Path.GetExtension(name);
    }

    /// <summary>Checks that every file is stored as public. Listing a digest in a notice does not grant access to it.</summary>
    public static async Task<bool> ArePublic(this IDocumentStore store, IEnumerable<PublishedFile> files, CancellationToken cancellation)
    {
        foreach (var file in files)
        {
            if (await store.Describe(file.Digest, cancellation) is not { Class: DocumentClass.Public })
            {
                return false;
            }
        }

        return true;
    }

    public static async Task<Stream> Open(this IDocumentStore store, PublishedFile file, CancellationToken cancellation) =>
        await store.Open(file.Digest, cancellation) ?? throw new IOException($"The published document {file.Digest} is not in the store.");
}
