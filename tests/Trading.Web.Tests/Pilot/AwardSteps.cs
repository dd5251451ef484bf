using Trading.Web.Tests.Tendering.Journeys;

namespace Trading.Web.Tests.Pilot;

/// <summary>The steps of the end-to-end pilot test from the signed evaluation report to the archive.</summary>
internal static class AwardSteps
{
    /// <summary>
    /// Publishes the candidates and awards the lot. Only the tenderee may order the tied bids, and it puts the second
    /// bidder first.
    /// </summary>
    public static async Task Award(this PilotCentreFixture pilot)
    {
        var (agency, tenderee) = (pilot.Agency, pilot.Tenderee);
        await tenderee.LogIn();
        await tenderee.OpenInboxTask("publish_candidates");
        var details = await tenderee.Page.Locator("[data-name=details] input").CountAsync();
        await tenderee.Fill([.. Enumerable.Range(0, details).Select(n => ($"[data-name=details] input >> nth={n}", $"测试资格证书 {n}"))]);
        await tenderee.Fill(
            ($"[data-name=place][id*='{pilot.Bidders[0].Credentials.Code}']", "2"), ($"[data-name=place][id*='{pilot.Bidders[1].Credentials.Code}']", "1"),
            ("[data-name=tie_reason]", "经集体研究，该投标人同类工程履约情况较好。"));
        await tenderee.Submit("publish_candidates", "[data-publish] [data-do]");
        await agency.OpenInboxTask("prepare_award", "选办");
        await agency.Page.Locator("main").AssertContainsText("日24时");
        await agency.CheckPage("award-proposal");
        await agency.Submit("prepare_award");
        await agency.WaitForInbox("等招标人签署中标通知书");

        await pilot.BeginDay(2, 2, agency, tenderee);
        await agency.LookUpCredit(pilot);
        await tenderee.OpenInboxTask("award_lot");
        await tenderee.Page.Locator("[data-proposed]").AssertVisible();
        await tenderee.CheckPage("award");
        await tenderee.Submit("award_lot", "[data-award] [data-do]");
        await tenderee.Page.Locator("main").AssertContainsText("中标价");
    }

    /// <summary>
    /// Closes the tender's archive while the organiser is absent. The system administrator is appointed as stand-in and
    /// hands the tender over for archiving.
    /// </summary>
    public static async Task CloseWithStandIn(this PilotCentreFixture pilot)
    {
        var (deputy, security) = (pilot.SystemAdministrator, pilot.SecurityAdministrator);
        await pilot.BeginDay(2, 3, deputy, security, pilot.AuditAdministrator, pilot.Attestor);
        await security.GoTo($"/admin/parties/{security.Credentials.Code}");
        await security.Select("#assign_cover-choice", (await security.Page.GetAttributeAsync("#cover option:has-text('测试组织员')", "value"))!);
        await security.CheckPage("staff");
        await security.Submit("assign_cover");
        await pilot.AuditAdministrator.OpenInboxTask("confirm_cover");
        await pilot.AuditAdministrator.CheckPage("cover");
        await pilot.AuditAdministrator.Submit("confirm_cover");
        await deputy.CompleteTask("hand_over");
        await pilot.CloseWithoutContract();
        await pilot.Attestor.Send("close_record", "[data-command=close_record][data-content*='002'] [data-do]");
        await deputy.OpenInboxTask("end_cover");
        await deputy.Submit("end_cover");
        await deputy.WaitForInbox("中心启用清单");
    }

    public static async Task CloseWithoutContract(this PilotCentreFixture pilot)
    {
        await pilot.Attestor.OpenInboxTask("close_record");
        await pilot.Attestor.Fill(("[data-command=close_record] textarea", "试运行，不签订合同。"));
        await pilot.Attestor.Send("close_record", "[data-command=close_record][data-content*='001'] [data-do]");
    }
}
