using System.Runtime.CompilerServices;
using System.Text.RegularExpressions;
using Trading.Grains.Auctions;
using Trading.Grains.Tenders;

namespace Trading.Grains.Tests.Law;

public sealed partial class RuleSwitchTests
{
    [Fact]
    public void Only_the_rule_switches_compare_a_revision_or_an_edition()
    {
        var comparisons =
            from file in Directory.EnumerateFiles(SourceFolder(), "*.cs*", SearchOption.AllDirectories)
            where Path.GetExtension(file) is ".cs" or ".cshtml"
            from line in File.ReadLines(file)
            where !line.TrimStart().StartsWith("//", StringComparison.Ordinal) && BareComparison().IsMatch(line)
            select (File: Path.GetFileName(file), Line: line.Trim());

        var byFile = comparisons.ToLookup(one => one.File == "RuleSwitches.cs");

        Assert.NotEmpty(byFile[true]);
        Assert.Empty(byFile[false]);
    }

    [Fact]
    public void Only_the_scripts_rule_switches_compare_a_revision_or_an_edition()
    {
        var files =
            from file in Directory.EnumerateFiles(SourceFolder(), "*.ts", SearchOption.AllDirectories)
            where !file.Split(Path.DirectorySeparatorChar).Contains("node_modules")
            where BareScriptComparison().IsMatch(File.ReadAllText(file))
            select Path.GetFileName(file);

        Assert.Equal("rule-switches.ts", Assert.Single(files));
    }

    [Theory]
    [InlineData("rules >= 8", true)]
    [InlineData("8 <= law.rules", true)]
    [InlineData("law.number('rules') < firstRevision", true)]
    [InlineData("edition === 2", true)]
    [InlineData("rules !== null", false)]
    [InlineData("hasStandingOffers(rules)", false)]
    public void The_ban_recognizes_each_form_of_comparison_in_a_script(string code, bool isBanned) =>
        Assert.Equal(isBanned, BareScriptComparison().IsMatch(code));

    [Theory]
    [InlineData("tender.Law.Rules >= 8", true)]
    [InlineData("tender.NotedLaw?.Rules < StrictRevision", true)]
    [InlineData("8 <= tender.Law.Rules", true)]
    [InlineData("act.Law is not { Rules: > 0 }", true)]
    [InlineData("lot.Evaluation is { Edition: null or < Other.First }", true)]
    [InlineData("result.Edition is null", true)]
    [InlineData("formed.Edition switch", true)]
    [InlineData("edition != ReaderEdition.First", true)]
    [InlineData("pack.Reader is ReaderEdition.Third or ReaderEdition.Fourth", true)]
    [InlineData("tender.Rules.HidesSeatNumbers", false)]
    [InlineData("Read(workbook, ReaderEdition.Fourth)", false)]
    public void The_ban_recognizes_each_form_of_comparison(string code, bool isBanned) =>
        Assert.Equal(isBanned, BareComparison().IsMatch(code));

    /// <summary>These flags are published terms, so they stay. A new rule gets a switch instead.</summary>
    [Fact]
    public void No_rule_is_switched_by_a_new_flag_in_the_terms()
    {
        Type[] terms = [typeof(TenderDocuments), typeof(LotTerms), typeof(AuctionTerms)];

        var flags = terms.SelectMany(type => type.GetProperties()).Select(property => property.Name)
            .Where(name => name.StartsWith("Requires", StringComparison.Ordinal));

        Assert.Equal(
            [
                "RequiresAlertAnswers", "RequiresCompleteNotices", "RequiresHearing", "RequiresPriceAcceptance",
                "RequiresReviewMatrix", "RequiresWinnerConfirmation",
            ],
            flags.Order(StringComparer.Ordinal));
    }

    private static string SourceFolder([CallerFilePath] string thisFile = "") =>
        Path.GetFullPath("../../../../../src", thisFile);

    // A rule pack's own first revision (pack.Rules, pack.Edition) is data, and selects the pack.
    [GeneratedRegex(
        """
        (?<!pack\.)\b(Rules|[eE]dition)\ (<=?|>=?|[=!]=)\ (\d|[A-Z])
        | \d\ (<=?|>=?|[=!]=)\ [\w.?!]*\b(Rules|[eE]dition)\b(?!\.)
        | \b(Rules|Edition)(:|\ is)\ (not\ )?(null\ or\ )?[<>]
        | \b[eE]dition(\ switch|\ is\ (not\ )?(null|\d)|:\ not\ )
        | (\ (<=?|>=?|[=!]=|is|or|not)|\bcase)\ ReaderEdition\.
        """,
        RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex BareComparison();

    [GeneratedRegex(
        """
        \b(rules|edition)('\))?\ ([<>]=?\ |[=!]==\ \d)
        | \d\ ([<>]=?|[=!]==)\ [\w.?!(']*\b(rules|edition)\b(?!\.)
        """,
        RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex BareScriptComparison();
}
