using System.Diagnostics;
using System.Globalization;
using Microsoft.Extensions.DependencyInjection;
using Trading.Client;
using Trading.Grains.Auctions;
using Trading.Grains.Journal;
using Trading.Grains.Records;
using Trading.Grains.Shell;
using Trading.Proofs.Records;
using Trading.Silo.Journal;
using Trading.Web.Tests.Auctions;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Faults.Seeded;

/// <summary>
/// Injects one seeded fault per round into a cluster while its clients submit, replace, withdraw and offer. Every few
/// rounds a tender and an auction reach their deadline. Every receipt must be in the final history, every tender must
/// open its last receipted bids, and every auction must go to its last receipted offer.
/// </summary>
internal sealed class SeededFaultTest(FaultyCluster cluster, CentreHost host, int seed, TextWriter log)
{
    public const string CommandName = "faults";

    private const int MaxDeadlines = 9;

    private static readonly TimeSpan ClientPause = TimeSpan.FromMilliseconds(700);

    private readonly List<(DateTimeOffset Deadline, BusyTender Tender, BusyAuction Auction)> _days = [];
    private readonly AuctionApiScenario _auctions = new(host);
    private readonly List<TestUser> _bidders = [];

    /// <param name="arguments"><c>--asynchronous</c> uses an asynchronous replica, with which the test must fail.</param>
    public static async Task Run(string[] arguments)
    {
        var (rounds, seed) = (NumberOf("TRADING_ROUNDS", Enum.GetValues<ClusterFault>().Length), NumberOf("TRADING_SEED", 1));
        var path = Path.Combine(AppContext.BaseDirectory, $"faults-{seed}.log");
        Console.Out.WriteLine($"Seed {seed}, {rounds} rounds. The nodes log to {path}.");
        await using var file = new StreamWriter(path) { AutoFlush = true };
        var log = TextWriter.Synchronized(file);
        await using var cluster = new FaultyCluster(isSynchronous: arguments is not ["--asynchronous"], log);
        await using var host = await cluster.StartHost();
        await new SeededFaultTest(cluster, host, seed, log).Run(rounds);

        static int NumberOf(string variable, int otherwise) => Environment.GetEnvironmentVariable(variable) is { } text
            ? int.Parse(text, CultureInfo.InvariantCulture) : otherwise;
    }

    private async Task Run(int rounds)
    {
        var roundsPerDay = Math.Max(5, (rounds + MaxDeadlines - 1) / MaxDeadlines);
        await Prepare(days: ((rounds + roundsPerDay - 2) / roundsPerDay) + 1);
        using var stop = new CancellationTokenSource();
        using var balancer = new PatientBalancer([.. cluster.Nodes.Select(node => node.Url)], stop.Token);
        await host.Restart(async () =>
        {
            try
            {
                cluster.Start(host);
                await InjectFaults(rounds, roundsPerDay, balancer, stop.Token);
            }
            finally
            {
                await stop.CancelAsync();
                await cluster.Stop();
            }

            host.Clock.MoveTo(cluster.Clock.GetUtcNow());
        });

        await AssertFinalHistory([.. balancer.Acknowledged]);
        Report($"{rounds} rounds passed: {balancer.Acknowledged.Count} receipts, {_days.Count} tenders and auctions.");
    }

    /// <summary>Publishes a tender and an auction for each of several working days.</summary>
    private async Task Prepare(int days)
    {
        var published = Enumerable.Range(0, 3 * days).Select(day => TenderApiScenario.Published.AddDays(day))
            .Where(day => day.DayOfWeek is not (DayOfWeek.Saturday or DayOfWeek.Sunday)).Take(days).ToList();
        var untilDeadline = TenderApiScenario.Deadline - TenderApiScenario.Published;
        var auctions = published.Select((_, day) => new BusyAuction(AuctionId.Create($"FAULTS-A{day}"))).ToList();
        await _auctions.CreateParticipants(bidders: 2);
        foreach (var (auction, day) in auctions.Zip(published))
        {
            await auction.Announce(_auctions, day + untilDeadline);
        }

        for (var number = 1; number <= 4; number++)
        {
            _bidders.Add(await new TenderApiScenario(host).NewBidder(number));
        }

        TenderApiScenario? first = null;
        foreach (var (auction, day) in auctions.Zip(published))
        {
            var scenario = new TenderApiScenario(host) { Tender = TenderId.Create($"FAULTS-T{_days.Count}"), Day = day };
            await scenario.Publish(usersFrom: first);
            first ??= scenario;
            _days.Add((day + untilDeadline, new BusyTender(scenario, [.. _bidders]), auction));

            // An auction with a single bidder would end unsold.
            await auction.Offer(_auctions.Bidders);
            await auction.Offer(_auctions.Bidders);
        }
    }

