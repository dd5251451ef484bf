using Microsoft.Playwright;
using Trading.Client;
using Trading.Evaluation;
using Trading.Grains.Auctions;
using Trading.Grains.Deposits;
using Trading.Proofs.Records;
using Trading.Web.Tests.Support;
using Trading.Web.Tests.Survey;
using Trading.Web.Tests.Tendering.Journeys;
using static Trading.Web.Tests.Auctions.AuctionBrowserSteps;

namespace Trading.Web.Tests.Auctions;

/// <summary>Browser tests of the bidder's console and the auction room.</summary>
public sealed class AuctionConsoleTests
{
    private static readonly string[] LongSessions = ["--Sessions:Idle=90.00:00:00", "--Sessions:Lifetime=90.00:00:00"];

    [ChromiumFact]
    public async Task A_typed_price_is_sent_only_after_the_bidder_confirms_the_increase()
    {
        await using var host = await CentreHost.StartNew(LongSessions);
        var scenario = new AuctionApiScenario(host);
        await scenario.Announce(bidders: 2);
        await scenario.Admit();
        host.Clock.MoveTo(AuctionApiScenario.ListingStart);
        await scenario.Offer(2);
        await using var browser = await ChromiumLauncher.OpenScope();
        var bidder = await OpenRoom(browser, host, scenario.Bidders[0]);

        await EnterPrice(bidder, "60,500,000");
        var confirmation = await bidder.Page.InnerTextAsync("[data-look]");
        Assert.All(["60,500,000", "陆仟零伍拾万元整", "54,500,000 元（908.33%），1,090 个加价幅度", "请核对位数"],
            words => Assert.Contains(words, confirmation, StringComparison.Ordinal));
        await bidder.SaveScreenshot("auction-look");
        Assert.Empty(await BrowserPageChecks.CheckAccessibility(bidder.Page));
        await bidder.Page.SetViewportSizeAsync(360, 860);
        await bidder.AssertNoOverflow("auction-look-phone");
        await bidder.Page.SetViewportSizeAsync(1280, 860);
        await bidder.Page.Keyboard.PressAsync("Escape");
        await bidder.Page.Locator("[data-offer-form]:visible").WaitForAsync();
        Assert.Equal(("60,500,000", "offer-price"), (
            await bidder.Page.InputValueAsync("#offer-price"), await bidder.Page.EvaluateAsync<string>("document.activeElement.id")));

        await EnterPrice(bidder, "6,100,000");
        await scenario.Offer(2);
        await WaitForPriceChange(bidder, "6,050,000 元，这个报价仍然有效");
        await scenario.Offer(2);
        await WaitForPriceChange(bidder, "6,100,000 元，这个报价不够了");
        await bidder.Page.Keyboard.PressAsync("Enter");
        await bidder.Page.Keyboard.PressAsync("Escape");
        Assert.Equal(3, (await scenario.Room).Height);

        await EnterPrice(bidder, "6,150,000");
        await Confirm(bidder);
        await WaitUntilAccepted(bidder);
        var top = (await scenario.Room).Top!;
        Assert.Equal((4L, 1, Money.FromYuan(6_150_000)), (top.Height, top.Number, top.Price));
        Assert.Empty(bidder.Errors);
    }

