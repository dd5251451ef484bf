using System.IO.Compression;
using System.Text;
using Microsoft.Playwright;
using Trading.Client;
using Trading.Evaluation;
using Trading.Grains.Auctions;
using Trading.Grains.Deposits;
using Trading.Grains.Drafts;
using Trading.Grains.Law;
using Trading.Grains.Records;
using Trading.Grains.Shell;
using Trading.Proofs.Certificates;
using Trading.Proofs.Records;
using Trading.Web.Tests.Support;
using Trading.Web.Tests.Tendering.Journeys;

namespace Trading.Web.Tests.Auctions;

/// <summary>
/// End-to-end browser scenario that auctions three land parcels and a shop lease, then verifies their archives. Parcel
/// 1 goes to a joint bid after a mistaken offer is voided. Parcel 2 goes to a lottery at its ceiling price, and the
/// winner forfeits the deposit. Parcel 3 is unsold. An individual wins the lease.
/// </summary>
internal sealed class LandAndLeaseScenario(AuctionApiScenario scenario, SharedBrowserScope browser, UserBrowser officer)
{
    /// <summary>A fictitious identity number whose district does not exist.</summary>
    private const string IdentityNumber = "329999197506010296";
    private const string Passphrase = "test-only-phrase";

    private static readonly AuctionId First = new("G1"), Second = new("G1-2"), Third = new("G1-3"), Shop = new("SHOP");
    private static readonly DateTimeOffset Start = AuctionApiScenario.ListingEnd.AddDays(21), End = Start.AddDays(9);

    private UserBrowser _session = null!;
    private TestUser _individual = null!;

    private IPage Page => _session.Page;

    private TestUser BidderA => scenario.Bidders[0];

    private TestUser BidderB => scenario.Bidders[1];

    public async Task Run()
    {
        _session = await UserBrowser.Open(browser, scenario.Host);
        await AnnounceLand();
        await AnnounceLease();
        await Register();
        await Admit();
        await Bid();
        await Settle();
        await Verify();
        Assert.Empty(_session.Errors);
    }

    private async Task AnnounceLand()
    {
        var page = await OpenForm("land/2026", First);
        await page.SelectOptionAsync("#area-unit", "square_metre");
        await page.ClickAsync("[data-add-parcel]");
        await page.ClickAsync("[data-add-parcel]");
        await Fill(page, "", "notice-number=测自然告字〔2026〕1号", "name=测试一号地块", "area=10000.55", "start=300", "step=10", "deposit=600000",
            "name-2=测试二号地块", "area-2=8000", "start-2=300", "step-2=10", "deposit-2=600000", "ceiling-2=330",
            "name-3=测试三号地块", "area-3=10000", "start-3=30", "step-3=10", "deposit-3=600000");
        await page.SelectOptionAsync("#joint", "yes");
        await page.ClickAsync("#announce button[type=submit]");
        await page.Locator("[data-warnings]").AssertContainsText("G1-3 保证金高于起始总价");
        await page.CheckAsync("#despite");
        await Publish(First);
        await page.Locator("#announce [data-error]").AssertContainsText("最早为");
        await officer.AssertNoOverflow("land-form");
        await page.SelectOptionAsync("#first-day", "yes");
        await Publish(First, Second, Third);
        await page.WaitForURLAsync($"**/auctions/{First}");
        await page.Locator("[data-parcels] tbody tr").AssertCount(3);

        await SubmitAction(scenario.Organiser, Third, "amend_auction-organisation", "reason=起始价更正为每平方米 300 元", "start=300");
        await OpenAs(scenario.Seller, $"/auctions/{Third}");
        var signature = Page.Locator("#sign_terms-tenderee-amendment");
        await signature.AssertContainsText("起始价 30 元/平方米 → 300 元/平方米");
        await SubmitForm(signature);
        await Page.Locator(".only-desk > [data-amendment]").AssertContainsText("起始价 30 元/平方米 → 300 元/平方米");
        await _session.AssertNoOverflow("land-amended");
    }

    private async Task AnnounceLease()
    {
        var page = await OpenForm("lease/2026", Shop);
        await Fill(page, "", "name=测试街 1 号商铺", "lease-months=36", "start=24000", "step=500", "deposit=5000", $"deposit-deadline={DraftContentMapper.Write(Start)}");
        await page.SelectOptionAsync("#review", "refund");
        await Publish(Shop);
        await page.WaitForURLAsync($"**/auctions/{Shop}");
        await UserBrowser.Close(officer);
    }

