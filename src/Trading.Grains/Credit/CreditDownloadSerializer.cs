using System.Collections.Immutable;
using System.Globalization;
using System.Text;
using Trading.Grains.Signatures;

namespace Trading.Grains.Credit;

/// <summary>
/// Serialises all credit list entries into one file. Every user downloads the same file, so a lookup does not reveal
/// which company is being checked. The format is one line per list with its date, an empty line, then the rows of
/// <see cref="CreditRowSerializer"/>. Rows that an earlier release stored under a citizen's ID number are omitted.
/// </summary>
public static class CreditDownloadSerializer
{
    public static byte[] Write(IEnumerable<LoadedCreditList> lists, IEnumerable<CreditRow> rows) =>
    [
        .. Encoding.UTF8.GetBytes(
            string.Concat(lists.Select(list =>
                string.Create(CultureInfo.InvariantCulture, $"{list.List}\t{list.Taken:yyyy-MM-dd}\n")))
                + "\n"),
        .. CreditRowSerializer.Write(rows.Where(row => !CitizenIdNumber.Matches(row.Company.Value))),
    ];

    /// <returns>The day of each list, and all rows.</returns>
    /// <exception cref="FormatException">The text is malformed.</exception>
    public static (ImmutableArray<DateOnly> Days, ImmutableArray<CreditRow> Rows) Read(ReadOnlySpan<byte> text)
    {
        var end = text.StartsWith("\n"u8) ? 0 : text.IndexOf("\n\n"u8);
        if (end < 0)
        {
            throw new FormatException("The lists and their entries are apart by an empty line.");
        }

        return (
            [
                .. Encoding.UTF8.GetString(text[..end]).Split('\n', StringSplitOptions.RemoveEmptyEntries)
                    .Select(line => DateOnly.ParseExact(line.Split('\t')[^1], "yyyy-MM-dd", CultureInfo.InvariantCulture)),
            ],
            CreditRowSerializer.Read(text[end..]));
    }
}
