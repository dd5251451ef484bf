using Microsoft.Playwright;
using Trading.Demo;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Records;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Tendering.Journeys;

/// <summary>
/// Browser tests of the action forms used by staff, tenderee, supervisor and experts. Each user has a separate browser
/// context and tries invalid input before valid input.
/// </summary>
public sealed class ActionFormBrowserTests
{
    [ChromiumFact]
    public async Task Officials_draw_a_price_coefficient_and_a_committee_completes_the_evaluation_in_browsers()
    {
        await using var host = await CentreHost.StartNew();
        var scenario = new TenderApiScenario(host) { Bill = DemoBill.Published(), LowPriceBidder = 3 };
        var bidders = await RunToPrices(scenario);
        await using var browser = await ChromiumLauncher.OpenScope();
        TestUser[] parties = [scenario.Organiser, scenario.Tenderee, scenario.Supervisor];
        var users = new List<UserBrowser>();
        foreach (var party in parties)
        {
            var user = await UserBrowser.Open(browser, host);
            await user.LogInAndOpen(UserBrowser.KeysOf(party), "/desk");
            users.Add(user);
        }

        foreach (var (user, party) in users.Zip(parties))
        {
            await user.CompleteTask("commit_draw", UserBrowser.KeysOf(party));
        }

        var draw = await Eventually.WaitFor("the coefficient", async () => (await Opening(scenario)).Draw is { Coefficient: not null } drawn ? drawn : null);
        Assert.Contains(draw.Coefficient.ToString(), draw.Pool);

        foreach (var person in new[] { bidders[0], scenario.Organiser, scenario.Officer })
        {
            var text = (await person.Client.FindTask(TenderApiScenario.Id, TenderApiScenario.Lot, "confirm_opening"))!.Text!;
            await person.Client.Execute(TenderApiScenario.Id, new ConfirmOpening(
                TenderApiScenario.Lot, person.Identity.Sign(text), person.Identity.Certificate.ToPem()));
        }

        var committee = await AppointCommittee(scenario, users[0]);
        await new CommitteeSteps(scenario, browser, committee, bidders).Evaluate();
        Assert.All(users, user => Assert.Empty(user.Errors));
    }

    [ChromiumFact]
    public async Task Officials_can_extend_decryption_rule_on_a_decryption_failure_and_answer_an_objection()
    {
        var scenario = await TenderApiScenario.Start(SavedStage.BidsSubmitted);
        await using var host = scenario.Host;
        var bidders = scenario.Bidders;
        await Begin(scenario);
        await using var browser = await ChromiumLauncher.OpenScope();
        var chair = await UserBrowser.Open(browser, host);
        await chair.LogInAndOpen(UserBrowser.KeysOf(scenario.Organiser), "/desk");
        var ends = (await Opening(scenario)).WindowEnds;
        var form = chair.Page.Locator("[data-command=extend_window]");
        foreach (var wrong in new[] { "", "0", "61", "1.5", "十" })
        {
            await form.Locator("[data-name=minutes]").FillAsync(wrong);
            await form.Locator("[data-do]").ClickAsync();
            await form.Locator(".error:visible").First.WaitForAsync();
        }

        await form.Locator("[data-name=minutes]").FillAsync("１０");
        await form.Locator("textarea").FillAsync("测试网络故障");
        await chair.ChooseKeyFiles(UserBrowser.KeysOf(scenario.Organiser));
        await chair.DoubleClick(form.Locator("[data-do]"));
        await chair.Finish(form);
        Assert.Equal(ends.AddMinutes(10), (await Opening(scenario)).WindowEnds);

        await ReleaseInTwoTabs(browser, host, bidders[1]);
        await bidders[2].Client.Release(TenderApiScenario.Id, TenderApiScenario.Lot, bidders[2].EncryptionKey);
        await bidders[1].Client.Execute(TenderApiScenario.Id, new RaiseObjection(TenderApiScenario.Lot, "测试异议"));
        host.Clock.MoveTo(ends.AddMinutes(10));
        await Decide(chair, scenario.Organiser, bidders[0]);
        var supervisor = await UserBrowser.Open(browser, host);
        await supervisor.LogInAndOpen(UserBrowser.KeysOf(scenario.Supervisor), "/desk");
        Assert.Contains(
            "测试理由", await supervisor.Page.Locator("[data-command=decide_failure]").InnerTextAsync(), StringComparison.Ordinal);
        await Decide(supervisor, scenario.Supervisor, bidders[0]);
        var row = (await Opening(scenario)).Rows.Single(one => one.Bidder == bidders[0].Party);
        Assert.Equal(Attribution.Platform, row.Attribution);

        var owner = await UserBrowser.Open(browser, host, width: 360);
        await owner.LogInAndOpen(UserBrowser.KeysOf(scenario.Tenderee), "/desk");
        await owner.AssertNoOverflow("answer-phone");
        var answer = owner.Page.Locator("[data-command=answer_objection]");
        await answer.Locator("[data-do]").ClickAsync();
        await answer.Locator(".error:visible").First.WaitForAsync();
        await answer.Locator("textarea").FillAsync("测试答复");
        await owner.DoubleClick(answer.Locator("[data-do]"));
        await UserBrowser.WaitForSuccess(answer.Locator("[data-done]"), answer.Locator("[data-error]"));
        Assert.Equal("测试答复", Assert.Single((await Opening(scenario)).Objections).Answer);
        Assert.Empty(chair.Errors);
        Assert.Empty(supervisor.Errors);
        Assert.Empty(owner.Errors);
    }