    private async Task Register()
    {
        await _session.GoTo("/register");
        await Page.CheckAsync("#individual");
        await Fill(Page, "", $"identity={IdentityNumber}", "person=测试个人", "phone=010-00000000", $"new-passphrase={Passphrase}", $"again={Passphrase}");
        await Page.UncheckAsync("#second");
        await Page.ClickAsync("#register button[type=submit]");
        var keys = await _session.Download(Page.Locator("[data-downloads] button"));
        await _session.AssertNoOverflow("individual-registration");
        var party = new PartyId(RegisterRecord.Parse((await Page.TextContentAsync("[data-statement]"))!).Code);
        await Page.ClickAsync("[data-register]");
        await UserBrowser.WaitForSuccess(Page.Locator("#register [data-done]"), Page.Locator("#register .error"));

        await Page.EvaluateAsync("sessionStorage.clear()");
        _individual = BidderA with { Client = scenario.Host.Client(), Identity = new(KeyFile.Read(keys, Passphrase), Certificate.FromPem(keys), party) };
        await _individual.Client.Login(_individual.Identity);
        var key = KeyFile.Read(UserBrowser.SigningKeyOf(BidderB));
        foreach (var name in new[] { $"041@0{IdentityNumber}@测试个人", $"测试个人 {Convert.ToBase64String(Encoding.ASCII.GetBytes(IdentityNumber))}" })
        {
            var (revealing, _) = await _individual.Client.Certify(name, party.Value, key, BidderB.Encryption.PublicKey);
            Assert.Equal("IdentityNumberExposed", (await Assert.ThrowsAsync<CentreRefusedException>(() => _individual.Client.AddCertificate(revealing))).Problem.Code);
        }
    }

    private async Task Admit()
    {
        await SubmitAction(BidderA, First, "apply_to_bid-bidder", $"partners={_individual.Party} 40");
        await SubmitAction(_individual, First, $"join_bid-bidder{BidderA.Party}");
        await SubmitAction(_individual, Shop, "apply_to_bid-bidder");
        await BidderA.Client.ApplyToBid(Second);
        foreach (var id in new[] { First, Second, Shop })
        {
            await BidderB.Client.ApplyToBid(id);
            foreach (var applicant in (await scenario.Reception.Client.AuctionApplicants(id)).Where(one => one.Party != _individual.Party))
            {
                await scenario.EnterDeposit(id, applicant.Party, (await BidderA.Client.Auction(id)).Terms.Deposit, "测试流水");
                await scenario.Reception.Client.AdmitBidder(id, applicant.Number);
            }
        }

        scenario.Host.Clock.MoveTo(Start);
        await SubmitAction(scenario.Finance, Shop, "enter_deposit-finance", $"party={_individual.Party}", "amount=5000", $"reference=测试流水 {IdentityNumber}");
        await SubmitAction(scenario.Finance, Shop, $"confirm_arrival-finance{_individual.Party}", $"arrived_at={DraftContentMapper.Write(Start.AddHours(-1))}");
        await SubmitAction(scenario.SecondFinance, Shop, $"confirm_deposit-finance{_individual.Party}");
        await SubmitAction(scenario.Reception, Shop, "admit_bidder-reception1");
    }

    private async Task Bid()
    {
        await Offer(BidderA, First, 300);
        await Offer(BidderB, First, 3100);
        await scenario.Organiser.Client.Execute(First, new PauseAuction("竞买人报告报价有误"));
        await SubmitAction(scenario.Organiser, First, "void_offer-organisation", "height=2", "reason=多写一个零");
        await SubmitAction(scenario.Supervisor, First, "void_offer-supervisor", "reason=情况属实");
        await Page.Locator("[data-voided]").AssertContainsText("多写一个零；情况属实");
        await _session.AssertNoOverflow("land-voided");
        await scenario.Organiser.Client.Execute(First, new ResumeAuction());
        await Offer(BidderB, First, 310);
        await Offer(BidderA, Second, 330);
        await Offer(BidderB, Shop, 24_000);
        await OpenAs(_individual, $"/auctions/{Shop}");
        await Page.Locator("[data-standing]").AssertContainsText("您未领先");
        await AuctionBrowserSteps.EnterPrice(_session, "25000");
        await Page.Locator("[data-look-total]").AssertContainsText("75,000");
        await _session.AssertNoOverflow("lease-offer");
        await AuctionBrowserSteps.Confirm(_session);
        await AuctionBrowserSteps.WaitUntilAccepted(_session);

        scenario.Host.Clock.MoveTo(End);
        await BidderA.Client.Execute(First, new GoOn());
        await SubmitAction(BidderB, Second, "go_on-bidder");
        scenario.Host.Clock.MoveTo(End.AddMinutes(5));
        await Offer(BidderA, First, 320);
        await Offer(BidderB, First, 330);
        await Offer(BidderA, First, 340);
        await AuctionFormatTests.RunLottery(scenario, Second);
        scenario.Host.Clock.MoveTo(End.AddMinutes(10));
    }

