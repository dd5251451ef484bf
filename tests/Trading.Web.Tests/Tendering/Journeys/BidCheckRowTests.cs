using System.Text;
using System.Text.Json.Nodes;
using Trading.Demo;
using Trading.Demo.BidDocuments;
using Trading.Evaluation;
using Trading.Evaluation.Bills;
using Trading.Grains.Evaluations;
using Trading.Grains.Shell;
using Trading.Web.Tests.Onsite.Assist;
using Trading.Web.Tests.Support;
using Trading.Web.Tests.Tendering.Viewer;

namespace Trading.Web.Tests.Tendering.Journeys;

[Trait(TestTier.Name, TestTier.Extended)]
public sealed class BidCheckRowTests
{
    private static readonly string Lot = $"tenders/{TenderApiScenario.Id}/lots/{TenderApiScenario.Lot}";

    [Fact]
    public async Task The_response_row_passes_no_bid_and_says_which_letters_were_not_read()
    {
        await using var host = await CentreHost.StartNew("--Parsers:OcrWorkers=0");
        var scenario = new TenderApiScenario(host) { Bill = DemoBill.Published() };
        var (bidders, member) = await RunToReview(host, scenario, number => number switch
        {
            1 => Package(79, (BidLetter.FileName, BidLetter.Write("测试甲公司", new(PriceAt(79), 300, "合格", "测试经理"), null))),
            2 => Package(80),
            _ => Package(83, ("投标函.txt", Encoding.UTF8.GetBytes(GeneratedLetter(PriceAt(83))))),
        });
        using var session = member;

        var (response, correction) = (await Row.Read(member, "law.response"), await Row.Read(member, "law.correction"));

        Assert.Empty(response.Checked);
        Assert.Equal(bidders, response.BiddersWith("有无附加条件"));
        Assert.Equal([bidders[0]], response.BiddersWith("其余文字请人工阅读"));
        Assert.Equal([bidders[1]], response.BiddersWith("可能缺失，或者是扫描件"));
        Assert.DoesNotContain(bidders[2], response.BiddersWith("未能检查"));
        Assert.Empty(response.Json["flags"]!.AsArray());
        Assert.Equal(3, correction.Checked.Count());
    }

    [Fact]
    public async Task An_edited_letter_is_flagged_but_does_not_hold_back_its_bid_in_the_collusion_row()
    {
        await using var host = await CentreHost.StartNew("--Parsers:OcrWorkers=0");
        var scenario = new TenderApiScenario(host) { Bill = DemoBill.Published() };
        var edited = GeneratedLetter(PriceAt(79)).Replace("全部义务。", "全部义务。须预付五成。", StringComparison.Ordinal);
        var (bidders, member) = await RunToReview(host, scenario, number => number switch
        {
            1 => Package(79, ("投标函.txt", Encoding.UTF8.GetBytes(edited))),
            2 => Package(80),
            _ => Package(83),
        });
        using var session = member;

        var (response, collusion) = (await Row.Read(member, "law.response"), await Row.Read(member, "law.unlawful"));

        Assert.Equal([bidders[0]], response.BiddersWith("须预付五成"));
        Assert.Equal([bidders[0]], response.Flagged.Distinct());
        Assert.Equal(3, collusion.Checked.Count());
        Assert.Empty(collusion.BiddersWith("未能检查"));
    }

