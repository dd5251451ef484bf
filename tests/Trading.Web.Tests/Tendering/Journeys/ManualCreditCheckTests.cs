using System.Text;
using Microsoft.Playwright;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Tendering.Journeys;

/// <summary>
/// Tests manually recorded credit checks of bidders (信用查询, 招标投标领域信用管理暂行办法 第九条). Credit checks are required from the
/// start of 2027.
/// </summary>
public sealed class ManualCreditCheckTests
{
    private static readonly string Lot = $"/tenders/{TenderApiScenario.Id}/lots/{TenderApiScenario.Lot}";

    [ChromiumFact]
    public async Task A_committee_member_records_credit_checks_and_a_bid_is_not_rejected_for_a_missing_result()
    {
        var scenario = await TenderApiScenario.Start(SavedStage.PricesRead);
        await using var host = scenario.Host;
        var bidders = scenario.Bidders;
        var committee = await new AwardApiScenario(scenario).RunToCommittee(bidders[0], "review_bids");
        host.Clock.MoveTo(new DateTimeOffset(2027, 1, 4, 10, 0, 0, TimeSpan.FromHours(8)).ToUniversalTime());

        await using var browser = await ChromiumLauncher.OpenScope();
        var member = await UserBrowser.Open(browser, host);
        await member.LogInAndOpen(UserBrowser.SigningKeyOf(committee[0]), $"{Lot}/evaluation");
        await member.Page.OpenTab("checks");
        await member.Page.ClickAsync("#credit a.act");
        await member.Page.Locator("h1", new PageLocatorOptions { HasText = "信用查询" }).WaitForAsync();
        await member.DoubleClick("[data-do]");
        await member.Page.GetByText("请至少选择一家投标人的查询结果。").WaitForAsync();
        foreach (var bidder in bidders.Take(2))
        {
            await member.Page.CheckAsync($"input[name='credit-{bidder.Party}'][value=clear]");
            await member.Page.SetInputFilesAsync(
                $"#credit-{bidder.Party}-page", new FilePayload { Name = "page.pdf", MimeType = "application/pdf", Buffer = Encoding.ASCII.GetBytes($"%PDF-1.4 {bidder.Party}") });
        }

        await member.Page.CheckAsync($"input[name='credit-{bidders[2].Party}'][value=missing]");
        await member.Page.FillAsync($"#credit-{bidders[2].Party}-missing", "网站无法访问");
        await member.SaveScreenshot("credit");
        await member.DoubleClick("[data-do]");
        await UserBrowser.WaitForSuccess(member.Page.GetByText("留存的页面").First, member.Page.Locator("[data-error]"));
        Assert.Empty(member.Errors);

        var phone = await UserBrowser.Open(browser, host, width: 360);
        await phone.LogInAndOpen(UserBrowser.SigningKeyOf(committee[0]), $"{Lot}/credit");
        await phone.Page.CheckAsync($"input[name='credit-{bidders[0].Party}'][value=barred]");
        await phone.AssertNoOverflow("credit-phone");
        var evidenceUrl = await phone.Page.GetByText("留存的页面").First.GetAttributeAsync("href");
        Assert.Equal(200, (await phone.Page.APIRequest.GetAsync(new Uri(host.Url, evidenceUrl!).ToString())).Status);

        await AwardApiScenario.SimulateCommittee(committee).RunUntil("commit_sheet");
        Assert.Equal(3, (await committee[0].Client.Evaluation(TenderApiScenario.Id, TenderApiScenario.Lot)).Bids.Length);
    }
}
