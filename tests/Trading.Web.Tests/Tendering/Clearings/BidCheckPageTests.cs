using System.Collections.Immutable;
using System.Globalization;
using System.Net;
using AngleSharp.Html.Dom;
using AngleSharp.Html.Parser;
using Microsoft.Extensions.DependencyInjection;
using Trading.Demo;
using Trading.Evaluation.Clearing;
using Trading.Evaluation.Papers;
using Trading.Grains.Clearings;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;
using Trading.Web.Tendering.Clearings;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Tendering.Clearings;

public sealed class BidCheckPageTests
{
    private static readonly string Page = $"tenders/{TenderApiScenario.Id}/lots/{TenderApiScenario.Lot}/clearing";

    private static readonly string Prices = $"tenders/{TenderApiScenario.Id}/lots/{TenderApiScenario.Lot}/prices";

    private static readonly string[] Bidders = ["A", "B", "C", "D", "E"];

    [Fact]
    public async Task A_supervisor_reads_filters_and_exports_the_reports_and_uninvolved_users_are_refused()
    {
        var bidChecks = new FakeBidCheckService(RunBidCheck());
        var scenario = await TenderApiScenario.Start(builder => builder.Services.AddSingleton<IBidCheckService>(bidChecks));
        await using var host = scenario.Host;
        var bidder = await scenario.NewBidder(1);
        var expert = await host.NewParty("测试专家", CentreHost.Code(9), PartyKind.Expert, Role.Expert);

        using (var client = await BrowserLikeHttpClient.Of(host, scenario.Supervisor))
        {
            var whole = await client.Http.GetStringAsync(Page);
            Assert.Contains("工程量被修改。", whole, StringComparison.Ordinal);
            Assert.Contains("技术标/&lt;方案&gt;.doc", whole, StringComparison.Ordinal);
            Assert.DoesNotContain("The quantity was changed.", whole, StringComparison.Ordinal);
            Assert.Contains("投标清单有多处相同的错误", whole, StringComparison.Ordinal);
            Assert.Equal(bidChecks.Lot!.Spreads.Length, whole.Split("<svg class=\"spread\"").Length - 1);

            var one = Findings(await client.Http.GetStringAsync(Page + "?bidder=B&rule=C1&severity=red"));
            Assert.Contains("综合单价乘以工程量不等于合价", one, StringComparison.Ordinal);
            Assert.DoesNotContain("工程量被修改。", one, StringComparison.Ordinal);
            Assert.Equal(Findings(whole), Findings(await client.Http.GetStringAsync(Page + "?bidder=%00&rule=X&severity=blue&page=-1&items=x")));

            Assert.Contains(
                "合价与工程量乘以单价", await client.Http.GetStringAsync(Page + "?bidder=B"), StringComparison.Ordinal);

            var outcomes = (await client.Read(Page + "?bidder=B")).QuerySelector("[data-outcomes]")!;
            Assert.Matches(@"不适用\s+分项金额与分项限价", outcomes.TextContent);

            await AssertPriceTable(client.Http, bidChecks.Lot);
            Assert.Equal(bidChecks.Lot.ToCanonicalJson(), await client.Http.GetByteArrayAsync("api/" + Page));
            Assert.Equal("PK"u8.ToArray(), (await client.Http.GetByteArrayAsync($"api/{Page}.xlsx"))[..2]);
            Assert.Contains("The quantity was changed.", await client.Http.GetStringAsync(Page + "?lang=en"), StringComparison.Ordinal);
        }

        foreach (var (user, status) in new[]
        {
            (scenario.Organiser, HttpStatusCode.Forbidden), (bidder, HttpStatusCode.Forbidden),
            // Experts and tenderees pass the role check, but these two users are not on this lot's committee, so they
            // get 404.
            (expert, HttpStatusCode.NotFound), (scenario.Tenderee, HttpStatusCode.NotFound),
        })
        {
            using var client = await BrowserLikeHttpClient.Of(host, user);
            foreach (var address in new[] { Page, Prices, "api/" + Page, $"api/{Page}.xlsx" })
            {
                using var answer = await client.Http.GetAsync(address);
                Assert.Equal(status, answer.StatusCode);
            }
        }
    }

