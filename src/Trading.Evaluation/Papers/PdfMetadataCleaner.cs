using UglyToad.PdfPig;
using UglyToad.PdfPig.Core;
using UglyToad.PdfPig.Tokens;
using UglyToad.PdfPig.Writer;

namespace Trading.Evaluation.Papers;

/// <summary>Copies a PDF's pages to a new file without properties, XMP, application data, signatures, comments, attachments and photo metadata.</summary>
internal static class PdfMetadataCleaner
{
    private const int MaximumPages = 5_000;

    private static readonly ParsingOptions Options = new() { SkipMissingFonts = true, UseLenientParsing = true, MaxStackDepth = 256 };

    public static bool Clean(Stream source, Stream copy, IReadOnlyCollection<int> covered)
    {
        try
        {
            using var document = PdfDocument.Open(source, Options);
            if (document.NumberOfPages is 0 or > MaximumPages)
            {
                return false;
            }

            using var pages = new PdfDocumentBuilder(copy, false, PdfWriterType.ObjectInMemoryDedup, 1.7, new Writer()) { IncludeDocumentInformation = false };
            for (var page = 1; page <= document.NumberOfPages; page++)
            {
                if (covered.Contains(page))
                {
                    // Insert a placeholder, so that the other pages keep their numbers.
                    var (width, height) = document.GetPage(page) is var shown ? (shown.Width, shown.Height) : default;
                    pages.AddPage(width, height).DrawRectangle(new PdfPoint(width / 4, height / 4), width / 2, height / 2);
                    continue;
                }

                pages.AddPage(document, page, new PdfDocumentBuilder.AddPageOptions { KeepAnnotations = false });
            }

            pages.Build();
            return true;
        }
        catch (Exception e) when (e is not OutOfMemoryException)
        {
            // Treat any exception as a failure to clean the file, because PdfPig does not document what it throws for
            // damaged files.
            return false;
        }
    }

    /// <summary>Omits the metadata entries of the objects that it writes.</summary>
    private sealed class Writer : ITokenWriter
    {
        private static readonly NameToken[] MetadataKeys =
            [.. new[] { "Metadata", "PieceInfo", "LastModified", "Author", "Creator", "Producer" }.Select(NameToken.Create)];

        private readonly TokenWriter _inner = new();

        public bool WritingPageContents
        {
            get => _inner.WritingPageContents;
            set => _inner.WritingPageContents = value;
        }

        public void WriteToken(IToken token, Stream outputStream) => _inner.WriteToken(Clean(token), outputStream);

        public void WriteObject(long objectNumber, int generation, byte[] data, Stream outputStream) =>
            _inner.WriteObject(objectNumber, generation, data, outputStream);

        public void WriteCrossReferenceTable(
            IReadOnlyDictionary<IndirectReference, long> objectOffsets, IndirectReference catalogToken, Stream outputStream,
            IndirectReference? documentInformationReference, long? prevXrefOffset) =>
            _inner.WriteCrossReferenceTable(objectOffsets, catalogToken, outputStream, documentInformationReference, prevXrefOffset);

        private static IToken Clean(IToken token) => token switch
        {
            DictionaryToken one => Clean(one),
            ArrayToken one => new ArrayToken([.. one.Data.Select(Clean)]),
            StreamToken one => Clean(one),
            _ => token,
        };

        private static DictionaryToken Clean(DictionaryToken one) => new(one.Data
            .Select(entry => (Name: NameToken.Create(entry.Key), entry.Value)).Where(entry => !MetadataKeys.Contains(entry.Name))
            .ToDictionary(entry => entry.Name, entry => Clean(entry.Value)));

        private static StreamToken Clean(StreamToken one)
        {
            var dictionary = Clean(one.StreamDictionary);
            var bytes = dictionary.TryGet(NameToken.Type, out NameToken type) && type.Data == "Metadata" ? []
                : IsJpeg(dictionary) && PictureMetadataCleaner.Clean(one.Data.Span) is { Length: > 0 } cleaned ? cleaned
                : null;
            return bytes is null
                ? new StreamToken(dictionary, one.Data)
                : new StreamToken(dictionary.With(NameToken.Length, new NumericToken(bytes.Length)), bytes);
        }

        /// <summary>Whether a stream is a JPEG file with no other filter applied.</summary>
        private static bool IsJpeg(DictionaryToken dictionary) =>
            dictionary.TryGet(NameToken.Filter, out var filter)
            && (filter is ArrayToken { Length: 1 } only ? only[0] : filter) is NameToken { Data: "DCTDecode" or "DCT" };
    }
}
