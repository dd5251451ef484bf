using Microsoft.Playwright;
using Trading.Grains.Drafts;
using Trading.Grains.Draws;
using Trading.Grains.Shell;
using Trading.Web.Tests.CommandLine;
using Trading.Web.Tests.Support;
using Trading.Web.Tests.Tendering.Journeys;

namespace Trading.Web.Tests.Experts;

/// <summary>
/// Browser test of a random draw of evaluation experts, from entering its conditions to unsealing the names, while a
/// visitor watches on a phone.
/// </summary>
[Trait(TestTier.Gate, "true")]
public sealed class DrawRoomTests
{
    private static readonly string Form = $"/staff/tenders/{TenderApiScenario.Id}/lots/{TenderApiScenario.Lot}/draw";

    [ChromiumFact]
    public async Task Browser_users_draw_experts_print_the_result_and_decrypt_the_drawn_names()
    {
        var tender = await TenderApiScenario.Start();
        await using var host = tender.Host;
        var scenario = new ExpertDrawScenario(tender);
        await scenario.FillPool();
        await using var browser = await ChromiumLauncher.OpenScope();
        var notifier = await host.NewStaff("测试通知员", Role.Notifier);
        var officer = await UserBrowser.Open(browser, host);
        await OpenDraw(officer, tender);

        var watcher = await UserBrowser.Open(browser, host, width: 360);
        await watcher.LogInAndOpen(UserBrowser.KeysOf(tender.Officer), $"/draws/{ExpertDrawScenario.Id}");
        var users = new List<UserBrowser> { officer };
        foreach (var party in scenario.Parties.Skip(1))
        {
            users.Add(await UserBrowser.Open(browser, host));
            await users[^1].LogInAndOpen(UserBrowser.KeysOf(party), $"/draws/{ExpertDrawScenario.Id}");
        }

        await SubmitForm(users[2], "countersign_draw", UserBrowser.KeysOf(tender.Supervisor));

        // The organiser and the tenderee join the draw with one click each. The supervisor already joined by
        // countersigning. Their pages then run the commit, envelope and reveal rounds automatically.
        await SubmitForm(officer, "join_draw", UserBrowser.KeysOf(scenario.Parties[0]));
        await SubmitForm(users[1], "join_draw", UserBrowser.KeysOf(scenario.Parties[1]));
        await scenario.WaitForStage(DrawStage.Sealed);
        await officer.SaveScreenshot("draw-done");
        var room = await scenario.Room;
        await watcher.Page.GetByText("名单已密封，启封前任何人不可见").WaitForAsync();
        Assert.Equal(
            room.Indices.Select(place => $"{place}"), await watcher.Page.Locator(".draw-tiles .drawn b").AllInnerTextsAsync());
        await watcher.Page.Locator("#places").AssertContainsText("专家编为 0 至");
        await watcher.Page.ClickAsync("[data-replay-start]");
        await watcher.Page.GetByText("与公布的序号一致").WaitForAsync();
        await watcher.AssertNoOverflow("draw-phone");
        await watcher.GoTo($"/draws/{ExpertDrawScenario.Id}?mode=projector");
        await watcher.Page.SetViewportSizeAsync(1920, 1080);
        await watcher.SaveScreenshot("draw-projector");

        await Print(officer, tender);
        var calling = await UserBrowser.Open(browser, host);
        await RecordCalls(calling, notifier);
        Assert.Equal(new CallCount(4, 3, 1) { Refused = 1 }, (await scenario.Room).Calls);
        await SealedPrintingSteps.Run(browser, host, $"/draws/{ExpertDrawScenario.Id}", "send_to_printer", (officer, scenario.Parties[0]), (users[2], scenario.Parties[2]));
        await UnsealNames(scenario, users, host);
        Assert.All(users.Append(watcher).Append(calling), user => Assert.Empty(user.Errors));
    }

    /// <summary>
    /// Opens the draw through its form, after first checking that an invalid form is not sent and shows all its errors
    /// at once.
    /// </summary>
    private static async Task OpenDraw(UserBrowser officer, TenderApiScenario tender)
    {
        var page = officer.Page;
        await officer.LogInAndOpen(UserBrowser.KeysOf(tender.Organiser), Form);
        await page.FillAsync("#specialty", "工程");
        await page.FillAsync("#take", "0");
        await page.FillAsync("#recused", "abc");
        await page.ClickAsync("#open button[type=submit]");
        await page.Locator("[data-summary]:visible").WaitForAsync();
        await page.Locator("[data-summary] li").AssertCount(4);
        await officer.SaveScreenshot("draw-conditions-wrong");
        await page.FillAsync("#specialty", ExpertDrawScenario.Specialty.ToLowerInvariant());
        await page.FillAsync("#take", "３");
        await page.FillAsync("#reserve", "2");
        await page.FillAsync("#recused", "");
        await page.FillAsync("#meeting", DraftContentMapper.Write(ExpertDrawScenario.Meeting)[..16]);
        Assert.Matches("^ZJ-[0-9A-F]{12}$", await page.InputValueAsync("#number"));
        await page.FillAsync("#number", ExpertDrawScenario.Id.Value);
        await officer.ChooseKeyFiles(UserBrowser.KeysOf(tender.Organiser));
        await officer.DoubleClick("#open button[type=submit]");
        await officer.Confirm();
        await page.WaitForURLAsync($"**/draws/{ExpertDrawScenario.Id}");
    }

