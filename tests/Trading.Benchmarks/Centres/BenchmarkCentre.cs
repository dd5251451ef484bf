using System.Security.Cryptography;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Hosting.Server.Features;
using Microsoft.Extensions.DependencyInjection;
using Trading.Client;
using Trading.Demo;
using Trading.Grains.Auctions;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;
using Trading.Web;
using Trading.Web.Platform.Rooms;

namespace Trading.Benchmarks.Centres;

/// <summary>A real centre on Kestrel at a free port, with the demonstration's participants and a published tender that is open for bids.</summary>
internal sealed class BenchmarkCentre : IAsyncDisposable
{
    /// <summary>The number of the first benchmark bidder. The demonstration's participants have lower numbers.</summary>
    private const int FirstBidder = 200;

    /// <summary>An arbitrary but fixed date, so that every run does the same work.</summary>
    public static readonly DemoSchedule Days = DemoSchedule.From(new DateOnly(2026, 3, 2));

    private readonly WebApplication _app;
    private readonly DemoUserFactory _userFactory;

    private BenchmarkCentre(WebApplication app, DemoUserFactory userFactory, DemoTenderContext tender, PolicyRecord policy) =>
        (_app, _userFactory, Tender, Policy) = (app, userFactory, tender, policy);

    public DemoTenderContext Tender { get; }

    public PolicyRecord Policy { get; }

    public Uri Url => Tender.Centre;

    public IServiceProvider Services => _app.Services;

    public static Entropy Entropy => RandomNumberGenerator.Fill;

    public static async Task<BenchmarkCentre> Begin(string data)
    {
        var clock = new DemoClock(Days.Start, TimeProvider.System);
        var app = await Start(data, "http://127.0.0.1:0", clock);
        var url = new Uri(app.Services.GetRequiredService<IServer>().Features.Get<IServerAddressesFeature>()!.Addresses.First());
        var narrator = new DemoNarrator(TextWriter.Null, clock, TimeSpan.Zero);
        var userFactory = new DemoUserFactory(url, Entropy, clock, Path.Combine(data, "keys"));
        var security = await userFactory.LogInExisting("测试安全管理员", "security-administrator.sign", Role.SecurityAdministrator);
        var participants = await DemoParticipants.Assemble(userFactory, security, narrator);
        var tender = new DemoTenderContext(DemoScenario.Tender, participants, clock, narrator, Entropy, url);
        await DemoNotice.Run(tender, Days);
        clock.JumpTo(Days.LastBids);
        return new BenchmarkCentre(app, userFactory, tender, await tender.Policy());
    }

    /// <summary>Starts only the server. Rate limits are lifted because all clients share one address. Errors are logged to standard error.</summary>
    public static async Task<WebApplication> Start(string data, string url, TimeProvider clock)
    {
        var app = CentreHostBuilder.Build(
            [
                "--urls", url, "--data", data, "--Centre:TestCa=true", "--Log:Interval=00:00:01", "--Parsers:OcrWorkers=0",
                "--Logging:LogLevel:Default=Error", "--Logging:LogLevel:Orleans=Error", "--Logging:Console:LogToStandardErrorThreshold=Trace",
                "--Limits:DoorRequestsPerMinute=1000000", "--Limits:RequestsPerMinute=10000000", "--Limits:OffersPerSecond=10000000", "--Limits:AddressRequestsPerMinute=10000000",
            ],
            clock);
        await app.StartAsync();
        return app;
    }

    /// <summary>Returns the current number of watchers of the tender's opening room.</summary>
    public async Task<int> CountWatchers(CancellationToken cancellation) =>
        (await _app.Services.GetRequiredService<OpeningRoomRegistry>().Find(Tender.Id, DemoTenderContext.Lot, cancellation))?.Watchers ?? 0;

    /// <summary>Returns the current number of watchers of an auction.</summary>
    public int CountWatchers(AuctionId auction) => _app.Services.GetRequiredService<IAuctionIndex>().Find(auction)?.Watchers ?? 0;

    /// <summary>Registers the given number of bidders.</summary>
    public Task<DemoPerson[]> RegisterBidders(int count) => Register(_userFactory, count);

    /// <inheritdoc cref="RegisterBidders"/>
    public static async Task<DemoPerson[]> Register(DemoUserFactory userFactory, int count)
    {
        var bidders = new DemoPerson[count];
        await Parallel.ForAsync(0, count, async (i, _) => bidders[i] = await userFactory.Register(
            PartyKind.Bidder, $"测试投标人{FirstBidder + i}公司", DemoCreditCodes.Of(FirstBidder + i)));
        return bidders;
    }

    /// <summary>
    /// Runs the bid opening from the deadline onwards, and stops just before the last custodian releases its key
    /// shares.
    /// </summary>
    public async Task OpenUpToLastShares(IReadOnlyList<DemoPerson> bidders)
    {
        var (participants, lot) = (Tender.Cast, DemoTenderContext.Lot);
        Tender.Clock.JumpTo(Days.Deadline.AddMilliseconds(1));
        await DemoTenderContext.WaitUntil(
            async () => await participants.Custodians[0].Client.FindTask(Tender.Id, lot, "sign_live_set") is not null, "the closing");
        await participants.Custodians[0].Client.SignLiveSet(Tender.Id, lot);
        await participants.Custodians[2].Client.SignLiveSet(Tender.Id, lot);
        await RetryWhileLogBehind(() => participants.Organisation.Client.BeginOpening(
            Tender.Id, lot, participants.Attestation.Encryption, participants.Supervisor.Encryption));
        await Parallel.ForEachAsync(
            bidders, async (bidder, _) => await bidder.Client.Release(Tender.Id, lot, bidder.Locks[0].Key));
        await Tender.Send(participants.Organisation, new CloseWindow(lot));
        await participants.Custodians[0].Client.SignWindowShut(Tender.Id, lot);
        await participants.Custodians[2].Client.SignWindowShut(Tender.Id, lot);
        await participants.Custodians[0].Client.ReleaseShares(Tender.Id, lot, participants.Custodians[0].Locks[0].Key);
    }

    /// <summary>Releases the last custodian's shares, after which the centre opens all bids.</summary>
    public Task ReleaseLastShares()
    {
        var custodian = Tender.Cast.Custodians[2];
        return custodian.Client.ReleaseShares(Tender.Id, DemoTenderContext.Lot, custodian.Locks[0].Key);
    }

    /// <summary>Waits until the lot's bids have been opened, and throws if any bid failed to open.</summary>
    public async Task WaitUntilOpened(int bids)
    {
        while ((await Tender.View()).Stage != LotStage.Opened)
        {
            await Task.Delay(20);
        }

        var rows = (await Tender.View()).Opening!.Rows;
        if (rows.Length != bids || rows.Any(row => row.State != RowState.Opened))
        {
            throw new InvalidOperationException($"Not all {bids} bids were opened.");
        }
    }

    /// <summary>
    /// Retries an action while it is refused with <c>LogBehind</c>. A bid opening can begin only when all earlier
    /// events are in the public log, which is published in fixed-size batches.
    /// </summary>
    private static Task RetryWhileLogBehind(Func<Task> action) => DemoTenderContext.WaitUntil(
        async () =>
        {
            try
            {
                await action();
                return true;
            }
            catch (CentreRefusedException e) when (e.Problem.Code == "LogBehind")
            {
                return false;
            }
        },
        "the log to hold every earlier act");

    public async ValueTask DisposeAsync()
    {
        await _app.StopAsync();
        await _app.DisposeAsync();
    }
}
