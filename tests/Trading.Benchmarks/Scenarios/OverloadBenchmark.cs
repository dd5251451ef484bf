using System.Collections.Concurrent;
using System.Diagnostics;
using System.Net;
using Trading.Benchmarks.Centres;
using Trading.Benchmarks.Kernel;
using Trading.Demo;
using Trading.Proofs.Primitives;

namespace Trading.Benchmarks.Scenarios;

/// <summary>
/// Submits bids at three times the measured capacity of a centre with a heap limit. A throttled request must get Retry-After, and is
/// retried. After the last receipt the centre is killed and restarted, and every bid must still be present with its files.
/// </summary>
internal static class OverloadBenchmark
{
    private const int HeapMegabytes = 400;

    public static readonly BenchmarkDefinition Scenario = new("overload", "three times the bids that it bears, under a cap of memory; then it is killed", Run);

    private static async Task Run(BenchmarkContext bench, CancellationToken cancellation)
    {
        var (warm, measured, flood) = (bench.Scale(300, 10), bench.Scale(200, 10), bench.Scale(1_500, 30));
        using var centre = await OutOfProcessCentre.Start(bench.NewFolder("data"), HeapMegabytes);
        using var handler = new ThrottleRecordingHandler();
        var bids = await PreparedBid.SealSmall(await centre.RegisterBidders(warm + measured + flood, handler), await centre.Policy());
        await ForEachBid(bids[..warm], bid => bid.Submit());
        var rate = measured / await MeasurementRounds.MeasureSeconds(() => ForEachBid(bids[warm..^flood], bid => bid.Submit()));
        var started = Stopwatch.GetTimestamp();
        var waits = await OpenLoopLoadGenerator.Run(bids[^flood..], 3 * rate, bid => bid.Submit());
        var taken = flood / Stopwatch.GetElapsedTime(started).TotalSeconds;
        var peak = centre.Process.PeakMegabytes;
        await centre.KillAndRestart();

        bench.Report.Add($"bids taken while {flood} come at three times the rate", "1/s", "the rate before", [(taken, rate)]);
        bench.Report.Add("a bidder's wait, p99", "s", [BenchmarkMeasurement.Percentile(waits, 0.99)]);
        bench.Report.Add("throttled requests (503 with Retry-After)", "", [handler.ThrottledLatencies.Count]);
        if (!handler.ThrottledLatencies.IsEmpty)
        {
            bench.Report.Add("until that was heard, p50", "ms", [BenchmarkMeasurement.Percentile([.. handler.ThrottledLatencies], 0.5)]);
            bench.Report.Add("until that was heard, p99", "ms", [BenchmarkMeasurement.Percentile([.. handler.ThrottledLatencies], 0.99)]);
        }

        bench.Report.Add($"peak memory of the centre, its heap capped at {HeapMegabytes} MB", "MB", [peak]);
        await ForEachBid(bids, VerifyStoredFiles);
        bench.Report.PrintNote($"All {bids.Length} bids with a receipt are there after the kill, with their files.");
    }

    private static Task ForEachBid(PreparedBid[] bids, Func<PreparedBid, Task> action) =>
        Parallel.ForEachAsync(bids, new ParallelOptions { MaxDegreeOfParallelism = 32 }, async (bid, _) => await action(bid));

    /// <summary>Downloads and checks a bid's files. The centre serves files only for a current bid, so this also proves that the bid was kept.</summary>
    private static async Task VerifyStoredFiles(PreparedBid bid)
    {
        foreach (var file in bid.Files)
        {
            await using var stored = await bid.Bidder.Client.OwnFile(DemoScenario.Tender, DemoTenderContext.Lot, file.Part);
            if (await Sm3.HashAsync(stored) != file.Digest)
            {
                throw new InvalidOperationException($"The centre has another file of {bid.Bidder.Party} than it gave a receipt for.");
            }
        }
    }

    /// <summary>The bidders' HTTP handler. Any server error other than 503 with Retry-After fails the scenario.</summary>
    private sealed class ThrottleRecordingHandler() : DelegatingHandler(new SocketsHttpHandler())
    {
        /// <summary>The response time of each throttled request, in milliseconds.</summary>
        public ConcurrentBag<double> ThrottledLatencies { get; } = [];

        protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
        {
            var sent = Stopwatch.GetTimestamp();
            var answer = await base.SendAsync(request, cancellationToken);
            if (answer.StatusCode >= HttpStatusCode.InternalServerError)
            {
                ThrottledLatencies.Add(answer is { StatusCode: HttpStatusCode.ServiceUnavailable, Headers.RetryAfter.Delta: not null }
                    ? Stopwatch.GetElapsedTime(sent).TotalMilliseconds
                    : throw new InvalidOperationException($"{request.RequestUri} returned {answer.StatusCode}; expected 503 with Retry-After."));
            }

            return answer;
        }
    }
}
