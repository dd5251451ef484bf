using System.Collections.Immutable;
using System.IO.Compression;
using System.Text;
using System.Xml;
using Trading.Evaluation.Bills;
using Trading.Evaluation.Similarity;

namespace Trading.Evaluation.Papers;

/// <summary>A document's text and metadata.</summary>
public sealed record PaperText(string Text, ImmutableArray<PackageFact> Facts);

/// <summary>The outcome of extracting a document's text. Both members are set if only a part was read.</summary>
public sealed record PaperReading(PaperText? Content, UnreadReason? Reason)
{
    public static implicit operator PaperReading(UnreadReason reason) => new(null, reason);
}

/// <summary>Extracts the text of PDF, OFD, Word and plain text files. Damaged input gives no text rather than an exception.</summary>
public static class PaperReader
{
    /// <summary>The maximum number of characters read per document.</summary>
    public const int MaximumText = 5_000_000;

    /// <summary>The most pages read from one PDF or OFD file.</summary>
    public const int MaximumPages = 5_000;

    private const int MaximumParts = 50_000;
    private const long MaximumXmlBytes = 512 << 20;

    /// <summary>Whether the file's extension is supported.</summary>
    public static bool Reads(string name) => Reads(name, ReaderEdition.Third);

    /// <summary>
    /// Whether the given version (edition) of the text extraction rules supports the file's extension.
    /// </summary>
    public static bool Reads(string name, ReaderEdition edition) =>
        ExtensionOf(name) is ".pdf" or ".docx" or ".txt" or ".md" || (edition.DetectsDocumentFormat && ExtensionOf(name) == ".ofd");

    /// <param name="paper">The document, as a seekable stream.</param>
    /// <param name="name">The file's name, which must have a supported extension.</param>
    /// <returns>The document's text and metadata, or null if no text could be extracted.</returns>
    public static PaperText? Read(Stream paper, string name) => Extract(paper, name, ReaderEdition.Third).Content;

    /// <summary>
    /// Extracts a file's text by the rules of the given reader edition, so that recorded reports can be reproduced.
    /// </summary>
    public static PaperReading Extract(Stream paper, string name, ReaderEdition edition)
    {
        if (edition.DetectsDocumentFormat)
        {
            return Reads(name) ? Detect(paper, edition, mayBePlain: ExtensionOf(name) is ".txt" or ".md") : UnreadReason.UnsupportedFormat;
        }

        var read = ExtensionOf(name) switch
        {
            ".pdf" => PdfTextExtractor.Read(paper),
            ".docx" => ReadWord(paper),
            ".txt" or ".md" => new PaperText(ReadPlain(paper), []),
            _ => null,
        };
        return string.IsNullOrWhiteSpace(read?.Text) ? UnreadReason.NoText : new PaperReading(read, null);
    }

    /// <summary>Extracts the text of a seekable stream whose format is known only from its content.</summary>
    public static PaperReading Extract(Stream paper) => Extract(paper, ReaderEdition.Third);

    /// <summary>
    /// Extracts a stream's text as the given reader edition does. From the fourth edition on, only the visible body
    /// text is extracted.
    /// </summary>
    public static PaperReading Extract(Stream paper, ReaderEdition edition) => Detect(paper, edition, mayBePlain: true);

    /// <summary>Decodes text as UTF-8, falling back to GB 18030.</summary>
    public static string ReadPlain(Stream paper)
    {
        var bytes = new byte[(int)Math.Min(paper.Length, MaximumText)];
        paper.Position = 0;
        paper.ReadExactly(bytes);
        var text = Encoding.UTF8.GetString(bytes);
        // When looking for invalid UTF-8, ignore the last character, because the length limit may have cut it in two.
        return text.AsSpan(0, Math.Max(0, text.Length - 1)).Contains('\uFFFD') ? PlainTextDecoder.Gb18030.GetString(bytes) : text;
    }

    private static string ExtensionOf(string name) => Path.GetExtension(name).ToLowerInvariant();

