using System.Globalization;
using System.IO.Compression;
using System.Security.Cryptography;
using System.Text;
using UglyToad.PdfPig;
using UglyToad.PdfPig.Core;
using UglyToad.PdfPig.Tokens;

namespace Trading.Documents.Pdf;

/// <summary>Reads the objects of a PDF file as it was when it had a given length.</summary>
internal sealed class PdfRevision(Stream file, long length, CancellationToken cancellation) : IDisposable
{
    private static readonly string[] PageKeys = ["Contents", "Resources", "MediaBox", "CropBox", "Rotate"];

    /// <summary>Keys that lead back to pages, whose lists of annotations grow with each signature.</summary>
    private static readonly string[] BackLinks = ["P", "Parent", "Annots"];

    private readonly PdfDocument _pdf = PdfDocument.Open(
        new BufferedStream(new FileRange(file, 0, length, cancellation)),
        new ParsingOptions { SkipMissingFonts = true, UseLenientParsing = true, MaxStackDepth = 256 });

    private DictionaryToken Catalog => _pdf.Structure.Catalog.CatalogDictionary;

    public static string? Text(IToken? token) => (token as IDataToken<string>)?.Data;

    /// <summary>Returns the signature dictionaries of the signed fields.</summary>
    public IEnumerable<IToken> Signatures() => Tree(Items(Get(Catalog, "AcroForm", "Fields")))
        .Select(field => Get(field, "V")).OfType<DictionaryToken>().Where(value => Get(value, "ByteRange") is not null);

    /// <summary>Returns an attachment as <see cref="PdfSealer"/> writes it, or null.</summary>
    public byte[]? Attachment(string name)
    {
        var entry = Items(Get(Catalog, "Names", "EmbeddedFiles", "Names")).SkipWhile(item => Text(item) != name).ElementAtOrDefault(1);
        if (Get(entry, "EF", "F") is not StreamToken stream)
        {
            return null;
        }

        using var zlib = new ZLibStream(new MemoryStream(stream.Data.ToArray()), CompressionMode.Decompress);
        using var reader = new BinaryReader(zlib);
        var bytes = reader.ReadBytes(OfficialDocumentLimits.ContentBytes);
        return zlib.ReadByte() < 0 ? bytes : throw new InvalidDataException("The attachment is too large.");
    }

    /// <summary>Returns a digest of everything that the pages show, except for signature fields.</summary>
    public string Appearance()
    {
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        var seen = new HashSet<IndirectReference>();
        var pending = new Stack<IToken?>(Tree([Get(Catalog, "Pages")]).SelectMany(Shown).Append(Get(Catalog, "OCProperties")));
        while (pending.TryPop(out var token))
        {
            (string Label, IEnumerable<IToken?> Children) node = token switch
            {
                IndirectReferenceToken link => ($"R{link.Data}", seen.Add(link.Data) ? [Get(link)] : []),
                ArrayToken array => ($"[{array.Length}", array.Data),
                StreamToken stream => (Convert.ToHexString(SHA256.HashData(stream.Data.Span)), [stream.StreamDictionary]),
                DictionaryToken dictionary when KeysOf(dictionary) is var keys =>
                    ($"<{string.Join('/', keys)}", keys.Select(key => dictionary.Data[key])),
                NumericToken number => (number.Double.ToString("F3", CultureInfo.InvariantCulture), []),
                _ => ($"({Text(token) ?? token?.ToString()}", []),
            };
            hash.AppendData(Encoding.UTF8.GetBytes($"{node.Label.Length}:{node.Label}"));
            node.Children.ToList().ForEach(pending.Push);
        }

        return Convert.ToHexString(hash.GetHashAndReset());
    }

    /// <summary>Follows keys through dictionaries and references. Returns null if one is missing.</summary>
    public IToken? Get(IToken? token, params ReadOnlySpan<string> keys)
    {
        cancellation.ThrowIfCancellationRequested();
        var value = token is IndirectReferenceToken link ? Find(link.Data) : token;
        return keys.IsEmpty ? value : Get((value as DictionaryToken)?.Data.GetValueOrDefault(keys[0]), keys[1..]);
    }

    public IReadOnlyList<IToken> Items(IToken? token) => (Get(token) as ArrayToken)?.Data ?? [];

    public void Dispose() => _pdf.Dispose();

    private IToken? Find(IndirectReference reference)
    {
        try
        {
            return _pdf.Structure.GetObject(reference).Data;
        }
        catch (InvalidOperationException)
        {
            // In PDF, a reference to a missing object means null.
            return null;
        }
    }

    private string[] KeysOf(DictionaryToken dictionary)
    {
        var isPageOrAnnotation = Text(Get(dictionary, "Type")) == "Page" || Get(dictionary, "Rect") is ArrayToken;
        return [.. dictionary.Data.Keys.Except(isPageOrAnnotation ? BackLinks : []).Order(StringComparer.Ordinal)];
    }

    private IEnumerable<IToken?> Shown(IToken page) => PageKeys.Select(key => Get(page, key)).Concat(
        Items(Get(page, "Annots")).Where(one => Text(Get(one, "FT") ?? Get(one, "Parent", "FT")) != "Sig"));

    /// <summary>Walks a tree of fields or pages, which may contain cycles.</summary>
    private IEnumerable<IToken> Tree(IEnumerable<IToken?> roots)
    {
        var (pending, seen) = (new Stack<IToken?>(roots.Reverse()), new HashSet<IndirectReference>());
        while (pending.TryPop(out var token))
        {
            switch (token is IndirectReferenceToken link && !seen.Add(link.Data) ? null : Get(token))
            {
                case ArrayToken children:
                    children.Data.Reverse().ToList().ForEach(pending.Push);
                    break;
                case DictionaryToken node:
                    pending.Push(node.Data.GetValueOrDefault("Kids"));
                    yield return node;
                    break;
            }
        }
    }
}
