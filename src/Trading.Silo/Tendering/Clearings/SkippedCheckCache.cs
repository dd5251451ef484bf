using System.Collections.Immutable;
using Microsoft.Extensions.Caching.Memory;
using Microsoft.Extensions.Logging;
using Trading.Evaluation.Clearing;
using Trading.Grains.Clearings;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;
using SkipsByBidder = System.Collections.Immutable.ImmutableDictionary<
    Trading.Grains.Shell.PartyId, System.Collections.Immutable.ImmutableArray<Trading.Evaluation.Clearing.SkippedCheck>>;

namespace Trading.Silo.Tendering.Clearings;

/// <summary>
/// Holds the skipped checks of recorded bid checking reports, which the evaluation room needs at every poll. It reads
/// one lot at a time, so that the members of a committee cause one reading.
/// </summary>
internal sealed partial class SkippedCheckCache(BidCheckFileSource reports, ILogger<SkippedCheckCache> log) : IDisposable
{
    private const int MaxBids = 100_000;

    private static readonly TimeSpan IdleTime = TimeSpan.FromHours(1), RetryDelay = TimeSpan.FromMinutes(1);

    private readonly SemaphoreSlim _reading = new(1);
    private readonly MemoryCache _lots = new(new MemoryCacheOptions { SizeLimit = MaxBids });

    /// <inheritdoc cref="IBidCheckService.SkippedChecksOf"/>
    public async ValueTask<SkipsByBidder> Of(BidsCleared recorded, CancellationToken cancellation)
    {
        var key = Digest.OfUtf8(string.Join(' ', recorded.Bids.Select(bid => $"{bid.Bidder} {bid.Report}")));
        if (_lots.Get<SkipsByBidder>(key) is { } known)
        {
            return known;
        }

        await _reading.WaitAsync(cancellation);
        try
        {
            return _lots.Get<SkipsByBidder>(key) ?? await Load(key, recorded, cancellation);
        }
        finally
        {
            _reading.Release();
        }
    }

    public void Dispose()
    {
        _reading.Dispose();
        _lots.Dispose();
    }

    private async Task<SkipsByBidder> Load(Digest key, BidsCleared recorded, CancellationToken cancellation)
    {
        var skips = ImmutableDictionary.CreateBuilder<PartyId, ImmutableArray<SkippedCheck>>();
        var options = new MemoryCacheEntryOptions { Size = recorded.Bids.Length, SlidingExpiration = IdleTime };

        // Most bids skip the same checks, so they share one copy of each text.
        var shared = new Dictionary<SkippedCheck, SkippedCheck>();
        try
        {
            foreach (var bid in recorded.Bids)
            {
                if (ClearingReport.Parse(await reports.ReadAll(bid.Report, cancellation)).Skipped is { } skipped)
                {
                    skips[bid.Bidder] = [.. skipped.Select(check => shared.TryAdd(check, check) ? check : shared[check])];
                }
            }
        }
        catch (Exception e) when (!cancellation.IsCancellationRequested)
        {
            // The committee can still review the remaining bids one by one.
            ReportUnread(log, recorded.Lot, e);
            options.AbsoluteExpirationRelativeToNow = RetryDelay;
        }

        return _lots.Set(key, skips.ToImmutable(), options);
    }

    [LoggerMessage(Level = LogLevel.Warning,
        Message = "A bid checking report of lot {Lot} could not be read. The committee must decide the unread bids one by one.")]
    private static partial void ReportUnread(ILogger log, LotId lot, Exception cause);
}
