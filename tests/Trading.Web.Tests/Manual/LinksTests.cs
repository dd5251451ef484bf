using System.Text.RegularExpressions;

namespace Trading.Web.Tests.Manual;

/// <summary>Checks the links between Markdown pages, and the pages that the code cites.</summary>
[Trait(TestTier.Name, TestTier.Quick)]
public sealed partial class LinksTests
{
    private static readonly string[] Files =
    [
        .. Directory.EnumerateFiles(GeneratedManualPage.Root),
        .. new[] { ".ci", "docs", "deploy", "src", "tests" }.SelectMany(folder => FilesIn(PathOf(folder))),
    ];

    private static readonly string[] Pages = [.. Files.Where(file => Path.GetExtension(file) == ".md")];

    [Fact]
    public void Every_link_leads_to_a_file_and_its_heading()
    {
        var headings = Pages.ToDictionary(page => page, HeadingsOf);
        var broken = Pages.SelectMany(page => Links().Matches(WithoutCode(page)).Select(link => (Page: page, Link: link.Groups[1].Value)))
            .Where(one => !one.Link.Contains("://", StringComparison.Ordinal) && !TargetExists(one.Page, one.Link, headings))
            .Select(one => $"{Path.GetRelativePath(GeneratedManualPage.Root, one.Page)}: {one.Link}").ToArray();

        Assert.True(headings.Values.Sum(one => one.Count) > 100, "the headings were not found");
        Assert.True(broken.Length == 0, string.Join('\n', broken));
    }

    [Fact]
    public void Every_test_filter_in_the_manual_and_the_screenshot_script_names_an_existing_test()
    {
        var sources = Files.Where(file => IsIn("tests", file) && file.EndsWith("Tests.cs", StringComparison.Ordinal)).Select(File.ReadAllText).ToArray();
        var inManual = Pages.SelectMany(page => FilterOptions().Matches(File.ReadAllText(page))).ToArray();
        var inScript = ScreenshotRows().Matches(File.ReadAllText(PathOf("docs/images/retake")));

        Assert.NotEmpty(inManual);
        Assert.Equal(Directory.GetFiles(PathOf("docs/images"), "*.png").Length, inScript.Count);
        Assert.All(inManual.Concat(inScript).Select(match => match.Groups[1].Value), filter =>
            Assert.True(sources.Any(source => source.Contains(filter, StringComparison.Ordinal)), $"No test matches {filter}."));
    }

    [Fact]
    public void Each_docs_page_cited_in_the_source_contains_the_cited_words()
    {
        var cited = CitationsInSource();

        Assert.True(cited.Length > 20, "the citations were not found");
        Assert.All(cited, one =>
        {
            var page = IsPointer(one.Page) ? Assert.Single(TargetsOf(one.Page)) : one.Page;
            Assert.Contains(one.Words, File.ReadAllText(page), StringComparison.Ordinal);
        });
    }

    /// <summary>A recorded event and a released rule pack cannot change, so they keep a page's former path.</summary>
    [Fact]
    public void Only_stored_texts_cite_a_former_path() => Assert.Equal(
        ["开启少于三家", "抽取专家", "澄清"],
        CitationsInSource().Where(one => IsPointer(one.Page)).Select(one => one.Words).Order(StringComparer.Ordinal));

    [Theory]
    [InlineData("docs/auctions.md")]
    [InlineData("docs/bills.md")]
    [InlineData("docs/complaints.md")]
    [InlineData("docs/credit.md")]
    [InlineData("docs/frameworks.md")]
    [InlineData("docs/invitations.md")]
    [InlineData("docs/sealing.md")]
    [InlineData("docs/specification.md")]
    [InlineData("docs/talks.md")]
    public void A_path_that_released_refusals_cite_leads_to_one_page(string path) =>
        Assert.Single(TargetsOf(PathOf(path)));

    [Fact]
    public void Every_page_in_a_folder_of_the_manual_is_linked_from_an_index()
    {
        var indexed = Pages.Where(page => IsIn("docs", page) && Path.GetFileName(page) == "README.md")
            .SelectMany(TargetsOf);
        var pages = Pages.Where(page => IsIn("docs", page) && Path.GetDirectoryName(page) != PathOf("docs"));

        Assert.Empty(pages.Except(indexed));
    }

    private static (string Page, string Words)[] CitationsInSource() =>
    [
        .. Files.Where(file => IsIn("src", file) && Path.GetExtension(file) is ".cs" or ".json")
            .SelectMany(file => Citations().Matches(File.ReadAllText(file)))
            .Select(one => (PathOf(one.Groups[1].Value), one.Groups[2].Value.Trim())).Distinct(),
    ];

    /// <summary>A page at the top of docs/ only links to the page that replaced it.</summary>
    private static bool IsPointer(string page) => Path.GetDirectoryName(page) == PathOf("docs");

    private static string PathOf(string relative) => Path.GetFullPath(relative, GeneratedManualPage.Root);

    private static bool IsIn(string folder, string file) =>
        file.StartsWith(PathOf(folder) + Path.DirectorySeparatorChar, StringComparison.Ordinal);

    private static IEnumerable<string> FilesIn(string folder) =>
        Directory.EnumerateDirectories(folder)
            .Where(inner => Path.GetFileName(inner) is not ("node_modules" or "bin" or "obj"))
            .SelectMany(FilesIn).Concat(Directory.EnumerateFiles(folder));

    private static IEnumerable<string> TargetsOf(string page) =>
        Links().Matches(WithoutCode(page)).Select(link => Resolve(page, link.Groups[1].Value).File).Distinct();

    private static (string File, string? Heading) Resolve(string page, string link)
    {
        var (path, heading) = link.Split('#') is [var before, var after] ? (before, after) : (link, null);
        return (path.Length == 0 ? page : Path.GetFullPath(path, Path.GetDirectoryName(page)!), heading);
    }

    private static bool TargetExists(string page, string link, Dictionary<string, HashSet<string>> headings)
    {
        var (file, heading) = Resolve(page, link);
        return heading is null ? Path.Exists(file) : headings.GetValueOrDefault(file)?.Contains(heading) == true;
    }

    /// <summary>The anchors that GitHub gives to headings.</summary>
    private static HashSet<string> HeadingsOf(string page) =>
        [.. WithoutCode(page).Split('\n').Where(line => line.StartsWith('#')).Select(line => NotInAnchors().Replace(line.TrimStart('#').Trim().ToLowerInvariant(), "").Replace(' ', '-'))];

    private static string WithoutCode(string page) => CodeBlocks().Replace(File.ReadAllText(page), "");

    [GeneratedRegex(@"\]\(([^)\s]+)\)")]
    private static partial Regex Links();

    [GeneratedRegex(@"(?<=[""；])(docs/[a-z/-]+\.md)([^"";；{]*)")]
    private static partial Regex Citations();

    [GeneratedRegex(@"^ *```.*?^ *```", RegexOptions.Multiline | RegexOptions.Singleline)]
    private static partial Regex CodeBlocks();

    [GeneratedRegex(@"[^\p{L}\p{N}\p{M}_ -]")]
    private static partial Regex NotInAnchors();

    [GeneratedRegex(@"--filter (\w+)")]
    private static partial Regex FilterOptions();

    [GeneratedRegex(@"^[a-z]\S+ +\S+ +([A-Z]\w+)'?$", RegexOptions.Multiline)]
    private static partial Regex ScreenshotRows();
}
