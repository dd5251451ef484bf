using Trading.Benchmarks.Centres;
using Trading.Benchmarks.Kernel;
using Trading.Demo;
using Trading.Proofs.Primitives;

namespace Trading.Benchmarks.Scenarios;

/// <summary>
/// Measures the submission (递交) of pre-encrypted bids to one tender over HTTP, including receipt verification. It times
/// both a full submission (two uploads and the submit command) and the pre-signed command alone, against raw durable
/// disk writes of the same size. The server and the bidders are separate processes on the same processors.
/// </summary>
internal static class BidSubmissionBenchmark
{
    private const int SealedBytes = 84_000;
    private const int StatementBytes = 4_000;
    private const int MaxConcurrency = 32;

    public static readonly BenchmarkDefinition Scenario = new("submit", "submissions/s through HTTP, receipts checked", Run);

    /// <summary>
    /// Compares with the benchmark executable in <c>TRADING_EARLIER</c>. Without it both servers are of this build, which
    /// shows the noise.
    /// </summary>
    public static readonly BenchmarkDefinition AgainstEarlier =
        new("submit-earlier", "the bid command, in turns with an earlier release", Compare) { Limit = TimeSpan.FromMinutes(20) };

    private static async Task Run(BenchmarkContext bench, CancellationToken cancellation)
    {
        // Use the first bids as warm-up, because a production server has JIT-compiled this code long before a bid
        // deadline.
        var (warm, one, concurrentCount) = (bench.Scale(650, 3), bench.Scale(20, 3), bench.Scale(200, 8));
        using var centre = await OutOfProcessCentre.Start(bench.NewFolder("data"));
        var documents = (await centre.Tender()).DocumentsSm3!.Value;
        var bids = new Queue<PreparedBid>(await PreparedBid.SealSmall(await centre.RegisterBidders(warm + (2 * bench.Rounds * (one + concurrentCount))), await centre.Policy()));
        var duration = TimeSpan.FromSeconds(bench.Quick ? 0.3 : 0.5);
        await MeasureFullSubmissions(centre, Take(bids, warm), MaxConcurrency, []);
        foreach (var (concurrency, count) in new[] { (1, one), (MaxConcurrency, concurrentCount) })
        {
            var (whole, alone) = (new List<CpuCost>(), new List<CpuCost>());
            bench.Report.Add($"whole submissions, {concurrency} at once", "1/s", "two new files flushed", await MeasurementRounds.Alternate(
                bench.Rounds, () => MeasureFullSubmissions(centre, Take(bids, count), concurrency, whole),
                () => RawDiskBaseline.MeasureFilePairs(bench.Folder, SealedBytes, concurrency, duration)));
            ReportCpuCosts(bench, $"whole submissions, {concurrency} at once", whole);
            bench.Report.Add($"the act alone, {concurrency} at once", "1/s", "raw fsync of an overwrite", await MeasurementRounds.Alternate(
                bench.Rounds, () => MeasureCommandOnly(centre, Take(bids, count), documents, concurrency, alone),
                () => RawDiskBaseline.MeasureOverwrites(bench.Folder, StatementBytes, duration)));
            ReportCpuCosts(bench, $"the act alone, {concurrency} at once", alone);
        }
    }

    private static async Task Compare(BenchmarkContext bench, CancellationToken cancellation)
    {
        var (warm, rounds, count) = (bench.Scale(800, 3), bench.Scale(11, 1), bench.Scale(100, 3));
        using var current = await OutOfProcessCentre.Start(bench.NewFolder("current"));
        using var earlier = await OutOfProcessCentre.Start(
            bench.NewFolder("earlier"), program: Environment.GetEnvironmentVariable("TRADING_EARLIER"));
        var (costs, earlierCosts) = (new List<CpuCost>(), new List<CpuCost>());
        var rates = await MeasurementRounds.Alternate(rounds, await WarmUp(current, costs), await WarmUp(earlier, earlierCosts));
        bench.Report.Add($"the act alone, {MaxConcurrency} at once", "1/s", "the earlier release", rates);
        bench.Report.Add(
            "the centre's processor time", "ms", "the earlier release",
            [.. costs.Zip(earlierCosts, (cost, before) => (cost.Centre, before.Centre))]);

        async Task<Func<Task<double>>> WarmUp(OutOfProcessCentre centre, List<CpuCost> measured)
        {
            var documents = (await centre.Tender()).DocumentsSm3!.Value;
            var bidders = await centre.RegisterBidders(warm + (rounds * count));
            var bids = new Queue<PreparedBid>(await PreparedBid.SealSmall(bidders, await centre.Policy()));
            await MeasureFullSubmissions(centre, Take(bids, warm), MaxConcurrency, []);
            return () => MeasureCommandOnly(centre, Take(bids, count), documents, MaxConcurrency, measured);
        }
    }

    private static void ReportCpuCosts(BenchmarkContext bench, string name, List<CpuCost> costs)
    {
        bench.Report.Add($"{name}, the centre's processor time", "ms", [.. costs.Select(cost => cost.Centre)]);
        bench.Report.Add($"{name}, the bidder's", "ms", [.. costs.Select(cost => cost.Bidder)]);
    }

    private static PreparedBid[] Take(Queue<PreparedBid> bids, int count) =>
        [.. Enumerable.Range(0, count).Select(_ => bids.Dequeue())];

    private static Task<double> MeasureFullSubmissions(OutOfProcessCentre centre, PreparedBid[] bids, int concurrency, List<CpuCost> costs) =>
        MeasureRate(centre, bids, concurrency, costs, bid => bid.Submit());

    private static async Task<double> MeasureCommandOnly(OutOfProcessCentre centre, PreparedBid[] bids, Digest documents, int concurrency, List<CpuCost> costs)
    {
        await Parallel.ForEachAsync(bids, new ParallelOptions { MaxDegreeOfParallelism = MaxConcurrency }, async (bid, _) => await bid.Upload());
        var ready = bids.Select(bid => (bid.Bidder, Statement: bid.Statement(documents, centre.Clock.GetUtcNow()))).ToArray();
        return await MeasureRate(
            centre, ready, concurrency, costs, one => one.Bidder.Client.Submit(DemoScenario.Tender, DemoTenderContext.Lot, one.Statement, one.Bidder.EncryptionCertificates));
    }

    /// <summary>
    /// Returns the number of submissions per second. Also appends the server's and the client's CPU time per submission
    /// to <c>costs</c>.
    /// </summary>
    private static async Task<double> MeasureRate<T>(OutOfProcessCentre centre, T[] bids, int concurrency, List<CpuCost> costs, Func<T, Task> submit)
    {
        var (serverCpuBefore, clientCpuBefore) = (centre.Process.ProcessorTime, Environment.CpuUsage.TotalTime);
        var seconds = await MeasurementRounds.MeasureSeconds(
            () => Parallel.ForEachAsync(bids, new ParallelOptions { MaxDegreeOfParallelism = concurrency }, async (bid, _) => await submit(bid)));
        costs.Add(new CpuCost(
            (centre.Process.ProcessorTime - serverCpuBefore).TotalMilliseconds / bids.Length, (Environment.CpuUsage.TotalTime - clientCpuBefore).TotalMilliseconds / bids.Length));
        return bids.Length / seconds;
    }

    /// <summary>The CPU time used by the centre and by the bidder, in milliseconds.</summary>
    private readonly record struct CpuCost(double Centre, double Bidder);
}