    private async Task Settle()
    {
        Assert.Equal(Money.FromYuan(3_400_187), (await WaitForOutcome(First)).Price);
        Assert.Equal(Money.FromYuan(75_000), (await WaitForOutcome(Shop)).Price);
        await OpenAs(scenario.Reception, $"/auctions/{Shop}");
        await Page.Locator("#review_buyer-reception").AssertContainsText(IdentityNumber);
        await SubmitAction(scenario.Reception, Shop, "review_buyer-reception", "reason=符合公告条件");
        await OpenAs(_individual, $"/auctions/{Shop}");
        await AuctionBrowserSteps.SubmitAction(_session, "sign_letter", UserBrowser.SigningKeyOf(_individual));
        await BidderA.Client.SignLetter(First);
        foreach (var (id, buyer) in new[] { (First, BidderA), (Shop, _individual) })
        {
            await scenario.Seller.Client.SignLetter(id);
            await scenario.SignContract(id, buyer.Client, BeijingDay.Of(End));
            await OpenAs(scenario.Seller, $"/contracts/{id}");
            await Page.ClickAsync("details:has(> [data-command=set_off_deposit]) > summary");
            await SubmitForm(Page.Locator("[data-command=set_off_deposit]"));
            await Page.Locator("[data-command=set_off_deposit]").AssertCount(0);
            await scenario.Finance.Client.Execute(id, new ReturnDeposit(BidderB.Party, "测试退款"));
        }

        await OpenAs(_individual, $"/auctions/{Shop}");
        await Page.Locator("[data-key=standing]").AssertContainsText("5,000 元已抵作价款");
        await _session.AssertNoOverflow("lease-won");
        await _session.GoTo("/desk");
        await Page.GetByText("已竞得").WaitForAsync();
        await _session.AssertNoOverflow("individual-desk");

        var drawn = await WaitForOutcome(Second);
        await scenario.Finance.Client.Execute(Second, new ReturnDeposit(drawn.Buyer == BidderA.Party ? BidderB.Party : BidderA.Party, "测试退款"));
        scenario.Host.Clock.MoveTo(drawn.LetterUntil!.Value);
        await SubmitAction(scenario.Organiser, Second, "demand_performance-organisation", "reason=请签署成交确认书");
        scenario.Host.Clock.Advance(TimeSpan.FromDays(6));
        await SubmitAction(scenario.Organiser, Second, "record_default-organisation", "reason=催告后仍未签署");
        scenario.Host.Clock.Advance(TimeSpan.FromDays(6));
        await OpenAs(scenario.Supervisor, $"/auctions/{Second}");
        await Page.SelectOptionAsync("#decide_auction_hearing-supervisor1-is_established", "true");
        await Page.FillAsync("#decide_auction_hearing-supervisor1-reason", "逾期未申辩，事实清楚");
        await SubmitForm(Page.Locator("#decide_auction_hearing-supervisor1"));
        await Eventually.WaitFor("the forfeiture", async () => (await scenario.Finance.Client.Deposits(Second)).FirstOrDefault(one => one.IsForfeited));
        await scenario.Finance.Client.Execute(Second, new PayOutDeposit(drawn.Buyer!.Value, "测试划转"));
        await OpenAs(scenario.Finance, $"/auctions/{Second}");
        await _session.GoTo("/deposits/auctions");
        await Page.GetByText("已划转").WaitForAsync();
        await _session.AssertNoOverflow("land-deposits");
    }

