using System.Globalization;
using Trading.Evaluation;
using Trading.Grains.Auctions;
using Trading.Grains.Outages;
using Trading.Grains.Shell;
using Trading.Proofs.Records;
using Trading.Web.Tests.Faults;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Auctions;

/// <summary>
/// Checks that concurrent offers over HTTP are linearizable while the server is repeatedly killed during writes. Runs a few
/// auctions by default; <c>TRADING_HISTORIES=1000</c> sets the number.
/// </summary>
[Trait(TestTier.Name, TestTier.Extended)]
public sealed class OfferLinearizabilityTests(ITestOutputHelper output)
{
    /// <summary>Number of concurrent auctions.</summary>
    private const int Concurrency = 4;

    /// <summary>
    /// The server is killed once in this many test iterations, each of which runs a batch of concurrent auctions.
    /// </summary>
    private const int KillEvery = 5;

    /// <summary>
    /// Number of random actions (pause, resume, read or advance the clock) that the auction host takes while bidders
    /// make offers.
    /// </summary>
    private const int HostActions = 6;

    private static readonly int Histories = int.Parse(Environment.GetEnvironmentVariable("TRADING_HISTORIES") ?? "40", CultureInfo.InvariantCulture);

    /// <summary>
    /// The points in a journal write at which the server is killed: before the commit, after an event is inserted, and
    /// after the commit but before the response.
    /// </summary>
    private static readonly string[] CrashPoints = ["journal.before-commit", "journal.event-inserted", "journal.after-commit"];

    /// <summary>Interval that keeps successive timed auctions from overlapping.</summary>
    private static readonly TimeSpan RoundInterval = TimeSpan.FromMinutes(10);

    private static readonly AuctionTimes ShortTimes = new(QuietSeconds: 0, AskingSeconds: 10, TimerSeconds: 20);

    private AutoRestartingCentre? _centre;
    private int _accepted;
    private int _refused;

    [Fact]
    public Task Concurrent_offers_in_an_auctions_listing_phase_are_linearizable() => RunScenario(CentreProcess.Start, async (host, fixtures, terms) =>
    {
        terms = terms with { ListingStart = host.Clock.GetUtcNow() };
        for (var round = 0; round * Concurrency < Histories; round++)
        {
            var runs = await Task.WhenAll(fixtures.Select((fixture, place) => fixture.Begin(terms, round * Concurrency + place)));
            var act = () => Task.WhenAll(runs.Select(run => run.Run()));
            await (ShouldCrash(round) ? Kill(round, act) : act());
            await AssertLinearizable(runs);
        }
    });

    [Fact]
    public Task Concurrent_offers_in_a_timed_auction_are_linearizable() => RunScenario(SimulatedCrashCentre.Start, async (host, fixtures, terms) =>
    {
        // An auction's listing phase lasts weeks, so announce all auctions up front, with staggered ends, before
        // advancing the clock.
        terms = terms with { ListingStart = host.Clock.GetUtcNow(), Times = ShortTimes, AllGoOn = true };
        var rounds = new List<ConcurrentAuctionRun[]>();
        for (var round = 0; round * Concurrency < Histories; round++)
        {
            var later = terms with { ListingEnd = terms.ListingEnd + round * RoundInterval };
            rounds.Add(await Task.WhenAll(fixtures.Select((fixture, place) => fixture.Begin(later, round * Concurrency + place))));
            await Task.WhenAll(rounds[^1].Select(run => run.MakeLeadingOffer()));
        }

        foreach (var (runs, round) in rounds.Select((runs, round) => (runs, round)))
        {
            await MoveClock(host, terms.ListingEnd + round * RoundInterval);
            await Task.WhenAll(fixtures.Select(fixture => fixture.Login()));
            await Task.WhenAll(runs.Select(run => run.ContinueToTimedAuction()));
            await MoveClock(host, host.Clock.GetUtcNow() + ShortTimes.Asking);
            await Task.WhenAll(runs.Select(run => run.MakeLeadingOffer()));
            await (ShouldCrash(round) ? CrashDuringBidding(host, runs, round) : Task.WhenAll([.. runs.Select(run => run.Run()), RunHostActions(host, runs, new Random(round))]));
            await AssertLinearizable(runs);
        }
    });

    [Fact]
    public async Task A_history_that_is_not_linearizable_is_detected()
    {
        var history = new OfferLinearizabilityChecker(new Auction(AuctionId.Create("A1")), CentreHost.Start);
        await history.RecordCall(null, () => Task.FromResult<string?>(OfferLinearizabilityChecker.DescribeRead(null)));
        Assert.NotNull(history.FindLinearization());
        await history.RecordCall(null, () => Task.FromResult<string?>("1 0.01 "));
        Assert.Null(history.FindLinearization());
    }

