using System.Text.RegularExpressions;

namespace Trading.Evaluation.Papers;

/// <summary>A bookmark, or a short line that may be a heading.</summary>
internal sealed partial record DocumentHeading(PaperPage Page, string Line, FoundBy By)
{
    /// <summary>The level of a line without a number, which may also be a table cell.</summary>
    public const int Unnumbered = 3;

    /// <summary>The line without its chapter number and page number.</summary>
    public string Title => field ??= Line[Number().Match(Line).Length..].TrimEnd([.. "0123456789 .…·．-"]);

    /// <summary>0 for a chapter, and more for its parts.</summary>
    public int Level => Number().Match(Line) switch
    {
        var number when number.Groups["chapter"].Success => 0,
        var number when number.Groups["section"].Success => 1,
        var number when number.Success || By == FoundBy.Bookmark => 2,
        _ => Unnumbered,
    };

    /// <summary>Lists a document's bookmarks and headings, without the entries of its table of contents.</summary>
    public static IEnumerable<DocumentHeading> Of(PagedPaper paper)
    {
        // A section of a Word file can hold both the contents and the first chapters.
        var pages = paper.Pages.Where(page => !page.IsContents || !paper.HasPages).ToList();
        var lines = pages.SelectMany(page => page.Headings, (page, line) => new DocumentHeading(page, line, FoundBy.Heading)).ToList();
        RemoveContents(lines);
        var titles = lines.Where(one => !one.EndsWithNumber).Select(one => one.Title).ToHashSet();
        return pages.SelectMany(page => page.Bookmarks, (page, line) => new DocumentHeading(page, line, FoundBy.Bookmark))
            .Concat(lines.Where(one => !(one.EndsWithNumber && titles.Contains(one.Title))));
    }

    private bool EndsWithNumber => Line is [.., >= '0' and <= '9'];

    /// <summary>Removes the lines from 目录 to where its first entry recurs, if most of them recur.</summary>
    private static void RemoveContents(List<DocumentHeading> lines)
    {
        var start = lines.FindIndex(one => one.Line == "目录") + 1;
        if (start == 0 || start == lines.Count)
        {
            return;
        }

        var count = lines.FindIndex(start + 1, one => one.Title == lines[start].Title) - start;
        var later = lines.Skip(start + count).Select(one => one.Title).ToHashSet();
        if (count > 1 && lines.Skip(start).Take(count).Count(one => later.Contains(one.Title)) * 2 > count)
        {
            lines.RemoveRange(start, count);
        }
    }

    [GeneratedRegex(
        @"^(?:(?<chapter>第.{1,3}?(?:章|篇|部分))|(?<section>第.{1,3}?节|[一二三四五六七八九十]{1,3}[、．.])|[（(].{1,2}[）)]|\d{1,2}(?:\.\d{1,2})+|(?<section>\d{1,2}(?!\d)))[、．. ]?")]
    private static partial Regex Number();
}