    [ChromiumFact]
    public async Task A_bidder_with_right_of_first_refusal_wins_by_matching_the_leading_price()
    {
        await using var host = await CentreHost.StartNew(LongSessions);
        var scenario = new AuctionApiScenario(host);
        await scenario.Announce(bidders: 2, terms => terms with { Priority = [scenario.Bidders[1].Party] });
        await scenario.Admit();
        host.Clock.MoveTo(AuctionApiScenario.ListingStart);
        await scenario.Offer(1);
        await scenario.ContinueToTimedAuction();
        await using var browser = await ChromiumLauncher.OpenScope();
        var holder = await OpenRoom(browser, host, scenario.Bidders[1]);
        var other = await OpenRoom(browser, host, scenario.Bidders[0]);
        await other.Page.Locator("[data-match]").AssertCount(0);

        await holder.DoubleClick("[data-match]:visible");
        await holder.Page.Locator("[data-look-distance]", new PageLocatorOptions { HasText = "与当前价相同" }).WaitForAsync();
        await holder.SaveScreenshot("auction-priority");
        await Confirm(holder);
        await WaitUntilAccepted(holder);
        await other.Page.Locator("[data-ladder] tr.first", new PageLocatorOptions { HasText = "优先购买权" }).WaitForAsync();
        Assert.Equal((2, Money.FromYuan(6_000_000)), ((await scenario.Room).Top!.Number, (await scenario.Room).Top!.Price));

        // After a reload, the server-rendered offer history also marks the top offer as using the right of first
        // refusal.
        await other.GoTo(Room);
        await other.Page.Locator("[data-ladder] tr.first", new PageLocatorOptions { HasText = "优先购买权" }).WaitForAsync();
        host.Clock.MoveTo((await scenario.Room).Until!.Value);
        Assert.Equal(2, (await scenario.WaitForStage(AuctionStage.Sold)).Outcome!.Number);

        // The buyer reads and signs the sale confirmation, and a second officer checks an entry made by hand.
        await holder.GoTo(Room);
        await holder.Page.Locator("[data-command=sign_letter] dt:text-is('竞得人')").First.WaitForAsync();
        Assert.Empty(await BrowserPageChecks.CheckAccessibility(holder.Page));
        await holder.AssertNoOverflow("auction-letter-card");
        await SubmitAction(holder, "sign_letter", UserBrowser.KeysOf(scenario.Bidders[1]));
        var payer = (await host.NewParty("测试缴款公司", CentreHost.Code(40), PartyKind.Bidder)).Party;
        await scenario.Finance.Client.Execute(AuctionApiScenario.Id, new EnterDeposit(payer, AuctionApiScenario.Deposit, "补 1"));
        var finance = await OpenRoom(browser, host, scenario.SecondFinance);
        await finance.Page.Locator("[data-command=return_deposit]").AssertCount(0);
        await finance.Page.SetViewportSizeAsync(360, 740);
        await finance.DoubleClick($"#confirm_deposit-finance{payer.Value.ToLowerInvariant()} [data-do]");
        var facts = finance.Page.Locator("dialog.step-up .case-facts");
        await facts.AssertContainsText("测试资产一号厂房");
        await facts.AssertContainsText("测试缴款公司");
        await facts.AssertContainsText("600,000.00");
        await finance.AssertNoOverflow("auction-deposit-confirmation-phone");
        await finance.Confirm();
        await Eventually.WaitFor("the entry is confirmed", async () => (await scenario.Finance.Client.Deposits(AuctionApiScenario.Id))
            .SingleOrDefault(one => one.Party == payer && one.Unconfirmed is null));
        Assert.Empty(holder.Errors.Concat(other.Errors).Concat(finance.Errors));
    }

    [ChromiumFact]
    public async Task The_offer_history_shows_all_offers_including_those_made_while_the_page_was_disconnected()
    {
        await using var host = await CentreHost.StartNew("--Limits:OffersPerSecond=1000");
        var scenario = new AuctionApiScenario(host);
        await scenario.Announce(bidders: 2);
        await scenario.Admit();
        host.Clock.MoveTo(AuctionApiScenario.ListingStart);
        await scenario.Offer(1);
        await using var browser = await ChromiumLauncher.OpenScope();
        var watcher = await UserBrowser.Open(browser, host);

        // WebSockets stay blocked, so the page recovers through long polling.
        await watcher.Page.AddInitScriptAsync("window.WebSocket = class { constructor() { throw new Error('blocked'); } }");
        await watcher.Page.RouteAsync("**/rooms/**", route => route.AbortAsync());
        await watcher.GoTo(Room);
        for (var n = 0; n < 24; n++)
        {
            await scenario.Offer(1 + (n + 1) % 2);
        }

        var rows = watcher.Page.Locator("[data-ladder] tr");
        await rows.AssertCount(1);
        await watcher.Page.UnrouteAsync("**/rooms/**");
        await rows.Nth(24).WaitForAsync();
        Assert.Equal(Enumerable.Range(1, 25).Reverse().Select(height => $"{height}"), await watcher.Page.Locator("[data-ladder] td:first-child").AllInnerTextsAsync());

        await watcher.GoTo(Room);
        await rows.AssertCount(20);
        await watcher.Page.ClickAsync("[data-older]");
        await rows.Nth(24).WaitForAsync();
        await watcher.Page.Locator("[data-older]").AssertHidden();
        using var http = new HttpClient { BaseAddress = host.Url };
        var older = await http.GetStringAsync($"{Room}?below=3");
        Assert.Contains("data-height=\"2\"", older, StringComparison.Ordinal);
        Assert.DoesNotContain("data-height=\"3\"", older, StringComparison.Ordinal);
        await AssertStaleDataIsMarked(browser, host, scenario);
    }

