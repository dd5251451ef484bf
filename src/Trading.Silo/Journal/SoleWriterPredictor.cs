using System.Diagnostics;
using Trading.Grains.Journal;

namespace Trading.Silo.Journal;

/// <summary>
/// Predicts whether this node is the journal's only writer, so that it can trust its cached stream heads and skip a
/// query. A wrong guess is safe: the transaction fails if the journal has grown past <see cref="Position"/>.
/// </summary>
internal sealed class SoleWriterPredictor
{
    /// <summary>
    /// The number of consecutive transactions without a write by another node, after which this node assumes that it is
    /// the only writer.
    /// </summary>
    public const int Streak = 8;

    private const int MaxStreams = 4_096;

    /// <summary>
    /// A transaction may skip its initial query of the streams' latest versions only if the last write was within this
    /// time. After a longer pause the connection may be broken, and the query detects that before anything is written.
    /// </summary>
    private static readonly TimeSpan MaxIdleTime = TimeSpan.FromMilliseconds(100);

    /// <summary>
    /// The streams whose cached heads can be trusted, because they were read from the database after the last known
    /// write by another node.
    /// </summary>
    private readonly HashSet<StreamId> _verifiedStreams = [];
    private int _streak;
    private long _wroteAt;

    /// <summary>The position at which the journal ended when this node finished its last transaction.</summary>
    public long Position { get; private set; } = -1;

    public bool CanUseCachedHeads(IEnumerable<StreamId> streams) =>
        _streak >= Streak && Stopwatch.GetElapsedTime(_wroteAt) < MaxIdleTime && streams.All(_verifiedStreams.Contains);

    /// <summary>
    /// Records that the writer has read the journal's last position and these streams' heads while holding the database
    /// lock. An unexpected position means that another writer is active, so it resets the prediction.
    /// </summary>
    public void RecordRead(long position, IEnumerable<StreamId> streams)
    {
        if (position != Position || _verifiedStreams.Count >= MaxStreams)
        {
            Reset();
        }

        (Position, _streak) = (position, Math.Min(_streak + 1, Streak));
        _verifiedStreams.UnionWith(streams);
    }

    public void RecordWrite(int events) => (Position, _wroteAt) = (Position + events, Stopwatch.GetTimestamp());

    private void Reset()
    {
        _streak = 0;
        _verifiedStreams.Clear();
    }
}
