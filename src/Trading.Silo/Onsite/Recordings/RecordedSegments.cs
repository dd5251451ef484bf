using System.Data.Common;
using Trading.Grains.Journal;
using Trading.Grains.Recordings;
using Trading.Grains.Shell;
using Trading.Silo.AtRest;
using Trading.Silo.Journal;
using Trading.Silo.Storage;

namespace Trading.Silo.Onsite.Recordings;

/// <summary>
/// Lists the audio and video recording segments that an event journal refers to. The journal may be the live one or a
/// backup.
/// </summary>
internal static class RecordedSegments
{
    private static readonly string Type = GrainJson.NameOf(typeof(PieceKept));

    public static long Count(DbConnection journal) =>
        journal.ReadNumber("select count(*) from event where type = @type", ("@type", Type));

    /// <summary>Returns the path of each segment, relative to the recordings folder.</summary>
    public static async IAsyncEnumerable<string> Paths(DbConnection journal, IAtRestKey key)
    {
        var cipher = new JournalRowCipher(key);
        var last = (Stream: IRecordingsGrain.Kind + "-", Version: 0L);
        while (await journal.ReadRowsAsync(
            $"""
             select {JournalSchema.Columns} from event
             where (stream, version) > (@stream, @version) and stream < @end and type = @type
             order by stream, version limit 500
             """,
            cipher.Read,
            ("@stream", last.Stream),
            ("@version", last.Version),
            ("@end", IRecordingsGrain.Kind + "."),
            ("@type", Type)) is [_, ..] page)
        {
            foreach (var recorded in page)
            {
                last = (recorded.Stream.Value, recorded.Version);
                var kept = (PieceKept)EventCodec<RecordingEvent>.Instance.Decode(recorded);
                yield return RecordingStore.RelativePathOf(kept.Kept.Piece.Sm3);
            }
        }
    }
}
