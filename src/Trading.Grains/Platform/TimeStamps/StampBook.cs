using System.Collections.Immutable;
using Trading.Proofs.TimeStamps;

namespace Trading.Grains.TimeStamps;

/// <summary>
/// The timestamp register (时间戳簿): the public log's checkpoints with their trusted timestamps, and any current
/// timestamping outage.
/// </summary>
public sealed record StampBook(string Key)
{
    /// <summary>The timestamped checkpoints by number, from 1.</summary>
    public ImmutableSortedDictionary<int, KeptStamp> Stamps { get; init; } = ImmutableSortedDictionary<int, KeptStamp>.Empty;

    /// <summary>The current timestamping outage, if any.</summary>
    public StampsMissed? Missed { get; init; }

    public KeptStamp? Last => Stamps.Count == 0 ? null : Stamps.Values.Last();

    public static StampBook Evolve(StampBook book, TimestampEvent @event) => @event switch
    {
        CheckpointStamped e => book with
        {
            Missed = null, Stamps = book.Stamps.SetItem(e.Number, new KeptStamp(e.Number, e.Size, new LogStamp(e.Checkpoint, [e.Token]), e.StampedAt, e.Ends)),
        },
        StampRenewed e when book.Stamps.TryGetValue(e.Number, out var stamp) => book with
        {
            Missed = null,
            Stamps = book.Stamps.SetItem(
                e.Number,
                stamp with { Stamp = stamp.Stamp with { Tokens = stamp.Stamp.Tokens.Add(e.Token) }, Ends = e.Ends }),
        },
        StampsMissed e => book with { Missed = e },
        _ => book,
    };
}

/// <summary>A log checkpoint with its RFC 3161 timestamps.</summary>
/// <param name="Size">The number of public log entries that the checkpoint covers.</param>
/// <param name="At">The time of the first timestamp.</param>
/// <param name="Ends">
/// The expiry of the certificate that signed the latest timestamp. The timestamp is renewed before this time.
/// </param>
public sealed record KeptStamp(int Number, long Size, LogStamp Stamp, DateTimeOffset At, DateTimeOffset Ends);
