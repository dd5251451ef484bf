using System.Diagnostics;
using Trading.Grains.Journal;

namespace Trading.Silo.Journal;

/// <summary>
/// Whether a busy writer has had the journal to itself, so that it may go by what it remembers without asking first. This only guesses: the
/// transaction itself fails where the journal has grown since <see cref="Position"/>.
/// </summary>
internal sealed class LoneWriting
{
    /// <summary>Transactions in a row between which nobody else wrote.</summary>
    public const int Streak = 8;

    private const int MostStreams = 4_096;

    /// <summary>A line that was idle for longer may be broken, which asking first finds out before anything is at stake.</summary>
    private static readonly TimeSpan Busy = TimeSpan.FromMilliseconds(100);

    /// <summary>Those that were asked about since another node wrote last.</summary>
    private readonly HashSet<StreamId> _sure = [];
    private int _streak;
    private long _wroteAt;

    /// <summary>The last one of the journal after this writer's last transaction.</summary>
    public long Position { get; private set; } = -1;

    public bool Knows(IEnumerable<StreamId> streams) => _streak >= Streak && Stopwatch.GetElapsedTime(_wroteAt) < Busy && streams.All(_sure.Contains);

    /// <summary>The database was asked, under its lock, where the journal and these streams end.</summary>
    public void Found(long position, IEnumerable<StreamId> streams)
    {
        if (position != Position || _sure.Count >= MostStreams)
        {
            Doubt();
        }

        (Position, _streak) = (position, Math.Min(_streak + 1, Streak));
        _sure.UnionWith(streams);
    }

    public void Wrote(int events) => (Position, _wroteAt) = (Position + events, Stopwatch.GetTimestamp());

    private void Doubt()
    {
        _streak = 0;
        _sure.Clear();
    }
}