    /// <summary>
    /// Checks that the page marks its data as stale when the connection drops traffic without closing. A bidder who is
    /// outbid during that time must not be shown as leading.
    /// </summary>
    private static async Task AssertStaleDataIsMarked(SharedBrowserScope browser, CentreHost host, AuctionApiScenario scenario)
    {
        await using var proxy = new BlackholeTcpProxy(host.Url);
        var bidder = await UserBrowser.Open(browser, proxy.Url);
        await bidder.LogInAndOpen(UserBrowser.KeysOf(scenario.Bidders[0]), Room);
        var old = bidder.Page.Locator("[data-old]:visible");
        await WaitForStatus("您领先");
        await old.AssertCount(0);

        await bidder.Page.ClickAsync("[data-steps='1']");
        proxy.IsDroppingData = true;
        await scenario.Offer(2);
        await WaitForStatus("不知道谁领先");
        Assert.Equal((2, "—"), (await old.CountAsync(), await bidder.Page.InnerTextAsync("[data-live=left]")));
        await bidder.AssertNoOverflow("auction-silent");
        await bidder.Page.SetViewportSizeAsync(360, 740);
        await bidder.AssertNoOverflow("auction-silent-phone");
        Assert.InRange(await bidder.Page.Locator("[data-offer]").EvaluateAsync<double>("(one) => one.getBoundingClientRect().bottom + scrollY"), 0, 700);

        proxy.IsDroppingData = false;
        await WaitForStatus("您未领先");
        await old.AssertCount(0);
        await bidder.Page.Locator("[data-offer-amount]").AssertContainsText("金额不够");

        Task WaitForStatus(string words) => bidder.Page.Locator("[data-standing]", new PageLocatorOptions { HasText = words }).WaitForAsync();
    }

    [ChromiumFact]
    public async Task The_auction_host_pauses_and_resumes_bidding_and_bidders_are_notified_before_it_resumes()
    {
        await using var host = await CentreHost.StartNew(LongSessions);
        var scenario = new AuctionApiScenario(host);
        await scenario.Announce(bidders: 2);
        await scenario.Admit();
        host.Clock.MoveTo(AuctionApiScenario.ListingStart);
        await scenario.Offer(1);
        await scenario.Offer(2);
        await scenario.ContinueToTimedAuction();
        await scenario.Offer(1);
        await using var browser = await ChromiumLauncher.OpenScope();
        var officer = await OpenRoom(browser, host, scenario.Organiser);
        var bidder = await OpenRoom(browser, host, scenario.Bidders[1]);
        await officer.Page.FillAsync("#pause_auction-organisation-reason", "设备检查");
        await SubmitAction(officer, "pause_auction", UserBrowser.KeysOf(scenario.Organiser));
        await bidder.Page.GetByText("已中止：设备检查").WaitForAsync();
        await bidder.AssertNoOverflow("auction-paused");
        Assert.Equal("OffersPaused", (await Assert.ThrowsAsync<CentreRefusedException>(
            () => scenario.Bidders[1].Client.MakeOffer(AuctionApiScenario.Id, 2, Money.FromYuan(6_150_000), 3))).Problem.Code);

        host.Clock.Advance(TimeSpan.FromHours(1));
        await SubmitAction(officer, "resume_auction", UserBrowser.KeysOf(scenario.Organiser));
        await bidder.Page.GetByText("恢复竞价。").WaitForAsync();
        await bidder.AssertNoOverflow("auction-goes-on");
        var paused = await scenario.Room;
        Assert.Equal(AuctionStage.Paused, paused.Stage);
        host.Clock.MoveTo(paused.Until!.Value);
        var resumed = await scenario.WaitForStage(AuctionStage.Bidding);
        Assert.Equal(paused.Until.Value + paused.Terms.Times.Timer, resumed.Until);
        await bidder.Page.Locator("[data-console]:visible").WaitForAsync();
        await Offer(bidder, scenario, steps: 1);
        Assert.Equal(2, (await scenario.Room).Top!.Number);
        Assert.Empty(officer.Errors.Concat(bidder.Errors));
    }

