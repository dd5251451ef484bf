using System.Text.RegularExpressions;
using Microsoft.AspNetCore.Mvc.Abstractions;
using Microsoft.AspNetCore.Mvc.Routing;

namespace Trading.Web.Tests.Manual;

/// <summary>
/// Checks the manual's clause-by-clause compliance tables (conformity.md and conformity-mlps.md) against the code.
/// <see cref="LinksTests"/> checks their links to other pages.
/// </summary>
[Trait(TestTier.Name, TestTier.Quick)]
public sealed partial class ConformityTableTests
{
    private const string Covered = "已覆盖";

    private static readonly string[] Statuses = [Covered, "运营方负责", "缺失"];

    private static readonly HashSet<string> TestMethods = [.. Directory.EnumerateFiles(
        Path.Combine(GeneratedManualPage.Root, "tests"), "*.cs", SearchOption.AllDirectories).SelectMany(TestMethodsIn)];

    public static TheoryData<string> Pages { get; } = ["conformity.md", "conformity-mlps.md"];

    [Theory]
    [InlineData("conformity.md", 197)]
    [InlineData("conformity-mlps.md", 47)]
    public void Each_clause_is_listed_once_with_a_status_and_the_stated_counts_match(string page, int clauses)
    {
        var rows = RowsOf(page);
        var counts = Statuses.Select(status => $"{status} {rows.Count(row => row.Status == status)} 项");

        Assert.Equal(clauses, rows.Length);
        Assert.Distinct(rows.Select(row => row.Clause));
        Assert.All(rows, row => Assert.Contains(row.Status, Statuses));
        Assert.Equal($"共 {clauses} 项：{string.Join('，', counts)}", Assert.Single(Totals().Matches(Read(page))).Value);
    }

    [Theory]
    [MemberData(nameof(Pages))]
    public void Every_requirement_has_a_note_and_each_one_marked_as_covered_names_a_test_and_a_route_or_setting(string page)
    {
        var rows = RowsOf(page);

        Assert.All(rows, row => Assert.NotEmpty(row.Note));
        Assert.All(rows.Where(row => row.Status == Covered), row =>
        {
            Assert.Contains(CodeIn(row.Note), code => IsRoute(code) || IsSetting(code));
            Assert.Contains(CodeIn(row.Tests), TestMethods.Contains);
        });
    }

    [Theory]
    [MemberData(nameof(Pages))]
    public void Everything_in_backticks_is_an_existing_route_setting_or_test(string page)
    {
        var unknown = CodeIn(Read(page)).Where(code => !IsRoute(code) && !IsSetting(code) && !TestMethods.Contains(code)).ToArray();

        Assert.True(unknown.Length == 0, string.Join('\n', unknown));
    }

    private static string Read(string page) => File.ReadAllText(Path.Combine(GeneratedManualPage.Root, "docs", "zh", "operations", page));

    private static Row[] RowsOf(string page) =>
    [
        .. Read(page).Split('\n').Where(line => ClauseRow().IsMatch(line)).Select(line =>
            line.Split('|', StringSplitOptions.TrimEntries) is ["", var clause, _, var status, var note, var tests, ""]
                ? new Row(clause, status, note, tests)
                : throw new InvalidDataException($"A row must have five cells: {line}")),
    ];

    private static IEnumerable<string> CodeIn(string text) => CodeSpans().Matches(text).Select(span => span.Groups[1].Value);

    private static bool IsSetting(string code) => SettingCatalog.All.Any(setting => setting.Name == code);

    private static bool IsRoute(string code) => code.StartsWith('/') && (ApiEndpointCatalog.All.Any(endpoint => endpoint.Path == code) || IsPage(code));

    private static bool IsPage(string route)
    {
        var page = new ActionDescriptor { AttributeRouteInfo = new AttributeRouteInfo { Template = route[1..] } };
        return Record.Exception(() => new PageAccess().NameOf(page)) is null;
    }

    /// <summary>Returns each test as Class.Method. Reads the source, because this project does not reference the other test projects.</summary>
    private static IEnumerable<string> TestMethodsIn(string file)
    {
        var type = "";
        foreach (Match declaration in Declarations().Matches(File.ReadAllText(file)))
        {
            if (declaration.Groups["type"].Success)
            {
                type = declaration.Groups["type"].Value;
            }
            else
            {
                yield return $"{type}.{declaration.Groups["test"].Value}";
            }
        }
    }

    [GeneratedRegex(@"^public (?:\w+ )*class (?<type>\w+)|^ +\[\w*(?:Fact|Theory)\b[\s\S]*?public (?:async )?\w+ (?<test>\w+)\(", RegexOptions.Multiline)]
    private static partial Regex Declarations();

    [GeneratedRegex(@"^\| *[0-9]")]
    private static partial Regex ClauseRow();

    [GeneratedRegex("`([^`]+)`")]
    private static partial Regex CodeSpans();

    [GeneratedRegex("共 [0-9]+ 项：[^。]+")]
    private static partial Regex Totals();

    private sealed record Row(string Clause, string Status, string Note, string Tests);
}