    [Fact]
    public async Task The_page_reports_progress_and_a_missing_bill()
    {
        var bidChecks = new FakeBidCheckService(null) { Progress = new BidCheckProgress(BidCheckState.Running, 2, 5) };
        var scenario = await TenderApiScenario.Start(builder => builder.Services.AddSingleton<IBidCheckService>(bidChecks));
        await using var host = scenario.Host;
        using var client = await BrowserLikeHttpClient.Of(host, scenario.Supervisor);

        Assert.Contains("已清 2 家，共 5 家。", await client.Http.GetStringAsync(Page), StringComparison.Ordinal);
        Assert.Contains("data-progress=\"running\"", await client.Http.GetStringAsync(Page + "?part=progress"), StringComparison.Ordinal);
        Assert.Contains("还没有清标结果", await client.Http.GetStringAsync(Prices), StringComparison.Ordinal);
        bidChecks.Progress = new BidCheckProgress(BidCheckState.NoBill, 0, 0);
        Assert.Contains("没有这个标段能够读取的工程量清单", await client.Http.GetStringAsync(Page), StringComparison.Ordinal);
        bidChecks.Progress = null;
        using var none = await client.Http.GetAsync(Page);
        Assert.Equal(HttpStatusCode.NotFound, none.StatusCode);
    }

    [Fact]
    public async Task An_unreadable_bill_is_explained_without_its_fault_code()
    {
        using var published = new MemoryStream(DemoBill.Published());
        var tender = Trading.Evaluation.Bills.ProjectBillReader.Read(published).Bill!;
        var lot = LotClearing.Run(new ClearingLot(tender, [new LotBid("A", () => new MemoryStream([1, 2, 3]))]), ClearingPack.Works2026);
        var scenario = await TenderApiScenario.Start(builder => builder.Services.AddSingleton<IBidCheckService>(new FakeBidCheckService(lot)));
        await using var host = scenario.Host;
        using var client = await BrowserLikeHttpClient.Of(host, scenario.Supervisor);

        var place = (await client.Read(Page)).QuerySelector(".findings [data-label='位置']")!;

        Assert.Equal("整个文件", place.TextContent.Trim());
        Assert.Null(BidCheckModel.ItemOf(lot.Bids[0].Findings[0]));
    }

    [Fact]
    public async Task Thirty_thousand_items_of_forty_bids_are_paged()
    {
        var few = RunBidCheck();
        var lot = new ClearedLot(
            few.Report with { Bidders = [.. Enumerable.Range(0, 40).Select(i => few.Report.Bidders[0] with { Bidder = $"B{i}" })] },
            [.. Enumerable.Repeat(few.Bids[0] with { Findings = [] }, 40)],
            [.. Enumerable.Range(0, 30_001).Select(i => Spread($"{i:D12}", [i == 777 ? 500 : 100, .. Enumerable.Repeat<decimal?>(100, 39)]))]);
        var scenario = await TenderApiScenario.Start(builder => builder.Services.AddSingleton<IBidCheckService>(new FakeBidCheckService(lot)));
        await using var host = scenario.Host;
        using var client = await BrowserLikeHttpClient.Of(host, scenario.Supervisor);

        var second = await Table(client.Http, "?at=2");
        Assert.Equal((50, "000000000050", 30), (Codes(second).Length, Codes(second)[0], second.QuerySelectorAll("th.bidder").Length));
        Assert.Equal(["000000030000"], Codes(await Table(client.Http, "?at=99999")));
        Assert.Equal(["000000000777"], Codes(await Table(client.Http, "?only=marked")));
        Assert.Empty(Codes(await Table(client.Http, "?only=marked&bidder=B39")));
    }

    // The median of the four prices is always 100, whatever the first price is.
    [Theory]
    [InlineData("110", null)]
    [InlineData("110.01", "0.1001")]
    [InlineData("90", null)]
    [InlineData("89.99", "-0.1001")]
    [InlineData("79228162514264337593543950335", "9999999999999")]
    public void A_price_is_flagged_if_it_deviates_from_the_median_beyond_the_threshold(string price, string? deviation)
    {
        var lot = new ClearedLot(new LotReport("pack", new ClearingMethod(), [], []), [], []);
        var item = new BillItemPriceComparison(lot, [0, 1, 4]).Compare(Spread("1", [Figure(price), 100, 100, 100, null]));
        Assert.Equal((100m, Figure(deviation)), (item.Median, item.Prices[0].Off));
        Assert.Equal((false, true), (item.Prices[1].IsMarked, item.Prices[2].IsMarked));

        static decimal? Figure(string? text) => text is null ? null : decimal.Parse(text, CultureInfo.InvariantCulture);
    }

