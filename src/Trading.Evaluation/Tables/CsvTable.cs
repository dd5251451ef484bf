using System.Collections.Immutable;

namespace Trading.Evaluation.Tables;

/// <summary>
/// Reads a table from comma- or tab-separated text (RFC 4180) in UTF-8 or GB 18030, as spreadsheets save it. Columns
/// may be in any order, and title rows may precede the headings.
/// </summary>
public static class CsvTable
{
    private const int MaxTitleRows = 30;

    /// <param name="text">The file's complete content.</param>
    /// <param name="columns">The expected columns.</param>
    /// <param name="limit">The maximum number of records.</param>
    /// <returns>The table, or null if the file is not delimited text, is truncated or has too many records.</returns>
    public static ReadTable? Read(ReadOnlySpan<byte> text, ImmutableArray<TableColumn> columns, int limit)
    {
        var decoded = DelimitedTextReader.Decode(text.ToArray());
        if (ReadRecords(decoded, limit + MaxTitleRows + 1) is not { } records)
        {
            return null;
        }

        var names = columns.SelectMany(column => column.Others.Prepend(column.Heading).Select(word => (Key: KnownHeading.Key(word), column.Heading)))
            .DistinctBy(one => one.Key).ToDictionary(one => one.Key, one => one.Heading, StringComparer.Ordinal);
        var at = records.FindIndex(
            0,
            Math.Min(records.Count, MaxTitleRows),
            record => record.Count(cell => names.ContainsKey(KnownHeading.Key(cell))) >= Math.Min(2, columns.Length));
        if (at < 0)
        {
            return new ReadTable([], 0, [], [.. columns.Select(column => column.Heading)]);
        }

        var columnIndexes = new Dictionary<string, int>(StringComparer.Ordinal);
        foreach (var (place, cell) in records[at].Index())
        {
            if (names.TryGetValue(KnownHeading.Key(cell), out var heading))
            {
                columnIndexes.TryAdd(heading, place);
            }
        }

        var rows = ImmutableArray.CreateBuilder<TableRow>();
        for (var row = at + 1; row < records.Count; row++)
        {
            // An incomplete last record means that the file was truncated.
            var record = records[row];
            var isTruncated = row == records.Count - 1 && record.Length < records[at].Length && !decoded.EndsWith('\n');
            var cells = columnIndexes.Where(place => place.Value < record.Length).Select(place => KeyValuePair.Create(place.Key, record[place.Value].Trim()))
                .Where(cell => cell.Value.Length > 0).ToImmutableDictionary();
            if (isTruncated || (!cells.IsEmpty && rows.Count == limit))
            {
                return null;
            }

            if (!cells.IsEmpty)
            {
                rows.Add(new TableRow(row + 1, cells));
            }
        }

        return new ReadTable(
            rows.ToImmutable(), at + 1, [.. records[at].Where(cell => cell.Length > 0 && !names.ContainsKey(KnownHeading.Key(cell)))],
            [.. columns.Select(column => column.Heading).Where(heading => !columnIndexes.ContainsKey(heading))]);
    }

    /// <summary>
    /// Splits the text into records. Returns null for binary data, an unclosed quotation or too many records.
    /// </summary>
    private static List<string[]>? ReadRecords(string text, int limit)
    {
        try
        {
            var rows = DelimitedTextReader.Read(text).Take(limit + 1).ToList();
            return text.Contains(DelimitedTextReader.ReplacementChar) || rows.Count > limit || rows is [.., { Cells.Count: 0 }] ? null
                : [.. rows.Select(row => row.Cells.Select(cell => cell.Text).ToArray())];
        }
        catch (InvalidDataException)
        {
            return null;
        }
    }
}
