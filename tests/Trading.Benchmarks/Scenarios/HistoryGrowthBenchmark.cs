using System.Diagnostics;
using System.Globalization;
using Trading.Benchmarks.Centres;
using Trading.Benchmarks.Kernel;
using Trading.Client;
using Trading.Demo;
using Trading.Silo.Tests.Storage;

namespace Trading.Benchmarks.Scenarios;

/// <summary>
/// Measures whether restarts, pages and failover cost more as history grows. <c>TRADING_AGE=100,1000,10000</c> sets the
/// numbers of finished tenders; each size is reported beside the one before.
/// </summary>
internal static class HistoryGrowthBenchmark
{
    private static readonly TimeSpan StopTimeout = TimeSpan.FromMinutes(1);

    private static readonly string? ChosenSizes = Environment.GetEnvironmentVariable("TRADING_AGE");

    public static readonly BenchmarkDefinition Scenario = new("age", "restarts and pages as history grows", Run)
    {
        Limit = TimeSpan.FromMinutes(10) + TimeSpan.FromSeconds(Sizes(isQuick: false)[^1]),
    };

    public static readonly BenchmarkDefinition Failover = Scenario with
    {
        Name = "age-failover", About = "the same on PostgreSQL, and then a standby takes over", Run = RunFailover,
    };

    public static readonly BenchmarkDefinition Rebuild = Scenario with
    {
        Name = "rebuild",
        About = "rebuilding all read models as history grows",
        Run = RunRebuild,
    };

    private static int[] Sizes(bool isQuick) =>
        [.. (ChosenSizes ?? (isQuick ? "2,5" : "10,100")).Split(',').Select(size => int.Parse(size, CultureInfo.InvariantCulture)).Order()];

    private static async Task RunRebuild(BenchmarkContext bench, CancellationToken cancellation)
    {
        var centre = new CentreHistoryBuilder(bench.NewFolder("data"));
        await centre.Seed();
        foreach (var size in Sizes(bench.Quick))
        {
            await Grow(bench, centre, size);
            foreach (var store in (string[])["views", "history", "subscriptions"])
            {
                Array.ForEach(Directory.GetFiles(centre.Data, $"{store}.db*"), File.Delete);
            }

            using var server = await Start(centre);
            bench.Report.Add($"rebuild, {size} tenders", "CPU s", server.Process.ProcessorTime.TotalSeconds);
            bench.Report.Add($"peak memory, {size} tenders", "MB", server.Process.PeakMegabytes);
            await server.Process.Stop(StopTimeout);
        }
    }

    private static Task Run(BenchmarkContext bench, CancellationToken cancellation) => MeasureGrowth(bench, new CentreHistoryBuilder(bench.NewFolder("data")));

    private static async Task MeasureGrowth(BenchmarkContext bench, CentreHistoryBuilder centre)
    {
        await centre.Seed();
        (int Size, List<Sample> Samples)? smaller = null;
        foreach (var size in Sizes(bench.Quick))
        {
            await Grow(bench, centre, size);
            using (var indexing = await Start(centre))
            {
                bench.Report.Add($"indexing the added history, {size} tenders", "CPU s", indexing.Process.ProcessorTime.TotalSeconds);
                await indexing.Process.Stop(StopTimeout);
            }

            var samples = new List<Sample>();
            for (var round = 0; round < bench.Rounds; round++)
            {
                samples.AddRange(await Measure(centre));
            }

            foreach (var rounds in samples.Zip(smaller?.Samples ?? []).GroupBy(pair => (pair.First.Name, pair.First.Unit)))
            {
                bench.Report.Add(
                    $"{rounds.Key.Name}, {size} tenders", rounds.Key.Unit, $"{smaller!.Value.Size} tenders",
                    [.. rounds.Select(pair => (pair.First.Value, pair.Second.Value))]);
            }

            smaller = (size, samples);
        }
    }

    private static async Task Grow(BenchmarkContext bench, CentreHistoryBuilder centre, int size)
    {
        var watch = Stopwatch.StartNew();
        var events = await centre.GrowTo(size);
        bench.Report.PrintNote(FormattableString.Invariant($"{size} tenders, {events} events, generated in {watch.Elapsed.TotalSeconds:0} s."));
    }

    private static Task<ServerProcess> Start(CentreHistoryBuilder centre) =>
        ServerProcess.StartAndWaitUntilIdle(centre.Clock, centre.Url, centre.Arguments(centre.Url, centre.Data));