    /// <summary>
    /// Asserts that the price comparison table has a row per bill item and a column per bidder, marks quantities that a
    /// bid changed, and can be sorted and filtered.
    /// </summary>
    private static async Task AssertPriceTable(HttpClient http, ClearedLot lot)
    {
        var all = await Table(http, "");
        Assert.Equal(lot.Spreads.Select(spread => spread.Code).Order(StringComparer.Ordinal), Codes(all).Order(StringComparer.Ordinal));
        Assert.Equal(Bidders, all.QuerySelectorAll("th.bidder").Select(one => one.TextContent));
        var (bidder, changed) = lot.Findings().First(one => one.Finding.Rule == "F6");
        var row = all.QuerySelector($"[data-item='{changed.Subject}']")!;
        Assert.StartsWith(changed.Expected!, row.Children[1].TextContent, StringComparison.Ordinal);
        Assert.Contains($"工程量改为 {changed.Found}", row.QuerySelector($"[data-label='{bidder}']")!.TextContent, StringComparison.Ordinal);

        var heaviest = lot.Spreads[0];
        Assert.Equal(heaviest.Code, Codes(await Table(http, "?order=worth"))[0]);
        var one = await Table(http, $"?q={heaviest.Code}&bidder=E&bidder=B");
        Assert.Equal([heaviest.Code], Codes(one));
        Assert.Equal(
            [heaviest.Prices[1], heaviest.Prices[4]],
            one.QuerySelectorAll("tbody td").Skip(2).Select(cell => (decimal?)decimal.Parse(cell.FirstChild!.TextContent, CultureInfo.InvariantCulture)));
        Assert.Equal(Codes(all), Codes(await Table(http, "?bidder=%00&unit=X&order=x&at=-1&only=")));
    }

    private static PriceSpread Spread(string code, ImmutableArray<decimal?> prices) => new("U1", code, "测试项目", "m", 1, null, 0, 0, 0, prices, 0);

    private static async Task<IHtmlDocument> Table(HttpClient http, string query) => new HtmlParser().ParseDocument(await http.GetStringAsync(Prices + query));

    private static string[] Codes(IHtmlDocument page) => [.. page.QuerySelectorAll("[data-item]").Select(row => row.GetAttribute("data-item")!)];

    private static string Findings(string page) => page.Split("id=\"findings\"")[1].Split("id=\"spreads\"")[0].Split("</form>")[1];

    /// <summary>Runs real bid checking on the demo's bills, which contain errors.</summary>
    private static ClearedLot RunBidCheck()
    {
        using var published = new MemoryStream(DemoBill.Published());
        var tender = Trading.Evaluation.Bills.ProjectBillReader.Read(published).Bill!;
        return LotClearing.Run(
            new ClearingLot(tender,
            [
                .. Bidders.Select((name, i) => new LotBid(
                    name, () => new MemoryStream(DemoBill.Workbook(DemoBill.Priced(91 + (i * i * 0.3m), item => DemoBillErrors.Of(i, item)))))),
            ])
            {
                UnreadFiles = [new("技术标/<方案>.doc", UnreadReason.UnsupportedFormat) { Bidder = "B" }],
            },
            ClearingPack.Works2026);
    }

    private sealed class FakeBidCheckService(ClearedLot? lot) : IBidCheckService
    {
        public ClearedLot? Lot => lot;

        public BidCheckProgress? Progress { get; set; } = new(BidCheckState.Done, 5, 5);

        public BidCheckProgress? ProgressOf(TenderId tender, LotId id) => Progress;

        public Task<bool> HasBill(TenderId tender, LotId id, CancellationToken cancellation = default) => Task.FromResult(lot is not null);

        public ValueTask<(BidsCleared Recorded, ClearedLot Lot)?> Read(TenderId tender, LotId id, CancellationToken cancellation = default) =>
            ValueTask.FromResult<(BidsCleared, ClearedLot)?>(lot is null ? null : (
                new BidsCleared(id, "pack", null, Digest.Of(lot.Report.ToCanonicalJson()), default, [])
                {
                    At = TenderApiScenario.Deadline, By = Actor.Platform,
                },
                lot));
    }
}