    private static PaperReading Detect(Stream paper, ReaderEdition edition, bool mayBePlain)
    {
        var visibleOnly = edition.ComparesEachDocument;
        Span<byte> start = stackalloc byte[1024];
        paper.Position = 0;
        start = start[..paper.ReadAtLeast(start, start.Length, throwOnEndOfStream: false)];
        var isZip = start is [(byte)'P', (byte)'K', 3, 4, ..];
        if (isZip)
        {
            return ReadPackage(paper, visibleOnly);
        }

        var isPdf = start.IndexOf("%PDF-"u8) >= 0;
        if (isPdf)
        {
            if (visibleOnly)
            {
                return PdfTextExtractor.ReadVisible(paper);
            }

            return Assess(PdfTextExtractor.Read(paper), hasPages: true);
        }

        if (!mayBePlain)
        {
            return UnreadReason.Damaged;
        }

        if (PlainTextDecoder.Read(paper) is not { } text)
        {
            return UnreadReason.UnsupportedFormat;
        }

        if (visibleOnly)
        {
            return BodyTextExtractor.Of(text, []);
        }

        return Assess(new PaperText(text, []), hasPages: false);
    }

    private static PaperReading ReadPackage(Stream paper, bool visibleOnly)
    {
        try
        {
            using var package = new ZipArchive(paper, ZipArchiveMode.Read, leaveOpen: true);
            var parts = new WorkbookParts(package);
            if (parts.Has("word/document.xml"))
            {
                return visibleOnly ? WordTextExtractor.ReadVisible(parts) : Assess(ReadWord(paper), hasPages: false);
            }

            if (!parts.Has(OfdTextExtractor.Root))
            {
                return UnreadReason.UnsupportedFormat;
            }

            if (package.Entries.Count > MaximumParts
                || package.Entries.Where(entry => ExtensionOf(entry.FullName) == ".xml")
                    .Sum(entry => (decimal)entry.Length) > MaximumXmlBytes)
            {
                return UnreadReason.TooLarge;
            }

            if (visibleOnly)
            {
                return OfdTextExtractor.ReadVisible(parts);
            }

            return Assess(OfdTextExtractor.Read(parts), hasPages: true);
        }
        catch (Exception e) when (e is InvalidDataException or XmlException or BillLimitException or NotSupportedException or EndOfStreamException)
        {
            return e is BillLimitException ? UnreadReason.TooLarge : UnreadReason.Damaged;
        }
    }

    /// <summary>Normalises extracted text, and reports the reason if the text is missing or incomplete.</summary>
    /// <param name="hasPages">Whether the text has one line per page.</param>
    private static PaperReading Assess(PaperText? read, bool hasPages)
    {
        if (read is null || string.IsNullOrWhiteSpace(read.Text) || !PlainTextDecoder.IsLegible(read.Text))
        {
            return read is null ? UnreadReason.Damaged : UnreadReason.NoText;
        }

        var pages = hasPages ? read.Text.Split('\n')[..^1] : [];
        return new PaperReading(
            read with { Text = CjkRadicalNormalizer.Normalise(SearchedText.Cut(read.Text, 0, MaximumText)) },
            read.Text.Length >= MaximumText || pages.Length >= MaximumPages ? UnreadReason.TooLarge
                : pages.Count(string.IsNullOrWhiteSpace) * 2 > pages.Length ? UnreadReason.MostlyImages
                : null);
    }

    private static PaperText? ReadWord(Stream paper)
    {
        try
        {
            using var package = new ZipArchive(paper, ZipArchiveMode.Read, leaveOpen: true);
            var parts = new WorkbookParts(package);
            var text = new StringBuilder();
            using var document = parts.Open("word/document.xml");
            while (document.Read() && text.Length < MaximumText)
            {
                if (document.NodeType is XmlNodeType.Text or XmlNodeType.SignificantWhitespace)
                {
                    text.Append(document.Value);
                }
                else if (document is { NodeType: XmlNodeType.EndElement, LocalName: "p" })
                {
                    text.Append('\n');
                }
            }

            return new PaperText(text.ToString(), WorkbookProperties.Read(parts).Facts());
        }
        catch (Exception e) when (e is InvalidDataException or XmlException or BillLimitException or NotSupportedException)
        {
            return null;
        }
    }
}
