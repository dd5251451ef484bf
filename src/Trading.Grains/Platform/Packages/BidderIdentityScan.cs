using System.Collections.Immutable;
using System.IO.Compression;
using System.Text;
using System.Xml;
using Trading.Evaluation.Papers;

namespace Trading.Grains.Packages;

/// <summary>
/// The result of scanning one file of a blind (anonymous) bid for the bidder's name or a mobile number. It gives the
/// locations of matches, never the matched words.
/// </summary>
/// <param name="IsComplete">False if the file is damaged, too long or has no text.</param>
/// <param name="Pages">The pages of a PDF that have a match.</param>
public sealed record BidderIdentityScan(bool IsFound, bool IsComplete, ImmutableArray<int> Pages, bool IsInHeaderOrFooter = false)
{
    public static BidderIdentityScan Unread { get; } = new(IsFound: false, IsComplete: false, []);

    /// <summary>
    /// Scans one file for words that identify the bidder. The file is untrusted, so the server runs this in a worker.
    /// </summary>
    /// <param name="kind">The file's extension, without the dot.</param>
    public static BidderIdentityScan Read(Stream file, string kind, IEnumerable<string> words)
    {
        var searchWords = words.Select(BidAnonymityCheck.Normalize).Where(word => word.Length > 1).ToArray();
        try
        {
            return kind switch
            {
                "pdf" => ScanPdf(file, searchWords),
                "docx" or "xlsx" or "pptx" => ScanOfficeFile(file, searchWords),
                "txt" => ScanText(file, searchWords),
                _ => Unread,
            };
        }
        catch (Exception e) when (e is InvalidDataException or XmlException or NotSupportedException)
        {
            return Unread;
        }
    }

    private static BidderIdentityScan ScanPdf(Stream file, string[] searchWords)
    {
        var pdf = PagedPaper.Read(file, ".pdf");
        ImmutableArray<int> pages = [.. pdf.Pages.Where(page => Identifies(page.Text, searchWords)).Select(page => page.Number)];
        return new(
            !pages.IsEmpty || ContainsAnyWord(string.Concat(pdf.Pages.Select(page => page.Text)), searchWords),
            pdf is { HasText: true, Pages.Length: < PagedPaper.MaximumPages, Characters: < PaperReader.MaximumText }, pages);
    }

    private static BidderIdentityScan ScanText(Stream file, string[] searchWords)
    {
        using var bytes = new MemoryStream();
        file.CopyTo(bytes);
        return new(BidAnonymityCheck.DecodeAll(bytes.ToArray()).Any(text => Identifies(text, searchWords)), IsComplete: true, []);
    }

    private static BidderIdentityScan ScanOfficeFile(Stream file, string[] searchWords)
    {
        using var package = new ZipArchive(file, ZipArchiveMode.Read, leaveOpen: true);
        var result = Unread;
        foreach (var part in package.Entries.Where(part => part.Name.EndsWith(".xml", StringComparison.OrdinalIgnoreCase)))
        {
            var (text, attributes) = TextOf(part);
            var isFound = Identifies(text, searchWords) || ContainsAnyWord(attributes, searchWords);
            var isHeaderOrFooter = part.Name.StartsWith("header", StringComparison.Ordinal) || part.Name.StartsWith("footer", StringComparison.Ordinal);
            result = new(
                result.IsFound || isFound, result.IsComplete || text.Any(char.IsLetter), [], result.IsInHeaderOrFooter || (isFound && isHeaderOrFooter));
        }

        return result;
    }

    /// <summary>
    /// Extracts an Office XML part's text, joining the fragments of each paragraph. Attribute values are returned too,
    /// because they hold watermarks, list labels and sheet names.
    /// </summary>
    private static (string Text, string Attributes) TextOf(ZipArchiveEntry part)
    {
        var (text, attributes) = (new StringBuilder(), new HashSet<string>());
        using var content = new ZipEntryStream(part);
        using var reader = XmlReader.Create(content);
        while (reader.Read())
        {
            // Insert a separator, because the digits of neighbouring cells or coordinates could otherwise join into a
            // false telephone number.
            text.Append(reader.NodeType is XmlNodeType.Text or XmlNodeType.CDATA ? reader.Value
                : reader.LocalName is "p" or "c" or "si" or "v" or "posOffset" or "from" or "to" or "colOff" or "rowOff" ? "|" : "");
            while (reader.MoveToNextAttribute())
            {
                attributes.Add(reader.Value);
            }
        }

        return (text.ToString(), string.Join('|', attributes));
    }

    private static bool Identifies(string text, string[] searchWords) =>
        ContainsAnyWord(text, searchWords) || BidAnonymityCheck.MobileNumbers().IsMatch(string.Concat(text.Select(Shell.HalfWidthConverter.Of)));

    private static bool ContainsAnyWord(string text, string[] searchWords) =>
        BidAnonymityCheck.Normalize(text) is var plain && searchWords.Any(word => plain.Contains(word, StringComparison.Ordinal));
}
