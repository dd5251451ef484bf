using System.Runtime.CompilerServices;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Text;

namespace Trading.Grains.Tests;

/// <summary>Keeps long chains of <c>?:</c> and very long lines out of the C# files of all projects in src.</summary>
public sealed class ReadabilityTests
{
    private const int MaxConditionals = 2;
    private const int MaxColumns = 160;

    private static readonly CSharpParseOptions WithoutXmlComments = new(documentationMode: DocumentationMode.None);

    [Fact]
    public void The_source_has_no_chain_of_three_conditionals_and_no_line_over_160_columns()
    {
        var files = Directory.GetFiles(SourceFolder(), "*.cs", SearchOption.AllDirectories);

        var faults =
            from file in files
            from fault in FaultsIn(File.ReadAllText(file))
            select $"{Path.GetRelativePath(SourceFolder(), file)}:{fault}";

        Assert.Contains(files, file => Path.GetFileName(file) == "TenderPreconditions.cs");
        var report = string.Join('\n', faults);
        Assert.True(report.Length == 0, report);
    }

    [Theory]
    [InlineData("a ? 1 : b ? 2 : 3", false)]
    [InlineData("a?.b ?? c?.d ?? (e ? 1 : 2)", false)]
    [InlineData("a ? 1 : b ? 2 : c ? 3 : 4", true)]
    [InlineData("a ? (b ? 1 : 2) : (c ? 3 : 4)", true)]
    public void Conditionals_count_in_both_branches_and_through_parentheses(string expression, bool isFault) =>
        Assert.Equal(isFault, FaultsIn($"var x = {expression};").Any());

    [Theory]
    [InlineData("    _", 155, false)]
    [InlineData("    _", 156, true)]
    [InlineData("    $\"_{x}\",", 200, false)]
    [InlineData("    Is(\"_\")", 200, true)]
    [InlineData("    // _", 200, true)]
    public void A_line_may_exceed_the_limit_only_as_one_literal(string line, int padding, bool isFault) => Assert.Equal(
        isFault, FaultsIn($"F(\n{line.Replace("_", new string('x', padding + 1))}\nb);").Any());

    private static IEnumerable<string> FaultsIn(string code)
    {
        var text = SourceText.From(code);
        var root = CSharpSyntaxTree.ParseText(text, WithoutXmlComments).GetRoot();
        var chains = root.DescendantNodes().OfType<ConditionalExpressionSyntax>()
            .Where(conditional => CountConditionals(conditional) > MaxConditionals)
            .Select(chain => $"{text.Lines.IndexOf(chain.SpanStart) + 1}: use guard clauses or a switch expression");
        var lines = text.Lines.Where(line => line.Span.Length > MaxColumns && !IsOneLiteral(root, line))
            .Select(line => $"{line.LineNumber + 1}: break this line");
        return chains.Concat(lines);
    }

    private static int CountConditionals(ExpressionSyntax expression) => expression switch
    {
        ParenthesizedExpressionSyntax inner => CountConditionals(inner.Expression),
        ConditionalExpressionSyntax one => 1 + CountConditionals(one.WhenTrue) + CountConditionals(one.WhenFalse),
        _ => 0,
    };

    /// <summary>Whether the line holds only a string, or a part of one, and punctuation.</summary>
    private static bool IsOneLiteral(SyntaxNode root, TextLine line) =>
        root.DescendantNodes(line.Span)
            .Where(node => node is InterpolatedStringExpressionSyntax or LiteralExpressionSyntax)
            .Select(literal => literal.Span.Intersection(line.Span) ?? new TextSpan(line.Start, 0))
            .Any(span => !line.ToString().Remove(span.Start - line.Start, span.Length).Any(char.IsLetterOrDigit));

    private static string SourceFolder([CallerFilePath] string thisFile = "") =>
        Path.GetFullPath("../../../src", thisFile);
}
