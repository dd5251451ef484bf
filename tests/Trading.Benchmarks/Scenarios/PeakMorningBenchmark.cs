using System.Diagnostics;
using Trading.Benchmarks.Audiences;
using Trading.Benchmarks.Centres;
using Trading.Benchmarks.Kernel;
using Trading.Demo;
using Trading.Grains.Shell;
using Trading.Proofs.Records;
using Trading.Web.Tests.Tendering.Scans;

namespace Trading.Benchmarks.Scenarios;

/// <summary>
/// Simulates a busy morning: twelve lots with twenty 10 MB bids each are opened at the same time, while five committees
/// read bids and an auction runs. The default rate limits apply, and 100 users share one IP address.
/// </summary>
internal sealed class PeakMorningBenchmark(BenchmarkContext bench, BenchmarkDeployment site, bool hasOcr, int seconds)
{
    private const string BaselineLabel = "the same alone";

    public static readonly BenchmarkDefinition Scenario = new("morning", "openings, committees and an auction at once", Run) { Limit = TimeSpan.FromHours(1) };

    public static readonly BenchmarkDefinition WithOcr =
        new("morning-ocr", "the same morning without OCR, and then with it", RunBoth) { Limit = TimeSpan.FromHours(2) };

    private static readonly DateTimeOffset Deadline = BenchmarkCentre.Days.Deadline.AddHours(1);

    private readonly int _pages = bench.Scale(20, 2);
    private readonly TimeSpan _period = TimeSpan.FromSeconds(seconds);
    private readonly List<BenchmarkLot> _lots = [];
    private readonly Dictionary<string, double> _latencies = [];
    private readonly List<(BenchmarkLot Lot, BenchmarkUser[] Members)> _committees = [];

    private DemoParticipants Participants => site.Tender.Cast;

    private static Task Run(BenchmarkContext bench, CancellationToken cancellation) =>
        RunOnce(bench, ocrWorkers: 0, checksPages: true);

    private static async Task RunBoth(BenchmarkContext bench, CancellationToken cancellation)
    {
        var without = await RunOnce(bench, ocrWorkers: 0, checksPages: false);
        foreach (var (name, latency) in await RunOnce(bench, ocrWorkers: 1, checksPages: false))
        {
            bench.Report.Add($"{name} with OCR", "ms", "without OCR", [(latency, without[name])]);
        }
    }

    private static async Task<Dictionary<string, double>> RunOnce(
        BenchmarkContext bench, int ocrWorkers, bool checksPages)
    {
        var folder = bench.NewFolder($"data-{ocrWorkers}");
        using var site = await BenchmarkDeployment.Start(folder, $"--Parsers:OcrWorkers={ocrWorkers}");

        // Even a quick comparison must last long enough for OCR to start.
        var seconds = bench.Scale(60, checksPages ? 4 : 20);
        var morning = new PeakMorningBenchmark(bench, site, hasOcr: ocrWorkers > 0, seconds);
        await morning.Measure(checksPages);
        return morning._latencies;
    }

    /// <summary>
    /// Sends four offers per second without waiting for responses, and returns each offer's latency in milliseconds.
    /// </summary>
    private static async Task<double[]> SendOffers(BenchmarkAuction auction, Task until)
    {
        var offers = new List<Task<double>>();
        for (; !until.IsCompleted; await Task.Delay(250))
        {
            offers.Add(Send(auction.Prepare(1)[0]));
        }

        return await Task.WhenAll(offers);

        async Task<double> Send(PreparedOffer offer)
        {
            var began = Stopwatch.GetTimestamp();
            await auction.Send(offer);
            return Stopwatch.GetElapsedTime(began).TotalMilliseconds;
        }
    }