    [ChromiumFact]
    public async Task At_the_ceiling_price_the_bid_buttons_raise_the_quantity_instead()
    {
        await using var host = await CentreHost.StartNew(LongSessions);
        var scenario = new AuctionApiScenario(host);
        await scenario.Announce(bidders: 2, terms => terms with
        {
            Ladder = terms.Ladder with { Ceiling = Money.FromYuan(6_050_000), AfterCeiling = CeilingRule.Quantity, QuantityStep = 100, QuantityUnit = "平方米" },
        });
        await scenario.Admit();
        host.Clock.MoveTo(AuctionApiScenario.ListingStart);
        await scenario.Offer(1);
        await scenario.Offer(2);
        await scenario.ContinueToTimedAuction();
        await using var browser = await ChromiumLauncher.OpenScope();
        var bidder = await OpenRoom(browser, host, scenario.Bidders[0]);
        await bidder.Page.Locator("#offer-quantity").WaitForAsync();
        await Offer(bidder, scenario, steps: 2);
        Assert.Equal(200, (await scenario.Room).Top!.Quantity);
        await bidder.Page.Locator("[data-ladder] tr.first", new PageLocatorOptions { HasText = "+ 200" }).WaitForAsync();

        await bidder.Page.Locator("[data-live=quantity]", new PageLocatorOptions { HasText = "配建数量 200 平方米" }).WaitForAsync();
        await bidder.Page.Locator("[data-live=next]", new PageLocatorOptions { HasText = "配建数量 300 平方米" }).WaitForAsync();
        await bidder.Page.Locator("[data-announce=price]", new PageLocatorOptions { HasText = "配建数量 200 平方米；下一次至少 300 平方米" }).WaitForAsync(
            new LocatorWaitForOptions { State = WaitForSelectorState.Attached });

        await bidder.Page.ClickAsync("[data-steps='5']");
        Assert.Equal("700", await bidder.Page.InputValueAsync("#offer-quantity"));
        await bidder.DoubleClick("[data-offer]");
        await Confirm(bidder);
        await WaitUntilAccepted(bidder);
        await bidder.AssertNoOverflow("auction-quantity");
        host.Clock.MoveTo((await scenario.Room).Until!.Value);
        var sold = (await scenario.WaitForStage(AuctionStage.Sold)).Outcome!;
        Assert.Equal((1, Money.FromYuan(6_050_000), 700L), (sold.Number!.Value, sold.Price!.Value, sold.Quantity!.Value));
        Assert.Empty(bidder.Errors);
    }

    /// <summary>
    /// Opens the auction page as the given user, selects the user's key files and waits for the live connection.
    /// </summary>
    private static async Task<UserBrowser> OpenRoom(SharedBrowserScope browser, CentreHost host, TestUser person)
    {
        var user = await UserBrowser.Open(browser, host);
        await BrowserPageChecks.Install(user.Page.Context);
        await user.LogInAndOpen(UserBrowser.KeysOf(person), Room);
        await user.ChooseKeyFiles(UserBrowser.KeysOf(person));
        await user.Page.Locator("[data-link][data-state=live]").WaitForAsync();
        return user;
    }

    private static Task WaitForPriceChange(UserBrowser bidder, string words) =>
        bidder.Page.Locator("[data-look-moved]", new PageLocatorOptions { HasText = words }).WaitForAsync();
}
