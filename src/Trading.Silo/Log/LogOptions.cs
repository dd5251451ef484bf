using Trading.Proofs.Log;

namespace Trading.Silo.Log;

/// <summary>The public log's name, batch size and publication interval.</summary>
public sealed record LogOptions
{
    /// <summary>The leaves per minute that are reserved for each lot whose deadline is near.</summary>
    private const int LeavesPerLotAndMinute = 8;

    /// <summary>
    /// The public log's permanent name, such as <c>log.example.cn/sm3</c>. Choose it before the first start.
    /// </summary>
    public string Origin { get; init; } = "trading.localhost/sm3";

    /// <summary>The fixed number of leaves in each regular batch, from 1 to 4,096.</summary>
    public int BatchSize { get; init; } = LeafBatch.DefaultSize;

    /// <summary>Time between batches, aligned to UTC. A batch is published even if there are no events.</summary>
    public TimeSpan Interval { get; init; } = TimeSpan.FromMinutes(1);

    /// <summary>
    /// Returns the number of leaves in the public log batch published before a bid opening. This is normally the
    /// maximum batch size. If regular batches already publish that many leaves per minute, their size is used instead.
    /// </summary>
    internal int OpeningBatchSize() =>
        BatchSize * (TimeSpan.FromMinutes(1) / Interval) >= LogLimits.BatchLeaves ? BatchSize : LogLimits.BatchLeaves;

    /// <summary>
    /// Returns the number of leaves in a batch while the given number of lots are near their deadline.
    /// </summary>
    internal int BatchSizeFor(int lots) =>
        Math.Max(BatchSize, (int)Math.Min(LogLimits.BatchLeaves, Interval.TotalMinutes * lots * LeavesPerLotAndMinute));
}