    private async Task InjectFaults(int rounds, int roundsPerDay, PatientBalancer balancer, CancellationToken stop)
    {
        TestUser[] rivals = [.. _auctions.Bidders.Select(Connect)];
        List<Task> clients =
        [
            .. _bidders.Select(Connect).Select((bidder, index) => KeepActing(
                day => _days[day].Tender.Bid(bidder, mayWithdraw: index == 0), ClientPause * 3, stop)),
            KeepActing(day => _days[day].Auction.Offer(rivals), ClientPause, stop),
        ];
        var (random, faults, closed) = (new Random(seed), Enum.GetValues<ClusterFault>(), 0);
        var finishing = Task.CompletedTask;
        await WaitForNewReceipts();
        for (var round = 0; round < rounds; round++)
        {
            // Shuffling instead of drawing gives a short run every fault too.
            if (round % faults.Length == 0)
            {
                random.Shuffle(faults);
            }

            var (fault, duration) = (faults[round % faults.Length], TimeSpan.FromMilliseconds(random.Next(1000, 8000)));
            if (round % roundsPerDay == 1)
            {
                await ReachNextDeadline(after: duration * random.NextDouble());
            }

            var (began, name) = (Stopwatch.GetTimestamp(), $"Round {round + 1}: {fault} for {duration.TotalSeconds:0.0} s");
            await log.WriteLineAsync(name);
            await cluster.Inject(fault, duration);
            await AssertNoReceiptIsLost(balancer);
            await WaitForNewReceipts();
            Report($"{name}, over after {Stopwatch.GetElapsedTime(began).TotalSeconds:0.0} s.");
        }

        while (closed < _days.Count)
        {
            await ReachNextDeadline(after: TimeSpan.Zero);
        }

        await WaitUntil("the last procedures finish", () => finishing.IsCompleted && clients.All(one => one.IsCompleted));

        TestUser Connect(TestUser user)
        {
            var client = new CentreClient(cluster.Nodes[0].Url, CentreHost.Entropy, cluster.Clock, balancer);
            client.Role = user.Client.Role;
            client.Resume(user.Identity, "expired");
            return user with { Client = client };
        }

        async Task ReachNextDeadline(TimeSpan after)
        {
            await WaitUntil("the day's procedures finish", () => finishing.IsCompleted);
            var (deadline, tender, auction) = _days[closed++];
            cluster.Clock.MoveTo(deadline - after);
            finishing = Task.WhenAll(tender.Finish(Connect, log, stop), auction.Finish(Connect(rivals[0]).Client, stop));
        }

        Task WaitForNewReceipts()
        {
            var before = balancer.Acknowledged.Count;
            return WaitUntil("new receipts for a bid and an offer", () =>
                balancer.Acknowledged.Skip(before).ToList() is var added
                && added.OfType<Receipt>().Any() && added.OfType<OfferReceipt>().Any());
        }

        Task WaitUntil(string description, Func<bool> condition) => Eventually.WaitFor(description, async () =>
        {
            var isMet = condition();
            await Task.WhenAll(clients.Append(finishing).Where(one => one.IsFaulted));
            return isMet ? description : null;
        });
    }

    /// <summary>Acts in each day's procedure until it is too late, and then turns to the next day's.</summary>
    private async Task KeepActing(Func<int, Task<bool>> act, TimeSpan pause, CancellationToken stop)
    {
        for (var day = 0; day < _days.Count; day++)
        {
            while (await act(day))
            {
                await Task.Delay(pause, stop);
            }
        }
    }

    /// <summary>Finds a loss in the round that caused it. Only the final check can compare the digests.</summary>
    private async Task AssertNoReceiptIsLost(PatientBalancer balancer)
    {
        var receipted = balancer.Acknowledged
            .Select(one => $"{ArchiveKinds.StreamOf(one.Subject, one.Id).Value} {one.Received.ToUnixTimeMilliseconds()}")
            .ToList();
        await Eventually.WaitFor("the database answers", () =>
            Task.FromResult(cluster.Database.Primary.AcceptsConnections() ? "yes" : null));
        var recorded = (string[])cluster.Database.Primary.Execute(
            "select array_agg(stream || ' ' || recorded_at) from event")!;
        Assert.Empty(receipted.Except(recorded));
    }

    private async Task AssertFinalHistory(IReceipt[] receipts)
    {
        await JournalIntegrityScan.Run(host.App.Services.GetRequiredService<SqlJournal>());
        var history = await host.App.Services.GetRequiredService<IJournal>().ReadAll()
            .Select(EventHashChain.DigestOf).ToListAsync();
        Assert.Empty(receipts.Select(one => one.Event!.Value).Except(history));
        using var client = host.Client();
        foreach (var (_, tender, auction) in _days)
        {
            await tender.AssertOutcome(client);
            await auction.AssertOutcome(client);
        }
    }

    private void Report(string line)
    {
        Console.Out.WriteLine(line);
        log.WriteLine(line);
    }
}