    private async Task Verify()
    {
        await Page.Context.ClearCookiesAsync();
        foreach (var path in new[] { $"/auctions/{Shop}?lang=en", $"/auctions/{Shop}/letter?lang=zh", $"/contracts/{Shop}", "/results", $"/auctions/{First}/letter" })
        {
            await _session.GoTo(path);
            Assert.Contains("测试个人", await Page.ContentAsync(), StringComparison.Ordinal);
            Assert.DoesNotContain(IdentityNumber, await Page.ContentAsync(), StringComparison.Ordinal);
        }

        await _session.AssertNoOverflow("land-letter");
        await Eventually.WaitFor($"{Third} to end", async () => (await BidderA.Client.Auction(Third)).Outcome);
        foreach (var id in new[] { First, Second, Third, Shop })
        {
            var bytes = await AuctionScenarioTests.WaitForArchive(scenario.Host, stage => stage != AuctionStage.Sold, id);
            using var archive = ArchiveKinds.Open(new MemoryStream(bytes));
            Assert.All(await ArchiveVerifier.VerifyAsync(archive).ToListAsync(), check => Assert.False(check.IsFailed, $"{id} {check.Id}: {check.Detail}"));
            using var zip = new ZipArchive(new MemoryStream(bytes));
            Assert.All(zip.Entries, entry => Assert.DoesNotContain(IdentityNumber, new StreamReader(entry.Open()).ReadToEnd(), StringComparison.Ordinal));

            await _session.GoTo("/records");
            await Page.SetInputFilesAsync("#file", new FilePayload { Name = "record.zip", MimeType = "application/zip", Buffer = bytes });
            await UserBrowser.WaitForSuccess(Page.Locator("[data-verdict].good"), Page.Locator("[data-outcome=failed], [data-verdict].bad"));
        }
    }

    private static async Task Fill(IPage page, string prefix, params string[] fields)
    {
        foreach (var field in fields.Select(one => one.Split('=')))
        {
            await page.FillAsync($"#{prefix}{field[0]}", field[1]);
        }
    }

    private static async Task Offer(TestUser bidder, AuctionId id, long yuan) => await bidder.Client.MakeOffer(
        id, (await bidder.Client.AuctionActions(id)).Number!.Value, Money.FromYuan(yuan), (await bidder.Client.Auction(id)).Height);

    private Task<AuctionOutcome> WaitForOutcome(AuctionId id) => Eventually.WaitFor($"{id} ends and releases a deposit", async () =>
        (await scenario.Finance.Client.Deposits(id)).Any(one => !one.IsFrozen) ? (await BidderA.Client.Auction(id)).Outcome : null);

    private async Task<IPage> OpenForm(string pack, AuctionId id)
    {
        await UserBrowser.Close(officer);
        officer = await officer.NewTab();
        await officer.GoTo("/staff/auctions/new");
        await officer.Page.SelectOptionAsync("#pack", pack);
        await officer.Page.ClickAsync("#announce details:has(#longest) summary");
        await Fill(officer.Page, "", $"number={id}", "description=按现状交付。", $"seller={scenario.Seller.Party}",
            $"listing-start={DraftContentMapper.Write(Start)}", $"listing-end={DraftContentMapper.Write(End)}");
        await officer.ChooseKeyFiles(UserBrowser.KeysOf(scenario.Organiser));
        await officer.Page.WaitForKeysSettled();
        return officer.Page;
    }

    private async Task Publish(params AuctionId[] parcels)
    {
        await officer.Page.ClickAsync("#announce button[type=submit]");
        foreach (var id in parcels)
        {
            await officer.Page.Locator("dialog.step-up").GetByText($"发布竞价公告 {id}").First.WaitForAsync();
            await officer.SaveScreenshot("parcel-confirmation");
            await officer.Confirm();
        }
    }

    private async Task OpenAs(TestUser user, string path)
    {
        await Page.GotoAsync("about:blank");
        await _session.LogInAndOpen(UserBrowser.SigningKeyOf(user), path);
        await _session.ChooseKeyFiles(UserBrowser.SigningKeyOf(user));
    }

    private async Task SubmitAction(TestUser user, AuctionId id, string key, params string[] fields)
    {
        await OpenAs(user, $"/auctions/{id}");
        var form = Page.Locator($"#{key.ToLowerInvariant()}");
        await form.EvaluateAsync("card => card.querySelector('summary')?.click()");
        await Fill(Page, $"{key.ToLowerInvariant()}-", fields);
        await SubmitForm(form);
    }

    /// <summary>
    /// Submits an action form and fails the test if the server refuses it. Stops waiting for the response if the page
    /// reloads first, which can happen when the action corrects the auction.
    /// </summary>
    private async Task SubmitForm(ILocator form)
    {
        var command = await form.GetAttributeAsync("data-command");
        var hasDialog = await form.EvaluateAsync<bool>("card => card.matches('[data-final=true], [data-asks-first=true]')");
        var reloaded = new TaskCompletionSource();
        Page.Load += (_, _) => reloaded.TrySetResult();
        var answered = Page.WaitForResponseAsync($"**/{command}");
        await _session.DoubleClick(form.Locator("[data-do]"));
        await (hasDialog ? _session.Confirm() : Task.CompletedTask);
        if (await Task.WhenAny(answered, reloaded.Task) == answered && await answered is { Ok: false } refused)
        {
            Assert.Fail(await refused.TextAsync());
        }
    }
}
