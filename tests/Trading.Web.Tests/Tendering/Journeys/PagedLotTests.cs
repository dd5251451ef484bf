using Trading.Web.Platform.Components;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Tendering.Journeys;

/// <summary>
/// Tests pagination in the opening and evaluation pages, using a lot with one more bid than fits on a page.
/// </summary>
public sealed class PagedLotTests
{
    private static readonly string Lot = $"/tenders/{TenderApiScenario.Id}/lots/{TenderApiScenario.Lot}";

    [ChromiumFact]
    public async Task Lists_are_paged_and_one_signature_covers_the_entries_of_all_pages()
    {
        var scenario = await TenderApiScenario.Start("--Limits:DoorRequestsPerMinute=100000", "--Limits:RequestsPerMinute=100000");
        await using var host = scenario.Host;
        host.Clock.Advance(TimeSpan.FromHours(2));
        var bidders = new List<TestUser>();
        for (var number = 1; number <= ListPage.Size + 1; number++)
        {
            bidders.Add(await scenario.NewBidder(number));
            await (await scenario.Seal(bidders[^1], 1, 900_000_000 + (number * number * 1_009), [1])).Submit();
        }

        await scenario.Open(bidders);
        var committee = await new AwardApiScenario(scenario).RunToCommittee(bidders[0], "review_bids");
        await host.WaitUntilIdle();
        Assert.NotNull(await scenario.Supervisor.Client.Clearing(TenderApiScenario.Id, TenderApiScenario.Lot));
        await using var browser = await ChromiumLauncher.OpenScope();
        var user = await UserBrowser.Open(browser, host, width: 1366);
        var (page, member) = (user.Page, committee[0]);
        await user.LogInAndOpen(UserBrowser.KeysOf(member), $"{Lot}/room");
        await page.Locator("[data-list=rows] > [data-print]").AssertCount(ListPage.Size);
        await page.ClickAsync("a[rel=next]");
        await page.Locator("[data-list=rows] > [data-print]").AssertCount(1);
        await AssertFitsScreens(user, "paged-opening");

        await user.GoTo($"{Lot}/evaluation");
        await page.Locator("[data-entry]").AssertCount(ListPage.Size);

        // For a bid outside the current page, the HTML contains only the bidder's code and flags. This keeps the
        // response below 300 kB even with 2,000 bids.
        var html = await page.EvaluateAsync<string>("fetch(location.href).then((answer) => answer.text())");
        var last = (await member.Client.Evaluation(TenderApiScenario.Id, TenderApiScenario.Lot)).Bids[^1].Bidder.Value;
        Assert.Equal(1, html.AsSpan().Count(last));
        Assert.InRange(System.Text.Encoding.UTF8.GetByteCount(html), 1, 200_000);
        var bidder = (await page.Locator("[data-entry]").First.GetAttributeAsync("data-entry"))!;
        await page.Fail("law.response", new(bidder), "工期过长");
        await page.PassRest();

        // During a call, the next page is loaded in place.
        await page.ClickAsync("[data-join]");
        var tile = await page.WaitForSelectorAsync("[data-speaker]");
        await page.ClickAsync(".workspace-side a[rel=next]");
        await page.Locator("[data-entry]").AssertCount(1);
        await page.Locator($"#left option[value='{last}']").AssertCount(1);
        Assert.True(await tile!.IsVisibleAsync());
        await page.ClickAsync("[data-leave]");
        await page.PassRest();
        await AssertFitsScreens(user, "paged-review");
        await Sign(user, member, "review_bids");
        var fault = Assert.Single((await member.Client.Evaluation(TenderApiScenario.Id, TenderApiScenario.Lot)).Reviewed!.Value);
        Assert.Equal((bidder, "工期过长"), (fault.Bidder, fault.Reason));

        await AwardApiScenario.SimulateCommittee(committee).RunUntil("commit_sheet");
        await user.GoTo($"{Lot}/evaluation?bids=999");
        await Score(user, 1, "7");
        await user.ChooseKeyFiles(UserBrowser.KeysOf(member));
        await page.ClickAsync("#commit_sheet [data-do]");
        await page.Locator("#commit_sheet [data-error]").AssertContainsText("第 1 页第 1 家");
        await AssertFitsScreens(user, "paged-scores");
        await page.ClickAsync(".workspace-side a[rel=prev]");
        await Score(user, ListPage.Size, "8");
        await Sign(user, member, "commit_sheet");
        await AwardApiScenario.SimulateCommittee([.. committee.Skip(1)]).Finish(
            async () => !(await member.Client.Evaluation(TenderApiScenario.Id, TenderApiScenario.Lot)).Marks.IsEmpty);
        var room = await member.Client.Evaluation(TenderApiScenario.Id, TenderApiScenario.Lot);
        var own = room.Marks.Where(mark => mark.Expert == $"{room.Own}").ToArray();
        Assert.Equal(2 * bidders.Count, own.Length);
        Assert.All(own, mark => Assert.Equal(mark.Bidder == room.Bids[^1].Bidder.Value ? "7" : "8", mark.Mark.ToString()));

        await user.GoTo($"{Lot}/clearing?bids=2");
        await page.Locator(".heat tbody tr").AssertCount(1);
        await AssertFitsScreens(user, "paged-clearing");
        Assert.Empty(user.Errors);
    }

    private static async Task Score(UserBrowser user, int bids, string score)
    {
        var cells = user.Page.Locator("#commit_sheet [data-mark]:visible");
        await cells.AssertCount(bids);
        foreach (var item in new[] { "plan", "team" })
        {
            await user.Page.ClickAsync($"[data-criterion={item}]");
            await cells.EvaluateAllAsync<object>(
                "(cells, score) => cells.forEach((cell) => { cell.value = score; cell.dispatchEvent(new Event('input', { bubbles: true })); })", score);
        }
    }

    private static async Task Sign(UserBrowser user, TestUser member, string command)
    {
        await user.ChooseKeyFiles(UserBrowser.KeysOf(member));
        await user.DoubleClick($"#{command} [data-do]");
        await user.Finish(user.Page.Locator($"#{command}"), user.Page.Locator("[data-cards]"));
    }

    private static async Task AssertFitsScreens(UserBrowser user, string name)
    {
        await user.Page.SetViewportSizeAsync(360, 768);
        await user.AssertNoOverflow($"{name}-phone");
        await user.Page.SetViewportSizeAsync(1366, 768);
        await user.AssertNoOverflow(name);
    }
}
