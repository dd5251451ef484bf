using System.Diagnostics;
using System.Security.Cryptography;
using System.Threading.Channels;
using Trading.Benchmarks.Audiences;
using Trading.Benchmarks.Centres;
using Trading.Benchmarks.Kernel;
using Trading.Silo.Tests.Engines;
using Trading.Silo.Tests.Storage;

namespace Trading.Benchmarks.Scenarios;

/// <summary>
/// Measures openings that all reach their quorum at once: many lots of small bids on one node, and fewer lots of large
/// bids on one, two and three silos.
/// </summary>
internal static class ProvinceBenchmark
{
    public static readonly BenchmarkDefinition Scenario =
        new("province", "300 lots open at once, beside 30 and one", RunManyLots) { Limit = TimeSpan.FromHours(2) };

    public static readonly BenchmarkDefinition LargeBids =
        new("province-large", "large bids open on one, two and three silos", RunLargeBids) { Limit = TimeSpan.FromHours(1) };

    /// <summary>The same few officials act in every lot, far faster than people could.</summary>
    private static readonly string[] NoRateLimits =
    [
        "--Limits:RequestsPerMinute=1000000", "--Limits:AddressRequestsPerMinute=1000000",
        "--Limits:DoorRequestsPerMinute=1000000",
    ];

    private static readonly ParallelOptions EightAtOnce = new() { MaxDegreeOfParallelism = 8 };

    private static async Task RunManyLots(BenchmarkContext bench, CancellationToken cancellation)
    {
        var (fewLots, manyLots) = (bench.Scale(30, 1), bench.Scale(300, 2));
        var (few, many) = (await OpenSmallBids(bench, fewLots), await OpenSmallBids(bench, manyLots));
        bench.Report.Add($"peak memory with {manyLots} lots", "MB", $"with {fewLots}", [(many.Peak, few.Peak)]);
        bench.Report.Add("first lot opened", "s", "one lot alone", [(many.Together.First, many.Alone.First)]);
        bench.Report.Add($"all {manyLots} lots opened", "s", many.Together.All);
    }

    private static async Task<(Timing Alone, Timing Together, double Peak)> OpenSmallBids(
        BenchmarkContext bench, int count)
    {
        using var site = await BenchmarkDeployment.Start(bench.NewFolder($"data-{count}"), NoRateLimits);
        var lots = await Prepare(site, count + 2, bench.Scale(30, 3), package: null);
        await WarmUp(site, lots[0]);
        return (await Open(site, [lots[1]]), await Open(site, lots[2..]), site.PeakMegabytes);
    }

    private static async Task RunLargeBids(BenchmarkContext bench, CancellationToken cancellation)
    {
        if (PostgresServer.SkipReason is { } reason)
        {
            bench.Report.PrintNote(reason);
            return;
        }

        var (lotsPerRound, bidders, bytes) = (bench.Scale(4, 1), bench.Scale(10, 3), bench.Scale(50_000_000, 100_000));
        using var ca = new ClusterCa();
        using var site = await BenchmarkDeployment.Start(
            bench.NewFolder("data"),
            [
                .. NoRateLimits, "--database", PostgresServer.NewSchema(),
                $"--Documents:Place={bench.NewFolder("documents")}", $"--Engine:Port={ServerProcess.FreeUrl().Port}",
                .. ClusterCa.Arguments(ca.Issue("node")),
            ]);
        var lots = await Prepare(site, 3 * (lotsPerRound + 1), bidders, RandomNumberGenerator.GetBytes(bytes));
        var rounds = new List<Timing>();
        foreach (var round in lots.Chunk(lotsPerRound + 1))
        {
            await (rounds.Count > 0 ? site.AddWorker() : Task.CompletedTask);
            await site.PinEachNodeToACore();
            await WarmUp(site, round[0]);
            rounds.Add(await Open(site, round[1..]));
        }

        var megabytes = (double)lotsPerRound * bidders * bytes / 1e6;
        bench.Report.Add(
            "opening on two silos, a core each", "MB/s", "on one",
            [(megabytes / rounds[1].All, megabytes / rounds[0].All)]);
        bench.Report.Add(
            "leader's CPU with three silos", "s/GB", "with one",
            [(1000 * rounds[2].LeaderCpu / megabytes, 1000 * rounds[0].LeaderCpu / megabytes)]);
    }

    /// <summary>Publishes the lots and takes each up to the last custodian's key shares.</summary>
    private static async Task<BenchmarkLot[]> Prepare(BenchmarkDeployment site, int count, int bidders, byte[]? package)
    {
        var users = await site.RegisterBidders(bidders);
        var lots = new List<BenchmarkLot>();
        while (lots.Count < count)
        {
            lots.Add(await BenchmarkLot.Publish(site, $"PROVINCE-{lots.Count}", users, BenchmarkCentre.Days.Deadline));
        }

        foreach (var lot in lots)
        {
            await lot.Submit(package);
        }

        site.Clock.JumpTo(BenchmarkCentre.Days.Deadline.AddSeconds(1));
        await Parallel.ForEachAsync(lots, EightAtOnce, async (lot, _) =>
        {
            await lot.BeginOpening();
            await lot.Decrypt(TimeSpan.Zero);
            await lot.RunToLastShares();
        });
        return [.. lots];
    }

    private static async Task WarmUp(BenchmarkDeployment site, BenchmarkLot lot) => await Open(site, [lot]);

    private static async Task<Timing> Open(BenchmarkDeployment site, BenchmarkLot[] lots)
    {
        await site.WaitUntilIdle();
        var (watch, cpu) = (Stopwatch.StartNew(), site.LeaderCpuSeconds);
        var withQuorum = Channel.CreateUnbounded<BenchmarkLot>();
        var releases = Parallel.ForEachAsync(lots, EightAtOnce, async (lot, cancellation) =>
        {
            await lot.ReleaseLastShares();
            await withQuorum.Writer.WriteAsync(lot, cancellation);
        });
        var waiting = WaitForLots();
        await await Task.WhenAny(releases, waiting);
        await releases;
        return await waiting;

        // The server opens lots in the order in which they reach their quorum, which is not the order of the list.
        async Task<Timing> WaitForLots()
        {
            var times = new List<double>();
            await foreach (var lot in withQuorum.Reader.ReadAllAsync().Take(lots.Length))
            {
                await lot.WaitUntilOpened(TimeSpan.FromMilliseconds(50));
                times.Add(watch.Elapsed.TotalSeconds);
            }

            return new Timing(times[0], times[^1], site.LeaderCpuSeconds - cpu);
        }
    }

    /// <summary>The seconds until the first lot and all lots were opened, and the leader's CPU seconds.</summary>
    private sealed record Timing(double First, double All, double LeaderCpu);
}