    private async Task Measure(bool checksPages)
    {
        var baseline = await Prepare();
        var auction = (await BenchmarkAuction.Begin(site.Tender, "MORNING", 1, [.. Participants.Bidders]))[0];
        await SendOffers(auction, Task.Delay(_period / 10));
        await site.WaitUntilIdle();
        var offersAlone = await SendOffers(auction, Task.Delay(_period));
        var decryptionsAlone = await baseline.Decrypt(_period);
        await baseline.Open();
        await site.WaitUntilIdle();

        site.Clock.JumpTo(Deadline.AddMinutes(-10));
        site.Hall.IsOneAddress = true;
        var readers = _committees.SelectMany(one => one.Members, (one, member) => (one.Lot, Page: RoomOf(one.Lot, member))).ToArray();
        var buyers = Participants.Bidders.Select(person => new SimulatedPage(InHall(person), "auction", $"/auctions/{auction.Id}")).ToArray();
        SimulatedPage[] pages = [.. OpeningPages(), .. readers.Select(one => one.Page), .. buyers];
        var users = pages.Select(page => page.User).Distinct().ToArray();
        await Parallel.ForEachAsync(users, async (user, _) => await user.LogIn());
        await SimulatedPage.Open(pages);
        await Task.Delay(_period / 6);

        site.Clock.JumpTo(Deadline);
        var (cpu, requests, bytes) = (site.CpuSeconds, site.Hall.Requests, pages.Sum(page => page.Traffic.Bytes));
        var watch = Stopwatch.StartNew();
        var openings = Task.WhenAll(_lots.Select(Open));
        var offers = SendOffers(auction, openings);
        await Task.WhenAll([openings, offers, .. readers.Select(one => SimulatedBidReader.Read(one.Page, one.Lot, _pages, openings, hasOcr))]);

        var report = bench.Report;
        report.Add("deadline to all bids opened", "s", watch.Elapsed.TotalSeconds);
        report.Add("server CPU", "s", site.CpuSeconds - cpu);
        report.Add("peak memory", "MB", site.PeakMegabytes);
        report.Add($"sent to {pages.Length} pages", "Mbit/s", (pages.Sum(page => page.Traffic.Bytes) - bytes) * 8e-6 / watch.Elapsed.TotalSeconds);
        report.Add(
            $"requests of {users.Count(user => user.Network == site.Hall)} users at one address", "a minute",
            (site.Hall.Requests - requests) / watch.Elapsed.TotalMinutes);
        ReportRefusals();
        Compare("offer", await offers, offersAlone);
        Compare("decryption", (await openings).SelectMany(all => all, (_, one) => one.Milliseconds), decryptionsAlone.Select(one => one.Milliseconds));
        if (hasOcr)
        {
            var recognized = _committees.Select(one => SimulatedBidReader.CountRecognized(one.Members[0], one.Lot));
            report.Add("read by OCR", "pages", (await Task.WhenAll(recognized)).Sum());
        }

        await SimulatedPage.Close(pages);
        await (checksPages ? CheckPages(auction, buyers[0]) : Task.CompletedTask);
    }

    private static SimulatedPage RoomOf(BenchmarkLot lot, BenchmarkUser member) => new(member, "evaluation", $"{lot.Address}/evaluation");

    private BenchmarkUser InHall(DemoPerson person) => new(person, site.Url, site.Hall);

    private IEnumerable<SimulatedPage> OpeningPages()
    {
        BenchmarkUser[] officials = [InHall(Participants.Organisation), InHall(Participants.Custodians[0]), InHall(Participants.Custodians[2])];
        return _lots.SelectMany(lot => lot.Bidders.Concat(officials), (lot, user) => new SimulatedPage(user, "opening", $"{lot.Address}/room"))
            .Append(new SimulatedPage(InHall(Participants.Supervisor), "supervision", "/supervision"));
    }

    /// <summary>
    /// Runs one lot's opening. Each lot takes a different time, so that the server opens the first lots while bidders
    /// of others still decrypt.
    /// </summary>
    private async Task<DecryptionTiming[]> Open(BenchmarkLot lot, int index)
    {
        await lot.BeginOpening();
        var decryptions = await lot.Decrypt(_period * (0.5 + ((double)index / _lots.Count)));
        await lot.Open();
        return decryptions;
    }