    /// <summary>
    /// Releases a bid for decryption despite a page reload and a lost response, then repeats the release in a second
    /// tab. Both tabs must show success.
    /// </summary>
    private static async Task ReleaseInTwoTabs(SharedBrowserScope browser, CentreHost host, TestUser bidder)
    {
        var path = $"/tenders/{TenderApiScenario.Id}/lots/{TenderApiScenario.Lot}/release";
        var user = await UserBrowser.Open(browser, host);
        var (page, keys) = (user.Page, UserBrowser.KeysOf(bidder));
        await user.LogInAndOpen(keys, path);
        var late = await user.NewTab();
        await late.GoTo(path);

        var sent = new List<IRoute>();
        await page.RouteAsync("**/acts/release_bid", route =>
        {
            sent.Add(route);
            return sent.Count switch
            {
                1 => Task.CompletedTask,
                2 => DropResponse(route),
                _ => route.ContinueAsync(),
            };
        });
        await user.ChooseKeyFiles(keys);
        await user.DoubleClick("[data-release]");
        await Eventually.WaitFor("the release on its way", () => Task.FromResult(sent.Count == 1 ? sent : null));
        await page.ReloadAsync();
        await user.ChooseKeyFiles(keys);
        await user.DoubleClick("[data-release]");
        await UserBrowser.WaitForSuccess(page.Locator("#release [data-done]"), page.Locator("#release .error"));
        Assert.Equal(3, sent.Count);

        await late.ChooseKeyFiles(keys);
        await late.DoubleClick("[data-release]");
        await UserBrowser.WaitForSuccess(late.Page.Locator("#release [data-done]"), late.Page.Locator("#release .error"));
        Assert.DoesNotContain(user.Errors, text => !text.Contains("net::ERR_", StringComparison.Ordinal));
        Assert.Empty(late.Errors);

        static async Task DropResponse(IRoute route)
        {
            await route.FetchAsync();
            await route.AbortAsync("connectionreset");
        }
    }

    private static async Task Decide(UserBrowser user, TestUser person, TestUser bidder)
    {
        // Log in again, because the clock has moved and the session may have expired.
        await user.LogInAndOpen(UserBrowser.KeysOf(person), "/desk");
        var form = user.Page.Locator("[data-command=decide_failure]");
        await form.Locator("[data-do]").ClickAsync();
        await form.Locator("[id$=-bidder-error]:visible").WaitForAsync();
        await form.Locator($"input[value='{bidder.Party}']").CheckAsync();
        await form.Locator("input[value=platform]").CheckAsync();
        await form.Locator("textarea").FillAsync("测试理由");
        await user.SaveScreenshot("decide-failure");
        await user.ChooseKeyFiles(UserBrowser.KeysOf(person));
        await user.DoubleClick(form.Locator("[data-do]"));
        await user.Finish(form);
    }

