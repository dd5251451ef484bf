using System.Collections.Immutable;
using System.Runtime.InteropServices;
using System.Text;

namespace Trading.Proofs.Records;

/// <summary>Defines a line of a statement, its number of occurrences and its child lines.</summary>
/// <param name="Name">The line's first word.</param>
/// <param name="Label">The Chinese label.</param>
/// <param name="Forms">The formats of its values, in order.</param>
public sealed record RecordField(string Name, string Label, ImmutableArray<RecordForm> Forms)
{
    /// <summary>Defines a line with one value.</summary>
    public RecordField(string name, string label, RecordForm form)
        : this(name, label, [form])
    {
    }

    /// <summary>The minimum number of occurrences.</summary>
    public int Min { get; init; } = 1;

    /// <summary>The maximum number of occurrences.</summary>
    public int Max { get; init; } = 1;

    /// <summary>The child lines that follow this line each time it appears in a statement.</summary>
    public ImmutableArray<RecordField> Inner { get; init; } = [];
}

/// <summary>
/// The schema of a statement type. A statement is the line <c>type SM</c> followed by <c>name value</c> lines, each
/// ending with one line feed. No other content is allowed.
/// </summary>
/// <param name="Type">
/// The statement's type and version, such as <c>submit/1</c>, with which its first line begins.
/// </param>
/// <param name="Label">The Chinese name.</param>
/// <param name="Signers">The roles that sign this type of statement, in Chinese.</param>
/// <param name="Fields">The lines in order.</param>
public sealed record RecordShape(string Type, string Label, string Signers, ImmutableArray<RecordField> Fields)
{
    /// <summary>The maximum size of the whole text.</summary>
    public int MaxBytes { get; init; } = RecordLimits.RecordBytes;

    /// <summary>
    /// The statement's first line without its line feed: the type, followed by the cipher suite <c>SM</c>. Any other
    /// cipher suite is rejected, never negotiated.
    /// </summary>
    public string FirstLine => $"{Type} SM";

    /// <summary>Parses a text and validates it against this shape.</summary>
    /// <exception cref="RecordException">The text is not of this shape.</exception>
    public RecordGroup Read(string text)
    {
        if (text.Length > MaxBytes || Encoding.UTF8.GetByteCount(text) > MaxBytes)
        {
            throw new RecordException(RecordFault.TooLong, 0, $"at most {MaxBytes} bytes");
        }

        if (!text.EndsWith('\n'))
        {
            throw new RecordException(RecordFault.NotText, 0, "the last line does not end with a line feed");
        }

        var lines = text[..^1].Split('\n');
        for (var i = 0; i < lines.Length; i++)
        {
            if (!StatementCharacterSet.AreAllowed(lines[i]))
            {
                throw new RecordException(RecordFault.NotText, i + 1, "a character that is not allowed");
            }
        }

        if (lines[0] != FirstLine)
        {
            throw new RecordException(RecordFault.WrongType, 1, $"expected {FirstLine}");
        }

        var at = 1;
        var children = ReadFields(Fields, lines, ref at);
        return at == lines.Length
            ? new RecordGroup(Type, [], children)
            : throw new RecordException(RecordFault.UnexpectedLine, at + 1, "no such line is expected here");
    }

    private static ImmutableArray<RecordGroup> ReadFields(
        ImmutableArray<RecordField> fields, string[] lines, ref int at)
    {
        if (fields.IsEmpty)
        {
            return [];
        }

        var groups = ImmutableArray.CreateBuilder<RecordGroup>(fields.Length);
        foreach (var field in fields)
        {
            var count = 0;
            while (at < lines.Length && StartsWithField(lines[at], field.Name))
            {
                if (++count > field.Max)
                {
                    throw new RecordException(
                        RecordFault.TooManyLines, at + 1, $"{field.Name} stands at most {field.Max} times");
                }

                var words = ReadWords(field, lines[at], at + 1);
                at++;
                groups.Add(new RecordGroup(field.Name, words, ReadFields(field.Inner, lines, ref at)));
            }

            if (count < field.Min)
            {
                throw new RecordException(RecordFault.MissingLine, at + 1, $"expected {field.Name}");
            }
        }

        return groups.DrainToImmutable();
    }

    private static bool StartsWithField(string line, string name) =>
        line.StartsWith(name, StringComparison.Ordinal) && line.Length > name.Length && line[name.Length] == ' ';

    private static ImmutableArray<string> ReadWords(RecordField field, string line, int number)
    {
        var rest = line[(field.Name.Length + 1)..];
        var words = !rest.Contains(' ', StringComparison.Ordinal) ? [rest]
            : field.Forms[^1].TakesSpaces ? rest.Split(' ', field.Forms.Length) : rest.Split(' ');
        if (words.Length != field.Forms.Length)
        {
            throw new RecordException(
                RecordFault.MalformedValue, number, $"{field.Name} has {field.Forms.Length} words");
        }

        for (var i = 0; i < words.Length; i++)
        {
            if (!field.Forms[i].Matches(words[i]))
            {
                throw new RecordException(
                    RecordFault.MalformedValue, number, $"{field.Name}: expected {field.Forms[i].Name}");
            }
        }

        return ImmutableCollectionsMarshal.AsImmutableArray(words);
    }
}
