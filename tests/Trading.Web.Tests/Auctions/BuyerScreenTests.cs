using Microsoft.Playwright;
using Trading.Application.Platform;
using Trading.Evaluation;
using Trading.Grains.Auctions;
using Trading.Proofs.Records;
using Trading.Web.Tests.Deposits;
using Trading.Web.Tests.Support;
using Trading.Web.Tests.Survey;
using Trading.Web.Tests.Tendering.Journeys;
using static Trading.Web.Tests.Auctions.AuctionBrowserSteps;

namespace Trading.Web.Tests.Auctions;

/// <summary>
/// Browser tests that the auction page shows a bidder the essential information and alerts without scrolling or
/// searching.
/// </summary>
[Trait(TestTier.Gate, "true")]
public sealed class BuyerScreenTests
{
    /// <summary>Records the pitch of every tone that the page plays.</summary>
    private const string RecordTonesScript = """
        globalThis.tones = [];
        const start = OscillatorNode.prototype.start;
        OscillatorNode.prototype.start = function (at) { tones.push(this.frequency.value); start.call(this, at); };
        """;

    /// <summary>
    /// JavaScript that scrolls to the top of the page and reports which of the given selectors match an element that is
    /// covered or not fully inside the viewport.
    /// </summary>
    private const string FindHiddenScript = """
        (selectors) => {
          scrollTo({ top: 0, behavior: 'instant' });
          return selectors.flatMap((selector) => {
            const element = document.querySelector(selector);
            const { left, top, right, bottom, width, height } = element.getBoundingClientRect();
            const isSeen = height > 0 && left >= 0 && top >= 0 && right <= innerWidth && bottom <= innerHeight
              && element.contains(document.elementFromPoint(left + width / 2, top + height / 2));
            return isSeen ? [] : [`${selector} ends at ${Math.round(right)}, ${Math.round(bottom)} of ${innerWidth} × ${innerHeight}`];
          });
        }
        """;

    private static readonly string[] KeySelectors = [".auction-price [data-live=price]", ".auction-price [data-live=left]", "[data-standing]", "[data-steps='1']", "[data-offer]"];

    private static readonly (int Width, int Height)[] Viewports = [(360, 640), (768, 640), (1366, 650)];

    [ChromiumFact]
    public async Task A_buyer_sees_the_key_information_on_one_screen_and_is_alerted_to_changes()
    {
        await using var host = await CentreHost.StartNew("--Sessions:Idle=90.00:00:00", "--Sessions:Lifetime=90.00:00:00");
        var scenario = new AuctionApiScenario(host);
        await scenario.Announce(change: terms => terms with
        {
            Asset = terms.Asset with { Name = "测试市测试区测试街道工业园一号厂房及其附属设施、机器设备和国有建设用地使用权整体转让" },
            Times = terms.Times with { QuietSeconds = 0 },
        });
        await scenario.Finance.Client.OpenLedger(AuctionApiScenario.Id.Value, DepositLedgerScenario.Account);
        await using var browser = await ChromiumLauncher.OpenScope();
        var buyer = await UserBrowser.Open(browser, host, width: 360);
        var page = buyer.Page;
        await BrowserPageChecks.Install(page.Context);
        await page.Context.AddInitScriptAsync(RecordTonesScript);
        await AssertEntryInstructions(buyer, scenario);
        await scenario.Admit();
        host.Clock.MoveTo(AuctionApiScenario.ListingStart);
        await scenario.Offer(3);

        await buyer.GoTo($"{Room}?lang=en");
        await page.Locator("[data-steps='1']").AssertContainsText("6,050,000");
        await AssertKeyElementsVisible(buyer, "english");
        await buyer.GoTo($"{Room}?lang=zh");
        await page.Locator("[data-steps='2']").AssertContainsText("再加 100,000 → 6,100,000");
        await AssertKeyElementsVisible(buyer, "listing");
        await page.Locator("#way-in").AssertCount(0);

        await buyer.ChooseKeyFiles(UserBrowser.KeysOf(scenario.Bidders[0]));
        await page.ClickAsync("[data-open-key]");
        await page.Locator("#passphrase").AssertHidden();
        await Offer(buyer, scenario, steps: 1);
        await page.Locator("[data-accepted]").AssertContainsText("您的报价 6,050,000 元已接受");
        await page.Locator("[data-standing]").AssertContainsText("您领先");
        await page.Locator("[data-live=bidders]").AssertContainsText("2");

        // A bidder who is already leading gets a confirmation dialog even when raising by a single increment.
        await page.ClickAsync("[data-steps='1']");
        await page.Locator("[data-offer]").AssertContainsText("6,100,000 元");
        await page.ClickAsync("[data-offer]");
        await page.Locator("[data-look-own]:visible").WaitForAsync();
        await page.Keyboard.PressAsync("Escape");
        Assert.Equal(2, (await scenario.Room).Height);
        Assert.Empty(await page.EvaluateAsync<int[]>("tones"));

        await scenario.Offer(2);
        await AssertAlert(page, "已被超过：6,100,000", 880, 660);
        await page.Locator("[data-standing]").AssertContainsText("已被超过");

        var absent = await UserBrowser.Open(browser, host, width: 360);
        await absent.Page.Context.AddInitScriptAsync(RecordTonesScript);
        await absent.LogInAndOpen(UserBrowser.KeysOf(scenario.Bidders[2]), Room);
        await absent.Page.ClickAsync("h1");
        await absent.Page.Locator("[data-muted]").AssertHidden();
        await AssertContinuePrompt(buyer, scenario);
        await absent.Page.Locator("[data-asked]:modal").WaitForAsync();
        await AssertAlert(absent.Page, "请确认继续", 660, 880, 660, 880, 1100);
        await scenario.Bidders[1].Client.Execute(AuctionApiScenario.Id, new GoOn());
        host.Clock.MoveTo(AuctionApiScenario.ListingEnd.AddMinutes(5));

        await absent.Page.Locator("[data-out]").AssertContainsText("没有在询问时间内确认继续");
        await AssertAlert(absent.Page, "不能继续竞价", 440, 330, 220);
        await absent.Page.Locator("[data-asked]").AssertCount(0);
        await absent.AssertNoOverflow("buyer-out");

        await page.Locator("[data-steps='1']").AssertContainsText("6,150,000");
        Assert.Equal("6,200,000", await page.InputValueAsync("#offer-price"));
        await AssertKeyElementsVisible(buyer, "timed");
        await AssertOwnReceiptsOnly(buyer, scenario);
        Assert.Empty(buyer.Errors.Concat(absent.Errors));
    }