    private static bool ShouldCrash(int round) => round % KillEvery == 1;

    private async Task RunScenario(CrashableCentreFactory factory, Func<CentreHost, ConcurrentAuctionFixture[], AuctionTerms, Task> rounds)
    {
        await using var host = await CentreHost.StartNew();
        var scenario = new AuctionApiScenario(host);
        await scenario.CreateParticipants(bidders: 3);
        var fixtures = await Task.WhenAll(Enumerable.Range(0, Concurrency).Select(_ => ConcurrentAuctionFixture.Of(host, scenario, () => _centre)));
        var url = host.Url.ToString().TrimEnd('/');
        await host.Restart(async () =>
        {
            await using (_centre = new AutoRestartingCentre(factory, url, host.Data, host.Clock))
            {
                await rounds(host, fixtures, scenario.Terms with { Deposit = Money.Zero });
                output.WriteLine($"{Histories} histories, {_accepted} acts accepted, {_refused} refused, {_centre.CrashCount} deaths");
                Assert.True(_accepted > Histories && _refused > Histories && _centre.CrashCount > 0);
            }

            _centre = null;
        });
    }

    private async Task AssertLinearizable(ConcurrentAuctionRun[] runs)
    {
        foreach (var run in runs)
        {
            await run.Read();
            Assert.True(run.History.FindLinearization() is not null, $"seed {run.Seed}: no order explains {string.Join(" | ", run.History.Calls)}");
            _accepted += run.History.Calls.Count(call => call is { Act: not null, Answer: OfferLinearizabilityChecker.Accepted });
            _refused += run.History.Calls.Count(call => call is { Act: not null, Answer: not (null or OfferLinearizabilityChecker.Accepted) });
        }
    }

    private Task Kill(int round, Func<Task> act) => _centre!.CrashDuring(CrashPoints[round / KillEvery % CrashPoints.Length], act, skip: round / KillEvery % 3);

    private async Task MoveClock(CentreHost host, DateTimeOffset to)
    {
        host.Clock.MoveTo(to);
        await _centre!.MoveClockTo(to);
    }

    /// <summary>Advances the clock, often past an auction's end, and pauses and resumes auctions at random.</summary>
    private async Task RunHostActions(CentreHost host, ConcurrentAuctionRun[] runs, Random random)
    {
        for (var n = 0; n < HostActions; n++)
        {
            var run = runs[random.Next(runs.Length)];
            switch (random.Next(5))
            {
                case 0:
                    await run.SendAsHost(new PauseAuction("核查"));
                    break;
                case 1:
                    await run.SendAsHost(new ResumeAuction());
                    break;
                case 2:
                    await run.Read();
                    break;
                default:
                    var (begun, to) = (runs.Select(one => one.History.Next()).ToArray(), host.Clock.GetUtcNow().AddSeconds(random.Next(1, 15)));
                    await MoveClock(host, to);
                    RecordClockAdvance(runs, begun, to);
                    break;
            }
        }
    }

    /// <summary>Kills the server during bidding. It restarts later, either before or after the auction's end.</summary>
    private async Task CrashDuringBidding(CentreHost host, ConcurrentAuctionRun[] runs, int round)
    {
        var begun = runs.Select(run => run.History.Next()).ToArray();
        var to = host.Clock.GetUtcNow().AddSeconds(10 + 5 * (round / KillEvery % 4));
        var outage = new ServiceOutage(OutageCause.Down, host.Clock.GetUtcNow(), to);
        await Kill(round, () =>
        {
            host.Clock.MoveTo(to);
            return Task.WhenAll(runs.Select(run => run.Run()));
        });

        // The clock must not move until the restarted server has recorded the outage. Wait for the heartbeat file,
        // which the server updates afterwards.
        var heartbeatFile = Path.Combine(host.Data, "auctions.alive");
        await Eventually.WaitFor("the new centre has recorded the outage", async () => await File.ReadAllTextAsync(heartbeatFile) == UtcTime.Format(to) ? heartbeatFile : null);
        RecordClockAdvance(runs, begun, to);
        foreach (var (run, place) in runs.Zip(begun))
        {
            run.History.RecordCrash(place, new CommandEnvelope<AuctionCommand>(CommandId.Create("interrupted"), Actor.Platform, to, new NoteInterruption(outage.Since) { Outage = outage }));
        }
    }

    private static void RecordClockAdvance(ConcurrentAuctionRun[] runs, int[] begun, DateTimeOffset to)
    {
        foreach (var (run, place) in runs.Zip(begun))
        {
            run.History.RecordClockAdvance(place, to);
        }
    }
}
