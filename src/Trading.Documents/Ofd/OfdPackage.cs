using System.IO.Compression;
using System.Text;
using System.Xml;
using System.Xml.Linq;
using Trading.Documents.Packages;

namespace Trading.Documents.Ofd;

/// <summary>Reads the parts of an OFD file on demand, with a limit on the bytes unpacked for one request.</summary>
public sealed class OfdPackage : IDisposable
{
    /// <summary>
    /// The maximum number of bytes to decompress for one page. XML counts fourfold, because its parsed tree takes more
    /// memory.
    /// </summary>
    public const long MaximumBytes = 96L << 20;

    private const int MaximumDepth = 64;

    private readonly ZipArchive _zip;
    private readonly ILookup<string, ZipArchiveEntry> _entries;
    private readonly Dictionary<string, XElement> _parsed = [];
    private readonly OfdPackage _outermost;
    private long _unpackedBytes;

    /// <summary>Opens an OFD file.</summary>
    /// <param name="parent">
    /// The OFD package that embeds this file, if any. The two share one limit on decompressed bytes.
    /// </param>
    public OfdPackage(Stream file, OfdPackage? parent = null)
    {
        ZipDirectory.Check(file);
        (_zip, _outermost) = (new ZipArchive(file, ZipArchiveMode.Read, leaveOpen: true, Encoding.Latin1), parent ?? this);
        _entries = PackageNames.Read([.. _zip.Entries.Select(entry => entry.FullName)]).Zip(_zip.Entries)
            .Where(one => one.First is not [.., '/' or '\\'] && Normalize(one.First).Length > 0)
            .ToLookup(one => Normalize(one.First), one => one.Second, StringComparer.OrdinalIgnoreCase);
    }

    internal IEnumerable<string> Paths => _entries.Select(entries => entries.Key);

    /// <summary>Whether two parts have the same path, so that readers may disagree on the content.</summary>
    internal bool IsAmbiguous => _entries.Any(entries => entries.Count() > 1);

    public bool IsEmbedded => _outermost != this;

    /// <summary>The pages of all documents in the file.</summary>
    public IEnumerable<(XElement Body, XElement Document, XElement Page)> Pages =>
        from body in Parse("OFD.xml").All("DocBody")
        let document = Follow(body.Child("DocRoot")) ?? throw new InvalidDataException("The OFD document is missing.")
        from page in document.Child("Pages").All("Page")
        select (body, document, page);

    /// <summary>Returns the XML part that an element refers to, or null if it is missing.</summary>
    public XElement? Follow(XElement? reference) => Parse(Locate(reference));

    /// <summary>Returns the file that an element refers to, or null if it is missing.</summary>
    public byte[]? Bytes(XElement? reference) => Read(Locate(reference), weight: 1);

    public void Spend(long bytes)
    {
        if (bytes is < 0 or > MaximumBytes || (_outermost._unpackedBytes += bytes) > MaximumBytes)
        {
            throw new InvalidDataException("The OFD page is too large.");
        }
    }

    public void Dispose() => _zip.Dispose();

    internal ZipArchiveEntry? Entry(string path) => _entries[path].FirstOrDefault();

    /// <summary>Returns the path of the part that an element refers to, or an empty string if it is missing.</summary>
    internal string Locate(XElement? reference)
    {
        var root = reference?.AncestorsAndSelf().Last();
        var folder = $"{root?.Annotation<string>()}/..";
        var location = reference.Get("BaseLoc") ?? reference.Get("FileRef") ?? reference?.Value.Trim();
        string[] bases = location is ['/', ..] ? [""] : [$"{folder}/{root.Get("BaseLoc")}", folder, $"{root.Get("BaseLoc")}", ""];
        return bases.Select(start => Normalize($"{start}/{location}")).FirstOrDefault(_entries.Contains) ?? "";
    }

    private XElement? Parse(string path)
    {
        if (_parsed.TryGetValue(path, out var root) || Read(path, weight: 4) is not { } bytes)
        {
            return root;
        }

        using var check = XmlReader.Create(new MemoryStream(bytes));
        while (check.Read())
        {
            if (check.Depth > MaximumDepth)
            {
                throw new InvalidDataException("The OFD part is nested too deeply.");
            }
        }

        using var reader = XmlReader.Create(new MemoryStream(bytes));
        root = XElement.Load(reader);
        root.AddAnnotation(path);
        return _parsed[path] = root;
    }

    private byte[]? Read(string path, int weight)
    {
        if (Entry(path) is not { } entry)
        {
            return null;
        }

        Spend(checked(entry.Length * weight));
        var bytes = new byte[entry.Length];
        using var content = new ZipEntryStream(entry);
        content.ReadExactly(bytes);
        return bytes;
    }

    private static string Normalize(string path)
    {
        var names = new Stack<string>();
        foreach (var name in path.Split('/', '\\').Where(name => name is not ("" or ".")))
        {
            if (name == "..")
            {
                names.TryPop(out _);
            }
            else
            {
                names.Push(name);
            }
        }

        return string.Join('/', names.Reverse());
    }
}