    private static async Task<List<Sample>> Measure(CentreHistoryBuilder centre)
    {
        const int Requests = 15;
        using var server = await Start(centre);
        List<Sample> samples =
        [
            new("restart to idle", "CPU s", server.Process.ProcessorTime.TotalSeconds),
            new("peak memory until idle", "MB", server.Process.PeakMegabytes),
        ];
        var participants = centre.Tender.Cast;
        (string Role, DemoPerson Person, string[] Paths)[] visits =
        [
            ("organisation", participants.Organisation, ["/desk"]), ("attestation", participants.Attestation, ["/desk"]),
            ("supervisor", participants.Supervisor, ["/desk"]), ("tenderee", participants.Tenderee, ["/desk"]),
            ("finance", participants.Finance, ["/desk", "/deposits"]), ("bidder", participants.Bidders[0], ["/desk", "/projects"]),
        ];
        var pages = new List<(string Name, string Path, string? Token)>();
        foreach (var (role, person, paths) in visits)
        {
            var token = (await person.Client.Login(person.Identity)).Token;
            pages.AddRange(paths.Select(path => ($"{role}'s {path}", path, token)));
        }

        // Request the pages round-robin, so that a burst of JIT compilation or other load cannot distort all samples of
        // one page.
        var timings = new List<Sample>();
        for (var request = 0; request < Requests; request++)
        {
            foreach (var (name, path, token) in pages)
            {
                var started = Stopwatch.GetTimestamp();
                await server.Get(path, token);
                timings.Add(new(name, "ms", Stopwatch.GetElapsedTime(started).TotalMilliseconds));
            }
        }

        samples.AddRange(timings.GroupBy(one => one.Name, (_, all) => all.MinBy(one => one.Value)!));
        await server.Process.Stop(StopTimeout);
        return samples;
    }

    private static async Task RunFailover(BenchmarkContext bench, CancellationToken cancellation)
    {
        if (PostgresServer.SkipReason is { } reason)
        {
            bench.Report.PrintNote(reason);
            return;
        }

        var centre = new CentreHistoryBuilder(bench.NewFolder("leader"), "--database", PostgresServer.NewSchema(), $"--Documents:Place={bench.NewFolder("documents")}");
        await MeasureGrowth(bench, centre);

        // A real standby has current read models. Copy them from the leader, to avoid indexing the history twice.
        string[] readModels = [.. Directory.GetFiles(centre.Data, "views.db*"), .. Directory.GetFiles(centre.Data, "history.db*")];
        var second = Path.GetDirectoryName(bench.NewFolder("standby/keys"))!;
        foreach (var file in Directory.GetFiles(Path.Combine(centre.Data, "keys")).Append(Path.Combine(centre.Data, "data.key")).Concat(readModels))
        {
            File.Copy(file, Path.Combine(second, Path.GetRelativePath(centre.Data, file)));
        }

        ServerProcess standby;
        using (await Node(ServerProcess.FreeUrl(), centre.Data))
        {
            standby = await Node(centre.Url, second);
        }

        // Leaving the using block above killed the leader node. The bid deadline now passes before the standby has
        // taken over.
        var watch = Stopwatch.StartNew();
        using (standby)
        {
            centre.Clock.JumpTo(CentreHistoryBuilder.Deadline.AddSeconds(1));
            await standby.AdvanceClock(centre.Clock.GetUtcNow());
            var (tender, participants) = (centre.Tender, centre.Tender.Cast);
            await KeepDeadline(tender);
            foreach (var custodian in new[] { participants.Custodians[0], participants.Custodians[2] })
            {
                await Retry(() => custodian.Client.Login(custodian.Identity));
                await DemoTenderContext.WaitUntil(
                    async () => await custodian.Client.FindTask(tender.Id, DemoTenderContext.Lot, "sign_live_set") is not null, "the closing");
                await custodian.Client.SignLiveSet(tender.Id, DemoTenderContext.Lot);
            }

            var host = participants.Organisation;
            await host.Client.Login(host.Identity);
            await Retry(() => host.Client.BeginOpening(tender.Id, DemoTenderContext.Lot, participants.Attestation.Encryption, participants.Supervisor.Encryption));
            bench.Report.Add($"leader killed to opening begun, {Sizes(bench.Quick)[^1]} tenders", "s", watch.Elapsed.TotalSeconds);
        }

        Task<ServerProcess> Node(Uri url, string data) => ServerProcess.StartAndWaitUntilIdle(
            centre.Clock, url, [.. centre.Arguments(url, data), ServerProcess.Standby, $"--Lease:Address={url.ToString().TrimEnd('/')}"]);
    }

    /// <summary>The outage spans the deadline, so bidding closes only after the tenderee has declined to extend it.</summary>
    private static async Task KeepDeadline(DemoTenderContext tender)
    {
        var tenderee = tender.Cast.Tenderee;
        await Retry(() => tenderee.Client.Login(tenderee.Identity));
        await DemoTenderContext.WaitUntil(
            async () => (await tenderee.Client.Tender(tender.Id)).IsDeadlineHeld == true, "the hold on the deadline");
        await tenderee.Client.Execute(tender.Id, new Grains.Tenders.KeepDeadline("中断未影响投标"));
    }

    private static async Task Retry(Func<Task> request)
    {
        while (true)
        {
            try
            {
                await request();
                return;
            }
            catch (Exception e) when (e is HttpRequestException or CentreRefusedException { Problem: { Status: >= 500 } or { Code: "LogBehind" } })
            {
                await Task.Delay(250);
            }
        }
    }

    private sealed record Sample(string Name, string Unit, double Value);
}
