using System.Text;
using System.Xml;
using System.Xml.Linq;
using DocumentFormat.OpenXml.Packaging;
using Trading.Documents.Packages;

namespace Trading.Documents.Word;

/// <summary>Prepares an uploaded .docx file for conversion to PDF. Call it only in a parser worker.</summary>
public static class FrozenWordFile
{
    private static readonly XmlWriterSettings WriterSettings = new()
    {
        Encoding = new UTF8Encoding(false), NewLineHandling = NewLineHandling.Entitize,
    };

    /// <summary>Writes a copy in which every field, except page numbers, is replaced with its stored result.</summary>
    /// <returns>The figures that Word shows for the file, or null if it is not a readable .docx file.</returns>
    public static string[]? Write(Stream docx, Stream frozen)
    {
        try
        {
            ZipDirectory.Check(docx);
            using var copy = new MemoryStream((int)docx.Length);
            docx.CopyTo(copy);
            string[] figures;
            using (var package = WordprocessingDocument.Open(copy, isEditable: true, new() { AutoSave = false }))
            {
                figures = Freeze(package.MainDocumentPart ?? throw new InvalidDataException("The file has no body."));
            }

            copy.WriteTo(frozen);
            return figures;
        }
        catch (Exception e) when (DocumentVerifier.IsBadInput(e))
        {
            return null;
        }
    }

    private static string[] Freeze(MainDocumentPart main)
    {
        var (body, figures) = FreezePart(main);
        var shownIds = ShownHeadersAndFooters(body).ToHashSet();
        foreach (var parts in main.Parts.ToList().GroupBy(one => one.OpenXmlPart, one => one.RelationshipId))
        {
            var isNotes = parts.Key is FootnotesPart or EndnotesPart;
            if (isNotes || parts.Key is HeaderPart or FooterPart)
            {
                var found = FreezePart(parts.Key).Figures;
                figures.AddRange(isNotes || shownIds.Overlaps(parts) ? found : []);
            }
        }

        return [.. figures];
    }

    /// <summary>
    /// Edits a part as plain XML, because the SDK leaves the content of unfamiliar shapes untyped and would miss their
    /// fields.
    /// </summary>
    private static (XElement Root, List<string> Figures) FreezePart(OpenXmlPart part)
    {
        XElement root;
        using (var input = part.GetStream(FileMode.Open, FileAccess.Read))
        using (var reader = XmlReader.Create(input))
        {
            root = XElement.Load(reader, LoadOptions.PreserveWhitespace);
        }

        var liveResults = WordFieldFreezer.Freeze(root);
        using (var output = part.GetStream(FileMode.Create, FileAccess.Write))
        using (var writer = XmlWriter.Create(output, WriterSettings))
        {
            root.Save(writer);
        }

        return (root, [.. ParagraphTexts(root, liveResults).SelectMany(FigureComparison.FiguresIn)]);
    }

    /// <summary>Returns the ids of those on each section's first page. Files often hold unused ones.</summary>
    private static IEnumerable<string> ShownHeadersAndFooters(XElement body)
    {
        var w = body.Name.Namespace;
        return
            from section in body.Descendants(w + "sectPr")
            let type = IsOn(section.Element(w + "titlePg")) ? "first" : "default"
            from reference in section.Elements()
            where reference.Name.LocalName is "headerReference" or "footerReference"
            where (string?)reference.Attribute(w + "type") == type
            from id in reference.Attributes()
            where id.Name.LocalName == "id"
            select id.Value;
    }

    private static IEnumerable<string> ParagraphTexts(XElement root, HashSet<XElement> liveResults)
    {
        var w = root.Name.Namespace;
        return
            from run in root.Descendants(w + "r")
            where !IsOn(run.Element(w + "rPr")?.Element(w + "vanish"))
            where !run.Ancestors().Any(outer => outer.Name.LocalName is "del" or "moveFrom" or "Fallback")
            from content in run.Elements()
            where content.Name.LocalName is not ("rPr" or "lastRenderedPageBreak")
            group content.Name == w + "t" && !liveResults.Contains(content) ? content.Value : " "
                by run.Ancestors(w + "p").FirstOrDefault() into paragraph
            select string.Concat(paragraph);
    }

    private static bool IsOn(XElement? setting) =>
        setting is not null
        && (string?)setting.Attribute(setting.Name.Namespace + "val") is not ("0" or "false" or "off");
}