    [Fact]
    public async Task An_unaccepted_correction_is_held_back_and_after_its_deadline_is_flagged_and_counted_as_rejected()
    {
        await using var host = await CentreHost.StartNew("--Parsers:OcrWorkers=0");
        var scenario = new TenderApiScenario(host) { Bill = DemoBill.Published() };
        var deadline = DateTimeOffset.MinValue;
        IReadOnlyList<TestUser> members = [];
        var (bidders, member) = await RunToReview(host, scenario, number => BidPackage.Of(number), async committee =>
        {
            members = committee;
            var chair = committee[0];
            var bid = Assert.Single((await chair.Client.Evaluation(TenderApiScenario.Id, TenderApiScenario.Lot)).Corrected);
            await chair.Client.Execute(TenderApiScenario.Id, new DecideCorrection(TenderApiScenario.Lot, bid.Bidder, bid.Price, true, "已对照原件"));
            await chair.Client.Execute(TenderApiScenario.Id, new AskClarification(
                TenderApiScenario.Lot, bid.Bidder, "请确认修正后的报价", host.Clock.GetUtcNow().AddMinutes(30), ConfirmsPrice: true));
            deadline = (await chair.Client.Evaluation(TenderApiScenario.Id, TenderApiScenario.Lot)).Clarifications.Single().Until;
        });
        using var session = member;

        var row = await Row.Read(member, "law.correction");

        Assert.Equal([bidders[1]], row.BiddersWith("已审定修正为"));
        Assert.Equal([bidders[0], bidders[2]], row.Checked);
        Assert.Empty(row.Flagged);

        host.Clock.Advance(deadline - host.Clock.GetUtcNow());
        var overdue = await Row.Read(member, "law.correction");

        Assert.Equal([bidders[1]], overdue.BiddersWith("没有在限期内答复"));
        Assert.Equal([bidders[1]], overdue.Flagged);

        foreach (var reviewer in members)
        {
            await reviewer.Client.Review(TenderApiScenario.Id, TenderApiScenario.Lot);
        }

        using var chairSession = await BrowserLikeHttpClient.Of(host, members[0]);
        var room = await chairSession.Read($"{Lot}/evaluation");

        Assert.Contains("没有在限期内确认修正后的报价", Assert.Single(room.QuerySelectorAll("[data-overdue]")).TextContent, StringComparison.Ordinal);
        Assert.NotNull(room.QuerySelector("[data-name='competition.reasons']"));
    }

    [Fact]
    public async Task The_price_row_shows_corrected_prices_and_flags_one_above_the_ceiling()
    {
        await using var host = await CentreHost.StartNew("--Parsers:OcrWorkers=0");
        var scenario = new TenderApiScenario(host) { Bill = DemoBill.Published() };
        var (bidders, member) = await RunToReview(host, scenario, number => number switch
        {
            1 => Understated(79, 900),
            2 => Package(80),
            _ => Understated(85, 300_000),
        });
        using var session = member;

        var row = await Row.Read(member, "law.price");

        Assert.Equal([bidders[1]], row.Checked);
        Assert.Equal([bidders[0]], row.BiddersWith($"{PriceAt(79)} 元 · 修正尚未经投标人确认"));
        Assert.Equal([bidders[2]], row.BiddersWith($"{PriceAt(85)} 元，超过最高限价"));
        Assert.Equal([bidders[2]], row.Flagged);
    }

