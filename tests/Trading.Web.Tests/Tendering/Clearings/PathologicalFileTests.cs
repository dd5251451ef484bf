using System.Net;
using Microsoft.Extensions.DependencyInjection;
using Trading.Demo;
using Trading.Evaluation.Clearing;
using Trading.Evaluation.Papers;
using Trading.Grains.Clearings;
using Trading.Grains.Evaluations;
using Trading.Grains.Records;
using Trading.Grains.Shell;
using Trading.Parsing.Tests;
using Trading.Web.Tendering.Viewer;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Tendering.Clearings;

/// <summary>
/// A test collection that does not run in parallel with others, because its malformed files tie up the parser workers
/// shared by all servers in the test process.
/// </summary>
[CollectionDefinition(nameof(ExclusiveParserWorkersCollection), DisableParallelization = true)]
public sealed class ExclusiveParserWorkersCollection;

/// <summary>
/// Tests bids containing files built to crash or stall the parsers. The server runs inside the test process with its
/// default parser limits, so a server crash would abort the test run.
/// </summary>
[Collection(nameof(ExclusiveParserWorkersCollection))]
[Trait(TestTier.Name, TestTier.Extended)]
public sealed class PathologicalFileTests
{
    [Fact]
    public async Task Pathological_bid_files_block_neither_their_lots_report_nor_the_checking_of_another_tender()
    {
        await using var host = await CentreHost.StartNew();
        var bidChecks = host.App.Services.GetRequiredService<IBidCheckService>();
        var scenario = new TenderApiScenario(host) { Bill = DemoBill.Published() };
        var other = new TenderApiScenario(host) { Tender = TenderId.Create("SZ2026-002"), Bill = scenario.Bill };
        await scenario.Publish();
        await other.Publish(usersFrom: scenario);
        host.Clock.Advance(TimeSpan.FromHours(2));
        var everything = PathologicalFileBuilder.Zip(
            [("已标价工程量清单.xls", PathologicalFileBuilder.All["far-cell.xls"]()), .. PathologicalFileBuilder.All.Select(file => (file.Key, file.Value()))]);
        var bidders = new List<TestUser>();
        var packages = new[] { 79, 80, 83 }.Select(percent => BidPackage.Of(1, percent: percent)).ToArray();
        foreach (var package in packages)
        {
            bidders.Add(await scenario.NewBidder(bidders.Count + 1));
            await (await scenario.Seal(bidders[^1], bidders.Count == 1 ? package with { Papers = everything } : package)).Submit();
            await (await other.Seal(bidders[^1], package)).Submit();
        }

        await other.Close();
        await other.Organiser.Client.BeginOpening(other.Tender, TenderApiScenario.Lot, other.Officer.Encryption, other.Supervisor.Encryption);
        await scenario.Open(bidders);
        await other.RunToPriceReading(bidders);

        var ordinary = await WaitForReport(other);
        Assert.Equal(BidCheckState.Running, bidChecks.ProgressOf(scenario.Tender, TenderApiScenario.Lot)!.State);
        Assert.Null(ordinary.Report.UnreadFiles);
        Assert.Equal(packages.Select(one => one.Fen), ordinary.Bids.Select(one => one.Total!.Value.Fen).Order());

        var lot = await WaitForReport(scenario);
        var unread = lot.Report.UnreadFiles!.Value.Where(file => file.IsOverBudget()).ToDictionary(file => file.File, file => file.Reason);
        Assert.Equal(UnreadReason.ParserCrash, unread["deep-pages.pdf"]);
        Assert.Equal(UnreadReason.TimeLimit, unread["repeated-forms.pdf"]);
        Assert.Superset(new HashSet<string> { "deep-forms.pdf", "many-letters.pdf" }, unread.Keys.ToHashSet());
        Assert.DoesNotContain(unread.Keys, name => name.StartsWith("plain", StringComparison.Ordinal));
        Assert.Equal(ordinary.Bids[1].ToCanonicalJson(), lot.Bids[1].ToCanonicalJson());

        // The bill's empty rows take about as long as the time limit. A fast machine reaches their end, and finds no table.
        Assert.Equal(unread.ContainsKey("已标价工程量清单.xls") ? [] : ["R1"], lot.Bids[0].Findings.Select(one => one.Rule));
        Assert.Contains(lot.Bids[0].Skipped!.Value, check => check.Reason == "unread");
        Assert.Equal(FindingWeight.Notice, BidCheckFindings.Of(lot).Single(one => one.Id == $"clearing unread {bidders[0].Party}").Weight);

        var award = new AwardApiScenario(scenario);
        var committee = await award.RunToCommittee(bidders[0], "review_bids");
        using var member = await BrowserLikeHttpClient.Of(host, committee[1]);
        var address = $"tenders/{scenario.Tender}/lots/{TenderApiScenario.Lot}";
        Assert.Contains(
            "repeated-forms.pdf · 解析用时超过上限", (await member.Read($"{address}/clearing")).QuerySelector(".unread-files")!.TextContent,
            StringComparison.Ordinal);

        Assert.Contains("清单未能读取", (await member.Read($"{address}/prices")).Body!.TextContent, StringComparison.Ordinal);
        Assert.NotNull((await member.Read($"{address}/evidence")).QuerySelector("[data-unread]"));
        Assert.Matches(
            "\"isFlagged\":true,\"evidence\":\"[^\"]*unread=1\"",
            WebUtility.HtmlDecode(await member.Http.GetStringAsync($"{address}/evaluation")));
        await AwardApiScenario.SimulateCommittee(committee).RunUntil("commit_sheet");

        // The bid has passed the review and is being scored.
        var bid = (await committee[1].Client.Evaluation(scenario.Tender, TenderApiScenario.Lot)).Bids.Single(one => one.Bidder == bidders[0].Party);
        member.Http.DefaultRequestHeaders.Add(ViewerPage.Header, "1");
        Assert.Contains("Unreadable", await member.Http.GetStringAsync(View("deep-pages.pdf", "Seals")), StringComparison.Ordinal);
        Assert.Equal(HttpStatusCode.UnprocessableEntity, await member.Get(View("many-templates.ofd", "Drawing")));
        Assert.Equal(HttpStatusCode.OK, await member.Get(View("plain.xls", "Sheet")));

        await award.RunToResult(bidders[0], committee);
        await award.RunToAward();
        using var archive = TenderArchive.Open(await award.Archive(isRestricted: true));
        var checks = await ArchiveVerifier.VerifyAsync(archive).ToListAsync();
        Assert.DoesNotContain(checks, check => check.IsFailed);
        Assert.All(unread, file =>
            Assert.Contains($"{file.Key} ({file.Value})", checks.Single(check => check.Id == "clearing").Detail, StringComparison.Ordinal));

        Task<ClearedLot> WaitForReport(TenderApiScenario tender) =>
            Eventually.WaitFor("the bid checking report", async () => (await bidChecks.Read(tender.Tender, TenderApiScenario.Lot))?.Lot);

        string View(string name, string handler) => $"{address}/viewer?handler={handler}&file=" + ViewerFile.IdOf(
            bid.Parts.Single(part => part.Part == "all").Content, PathologicalFileBuilder.All.Keys.Order(StringComparer.Ordinal).ToList().IndexOf(name));
    }
}
