using System.Text;
using System.Text.RegularExpressions;
using System.Xml.Linq;

namespace Trading.Documents.Word;

/// <summary>
/// Replaces the fields in a part of a Word file with their stored results, which Word shows until someone updates them.
/// LibreOffice would calculate formulas, dates and references again, and not as Word does.
/// </summary>
internal static partial class WordFieldFreezer
{
    /// <returns>The text elements that hold the results of the remaining fields, such as page numbers.</returns>
    public static HashSet<XElement> Freeze(XElement root)
    {
        var w = root.Name.Namespace;
        HashSet<XElement> liveResults = [];
        foreach (var field in root.Descendants(w + "fldSimple").ToList())
        {
            if (LiveCode().IsMatch((string?)field.Attribute(w + "instr") ?? ""))
            {
                liveResults.UnionWith(field.Descendants(w + "t"));
                continue;
            }

            var result = field.Elements().Where(child => child.Name != w + "fldData").ToList();
            field.RemoveNodes();
            field.ReplaceWith(result);
        }

        // A text box or note is a story of its own, whose fields neither begin nor end outside it.
        var stories = root.Descendants()
            .Where(element => element.Name == w + "fldSimple" || IsRunContent(element))
            .GroupBy(element => element.Ancestors().FirstOrDefault(IsStory) ?? root).ToList();
        foreach (var story in stories)
        {
            FreezeComplexFields(story, w, liveResults);
        }

        return liveResults;
    }

    private static bool IsRunContent(XElement element) =>
        element.Parent?.Name.LocalName == "r" && element.Name.LocalName != "rPr";

    private static bool IsStory(XElement element) => element.Name.LocalName is "txbxContent" or "footnote" or "endnote";

    /// <summary>A complex field is a begin mark, its code, a separator, its result and an end mark.</summary>
    private static void FreezeComplexFields(IEnumerable<XElement> story, XNamespace w, HashSet<XElement> liveResults)
    {
        var open = new Stack<OpenField>();
        foreach (var element in story)
        {
            var mark = element.Name == w + "fldChar" ? (string?)element.Attribute(w + "fldCharType") : null;
            if (mark == "begin")
            {
                open.Push(new OpenField());
            }

            if (!open.TryPeek(out var field))
            {
                continue;
            }

            if (mark is null)
            {
                AddContent(open, element, liveResults);
                continue;
            }

            field.Markup.Add(element);
            field.IsInResult |= mark == "separate";
            if (mark == "end")
            {
                Close(open.Pop(), open);
            }
        }

        // A field that never ends loses its marks and code, but none of the text that follows.
        open.SelectMany(field => field.Markup).Where(one => one.Name == w + "fldChar" || IsCode(one)).Remove();
    }

    private static void AddContent(Stack<OpenField> open, XElement element, HashSet<XElement> liveResults)
    {
        var innermost = open.Peek();
        if (!innermost.IsInResult && IsCode(element))
        {
            innermost.Code.Append(element.Value);
        }

        if (innermost.IsInResult && innermost.IsLive)
        {
            liveResults.Add(element);
        }

        // The result of a field inside another field's code is part of that code, and is never shown.
        open.FirstOrDefault(field => !field.IsInResult)?.Markup.Add(element);
    }

    private static void Close(OpenField field, Stack<OpenField> outer)
    {
        if (field.IsLive)
        {
            outer.FirstOrDefault(one => !one.IsInResult)?.Markup.AddRange(field.Markup);
        }
        else
        {
            field.Markup.Remove();
        }
    }

    private static bool IsCode(XElement element) => element.Name.LocalName is "instrText" or "delInstrText";

    /// <summary>Matches page numbers, and the fields that Word draws from their code without storing a result.</summary>
    [GeneratedRegex(
        @"^\s*(PAGE|NUMPAGES|SECTIONPAGES|EQ|SYMBOL|FORMCHECKBOX|FORMDROPDOWN|(MACRO|GOTO)BUTTON|LISTNUM"
        + @"|AUTONUM(LGL|OUT)?)\b",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex LiveCode();

    private sealed class OpenField
    {
        public StringBuilder Code { get; } = new();

        /// <summary>The field's marks and everything in its code.</summary>
        public List<XElement> Markup { get; } = [];

        public bool IsInResult { get; set; }

        public bool IsLive => LiveCode().IsMatch(Code.ToString());
    }
}