    [Fact]
    public async Task The_collusion_row_passes_neither_an_unread_bill_nor_a_locked_document_outside_the_technical_bid()
    {
        await using var host = await CentreHost.StartNew("--Parsers:OcrWorkers=0");
        var scenario = new TenderApiScenario(host) { Bill = DemoBill.Published() };
        var (bidders, member) = await RunToReview(host, scenario, number => number switch
        {
            1 => Package(79, ("证书.pdf", ViewerSamples.PdfWithPassword())),
            2 => Package(80) with { Papers = ViewerSamples.Zip(("施工组织设计.txt", "分段施工。"u8.ToArray()), ("已标价工程量清单.xlsx", [1])) },
            _ => Package(83, ("扫描件.pdf", ChinesePdf.Of(["", ""]))),
        });
        using var session = member;

        var row = await Row.Read(member, "law.unlawful");

        Assert.Equal([bidders[2]], row.Checked);
        Assert.Equal([bidders[0]], row.BiddersWith("设有密码"));
        Assert.Equal([bidders[1]], row.BiddersWith("单价可能没有参加雷同比对"));
        Assert.Empty(row.Json["flags"]!.AsArray());
        Assert.Contains("不核查作假和行贿", (string?)row.Json["notes"]![0], StringComparison.Ordinal);
        var link = row.Json["facts"]!.AsArray().Select(fact => (string?)fact!["evidence"]).OfType<string>().Single();
        var listed = (await member.Read(link)).QuerySelector(".unread-files")!.TextContent;
        Assert.Contains("证书.pdf", listed, StringComparison.Ordinal);
        Assert.DoesNotContain("扫描件.pdf", listed, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(false, 3)]
    [InlineData(true, 0)]
    public async Task An_unread_file_of_a_blind_lot_holds_back_every_bid(bool isLocked, int passed)
    {
        await using var host = await CentreHost.StartNew("--Parsers:OcrWorkers=0");
        var sealedPlans = 0;
        var scenario = new TenderApiScenario(host)
        {
            Bill = DemoBill.Published(),
            IsBlind = true,
            Technical = _ => ++sealedPlans == 1 && isLocked
                ? ViewerSamples.Zip(("施工组织设计.pdf", ViewerSamples.PdfWithPassword()))
                : BidPackage.Technical($"Method statement {sealedPlans}"),
        };
        var (_, member) = await RunToReview(host, scenario, number => Package(number == 3 ? 83 : 78 + number));
        using var session = member;

        var row = await Row.Read(member, "law.unlawful");

        Assert.Equal(passed, row.Checked.Count());
        Assert.Equal(3 - passed, row.BiddersWith("可能属于任何一家").Count());
    }

    private static string GeneratedLetter(Money price) => $"""
        投标函
        致：测试招标人
        一、测试甲公司（以下称我方）已阅读测试道路工程（项目编号：T1）的招标文件及其全部澄清、修改，响应其中的实质性要求和条件。
        二、我方的总报价为人民币（大写）{price.ToChinese()}（¥{price}）。
        三、投标有效期为自投标截止之日起 90 天。在此期间，测试甲公司不撤销投标文件。
        四、我方如中标，将在规定期限内订立合同，按招标文件的要求提交履约担保，并依照合同履行全部义务。
        五、测试甲公司保证投标文件及所附资料真实、准确、完整，且不存在法律法规和招标文件禁止参加本项目的情形。
        投标人（盖章）：测试甲公司
        """;

    private static Money PriceAt(int percent) => new(Package(percent).Fen);

    private static BidPackage Package(int percent, params (string Name, byte[] Content)[] others) => Package(DemoBill.Priced(percent), others);

    private static BidPackage Understated(int percent, decimal yuan) => Package(
        DemoBill.Priced(percent, item => item.Name.Text == "沥青混凝土" ? item with { Amount = item.Amount.Value!.Value - yuan } : item), []);

    private static BidPackage Package(ProjectBill bill, (string Name, byte[] Content)[] others) => new(
        (long)(bill.Cover.Total.Value!.Value * 100),
        ViewerSamples.Zip([("已标价工程量清单.xlsx", DemoBill.Workbook(bill)), ("施工组织设计.txt", "分段施工。"u8.ToArray()), .. others]));

    private static async Task<(List<PartyId> Bidders, BrowserLikeHttpClient Member)> RunToReview(
        CentreHost host, TenderApiScenario scenario, Func<int, BidPackage> packageOf, Func<IReadOnlyList<TestUser>, Task>? actAsCommittee = null)
    {
        await scenario.Publish();
        host.Clock.Advance(TimeSpan.FromHours(2));
        var bidders = new List<TestUser>();
        for (var number = 1; number <= 3; number++)
        {
            bidders.Add(await scenario.NewBidder(number));
            await (await scenario.Seal(bidders[^1], packageOf(number))).Submit();
        }

        await scenario.Open(bidders);
        var committee = await new AwardApiScenario(scenario).RunToCommittee(bidders[0], "review_bids");
        await Eventually.WaitFor("bid checking", async () =>
            await committee[1].Client.Evaluation(TenderApiScenario.Id, TenderApiScenario.Lot) is { AwaitsClearing: false } room ? room : null);
        await (actAsCommittee?.Invoke(committee) ?? Task.CompletedTask);
        await host.WaitUntilIdle();
        return (bidders.ConvertAll(bidder => bidder.Party), await BrowserLikeHttpClient.Of(host, committee[1]));
    }

    /// <summary>A row, as the room's script receives it.</summary>
    private sealed record Row(JsonNode Json, string[] Bidders)
    {
        public IEnumerable<PartyId> Checked => At(Json["checked"]!);

        public IEnumerable<PartyId> Flagged => At(Json["flags"]!);

        public static async Task<Row> Read(BrowserLikeHttpClient member, string id)
        {
            var page = await member.Read($"{Lot}/evaluation");
            var sheet = JsonNode.Parse(page.QuerySelector("[data-worksheet]")!.GetAttribute("data-worksheet")!)!;
            return new(sheet["rows"]!.AsArray().Single(row => (string?)row!["id"] == id)!, ((string)sheet["bidders"]!).Split(' '));
        }

        public IEnumerable<PartyId> BiddersWith(string words) => Json["facts"]!.AsArray()
            .Where(fact => ((string)fact!["text"]!).Contains(words, StringComparison.Ordinal)).SelectMany(fact => At(fact!["bids"]!));

        private IEnumerable<PartyId> At(JsonNode places) => places.AsArray().Select(place => new PartyId(Bidders[(int)place!]));
    }
}