    /// <summary>
    /// Submits all bids and forms the committees. Returns an extra lot for the baseline measurement, in which bidders
    /// decrypt with no other load on the server.
    /// </summary>
    private async Task<BenchmarkLot> Prepare()
    {
        // Put 64 bidders on the centre's own network. With 25 committee members, seven auction bidders and four
        // officials, 100 users then share its IP address.
        var bidders = await site.RegisterBidders(bench.Scale(240, 8), inHall: bench.Scale(64, 2));
        var baseline = await BenchmarkLot.Publish(site, "ALONE-1", bidders, BenchmarkCentre.Days.Deadline);
        foreach (var group in bidders.Chunk(bench.Scale(20, 4)))
        {
            _lots.Add(await BenchmarkLot.Publish(site, $"OPENING-{_lots.Count}", group, Deadline));
        }

        for (var number = 0; number < bench.Scale(5, 1); number++)
        {
            var lot = await BenchmarkLot.Publish(site, $"EVALUATION-{number}", _lots[number].Bidders[..4], BenchmarkCentre.Days.Deadline);
            _committees.Add((lot, await RegisterCommittee(number)));
        }

        using var text = ScanSamples.Page(625, 800, Enumerable.Repeat("投标人应当按照招标文件的要求编制投标文件，并对实质性要求作出响应。", 25));
        var (package, picture, seed) = (ScannedPackage.Of(_pages), text.Bytes, 0);
        await baseline.Submit();
        foreach (var lot in _lots)
        {
            await lot.Submit(package);
        }

        // Equal packages would be one stored document, which OCR reads once for all bids.
        foreach (var (lot, _) in _committees)
        {
            await lot.SubmitEach(() => ScannedPackage.Of(_pages, picture, Interlocked.Increment(ref seed)));
        }

        site.Clock.JumpTo(BenchmarkCentre.Days.Deadline.AddSeconds(1));
        foreach (var (lot, members) in _committees)
        {
            await lot.BeginOpening();
            await lot.Decrypt(TimeSpan.Zero);
            await lot.Open();
            await lot.SeatCommittee(members);
        }

        await baseline.BeginOpening();
        return baseline;
    }

    private async Task<BenchmarkUser[]> RegisterCommittee(int committee)
    {
        var (userFactory, members) = (site.UserFactoryFor(site.Hall), new List<DemoPerson>());
        foreach (var number in Enumerable.Range(20 + (committee * DemoParticipants.Seats), DemoParticipants.Seats))
        {
            members.Add(await userFactory.Register(PartyKind.Expert, $"测试专家{number}", DemoCreditCodes.OfPerson(number)));
            await DemoUserFactory.Grant(site.Security, members[^1], Role.Expert);
        }

        members.Add(await userFactory.AddPerson(Participants.Tenderee, site.Security, $"测试招标人代表{committee + 2}", Role.Tenderee));
        return [.. members.Select(InHall)];
    }

    private void ReportRefusals()
    {
        string[] refused = [.. site.Hall.Refused, .. site.Internet.Refused];
        bench.Report.Add("refused", "requests", refused.Length);
        foreach (var (request, count) in refused.CountBy(one => one))
        {
            bench.Report.PrintNote($"{count} × {request}");
        }
    }

    private void Compare(string name, IEnumerable<double> together, IEnumerable<double> alone)
    {
        foreach (var (label, share) in new[] { ("p50", 0.5), ("p99", 0.99) })
        {
            var latency = _latencies[$"{name} {label}"] = BenchmarkMeasurement.Percentile([.. together], share);
            bench.Report.Add($"{name} {label}", "ms", BaselineLabel, [(latency, BenchmarkMeasurement.Percentile([.. alone], share))]);
        }
    }

    private async Task CheckPages(BenchmarkAuction auction, SimulatedPage buyer)
    {
        var (lot, duration) = (_committees[0].Lot, TimeSpan.FromSeconds(bench.Scale(20, 6)));
        var room = RoomOf(lot, _committees[0].Members[0]);
        await ChromiumTrafficCheck.Compare(
            bench.Report, "auction room", new SimulatedPage(buyer.User, "auction", buyer.Address), () => SendOffers(auction, Task.Delay(duration)));
        await ChromiumTrafficCheck.Compare(bench.Report, "evaluation room", room, () => SimulatedBidReader.Read(room, lot, _pages, Task.Delay(duration)));
    }
}
