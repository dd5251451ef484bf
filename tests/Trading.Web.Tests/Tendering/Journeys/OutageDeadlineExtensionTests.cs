using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Tendering.Journeys;

public sealed class OutageDeadlineExtensionTests
{
    [ChromiumFact]
    public async Task The_tenderee_can_either_extend_or_keep_a_bid_deadline_missed_during_an_outage()
    {
        var scenario = await TenderApiScenario.Start();
        await using var host = scenario.Host;
        host.Clock.MoveTo(TenderApiScenario.Deadline.AddMinutes(-10));
        await using var browser = await ChromiumLauncher.OpenScope();

        var staff = await OpenPageAs(scenario.Organiser, "/outages");
        await staff.Page.FillAsync("#report_outage-since", "2026-03-23T09:40");
        await staff.Page.FillAsync("#report_outage-until", "2026-03-23T10:05");
        await staff.Page.FillAsync("#report_outage-reason", "外网光缆中断");
        await staff.DoubleClick("#report_outage [data-do]");
        await staff.Page.Locator("#reported").WaitForAsync();
        var supervisor = await OpenPageAs(scenario.Supervisor, "/desk");
        await OpenTaskPage(supervisor, scenario.Supervisor, "decide_outage");
        await supervisor.SaveScreenshot("outage-report");
        await supervisor.Page.SelectOptionAsync("#decide_outage-is_confirmed", "true");
        await IncidentScenarioTests.SubmitForm(supervisor, "decide_outage", null);
        await supervisor.Page.Locator("[aria-labelledby=recorded]").GetByText("外网光缆中断").WaitForAsync();
        await supervisor.Page.WaitForLoadStateAsync();

        host.Clock.MoveTo(TenderApiScenario.Deadline.AddMinutes(10));
        await WaitForDeadlineHold();
        await supervisor.GoTo("/desk");
        Assert.Contains("截止时间待定", await supervisor.Page.Locator("main").TextContentAsync(), StringComparison.Ordinal);
        var tenderee = await OpenPageAs(scenario.Tenderee, $"/tenders/{scenario.Tender}");
        Assert.Contains("外网光缆中断", await tenderee.Page.Locator("[data-outages]").InnerTextAsync(), StringComparison.Ordinal);
        await tenderee.DoubleClick("#start_amendment [data-do]");
        await tenderee.Page.WaitForURLAsync("**/drafts/*");
        await tenderee.Type("explanation", "因外网中断，投标截止时间顺延。");
        await tenderee.Type("deadline", "2026-03-23T15:00");
        await tenderee.OpenStep("check");
        await tenderee.SaveScreenshot("outage-amendment");
        await tenderee.Page.GetByText("全部齐备。").WaitForAsync();
        await tenderee.Page.Locator("button[data-sign]").WaitForAsync();
        await OpenTaskPage(tenderee, scenario.Tenderee, "sign_draft");
        await tenderee.DoubleClick("button[data-sign]");
        await UserBrowser.WaitForSuccess(tenderee.Page.GetByText("招标人已签名，等组织科发布"), tenderee.Page.Locator("#sign > .error"));
        await OpenTaskPage(staff, scenario.Organiser, "amend_documents");
        await staff.DoubleClick("button[data-publish]");
        await UserBrowser.WaitForSuccess(staff.Page.Locator("#publish [data-done]"), staff.Page.Locator("#publish > .error"));
        await (await scenario.Seal(await scenario.NewBidder(1), 1, 900_000_000)).Submit();

        await host.Restart(() => Task.Run(() => host.Clock.MoveTo(TenderApiScenario.Deadline.AddHours(6))));
        await WaitForDeadlineHold();
        tenderee = await OpenPageAs(scenario.Tenderee, "/desk");
        await OpenTaskPage(tenderee, scenario.Tenderee, "keep_deadline");
        await tenderee.SaveScreenshot("outage-hold");
        await IncidentScenarioTests.SubmitForm(tenderee, "keep_deadline", null, ("#keep_deadline-reason", "已经顺延过一次"));
        await tenderee.Page.Locator("#keep_deadline").AssertCount(0);
        await tenderee.Page.WaitForLoadStateAsync();
        Assert.NotEqual(true, (await scenario.Tenderee.Client.Tender(scenario.Tender)).IsDeadlineHeld);
        await Eventually.WaitFor("the lot closes with too few bids", async () => (await scenario.Tenderee.Client.Tender(scenario.Tender)).Lots[0].Failure);
        await tenderee.GoTo($"/tenders/{scenario.Tender}");
        Assert.Contains("已经顺延过一次", await tenderee.Page.Locator("details[data-outages]:not([open])").TextContentAsync(), StringComparison.Ordinal);

        Task WaitForDeadlineHold() => Eventually.WaitFor("the hold", async () =>
            await scenario.Tenderee.Client.Tender(scenario.Tender) is { IsDeadlineHeld: true } held ? held : null);

        async Task<UserBrowser> OpenPageAs(TestUser person, string address)
        {
            var user = await UserBrowser.Open(browser, host);
            await user.LogInAndOpen(UserBrowser.SigningKeyOf(person), address);
            return user;
        }
    }

    private static async Task OpenTaskPage(UserBrowser user, TestUser person, string task)
    {
        await user.GoTo("/desk");
        await user.GoTo((await user.Page.Locator($":is([data-item={task}], [data-command={task}]) a.act").GetAttributeAsync("href"))!);
        await user.ChooseKeyFiles(UserBrowser.SigningKeyOf(person));
    }
}
