using System.Diagnostics;
using Trading.Benchmarks.Centres;
using Trading.Benchmarks.Kernel;
using Trading.Silo.FileWork;

namespace Trading.Benchmarks.Scenarios;

/// <summary>
/// Measures how fast a real server opens (开标) 50 encrypted bids of 20 MB once the last custodian has released its key
/// shares. The baseline decrypts the same files with the library alone, first one bid per processor and then with the
/// server's parallelism. The opening runs only once, so the baseline is measured before and after it.
/// </summary>
internal static class BidOpeningBenchmark
{
    private const long BidBytes = 20_000_000;

    public static readonly BenchmarkDefinition Scenario = new("opening", "opening of 50 bids of 20 MB", Run);

    private static async Task Run(BenchmarkContext bench, CancellationToken cancellation)
    {
        var count = bench.Scale(50, 5);
        await using var centre = await BenchmarkCentre.Begin(bench.NewFolder("data"));
        var bidders = await centre.RegisterBidders(count);
        var bids = await PreparedBid.SealToFiles(bidders, centre.Policy, bench.NewFolder("bids"), BidBytes);
        await Parallel.ForEachAsync(bids, async (bid, _) => await bid.Submit());
        await centre.OpenUpToLastShares(bidders);

        var sample = bids.Take(Math.Min(16, count)).ToArray();
        var (few, many) = (Environment.ProcessorCount, MachineLimits.FileJobs);
        var before = (Few: await MeasureLibraryOnly(centre, sample, few), Many: await MeasureLibraryOnly(centre, sample, many));
        PeakMemory.Reset();
        await centre.ReleaseLastShares();
        var (started, busy) = (Stopwatch.GetTimestamp(), Environment.CpuUsage.TotalTime);
        await centre.WaitUntilOpened(count);
        var used = (Environment.CpuUsage.TotalTime - busy).TotalSeconds;
        var seconds = Stopwatch.GetElapsedTime(started).TotalSeconds;
        var peak = PeakMemory.IsKnown ? PeakMemory.Megabytes() : double.NaN;
        var after = (Few: await MeasureLibraryOnly(centre, sample, few), Many: await MeasureLibraryOnly(centre, sample, many));

        var speed = count * BidBytes / 1e6 / seconds;
        bench.Report.Add($"opening {count} bids of 20 MB", "s", [seconds]);
        bench.Report.Add($"opening {count} bids of 20 MB", "MB/s", "the sealing library alone", [(speed, (before.Few + after.Few) / 2)]);
        bench.Report.Add($"opening {count} bids of 20 MB", "MB/s", $"the library with {many} at once", [(speed, (before.Many + after.Many) / 2)]);
        bench.Report.Add("of it processor time of all threads", "s", [used]);
        bench.Report.Add("peak memory of centre and clients", "MB", [peak]);
        Array.ForEach(bids, bid => bid.Files.ToList().ForEach(file => file.Content.Dispose()));
    }

    private static Task<double> MeasureLibraryOnly(BenchmarkCentre centre, PreparedBid[] bids, int concurrency)
    {
        var custodians = PreparedBid.CustodiansOf(centre.Policy);
        return MeasurementRounds.MeasureThroughput(bids.Length * BidBytes, () => Parallel.ForEachAsync(
            bids, new ParallelOptions { MaxDegreeOfParallelism = concurrency }, async (bid, _) => await bid.OpenWithLibrary(custodians)));
    }
}
