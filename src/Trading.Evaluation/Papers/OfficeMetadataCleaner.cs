using System.IO.Compression;
using System.Text.RegularExpressions;
using System.Xml;
using Trading.Evaluation.Bills;

namespace Trading.Evaluation.Papers;

/// <summary>
/// Removes properties, authors of comments and revisions, paths, printer settings and embedded programs from Word, Excel and PowerPoint files. Parts
/// not known to be needed for display are emptied rather than deleted, so that the file still opens.
/// </summary>
internal static partial class OfficeMetadataCleaner
{
    /// <summary>The maximum nesting depth of embedded files.</summary>
    private const int MaximumDepth = 3;

    private static readonly XmlReaderSettings ReaderSettings = new()
    {
        DtdProcessing = DtdProcessing.Prohibit, XmlResolver = null, MaxCharactersInDocument = BillLimits.UnpackedBytes,
        IgnoreComments = true, IgnoreProcessingInstructions = true,
    };

    public static bool Clean(Stream source, Stream copy) => Clean(source, copy, MaximumDepth);

    private static bool Clean(Stream source, Stream copy, int depth)
    {
        try
        {
            using var package = new ZipArchive(source, ZipArchiveMode.Read, leaveOpen: true);
            if (depth == 0 || package.GetEntry("[Content_Types].xml") is null || package.Entries.Count > BillLimits.Parts * 10
                || package.Entries.Sum(entry => entry.Length) > PaperCleaner.MaximumBytes)
            {
                return false;
            }

            using var cleaned = new ZipArchive(copy, ZipArchiveMode.Create, leaveOpen: true);
            var labels = new OfficeHiddenLabelCleaner();
            foreach (var part in package.Entries.Where(entry => entry.Name.Length > 0))
            {
                using var from = new ZipEntryStream(part);
                using var to = cleaned.CreateEntry(part.FullName, CompressionLevel.Fastest).Open();
                Clean(part, from, to, labels, depth);
            }

            return true;
        }
        catch (Exception e) when (e is InvalidDataException or XmlException or NotSupportedException or ArgumentException)
        {
            return false;
        }
    }

    private static void Clean(ZipArchiveEntry part, Stream from, Stream to, OfficeHiddenLabelCleaner labels, int depth)
    {
        switch (Path.GetExtension(part.Name).ToLowerInvariant())
        {
            case ".xml" or ".rels" or ".psmdcp":
                using (var reader = XmlReader.Create(from, ReaderSettings))
                using (var writer = XmlWriter.Create(to))
                {
                    Copy(reader, writer, labels, isRootOnly: Properties().IsMatch(part.FullName));
                }

                break;
            case ".png" or ".jpg" or ".jpeg" when part.Length <= BillLimits.UnpackedBytes:
                to.Write(PictureMetadataCleaner.Clean(Read(from)));
                break;
            case ".docx" or ".xlsx" or ".pptx" when part.Length <= BillLimits.UnpackedBytes:
                using (var inner = new MemoryStream())
                {
                    if (Clean(new MemoryStream(Read(from)), inner, depth - 1))
                    {
                        to.Write(inner.GetBuffer().AsSpan(0, (int)inner.Length));
                    }
                }

                break;
            case ".emf" or ".wmf" or ".gif" or ".bmp" or ".tif" or ".tiff" or ".wdp" or ".vml" or ".odttf" or ".ttf" or ".fntdata":
                from.CopyTo(to);
                break;
        }
    }

    private static void Copy(XmlReader from, XmlWriter to, OfficeHiddenLabelCleaner labels, bool isRootOnly)
    {
        var parents = new Stack<string>();
        while (from.Read())
        {
            switch (from.NodeType)
            {
                case XmlNodeType.Element:
                    var (name, isEmpty) = (from.LocalName, from.IsEmptyElement);
                    to.WriteStartElement(from.Prefix, name, from.NamespaceURI);
                    CopyAttributes(from, to, labels, name);
                    if (isEmpty || isRootOnly)
                    {
                        to.WriteEndElement();
                    }

                    if (isRootOnly)
                    {
                        return;
                    }

                    if (!isEmpty)
                    {
                        parents.Push(name);
                    }

                    break;
                case XmlNodeType.EndElement:
                    parents.Pop();
                    to.WriteFullEndElement();
                    break;
                // Omit the names of a workbook's comment authors.
                case XmlNodeType.Text or XmlNodeType.CDATA when parents.Peek() != "author":
                    to.WriteString(from.Value);
                    break;
                case XmlNodeType.SignificantWhitespace or XmlNodeType.Whitespace when parents.Count > 0:
                    to.WriteWhitespace(from.Value);
                    break;
            }
        }
    }

    private static void CopyAttributes(XmlReader from, XmlWriter to, OfficeHiddenLabelCleaner labels, string element)
    {
        var isExternal = from.GetAttribute("TargetMode") == "External";
        while (from.MoveToNextAttribute())
        {
            to.WriteAttributeString(from.Prefix, from.LocalName, from.NamespaceURI, CleanedValue());
        }

        from.MoveToElement();

        string CleanedValue()
        {
            if (IsIdentifying(element, from.LocalName))
            {
                return "Author";
            }

            if (isExternal && from.LocalName == "Target")
            {
                return "about:blank";
            }

            return from.Prefix == "xmlns" ? from.Value : labels.Clean(element, from.LocalName, from.Value);
        }
    }

    /// <summary>Whether an attribute identifies a person, an account or a folder.</summary>
    private static bool IsIdentifying(string element, string attribute) => (element, attribute) switch
    {
        (_, "author" or "initials" or "userId" or "providerId" or "userName") => true,
        ("person", "displayName") or ("absPath", "url") or ("cmAuthor" or "author" or "userInfo", "name") => true,
        _ => false,
    };

    private static byte[] Read(Stream part)
    {
        using var bytes = new MemoryStream();
        part.CopyTo(bytes);
        return bytes.ToArray();
    }

    /// <summary>Matches the parts with the title, author, company, custom properties and application data.</summary>
    [GeneratedRegex("^(docProps/.*|docMetadata/.*|customXml/item[0-9]*)\\.xml$|\\.psmdcp$", RegexOptions.IgnoreCase)]
    private static partial Regex Properties();
}
