using System.IO.Compression;
using System.Text;
using System.Xml;

namespace Trading.Evaluation.Bills;

/// <summary>A sheet's name, package part and visibility.</summary>
internal sealed record SheetPart(string Name, string Path, bool IsHidden);

/// <summary>Opens the parts of an .xlsx package and enforces the size limits.</summary>
internal sealed class WorkbookParts
{
    private const string Relationships = "http://schemas.openxmlformats.org/officeDocument/2006/relationships";
    private const string StrictRelationships = "http://purl.oclc.org/ooxml/officeDocument/relationships";

    private const int MaxSheets = 200;
    private const int MaxSharedStrings = 1_000_000;
    private const long MaxSharedCharacters = 32L * 1024 * 1024;
    private const int MaxMergeElementLength = 200;

    // Forbid DTDs and external resources. The length limit is set when a part is opened.
    private static readonly XmlReaderSettings _settings = new()
    {
        DtdProcessing = DtdProcessing.Prohibit,
        XmlResolver = null,
        IgnoreComments = true,
        IgnoreProcessingInstructions = true,
    };

    private readonly ZipArchive _package;
    private readonly bool _isStrict;
    private readonly int _maxSheets;
    private readonly Lazy<string> _workbook;
    private readonly Lazy<Dictionary<string, (string Kind, string Path)>> _targets;

    /// <summary>
    /// Wraps an open .xlsx package. With <c>ReaderEdition.First</c>, parts are found by Excel's default file names.
    /// Later versions of the reader find them through the package's relationships.
    /// </summary>
    public WorkbookParts(ZipArchive package, ReaderEdition edition = ReaderEdition.Second)
    {
        (_package, _isStrict) = (package, !edition.ToleratesVariations);
        _maxSheets = edition.ReadsExportedForms ? BillLimits.Sheets : MaxSheets;
        _workbook = new(() => (_isStrict ? null : Targets("").Values.FirstOrDefault(target => target.Kind == "officeDocument").Path) ?? "xl/workbook.xml");
        _targets = new(() => Targets(_workbook.Value));
    }

    /// <summary>The path of the styles part.</summary>
    public string Styles => PartOf("styles", "xl/styles.xml");

    /// <summary>Whether the workbook uses the 1904 date system of old Macs. Set when the sheets are listed.</summary>
    public bool CountsFrom1904 { get; private set; }

    public XmlReader Open(string path)
    {
        var entry = Find(path) ?? throw new InvalidDataException("A part of the workbook is missing.");
        var limit = _isStrict ? BillLimits.FirstPartBytes : BillLimits.PartBytes;
        if (entry.Length > limit)
        {
            throw BillLimitException.OfBytes(path, limit);
        }

        // Add these literals to the name table, so that the XML reader returns the same string instances. Comparing a
        // name with its literal then needs only a reference check.
        var names = new NameTable();
        foreach (var name in (ReadOnlySpan<string>)["row", "c", "r", "s", "t", "v", "is", "f"])
        {
            names.Add(name);
        }

        var settings = _settings.Clone();
        settings.NameTable = names;
        settings.MaxCharactersInDocument = limit;
        return XmlReader.Create(new ZipEntryStream(entry), settings);
    }

    public XmlReader OpenWorkbook() => Open(_workbook.Value);

    public bool Has(string path) => Find(path) is not null;

    /// <summary>Returns the CRC-32 that the package states for a part; zero if the part is missing.</summary>
    public uint ChecksumOf(string path) => Find(path)?.Crc32 ?? 0;

    /// <summary>The sheets in the order of the workbook.</summary>
    public IReadOnlyList<SheetPart> Sheets()
    {
        var targets = _targets.Value;
        var sheets = new List<SheetPart>();
        using var workbook = Open(_workbook.Value);
        while (workbook.Read())
        {
            if (workbook is { NodeType: XmlNodeType.Element, LocalName: "workbookPr" })
            {
                CountsFrom1904 = workbook.GetAttribute("date1904") is "1" or "true";
            }
            else if (workbook is { NodeType: XmlNodeType.Element, LocalName: "sheet" }
                && (workbook.GetAttribute("id", Relationships) ?? (_isStrict ? null : workbook.GetAttribute("id", StrictRelationships))) is { } id
                && targets.TryGetValue(id, out var target))
            {
                EnsureWithinLimit(sheets.Count < _maxSheets, "sheets");
                sheets.Add(new SheetPart(
                    workbook.GetAttribute("name") ?? target.Path, target.Path, workbook.GetAttribute("state") is "hidden" or "veryHidden"));
            }
        }

        return sheets;
    }

    /// <summary>
    /// Returns the workbook's shared strings in order, or an empty list if it has no shared string table.
    /// </summary>
    /// <param name="disguised">Receives the indexes of the strings of which a part is invisible or struck out.</param>
    public IReadOnlyList<string> SharedStrings(HashSet<int>? disguised = null)
    {
        var part = PartOf("sharedStrings", "xl/sharedStrings.xml");
        if (!Has(part))
        {
            return [];
        }

        var strings = new List<string>();
        var characters = 0L;
        using var reader = Open(part);
        while (reader.Read())
        {
            if (reader is { NodeType: XmlNodeType.Element, LocalName: "si" })
            {
                var text = Text(reader, out var isDisguised);
                _ = isDisguised && disguised?.Add(strings.Count) == true;
                characters += text.Length;
                EnsureWithinLimit(strings.Count < MaxSharedStrings && characters <= MaxSharedCharacters, "shared strings");
                strings.Add(text);
            }
        }

        return strings;
    }

