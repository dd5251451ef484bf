using System.Text;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;

namespace Trading.Proofs.Tests.Records;

public sealed class SignedStatementRegistryTests
{
    private static readonly string[][] TypesSharingParser = [["submit/1", "replace/1"], ["record/1", "draw-record/1", "selection-record/1", "auction-record/1", "contract-record/1", "framework-record/1"]];

    public static TheoryData<string> Types => [.. RecordRegistry.All.Select(r => r.Shape.Type)];

    [Fact]
    public void Every_signed_statement_type_is_registered_once_and_has_one_example() =>
        Assert.Equal(RecordRegistry.All.Select(r => r.Shape.Type), SignedStatementExamples.All.Select(e => e.Shape.Type));

    [Theory]
    [MemberData(nameof(Types))]
    public void Each_example_statement_matches_its_golden_file_and_recorded_digest(string type)
    {
        var example = Example(type);
        if (!File.Exists(Path(type)))
        {
            Write(type, example);
            Assert.Fail($"There was no golden text of {type}; it was written, and is never changed again. Look at it and commit it.");
        }

        var golden = File.ReadAllText(Path(type));

        Assert.Equal(golden, example.ToText());
        Assert.Equal(RecordedDigest(type), example.Sm3());
        Assert.Equal(golden, RecordRegistry.Parse(golden).ToText());
        Assert.Equal(example.GetType(), RecordRegistry.Parse(golden).GetType());
    }

    [Theory]
    [MemberData(nameof(Types))]
    public void A_statement_with_an_unknown_cipher_suite_type_or_version_is_rejected(string type)
    {
        var text = Example(type).ToText();
        foreach (var line in new[] { $"{type} INTL", $"{type} SM ", type, $"{type[..^1]}9 SM", $"x{type} SM" })
        {
            var other = $"{line}\n{text[(text.IndexOf('\n', StringComparison.Ordinal) + 1)..]}";
            Assert.Equal(RecordFault.WrongType, ErrorOf(() => RecordRegistry.Parse(other)));
            Assert.Equal(RecordFault.WrongType, ErrorOf(() => RecordRegistry.Find(type)!.Parse(other)));
        }
    }

    [Theory]
    [MemberData(nameof(Types))]
    public void A_text_of_one_type_is_never_read_as_another(string type)
    {
        var text = Example(type).ToText();
        foreach (var other in RecordRegistry.All.Where(r => r.Shape.Type != type))
        {
            // Some statement types share one parser class. That parser accepts a text of any of those types, but must
            // report the type that the text really has.
            if (TypesSharingParser.Any(twins => twins.Contains(type) && twins.Contains(other.Shape.Type)))
            {
                Assert.Equal(type, other.Parse(text).Shape.Type);
                continue;
            }

            Assert.Equal(RecordFault.WrongType, ErrorOf(() => other.Parse(text)));
        }
    }

    [Theory]
    [MemberData(nameof(Types))]
    public void A_statement_with_a_removed_swapped_or_repeated_line_either_fails_to_parse_or_serialises_to_the_same_text(string type)
    {
        var lines = Example(type).ToText().Split('\n')[..^1];
        for (var i = 1; i < lines.Length; i++)
        {
            AssertRejectedOrRoundTrips(type, [.. lines[..i], .. lines[(i + 1)..]]);
            AssertRejectedOrRoundTrips(type, [.. lines[..i], lines[i], .. lines[i..]]);
            AssertRejectedOrRoundTrips(type, [.. lines[..(i - 1)], lines[i], lines[i - 1], .. lines[(i + 1)..]]);
        }
    }

    [Theory]
    [MemberData(nameof(Types))]
    [Trait(TestTier.Name, TestTier.Standard)]
    public void A_statement_with_one_changed_character_is_either_rejected_or_parsed_and_written_back_identically(string type)
    {
        var text = Example(type).ToText();
        for (var i = 0; i < text.Length; i++)
        {
            foreach (var c in " \n0Aa/=\t\r\u0301")
            {
                if (text[i] != c)
                {
                    AssertRejectedOrRoundTrips(type, [.. $"{text[..i]}{c}{text[(i + 1)..]}".Split('\n')[..^1]]);
                }
            }
        }
    }