    /// <summary>
    /// Checks that an anonymous visitor sees the deposit's bank account, amount and deadline, and that a logged-in
    /// company also sees its payment code.
    /// </summary>
    private static async Task AssertEntryInstructions(UserBrowser buyer, AuctionApiScenario scenario)
    {
        await buyer.GoTo(Room);
        var instructions = await buyer.Page.InnerTextAsync("#way-in");
        Assert.All(["登录后报名", "交保证金 600,000 元", DepositLedgerScenario.Account.Number, BeijingTime.Second(AuctionApiScenario.ListingEnd)[..16]],
            words => Assert.Contains(words, instructions, StringComparison.Ordinal));
        await buyer.AssertNoOverflow("buyer-stranger");
        await buyer.LogInAndOpen(UserBrowser.KeysOf(scenario.Bidders[0]), Room);
        var slip = await scenario.Bidders[0].Client.DepositSlip(AuctionApiScenario.Id.Value);
        Assert.Equal(Trading.Grains.Ledgers.PaymentCode.Format(slip.Code!), await buyer.Page.InnerTextAsync("[data-payment-code]"));
    }

    private static async Task AssertContinuePrompt(UserBrowser buyer, AuctionApiScenario scenario)
    {
        var page = buyer.Page;
        await page.SetViewportSizeAsync(360, 640);
        await page.FillAsync("#offer-price", "6,200,000");
        scenario.Host.Clock.MoveTo(AuctionApiScenario.ListingEnd);
        await page.Locator("[data-asked]:modal").WaitForAsync();
        await AssertAlert(page, "请确认继续", 660, 880, 660, 880, 1100);
        Assert.Empty(await page.EvaluateAsync<string[]>(FindHiddenScript, (string[])["[data-asked] [data-live=left]", "[data-asked] [data-do]"]));
        await buyer.SaveScreenshot("buyer-asked");
        Assert.Empty(await BrowserPageChecks.CheckAccessibility(page));

        // An Enter keypress meant for the offer form must not answer the "continue bidding?" dialog. Escape closes the
        // dialog but leaves the question on the page.
        await page.Keyboard.PressAsync("Enter");
        await page.Keyboard.PressAsync("Escape");
        await page.Locator("[data-asked]:modal").AssertCount(0);
        Assert.Equal(0, (await scenario.Room).GoingOn);
        await buyer.DoubleClick("[data-asked] [data-do]");
        await page.Locator("[data-outlook]").AssertContainsText("您已确认继续");
        Assert.DoesNotContain("请确认继续", await page.TitleAsync(), StringComparison.Ordinal);
    }

    /// <summary>During the auction, a bidder sees only its own receipts.</summary>
    private static async Task AssertOwnReceiptsOnly(UserBrowser buyer, AuctionApiScenario scenario)
    {
        await buyer.GoTo("/projects");
        var row = buyer.Page.Locator("[data-offer-receipts] tbody tr");
        await row.AssertCount(1);
        await row.AssertContainsText(Money.FromYuan(6_050_000).ToChinese());
        var text = await buyer.Download(row.Locator("a"));
        var saved = OfferReceipt.Parse(text);
        var reissued = (await scenario.Bidders[0].Client.OwnReceipts()).SelectMany(one => Receipts.Parse(one.Text));
        Assert.Equal(605_000_000, OfferReceipts.OfferOf(saved)?.PriceFen);
        Assert.Equal("offer_accepted", reissued.OfType<ActReceipt>().Single(one => one.Record.Event == saved.Record.Event).Record.Act);
        await buyer.GoTo($"{Room}/receipts");
        await buyer.Page.Locator("tbody tr").AssertContainsText("6,050,000.00");
        await buyer.AssertNoOverflow("buyer-receipts");
        using var other = await BrowserLikeHttpClient.Of(scenario.Host, scenario.Bidders[1]);
        Assert.Equal(System.Net.HttpStatusCode.NotFound, await other.Get($"{Room}/receipts?handler=File&height=2"));
    }

    private static async Task AssertKeyElementsVisible(UserBrowser buyer, string scene)
    {
        foreach (var (width, height) in Viewports)
        {
            await buyer.Page.SetViewportSizeAsync(width, height);
            await buyer.AssertNoOverflow($"buyer-{scene}-{width}");
            Assert.Empty(await buyer.Page.EvaluateAsync<string[]>(FindHiddenScript, KeySelectors));
        }
    }

    /// <summary>Asserts the prefix of the tab title and the tones played since the last call.</summary>
    private static async Task AssertAlert(IPage page, string title, params int[] tones)
    {
        await Eventually.WaitFor($"the title to begin with {title}", async () => (await page.TitleAsync()).StartsWith(title, StringComparison.Ordinal) ? title : null);
        Assert.Equal(tones, await page.EvaluateAsync<int[]>("tones.splice(0)"));
    }
}