    /// <summary>
    /// Prints the draw's result sheet and checks that its copy number appears only on the first view. Then requests a
    /// reprint, which needs a reason and the other key-share holder's approval.
    /// </summary>
    private static async Task Print(UserBrowser officer, TenderApiScenario tender)
    {
        var page = officer.Page;
        await officer.ChooseKeyFiles(UserBrowser.KeysOf(tender.Organiser));
        await officer.DoubleClick("[data-command=print_sheet] [data-do]");
        await officer.Confirm();
        await page.WaitForURLAsync("**/sheet?numbered=true");
        await page.Locator(".sheet-head").First.AssertContainsText("第 1 份");
        await officer.SaveScreenshot("draw-sheet");
        await page.ReloadAsync();
        await page.Locator(".sheet-head").First.AssertContainsText("副本，无编号");
        await officer.GoTo($"/draws/{ExpertDrawScenario.Id}");
        await officer.ChooseKeyFiles(UserBrowser.KeysOf(tender.Organiser));
        await page.Locator("[data-command=print_sheet] [data-do]").ClickAsync();
        await page.Locator("[data-command=print_sheet] [id$=reason-error]:visible").WaitForAsync();
        await page.FillAsync("[data-command=print_sheet] [data-name=reason]", "打印机卡纸");
        await officer.DoubleClick("[data-command=print_sheet] [data-do]");
        await officer.Confirm();
        await Eventually.WaitFor("the wish for a further copy", async () =>
            (await tender.Organiser.Client.Draw(ExpertDrawScenario.Id)).Reprint is { } reason ? reason : null);
    }

    /// <summary>
    /// Records the phone calls to the drawn experts: one declines and is replaced by the first reserve. The page
    /// decrypts the phone numbers once and must show no names.
    /// </summary>
    private static async Task RecordCalls(UserBrowser user, TestUser notifier)
    {
        var page = user.Page;
        await user.LogInAndOpen(UserBrowser.KeysOf(notifier), $"/draws/{ExpertDrawScenario.Id}/calls");
        await user.ChooseKeyFiles(UserBrowser.KeysOf(notifier));
        await page.ClickAsync("[data-open]");
        await page.GetByText("555-").First.WaitForAsync();
        Assert.DoesNotContain("测试抽取专家", await page.ContentAsync(), StringComparison.Ordinal);
        await user.SaveScreenshot("draw-calls");
        var call = page.Locator(".call").First;
        await call.Locator("[data-answer=declines]").ClickAsync();
        await call.Locator(".error:visible").First.WaitForAsync();
        await call.Locator("[data-why]").FillAsync("当日另有评审任务");
        await page.Locator("#calls:not([data-noting])").WaitForAsync();
        await user.DoubleClick(call.Locator("[data-answer=declines]"));
        await page.Locator("#calls:not([data-noting])").WaitForAsync();
        await user.DoubleClick(page.Locator("[data-answer=told]").First);
        await page.GetByText("已通知，等答复到").WaitForAsync();
        await user.SaveScreenshot("draw-calls-told");
        for (var accepted = 1; accepted <= 3; accepted++)
        {
            await page.Locator("#calls:not([data-noting])").WaitForAsync();
            await user.DoubleClick(page.Locator("[data-answer=accepts]").First);
            await page.Locator($"#accepted .count:text-is('{accepted}')").WaitForAsync();
        }
    }

    private static async Task UnsealNames(ExpertDrawScenario scenario, List<UserBrowser> users, CentreHost host)
    {
        var (officer, supervisor) = (users[0], users[2]);
        host.Clock.MoveTo(ExpertDrawScenario.Meeting);
        foreach (var (user, party) in new[] { (officer, scenario.Parties[0]), (supervisor, scenario.Parties[2]) })
        {
            await user.LogInAndOpen(UserBrowser.KeysOf(party), $"/draws/{ExpertDrawScenario.Id}");
            await SubmitForm(user, "release_half", UserBrowser.KeysOf(party));
        }

        await scenario.WaitForStage(DrawStage.Unsealed);
        await officer.Page.GetByRole(AriaRole.Link, new() { Name = "查看名单" }).ClickAsync();
        await officer.Page.FillAsync("#reason", "组建评标委员会");
        await officer.SaveScreenshot("draw-names-reason");
        await officer.Page.GetByRole(AriaRole.Button, new() { Name = "记录理由并查看" }).ClickAsync();
        await officer.Page.GetByText("打印签到表和费用表").WaitForAsync();
        var names = await officer.Page.Locator("tbody th").AllInnerTextsAsync();
        Assert.Equal(3, names.Distinct().Count());
        Assert.Subset(ExpertDrawScenario.Experts.Select(expert => expert.Name).ToHashSet(), names.ToHashSet());
        await officer.SaveScreenshot("draw-names");
    }

    private static async Task SubmitForm(UserBrowser user, string command, string keys)
    {
        var form = user.Page.Locator($"[data-command={command}]");
        await form.WaitForAsync();
        await user.ChooseKeyFiles(keys);
        await user.DoubleClick(form.Locator("[data-do]"));
        await user.Finish(form, user.Page.Locator("[data-cards]"));
    }
}