    /// <summary>
    /// Appoints four experts and a tenderee representative. First checks that the form rejects an even number of
    /// members and a committee with too few experts.
    /// </summary>
    private static async Task<List<TestUser>> AppointCommittee(TenderApiScenario scenario, UserBrowser chair)
    {
        var committee = new List<TestUser>();
        for (var number = 1; number <= 4; number++)
        {
            committee.Add(await scenario.Host.NewParty(
                $"测试专家{number}", $"P{number:D17}", PartyKind.Expert, Role.Expert));
        }

        committee.Add(await scenario.Host.NewPerson(scenario.Tenderee, "测试招标人代表", Role.Tenderee));
        var form = chair.Page.Locator("[data-command=form_committee]");
        await Eventually.WaitFor("the experts in the form", async () =>
        {
            await chair.GoTo("/desk");
            return await form.Locator("[data-content*=expert]").CountAsync() == 4 ? form : null;
        });
        await UserBrowser.ChooseKeepers(form);
        foreach (var member in committee.Take(4))
        {
            await Tick(form, member);
        }

        await AssertFormError(form, "单数");
        await Tick(form, committee[4]);
        await Tick(form, scenario.Tenderee);
        await Untick(form, committee[0]);
        await AssertFormError(form, "三分之二");
        await Untick(form, scenario.Tenderee);
        await Tick(form, committee[0]);
        await chair.ChooseKeyFiles(UserBrowser.KeysOf(scenario.Organiser));
        await form.Locator("[data-do]").ClickAsync();
        await chair.Confirm();
        await form.GetByText("专家不是本标段抽中并参加的人").WaitForAsync();
        await form.Locator("[data-name=ground]").SelectOptionAsync("complex");
        await form.Locator("[data-name=appointed]").FillAsync("技术特别复杂，测试");
        await chair.SaveScreenshot("name-committee");
        await chair.DoubleClick(form.Locator("[data-do]"));
        await chair.Finish(form);
        await scenario.Supervisor.Client.Execute(
            TenderApiScenario.Id, new AnswerHold(TenderApiScenario.Lot, 1, IsApproved: true, "同意直接确定"));
        return committee;
    }

    private static Task Tick(ILocator form, TestUser person) =>
        form.Locator($"[data-name=members] [value='{person.Identity.Certificate.Id}']").CheckAsync();

    private static Task Untick(ILocator form, TestUser person) =>
        form.Locator($"[data-name=members] [value='{person.Identity.Certificate.Id}']").UncheckAsync();

    private static async Task AssertFormError(ILocator form, string word)
    {
        await form.Locator("[data-do]").ClickAsync();
        await form.Locator("[data-error]:visible").WaitForAsync();
        await form.Locator("[data-error]").AssertContainsText(word);
    }

    /// <summary>Moves the clock to the bid deadline and begins the bid opening.</summary>
    internal static async Task Begin(TenderApiScenario scenario)
    {
        await scenario.Close();
        await scenario.Organiser.Client.BeginOpening(
            TenderApiScenario.Id, TenderApiScenario.Lot, scenario.Officer.Encryption, scenario.Supervisor.Encryption);
    }

    /// <summary>Publishes the tender and submits three sealed bids.</summary>
    internal static async Task<List<TestUser>> RunToBids(TenderApiScenario scenario)
    {
        await scenario.Publish();
        await scenario.SubmitBids();
        return scenario.Bidders;
    }

    /// <summary>
    /// Publishes the tender, submits three bids and runs the opening until the prices are read out. Returns the
    /// bidders.
    /// </summary>
    internal static async Task<List<TestUser>> RunToPrices(TenderApiScenario scenario)
    {
        var bidders = await RunToBids(scenario);
        await scenario.Open(bidders);
        return bidders;
    }

    private static Task<OpeningView> Opening(TenderApiScenario scenario) => scenario.Tenderee.Client.Opening(TenderApiScenario.Id, TenderApiScenario.Lot);
}
