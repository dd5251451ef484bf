using System.Text;
using Microsoft.Extensions.DependencyInjection;
using Trading.Grains.Documents;
using Trading.Grains.Papers;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;
using Trading.Web.Parties.Papers;
using Trading.Web.Tests.Support;
using Trading.Web.Tests.Tendering.Journeys;

namespace Trading.Web.Tests.Tendering.Sealing;

/// <summary>Company credentials (企业资料) are added to a bid and later recognised by their content.</summary>
public sealed class CompanyCredentialsTests
{
    [ChromiumFact]
    public async Task Confirmed_credentials_are_added_to_the_bid_in_one_click()
    {
        var (scenario, bidder) = await SealingPageSteps.StartWithBidder();
        await using var host = scenario.Host;
        var reception = await host.NewStaff("测试核验员", Role.Reception);
        var licence = Encoding.UTF8.GetBytes("%PDF-1.7 测试资质证书");
        using (var file = new MemoryStream(licence))
        {
            await bidder.Client.Execute(
                bidder.Party, new EnterPaper(PaperKind.Qualification, await bidder.Client.Upload(file, DocumentClass.Restricted), new PaperWords("测试资质")));
        }

        await using var browser = await ChromiumLauncher.OpenScope();
        var user = await SealingPageSteps.OpenSealingPage(browser, host, bidder);
        await user.Page.ClickAsync("[data-own-papers]");
        await user.Page.Locator("#bid-file-error").AssertContainsText("请先选择投标文件");
        await SealingPageSteps.Fill(user, bidder, SealingPageSteps.Zip(1000));
        await user.Page.ClickAsync("[data-own-papers]");
        await user.Page.Locator("#bid-file-error").AssertContainsText("还没有经受理部门核验");

        await reception.Client.Execute(bidder.Party, new ReviewPaper(1, true));
        await user.Page.ClickAsync("[data-own-papers]");
        await user.Page.Locator("[data-chosen]").AssertContainsText("bid-含企业资料.zip");
        await user.Page.Locator("[data-own-papers]").AssertContainsText("已放入 1 份企业资料");
        await user.SaveScreenshot("sealing-papers");
        await SealingPageSteps.Seal(user.Page);
        Assert.Empty(user.Errors);

        // The matcher used after the opening must identify the credential by content, and ignore another file of the
        // same length.
        var other = licence.Reverse().ToArray();
        var matches = await host.App.Services.GetRequiredService<ConfirmedCredentialMatcher>().FindInBid(
            bidder.Party, Digest.OfUtf8("part"), [(0, 5), (1, licence.Length), (2, licence.Length)],
            number => Task.FromResult<Stream?>(new MemoryStream(number == 2 ? licence : other)), default);
        Assert.Equal([2], matches.Keys);
        Assert.Equal("测试资质", matches[2].Words!.Title);
    }
}
