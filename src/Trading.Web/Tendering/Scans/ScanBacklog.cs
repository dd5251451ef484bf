using System.Collections.Immutable;
using Trading.Proofs.Primitives;

namespace Trading.Web.Tendering.Scans;

/// <summary>Holds the scans of recently read bids, and chooses the next page to recognize. Not thread-safe.</summary>
internal sealed class ScanBacklog(TimeProvider clock, long maxBytes = ScanBacklog.MaxBytes)
{
    public const int MaxPagesPerBid = 2_000;
    public const int MaxMinutesPerBid = 120;

    /// <summary>Marks give priority to only this many pages, so that marking every page gains nothing.</summary>
    public const int MaxMarkedPages = 50;

    /// <summary>This many pages of every bid are read even on a busy server, marked or not.</summary>
    public const int FirstPages = 5;

    public const long MaxBytes = 256L << 20;

    private static readonly TimeSpan Retention = TimeSpan.FromHours(24);

    private readonly Dictionary<Digest, Bid> _bids = [];

    /// <summary>Adds a bid, or notes that it is still being read.</summary>
    public BidScans Request(Digest key, ImmutableArray<ScanSource> sources)
    {
        var isKnown = _bids.TryGetValue(key, out var bid)
            && bid.Files.Select(file => file.Source.Key).SequenceEqual(sources.Select(source => source.Key));
        var files = isKnown ? bid!.Files : FilesOf(sources);
        _bids[key] = bid = new Bid(files, clock.GetUtcNow());
        var progress = new ScanProgress(
            files.Sum(file => file.Total), files.Sum(file => file.Lines.Count), Readable(bid).Sum(file => file.Pending));
        return new BidScans(files, progress with { IsPaused = Unfinished(bid).Except(Readable(bid)).Any() });
    }

    /// <summary>
    /// Returns the next page: marked pages first, and among equals that of the bid that has used the least CPU time.
    /// A bid's shortest files come first, because a certificate is often a file of its own.
    /// </summary>
    public ScanStep? Next() => (
        from bid in _bids.Values
        let steps = bid.Files.Sum(file => file.Steps)
        let spent = bid.Minutes
        from file in Readable(bid)
        where file.NextPage is not null
        let page = file.NextPage.GetValueOrDefault()
        let isMarked = file.IsMarked(page) && steps < MaxMarkedPages
        let isUrgent = isMarked || steps < FirstPages
        orderby isMarked descending, isUrgent descending, spent, file.Total
        select new ScanStep(file, page, isUrgent)).FirstOrDefault();

    /// <summary>Forgets the bids that nobody reads any more, and the least recently read if memory is full.</summary>
    public void Trim()
    {
        var (counted, bytes) = (new HashSet<ScannedFile>(), 0L);
        foreach (var (key, bid) in _bids.OrderByDescending(one => one.Value.RequestedAt).ToArray())
        {
            bytes += bid.Files.Where(counted.Add).Sum(file => file.Bytes);
            if (bytes > maxBytes || clock.GetUtcNow() - bid.RequestedAt > Retention)
            {
                _bids.Remove(key);
            }
        }
    }

    /// <summary>Reuses known files, because one bid has different keys for different readers and criteria.</summary>
    private ImmutableArray<ScannedFile> FilesOf(ImmutableArray<ScanSource> sources)
    {
        Trim();
        var known = _bids.Values.SelectMany(bid => bid.Files).ToLookup(file => file.Source.Key);
        return [.. sources.Select(source => known[source.Key].FirstOrDefault() ?? new ScannedFile(source))];
    }

    private IEnumerable<ScannedFile> Readable(Bid bid)
    {
        var now = clock.GetUtcNow();
        return Unfinished(bid).Where(file => file.ResumesAt <= now);
    }

    private static IEnumerable<ScannedFile> Unfinished(Bid bid)
    {
        var isAtLimit = bid.Files.Sum(file => file.Lines.Count) >= MaxPagesPerBid || bid.Minutes >= MaxMinutesPerBid;
        return isAtLimit ? [] : bid.Files.Where(file => file.Pending > 0);
    }

    private sealed record Bid(ImmutableArray<ScannedFile> Files, DateTimeOffset RequestedAt)
    {
        public double Minutes => Files.Sum(file => file.Spent.TotalMinutes);
    }
}

/// <param name="IsUrgent">Whether the page is read even if no processor is idle.</param>
internal sealed record ScanStep(ScannedFile File, int Page, bool IsUrgent);

/// <param name="Files">The files in the order of their sources.</param>
internal sealed record BidScans(ImmutableArray<ScannedFile> Files, ScanProgress Progress);
