using System.Collections.Frozen;
using System.Collections.Immutable;
using System.Globalization;
using System.Text;
using System.Text.Json;
using Trading.Grains.Law;
using Trading.Grains.Shell;

namespace Trading.Grains.Credit;

/// <summary>A company's entry in a public credit list.</summary>
/// <param name="Reference">The decision number and the issuing authority, on one line.</param>
/// <param name="Until">
/// The entry's expiry date, exclusive; null if the entry lasts until the authority removes it.
/// </param>
public sealed record CreditRow(PartyId Company, CreditEntryKind Kind, string Reference, DateOnly From, DateOnly? Until)
{
    /// <summary>
    /// The maximum length of <c>Reference</c>, which holds the decision number and the issuing authority.
    /// </summary>
    public const int ReferenceLimit = 200;

    public bool RunsOn(DateOnly day) => day >= From && !(day >= Until);
}

/// <summary>
/// The stored and published form of a list: one tab-separated line per row (code, kind, from, until, reference), sorted
/// by code and date. Equal lists give equal bytes, regardless of the source workbook.
/// </summary>
public static class CreditRowSerializer
{
    private const string DateFormat = "yyyy-MM-dd";

    private static readonly FrozenDictionary<string, CreditEntryKind> Kinds = Enum.GetValues<CreditEntryKind>()
        .ToFrozenDictionary(NameOf, StringComparer.Ordinal);

    /// <summary>Returns a kind's JSON name.</summary>
    public static string NameOf(CreditEntryKind kind) => JsonNamingPolicy.SnakeCaseLower.ConvertName(kind.ToString());

    public static byte[] Write(IEnumerable<CreditRow> rows)
    {
        var text = new StringBuilder();
        foreach (var row in rows.Distinct()
                     .OrderBy(row => row.Company.Value, StringComparer.Ordinal)
                     .ThenBy(row => row.From)
                     .ThenBy(row => row.Reference, StringComparer.Ordinal)
                     .ThenBy(row => row.Kind).ThenBy(row => row.Until))
        {
            text.Append(row.Company.Value).Append('\t').Append(NameOf(row.Kind)).Append('\t').Append(FormatDate(row.From)).Append('\t')
                .Append(row.Until is { } until ? FormatDate(until) : "").Append('\t').Append(row.Reference).Append('\n');
        }

        return Encoding.UTF8.GetBytes(text.ToString());
    }

    /// <exception cref="FormatException">The text is malformed.</exception>
    public static ImmutableArray<CreditRow> Read(ReadOnlySpan<byte> text)
    {
        var rows = ImmutableArray.CreateBuilder<CreditRow>();
        foreach (var line in Encoding.UTF8.GetString(text).Split('\n', StringSplitOptions.RemoveEmptyEntries))
        {
            rows.Add(line.Split('\t') is [var code, var kind, var from, var until, var reference]
                ? new CreditRow(PartyId.Create(code), ParseKind(kind), reference, ParseDate(from), until.Length == 0 ? null : ParseDate(until))
                : throw new FormatException("A row has five parts."));
        }

        return rows.ToImmutable();
    }

    private static CreditEntryKind ParseKind(string name) =>
        Kinds.TryGetValue(name, out var kind) ? kind : throw new FormatException($"There is no kind {name}.");

    private static string FormatDate(DateOnly day) => day.ToString(DateFormat, CultureInfo.InvariantCulture);

    private static DateOnly ParseDate(string text) => DateOnly.ParseExact(text, DateFormat, CultureInfo.InvariantCulture);
}