    /// <summary>
    /// Returns a sheet's merged ranges, which follow the rows in the file but are needed before them. It searches the raw bytes for the element name,
    /// which is much faster than parsing the XML.
    /// </summary>
    public List<MergedCells> ReadMergedRanges(string path, int limit = WorksheetRowReader.MaxMerged)
    {
        var found = new List<MergedCells>();
        if (Find(path) is not { Length: <= BillLimits.PartBytes } entry)
        {
            return found;
        }

        using var part = new ZipEntryStream(entry);
        var (buffer, kept) = (new byte[1 << 16], 0);
        for (int read; (read = part.Read(buffer, kept, buffer.Length - kept)) > 0 && found.Count < limit;)
        {
            var text = buffer.AsSpan(0, kept + read);
            for (int at; (at = text.IndexOf("mergeCell "u8)) >= 0 && text.Length - at >= MaxMergeElementLength && found.Count < limit;)
            {
                text = text[(at + 1)..];
                AddMergedRange(text, found);
            }

            // Carry a possibly incomplete element over to the next chunk.
            text = text.IndexOf("mergeCell "u8) is var rest and >= 0 ? text[rest..] : text[^Math.Min(text.Length, "mergeCell ".Length)..];
            text.CopyTo(buffer);
            kept = text.Length;
        }

        for (var text = buffer.AsSpan(0, kept); text.IndexOf("mergeCell "u8) is var at and >= 0 && found.Count < limit;)
        {
            text = text[(at + 1)..];
            AddMergedRange(text, found);
        }

        return found;
    }

    private static void AddMergedRange(ReadOnlySpan<byte> element, List<MergedCells> found)
    {
        var end = element.IndexOf((byte)'>');
        element = end < 0 ? element : element[..end];
        if (element.IndexOf("ref="u8) is var at and >= 0 && element.Length > at + 5 && element[(at + 5)..].IndexOf(element[at + 4]) is var length and > 0
            && WorksheetRowReader.RangeOf(Encoding.ASCII.GetString(element.Slice(at + 5, length))) is { } range)
        {
            found.Add(range);
        }
    }

    private string PartOf(string kind, string defaultPath) =>
        (_isStrict ? null : _targets.Value.Values.FirstOrDefault(target => target.Kind == kind).Path) ?? defaultPath;

    /// <summary>Finds a part by name. Some programs use different letter case, or backslashes.</summary>
    private ZipArchiveEntry? Find(string path) => _package.GetEntry(path) ?? (_isStrict ? null : _package.Entries.FirstOrDefault(
        entry => entry.FullName.Replace('\\', '/').TrimStart('/').Equals(path, StringComparison.OrdinalIgnoreCase)));

    /// <summary>Returns a part's relationships by id, each with its type and target path.</summary>
    public Dictionary<string, (string Kind, string Path)> Targets(string part)
    {
        var targets = new Dictionary<string, (string Kind, string Path)>(StringComparer.Ordinal);
        var folder = _isStrict ? "xl/" : part[..(part.LastIndexOf('/') + 1)];
        var relationships = $"{folder}_rels/{part[(part.LastIndexOf('/') + 1)..]}.rels";
        if (!_isStrict && !Has(relationships))
        {
            return targets;
        }

        using var reader = Open(relationships);
        while (reader.Read())
        {
            if (reader is { NodeType: XmlNodeType.Element, LocalName: "Relationship" }
                && reader.GetAttribute("Id") is { } id && reader.GetAttribute("Target") is { } target)
            {
                EnsureWithinLimit(targets.Count < BillLimits.Parts, "relationships");
                var kind = reader.GetAttribute("Type") ?? "";
                targets[id] = (
                    kind[(kind.LastIndexOf('/') + 1)..],
                    target.StartsWith('/') ? target[1..]
                        : _isStrict ? folder + target : NormalizePath(folder + target));
            }
        }

        return targets;
    }

    /// <summary>Normalises a path: <c>xl/../xl/a.xml</c> becomes <c>xl/a.xml</c>.</summary>
    public static string NormalizePath(string path)
    {
        var parts = new List<string>();
        foreach (var part in path.Replace('\\', '/').Split('/'))
        {
            if (part == "..")
            {
                parts.RemoveRange(Math.Max(0, parts.Count - 1), Math.Min(1, parts.Count));
            }
            else if (part is not ("" or "."))
            {
                parts.Add(part);
            }
        }

        return string.Join('/', parts);
    }

    /// <summary>The text of all <c>t</c> elements below the current element, phonetic hints left out.</summary>
    public static string Text(XmlReader reader) => Text(reader, out _);

    private static string Text(XmlReader reader, out bool isDisguised)
    {
        isDisguised = false;
        var text = new StringBuilder();
        using var inside = reader.ReadSubtree();
        var (depth, hint) = (0, int.MaxValue);
        while (inside.Read())
        {
            depth = inside.Depth;
            isDisguised |= depth > 2 && inside.NodeType == XmlNodeType.Element && Display.DisplayStyles.DisguisesRun(inside);
            hint = depth <= hint ? int.MaxValue : hint;
            if (inside is { NodeType: XmlNodeType.Element, LocalName: "rPh" })
            {
                hint = depth;
            }
            else if (hint == int.MaxValue && inside.NodeType is XmlNodeType.Text or XmlNodeType.CDATA
                or XmlNodeType.SignificantWhitespace)
            {
                text.Append(inside.Value);
                EnsureWithinLimit(text.Length <= short.MaxValue, "text of a cell");
            }
        }

        return text.ToString();
    }

    private static void EnsureWithinLimit(bool within, string limit)
    {
        if (!within)
        {
            throw new BillLimitException(limit);
        }
    }
}
