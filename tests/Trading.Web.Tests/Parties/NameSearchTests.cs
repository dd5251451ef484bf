using Microsoft.Playwright;
using Trading.Grains.Shell;
using Trading.Proofs.Records;
using Trading.Web.Parties;
using Trading.Web.Tests.Support;
using Trading.Web.Tests.Tendering.Journeys;

namespace Trading.Web.Tests.Parties;

public sealed class NameSearchTests
{
    private const string Companies = "api/parties/searches";
    private const string People = "api/parties/people/searches";

    [Fact]
    public async Task Name_search_never_returns_experts_and_is_unaffected_by_bidding()
    {
        var scenario = await TenderApiScenario.Start();
        await using var host = scenario.Host;
        host.Clock.Advance(TimeSpan.FromHours(2));
        var expert = await host.NewParty("测试专家甲", "P00000000000000001", PartyKind.Expert, Role.Expert);
        var (bidder, other) = (await scenario.NewBidder(1), await scenario.NewBidder(2));
        using var supervisor = await BrowserLikeHttpClient.Of(host, scenario.Supervisor);
        async Task<string[]> Find(string path, string words)
        {
            using var answer = await supervisor.Http.PostAsJsonAsync(path, new { words });
            return [.. (await answer.EnsureSuccessStatusCode().Content.ReadFromJsonAsync<FoundNames>(GrainJson.Options))!.Names.Select(one => one.Code)];
        }

        await host.WaitUntilIdle();
        Assert.Equal(2, (await Find(People, "投标人")).Length);
        var before = await Find(Companies, "投标人");
        Assert.Equal([other.Party.Value, bidder.Party.Value], before);
        await (await scenario.Seal(bidder, 1, 900_000_000)).Submit();
        Assert.Equal(before, await Find(Companies, "投标人"));
        Assert.Equal([bidder.Party.Value], await Find(Companies, bidder.Party.Value));

        var key = scenario.Reception.Identity.Certificate.Id.ToString();
        Assert.Equal([key], await Find(People, "受理员"));
        Assert.Equal([key], await Find(People, key));
        foreach (var words in new[] { "专家", expert.Party.Value, expert.Identity.Certificate.Id.ToString(), "%", "\"*'", new string('长', NameSearchApi.MaxQueryLength) })
        {
            Assert.Empty((await Find(Companies, words)).Concat(await Find(People, words)));
        }

        Assert.Equal("Malformed", await supervisor.Post(Companies, new { words = " " }));
        Assert.Equal("Malformed", await supervisor.Post(People, new { words = new string('长', NameSearchApi.MaxQueryLength + 1) }));
    }

    [ChromiumFact]
    public async Task A_company_name_typed_in_a_credit_code_field_is_replaced_by_its_code()
    {
        var scenario = await TenderApiScenario.Start();
        await using var host = scenario.Host;
        await using var browser = await ChromiumLauncher.OpenScope();
        var userBrowser = await UserBrowser.Open(browser, host, 360);
        var page = userBrowser.Page;
        using var supervisor = await BrowserLikeHttpClient.Of(host, scenario.Supervisor);
        await host.WaitUntilIdle();
        Assert.Contains(scenario.Supervisor.Party.Value, await supervisor.Http.GetStringAsync("api/parties?q=监督"), StringComparison.Ordinal);

        await userBrowser.LogInAndOpen(UserBrowser.KeysOf(scenario.Organiser), "/staff/auctions/new");
        await page.FillAsync("#seller", "招标人");
        await page.Locator(".finder").GetByRole(AriaRole.Option, new LocatorGetByRoleOptions { Name = "测试招标人" }).WaitForAsync();
        await userBrowser.AssertNoOverflow("finder");
        await page.Keyboard.PressAsync("ArrowDown");
        await page.Keyboard.PressAsync("Enter");
        Assert.Equal(scenario.Tenderee.Party.Value, await page.InputValueAsync("#seller"));
        await page.Locator("#seller ~ .finder").AssertContainsText("✓ 测试招标人");
        await page.FillAsync("#seller", CentreHost.Code(999));
        await page.Locator("#seller ~ .finder").AssertContainsText("没有这个代码的登记");

        // In a multi-line field, only the current line is replaced.
        await page.Locator("details:has(#priority) > summary").ClickAsync();
        await page.FillAsync("#priority", $"{CentreHost.Code(999)}\n监督");
        await page.Locator(".finder").GetByRole(AriaRole.Option, new LocatorGetByRoleOptions { Name = "测试监督部门" }).ClickAsync();
        Assert.Equal($"{CentreHost.Code(999)}\n{scenario.Supervisor.Party}", await page.InputValueAsync("#priority"));
        Assert.Empty(userBrowser.Errors);
    }
}
