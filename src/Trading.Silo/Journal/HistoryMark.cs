using System.Data.Common;
using System.Globalization;
using System.Text;
using Trading.Proofs.Log;
using Trading.Proofs.Primitives;
using Trading.Silo.Storage;

namespace Trading.Silo.Journal;

/// <summary>The newest event and public log entry that a node has seen committed.</summary>
internal sealed record HistoryMark(JournalMark Journal, LogMark Log)
{
    public const string FileName = "acknowledged.txt";

    /// <summary>The file's fixed size. It fits one disk sector, so it can be overwritten in place.</summary>
    private const int FileSize = 256;

    /// <summary>Reads a data directory's mark. A missing or damaged file gives an empty mark.</summary>
    public static HistoryMark ReadFrom(string data)
    {
        if (TextFile.Lines(Path.Combine(data, FileName)) is [var first, var second, var third, var fourth, var fifth]
            && long.TryParse(first, CultureInfo.InvariantCulture, out var position)
            && long.TryParse(second, CultureInfo.InvariantCulture, out var recordedAt)
            && Digest.TryParse(third, out var name)
            && long.TryParse(fourth, CultureInfo.InvariantCulture, out var size)
            && Digest.TryParse(fifth, out var entry))
        {
            return new(new(position, recordedAt), new(name, size, entry));
        }

        return new(default, default);
    }

    /// <summary>Does not wait for the disk. A power failure may leave an older mark, which is still true.</summary>
    public void Write(string data)
    {
        var text = FormattableString.Invariant(
            $"{Journal.Position}\n{Journal.RecordedAt}\n{Log.Name}\n{Log.Size}\n{Log.LastEntry}\n");
        using var file = File.OpenHandle(
            Path.Combine(data, FileName), FileMode.OpenOrCreate, FileAccess.Write, FileShare.ReadWrite);
        RandomAccess.Write(file, Encoding.ASCII.GetBytes(text.PadRight(FileSize)), 0);
    }
}

/// <summary>Identifies an event by columns that a new data key leaves alone. The default is no event.</summary>
/// <param name="RecordedAt">The receive time in Unix milliseconds.</param>
internal readonly record struct JournalMark(long Position, long RecordedAt)
{
    public static Task<JournalMark> ReadLast(DbConnection journal) => journal.ReadRowAsync(
        "select position, recorded_at from event order by position desc limit 1",
        row => new JournalMark(row.GetInt64(0), row.GetInt64(1)));

    public async Task<bool> IsMissingFrom(DbConnection journal) => Position > 0 && await journal.ReadNumberAsync(
        "select count(*) from event where position = @position and recorded_at = @at",
        ("@position", Position), ("@at", RecordedAt)) == 0;
}

/// <summary>Identifies a checkpoint of the public log. The default is an empty log.</summary>
/// <param name="Name">The digest of the log's name.</param>
internal readonly record struct LogMark(Digest Name, long Size, Digest LastEntry)
{
    public static Digest NameOf(string origin) => Digest.Of(Encoding.UTF8.GetBytes(origin));

    public static Task<LogMark> ReadLast(DbConnection log) => log.ReadRowAsync(
        "select checkpoint, size, entry from head left join leaf on number = size - 1",
        row => new LogMark(
            NameOf(Checkpoint.Parse(SignedNote.Parse(row.GetString(0)).Text).Origin),
            row.GetInt64(1),
            row.Bytes(2) is { } entry ? new Digest(entry) : default));

    /// <summary>A log with another name contradicts no checkpoint, so nothing is missing from it.</summary>
    public async Task<bool> IsMissingFrom(DbConnection log) =>
        Size > 0 && (await ReadLast(log)).Name == Name && await log.ReadNumberAsync(
            "select count(*) from leaf where number = @number and entry = @entry",
            ("@number", Size - 1), ("@entry", LastEntry.ToArray())) == 0;
}