    [Theory]
    [MemberData(nameof(Types))]
    [Trait(TestTier.Name, TestTier.Standard)]
    public void A_statement_is_rejected_if_a_field_occurs_too_often_or_too_rarely(string type)
    {
        var shape = RecordRegistry.Find(type)!.Shape with { MaxBytes = int.MaxValue };
        var lines = Example(type).ToText().Split('\n')[..^1];
        var tried = new HashSet<RecordField>();
        CheckFields(shape.Fields, 1);
        Assert.Equal(All(shape.Fields).ToHashSet(), tried);

        int CheckFields(IEnumerable<RecordField> fields, int at)
        {
            foreach (var field in fields)
            {
                var start = at;
                while (at < lines.Length && lines[at].StartsWith($"{field.Name} ", StringComparison.Ordinal))
                {
                    at = CheckFields(field.Inner, at + 1);
                }

                if (at == start)
                {
                    continue;
                }

                tried.Add(field);
                var one = Text([.. MinimalLines(field, start)]);
                var (before, after) = (Text(lines[..start]), Text(lines[at..]));
                _ = shape.Read($"{before}{Repeat(one, field.Max)}{after}");
                Assert.Equal(
                    RecordFault.TooManyLines, ErrorOf(() => shape.Read($"{before}{Repeat(one, field.Max + 1)}{after}")));
                if (field.Min > 0)
                {
                    _ = shape.Read($"{before}{Repeat(one, field.Min)}{after}");
                    Assert.Equal(
                        RecordFault.MissingLine, ErrorOf(() => shape.Read($"{before}{Repeat(one, field.Min - 1)}{after}")));
                }
            }

            return at;
        }

        static IEnumerable<RecordField> All(IEnumerable<RecordField> fields) =>
            fields.SelectMany(f => All(f.Inner).Prepend(f));

        // Returns a line and the first occurrence of each of its required child lines.
        IEnumerable<string> MinimalLines(RecordField field, int at) => field.Inner.Where(f => f.Min > 0)
            .SelectMany(f => MinimalLines(f, Array.FindIndex(lines, at + 1, l => l.StartsWith($"{f.Name} ", StringComparison.Ordinal))))
            .Prepend(lines[at]);

        static string Text(string[] lines) => string.Concat(lines.Select(l => $"{l}\n"));

        static string Repeat(string text, int times) =>
            new StringBuilder(text.Length * times).Insert(0, text, times).ToString();
    }

    [Theory]
    [MemberData(nameof(Types))]
    public void A_record_one_byte_too_long_is_refused(string type)
    {
        var record = RecordRegistry.Find(type)!;
        var text = Example(type).ToText();

        _ = (record.Shape with { MaxBytes = Encoding.UTF8.GetByteCount(text) }).Read(text);
        Assert.Equal(
            RecordFault.TooLong,
            ErrorOf(() => (record.Shape with { MaxBytes = Encoding.UTF8.GetByteCount(text) - 1 }).Read(text)));
        Assert.Equal(RecordFault.TooLong, ErrorOf(() => record.Parse(text + new string('x', record.Shape.MaxBytes))));
    }

    [Fact]
    public void The_reference_table_lists_every_statement_type()
    {
        var table = RecordRegistry.ToMarkdown();

        foreach (var (shape, _) in RecordRegistry.All)
        {
            Assert.Contains($"| `{shape.Type}` | {shape.Label} | {shape.Signers} |", table, StringComparison.Ordinal);
        }

        Assert.All(table.Split('\n')[..^1], row => Assert.Equal(5, row.Count(c => c == '|')));
        Assert.Contains("`sale-from` 招标文件发售开始 ‹time›", table, StringComparison.Ordinal);
    }

    [Fact]
    public void The_reference_page_contains_the_generated_table()
    {
        var (path, table) = (RepositoryPath("docs/reference/records.md"), RecordRegistry.ToMarkdown());
        var document = File.ReadAllText(path);
        if (!document.Contains(table, StringComparison.Ordinal))
        {
            File.WriteAllText(path, document[..document.IndexOf("| 类型 |", StringComparison.Ordinal)] + table);
            Assert.Fail("docs/reference/records.md did not hold the table; it was regenerated. Review and commit it.");
        }
    }

    [Fact]
    public void An_unknown_statement_type_has_no_registry_entry_and_parsing_it_fails()
    {
        Assert.Null(RecordRegistry.Find("submit/2"));
        Assert.Null(RecordRegistry.FindFor("submit/1 SM"));
        Assert.Null(RecordRegistry.FindFor(""));
        Assert.Equal(RecordFault.WrongType, ErrorOf(() => RecordRegistry.Parse("bidseal/1 SM\n")));
    }

    private static void AssertRejectedOrRoundTrips(string type, string[] lines)
    {
        var text = string.Concat(lines.Select(l => $"{l}\n"));
        try
        {
            Assert.Equal(text, RecordRegistry.Find(type)!.Parse(text).ToText());
        }
        catch (RecordException)
        {
            // It is also acceptable for the parser to reject the text. Only text that it accepts must round-trip.
        }
    }

    private static string RepositoryPath(string path)
    {
        var folder = new DirectoryInfo(AppContext.BaseDirectory);
        while (!File.Exists(System.IO.Path.Combine(folder.FullName, "Trading.sln")))
        {
            folder = folder.Parent ?? throw new DirectoryNotFoundException("The tests run inside the repository.");
        }

        return System.IO.Path.Combine(folder.FullName, path);
    }

    private static LineRecord Example(string type) => SignedStatementExamples.All.Single(e => e.Shape.Type == type);

    private static void Write(string type, LineRecord example)
    {
        var sums = RepositoryPath("tests/vectors/records/SM3SUMS");
        var name = System.IO.Path.GetFileName(Path(type));
        File.WriteAllText(System.IO.Path.Combine(System.IO.Path.GetDirectoryName(sums)!, name), example.ToText());
        File.AppendAllText(sums, $"{example.Sm3()}  {name}\n");
    }

    private static string Path(string type) =>
        $"vectors/records/{type.Replace('/', '-')}.txt";

    private static Digest RecordedDigest(string type) => Digest.Parse(
        File.ReadLines("vectors/records/SM3SUMS")
            .Single(l => l.EndsWith($"  {type.Replace('/', '-')}.txt", StringComparison.Ordinal))[..64]);

    private static RecordFault ErrorOf(Action act) => Assert.Throws<RecordException>(act).Fault;
}
