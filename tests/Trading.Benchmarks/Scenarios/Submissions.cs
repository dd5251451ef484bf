using System.Collections.Concurrent;
using Trading.Benchmarks.Centres;
using Trading.Benchmarks.Kernel;
using Trading.Proofs.Primitives;
using Trading.Web.Demo;

namespace Trading.Benchmarks.Scenarios;

/// <summary>
/// 递交 through HTTP at one tender: bids sealed beforehand, every receipt checked by the client. Whole: two uploads and the act.
/// Act alone: the files are there and the statement is signed. Beside it, the least that makes
/// two such files, or one such statement, durable.
/// </summary>
internal static class Submissions
{
    private const int SealedBytes = 84_000;
    private const int StatementBytes = 4_000;
    private const int Most = 8;

    public static readonly Scenario Scenario = new("submit", "submissions/s through HTTP, receipts checked", Run);

    private static async Task Run(Bench bench, CancellationToken cancellation)
    {
        // A deadline finds a centre whose code is compiled: the first bids are not measured.
        var (warm, one, most) = (bench.Scale(400, 3), bench.Scale(30, 3), bench.Scale(120, 8));
        await using var centre = await BenchCentre.Begin(bench.NewFolder("data"));
        var documents = (await centre.Tender.Cast.Tenderee.Client.Tender(centre.Tender.Id, cancellation)).DocumentsSm3!.Value;
        var bids = await Prepare(centre, warm + (2 * bench.Rounds * (one + most)));
        var duration = TimeSpan.FromSeconds(bench.Quick ? 0.3 : 1);
        await Whole(centre, Take(bids, warm), Most, []);
        foreach (var (atOnce, count) in new[] { (1, one), (Most, most) })
        {
            var (whole, alone) = (new List<double>(), new List<double>());
            bench.Report.Add($"whole submissions, {atOnce} at once", "1/s", "two new files flushed", await Rounds.Alternate(
                bench.Rounds, () => Whole(centre, Take(bids, count), atOnce, whole),
                () => RawDisk.Pairs(bench.Folder, SealedBytes, atOnce, duration)));
            bench.Report.Add($"whole submissions, {atOnce} at once, processor time of centre and client", "ms", whole);
            bench.Report.Add($"the act alone, {atOnce} at once", "1/s", "raw fsync of an overwrite", await Rounds.Alternate(
                bench.Rounds, () => ActAlone(centre, Take(bids, count), documents, atOnce, alone),
                () => RawDisk.Overwrites(bench.Folder, StatementBytes, duration)));
            bench.Report.Add($"the act alone, {atOnce} at once, processor time of centre and client", "ms", alone);
        }
    }

    /// <summary>One small bid each of so many companies: nobody replaces, for a replacement also destroys what it replaces.</summary>
    private static async Task<Queue<PreparedBid>> Prepare(BenchCentre centre, int count)
    {
        var bids = new ConcurrentQueue<PreparedBid>();
        await Parallel.ForEachAsync(
            await centre.Bidders(count), async (bidder, _) => bids.Enqueue(await PreparedBid.Small(bidder, 1, centre.Policy)));
        return new Queue<PreparedBid>(bids);
    }

    private static PreparedBid[] Take(Queue<PreparedBid> bids, int count) =>
        [.. Enumerable.Range(0, count).Select(_ => bids.Dequeue())];

    private static Task<double> Whole(BenchCentre centre, PreparedBid[] bids, int atOnce, List<double> costs) =>
        Rate(bids, atOnce, costs, bid => bid.Submit(centre.Tender));

    private static async Task<double> ActAlone(BenchCentre centre, PreparedBid[] bids, Digest documents, int atOnce, List<double> costs)
    {
        foreach (var bid in bids)
        {
            await bid.Upload();
        }

        var ready = bids.Select(bid => (bid.Bidder, Statement: bid.Statement(centre.Tender, documents))).ToArray();
        return await Rate(
            ready, atOnce, costs, one => one.Bidder.Client.Submit(centre.Tender.Id, DemoTender.Lot, one.Statement, one.Bidder.EncryptionCertificates));
    }

    /// <summary>How many a second; the milliseconds of processor time that one took are added to the costs.</summary>
    private static async Task<double> Rate<T>(T[] bids, int atOnce, List<double> costs, Func<T, Task> submit)
    {
        var busy = Environment.CpuUsage.TotalTime;
        var seconds = await Rounds.Seconds(
            () => Parallel.ForEachAsync(bids, new ParallelOptions { MaxDegreeOfParallelism = atOnce }, async (bid, _) => await submit(bid)));
        costs.Add((Environment.CpuUsage.TotalTime - busy).TotalMilliseconds / bids.Length);
        return bids.Length / seconds;
    }
}
