using System.Text;
using Microsoft.Extensions.DependencyInjection;
using Trading.Application.Platform.Inboxes;
using Trading.Application.Tendering.Tasks;
using Trading.Grains.Tenders;
using Trading.Web.Tests.Support;
using Trading.Web.Tests.Tendering.Journeys;

namespace Trading.Web.Tests.Pilot;

/// <summary>
/// The steps of the end-to-end pilot test in which participants drop out: an agency clerk leaves, a bidder does not
/// decrypt its bid, and the winner refuses the contract.
/// </summary>
internal static class ParticipantDropoutSteps
{
    public static async Task ReplaceClerk(this PilotCentreFixture pilot)
    {
        var (leaving, security) = (pilot.Agency, pilot.SecurityAdministrator);
        var successor = await pilot.Join(PilotCentreFixture.NewClerk, leaving);
        await Task.WhenAll(leaving.LogIn(), security.LogIn());
        await leaving.GoTo("/me/certificates");
        await leaving.Attach("#certificate-file", "colleague.pem", Encoding.ASCII.GetBytes(successor.Credentials.Certificates));
        await leaving.Send("add_certificate", "#add-file [data-add]", times: 2);
        await leaving.Leave();
        await security.OpenInboxTask("grant_role", leaving.Credentials.Name);
        await GoLiveSteps.Grant(security, successor, "Agency");
        await security.Submit("revoke_role", $"[data-certificate]:has(h2:text-is('{leaving.Credentials.Name}')) [id$=-agency] [data-do]");
        await successor.LogIn();
    }

    /// <summary>
    /// Has the organiser and the supervisor decide who is responsible for a bid that was not decrypted. The agency that
    /// hosts the opening may not decide this, so its opening room page and inbox must say who can.
    /// </summary>
    public static async Task DecideUndecryptedBid(this PilotCentreFixture pilot)
    {
        pilot.Host.Clock.Advance(TimeSpan.FromMinutes(30));
        await pilot.Agency.WaitForInbox("须由交易中心组织科与监督人员先行认定");
        await pilot.Agency.GoTo($"{pilot.LotPath}/room");
        await pilot.Agency.Page.Locator("main").AssertContainsText($"等待交易中心组织科与监督人员认定未解密的责任：{PilotCentreFixture.SilentBidder}");
        await pilot.Agency.CheckPage("undecrypted");
        foreach (var official in new[] { pilot.Organiser, pilot.Supervisor })
        {
            await official.OpenInboxTask("decide_failure");
            await official.Click("[data-command=decide_failure] [data-name=bidder] input");
            await official.Click("[data-name=attribution] [value=bidder]");
            await official.Fill(("[data-command=decide_failure] textarea", "电话确认，投标人自行放弃解密。"));
            await official.Send("decide_failure");
        }

        // After the rulings, the host's page closes the decryption window. A custodian's page normally signs that
        // automatically. Here it asks first, because closing excludes a bidder that has not decrypted its bid.
        await pilot.Supervisor.GoTo($"{pilot.LotPath}/room");
        await Task.WhenAll(new[] { pilot.Attestor, pilot.Supervisor }.Select(async custodian =>
        {
            await custodian.Page.Locator("[data-command=sign_window_shut]").AssertContainsText("有 1 家投标人没有解密");
            await custodian.Send("sign_window_shut");
        }));
    }

    public static async Task CheckUndecryptedBidNotice(this PilotCentreFixture pilot)
    {
        var tender = (await pilot.Host.App.Services.GetRequiredService<IGrainFactory>().GetGrain<ITenderGrain>($"{pilot.Tender}").View())!;
        var notified = Assert.Single(
            tender.Lots[0].Opening!.Rows, row => ResultInboxItems.NotDecrypted(InboxSubject.OfTender(tender), tender, row.Bidder).Any());
        Assert.Equal(CentreHost.Code(104), notified.Bidder.Value);
    }

    public static async Task ReplaceWinner(this PilotCentreFixture pilot)
    {
        var (winner, tenderee) = (pilot.Bidders[1], pilot.Tenderee);
        await winner.LogIn();
        await winner.OpenInboxTask("note_contract_refusal");
        await winner.Select("#note_contract_refusal-side", "winner");
        await winner.Fill(("#note_contract_refusal-reason", "项目经理离职，放弃中标。"));
        await winner.Submit("note_contract_refusal");
        await tenderee.OpenInboxTask("award_lot");
        await tenderee.Submit("award_lot", "[data-award] [data-do]");
    }
}
