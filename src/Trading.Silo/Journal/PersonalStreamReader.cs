using System.Data.Common;
using System.Globalization;
using Trading.Grains.Journal;
using Trading.Silo.Storage;

namespace Trading.Silo.Journal;

/// <summary>
/// Reads the events of <see cref="PersonalStreams"/>. Each row is stored under a keyed hash of its stream and version,
/// so two rows of one stream cannot be linked. A single pseudonym per stream would be unsafe: once a bid is opened, the
/// login just before its submission would show whose pseudonym it is. Rows written by earlier releases keep their plain
/// stream name and come before the hashed rows.
/// </summary>
internal static class PersonalStreamReader
{
    private const int Batch = 16;

    private const string SelectOne = $"select {JournalSchema.Columns} from event where stream = @name";

    private static readonly string[] Parameters =
        [.. Enumerable.Range(0, Batch).Select(i => string.Create(CultureInfo.InvariantCulture, $"@name{i}"))];

    private static readonly string SelectBatch =
        $"select {JournalSchema.Columns} from event where stream in ({string.Join(", ", Parameters)})";

    /// <summary>
    /// Finds the last version and hash of a stream listed in <c>PersonalStreams</c>, by searching forward from a known
    /// earlier version. For any other stream, returns <c>known</c> without a query.
    /// </summary>
    public static Task<StreamHead> HeadAsync(
        DbConnection connection, JournalRowCipher cipher, StreamId stream, StreamHead known) =>
        Search(cipher, stream, known, name => connection.ReadRowAsync(SelectOne, cipher.Read, ("@name", name)));

    /// <summary>Finds the same head on the journal writer's own thread.</summary>
    public static StreamHead Head(
        DbConnection connection, JournalRowCipher cipher, StreamId stream, StreamHead known) =>
        Search(cipher, stream, known, name => Task.FromResult(connection.ReadRow(SelectOne, cipher.Read, ("@name", name))))
            .GetAwaiter().GetResult();

    /// <summary>
    /// Appends a personal stream's next events to a page until the page holds at least <paramref name="size"/> events
    /// or the stream ends.
    /// </summary>
    public static async Task<List<RecordedEvent>> Fill(
        DbConnection connection, JournalRowCipher cipher, StreamId stream, long from, List<RecordedEvent> page, int size)
    {
        while (page.Count < size)
        {
            var next = page.Count == 0 ? from : page[^1].Version + 1;
            var found = await connection.ReadRowsAsync(
                SelectBatch, cipher.Read, [.. Parameters.Select((name, i) => (name, (object?)cipher.RowName(stream, next + i)))]);
            if (found.Count == 0)
            {
                break;
            }

            page.AddRange(found.OrderBy(one => one.Version));
        }

        return page;
    }

    private static async Task<StreamHead> Search(
        JournalRowCipher cipher, StreamId stream, StreamHead known, Func<string, Task<RecordedEvent?>> readRow)
    {
        if (!PersonalStreams.Includes(stream))
        {
            return known;
        }

        // Find the last version by exponential search, which works because versions have no gaps: double the step until
        // it overshoots, then halve it.
        RecordedEvent? last = null;
        var isGrowing = true;
        for (var step = 1L; step > 0; step = isGrowing ? step * 2 : step / 2)
        {
            var found = await readRow(cipher.RowName(stream, (last?.Version ?? known.Version) + step));
            isGrowing &= found is not null;
            last = found ?? last;
        }

        return last is null ? known : EventHashChain.HeadAfter(last);
    }
}
