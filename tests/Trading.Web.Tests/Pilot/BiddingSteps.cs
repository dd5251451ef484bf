using System.IO.Compression;
using System.Text;
using Trading.Web.Tests.Tendering.Journeys;

namespace Trading.Web.Tests.Pilot;

/// <summary>The steps of the end-to-end pilot test from the draft to the last bid.</summary>
internal static class BiddingSteps
{
    public static async Task Publish(this PilotCentreFixture pilot)
    {
        var (agency, tenderee, reception) = (pilot.Agency, pilot.Tenderee, pilot.Reception);
        await Task.WhenAll(tenderee.LogIn(), pilot.Organiser.LogIn(), pilot.Supervisor.LogIn());
        await pilot.StoreDepositAccount();
        pilot.Tender = await reception.RegisterDraft();
        await reception.OpenInboxTask("keep_paper");
        await reception.Fill(("#keep_paper-title", "招标计划"), ("#keep_paper-dated", "2026-12-01"));
        await reception.Attach("#keep_paper-file", "招标计划.pdf", PilotCentreFixture.Pdf("招标计划"));
        await reception.Submit("keep_paper");
        Assert.DoesNotContain("keep_paper", await reception.Read("/desk"), StringComparison.Ordinal);

        await pilot.SignAndPublish();
        await agency.OpenInboxTask("request_draw");
        await agency.Fill(("#request_draw-001-seats-1-specialty", PilotCentreFixture.Specialty));
        await agency.Fill(pilot.IsProcurement ? [("#request_draw-001-seats-1-take", "5")] : []);
        await agency.CheckPage("draw-request");
        await agency.Submit("request_draw");
        await reception.WaitForInbox("import_statement");
        await Task.WhenAll(new[] { tenderee, pilot.Attestor, pilot.Supervisor }.Select(async custodian =>
        {
            await custodian.OpenInboxTask("accept_custody");
            await custodian.CheckPage("custody");
            await custodian.Unlock();
            await custodian.Click("article[data-held] [data-open]");
            await custodian.Send("accept_custody", "article[data-held] [data-sign]");
        }));
    }

    /// <summary>Registers the submitted draft and hands it over in one action. Returns the tender's number.</summary>
    public static async Task<string> RegisterDraft(this PilotParticipant reception)
    {
        await reception.OpenInboxTask("accept_draft");
        var number = await reception.Page.InputValueAsync("#number");
        await reception.Send("hand_over", "button[data-register]");
        await reception.Page.Locator("[data-handed-over]").AssertVisible();
        return number;
    }

    public static async Task SignAndPublish(this PilotCentreFixture pilot)
    {
        var (agency, tenderee) = (pilot.Agency, pilot.Tenderee);
        await agency.WaitForInbox("等(招标|采购)人签署授权委托书");
        await tenderee.OpenInboxTask("sign_mandate");
        await tenderee.Page.Locator("[data-next-steps]").AssertContainsText($"{(pilot.IsProcurement ? "采购人" : "招标人")} · 签署授权委托书");
        await tenderee.Fill(("#sign_mandate-engagement", "招标代理合同 2026-17"));
        await tenderee.CheckPage("mandate");
        await tenderee.Submit("sign_mandate");
        await agency.OpenInboxTask("sign_draft");
        await agency.Submit("sign_draft", "button[data-sign]");
        await pilot.Organiser.OpenInboxTask("publish_tender");
        if (!await pilot.Organiser.Page.IsVisibleAsync("#publish"))
        {
            await pilot.Organiser.RunAndWaitForLoad(() => pilot.Organiser.Click("main a.act:text-is('发布')"));
        }

        await pilot.Organiser.Send("publish_tender", "button[data-publish]");
    }

    /// <summary>Has each bidder submit its bid in a browser.</summary>
    /// <param name="openingFields">
    /// Returns the opening list's field values (price, duration and so on) for the bidder with the given index. If
    /// null, the works tender's default values are used.
    /// </param>
    public static async Task Bid(this PilotCentreFixture pilot, Func<int, (string, string)[]>? openingFields = null, params PilotParticipant[] others)
    {
        await pilot.BeginDay(1, 20);
        string[] prices = ["7650000", "7650000", "7812000", "7493000"];
        pilot.Payments.AddRange(await Task.WhenAll(pilot.Bidders.Concat(others).Select(async (bidder, index) =>
        {
            await bidder.Register();
            await bidder.LogIn();
            await bidder.GoTo($"/tenders/{pilot.Tender}");
            await bidder.CheckPage("notice");
            await bidder.RunAndWaitForLoad(() => bidder.Click($"main :is([data-to-bid], a[href='{pilot.LotPath}/bid'])"));
            await bidder.Fill(openingFields?.Invoke(index)
                ?? [("#list-price", prices[index]), ("#list-duration_days", "300"), ("#list-quality", "合格"), ("#list-manager", $"测试经理{index}")]);
            await bidder.Attach("#bid-file", "投标文件.zip", Zip($"{bidder.Credentials.Name}：建筑工程施工总承包资质。"));
            await bidder.Unlock();
            await bidder.Click("[data-seal]");
            await bidder.Click("[data-save]");
            await bidder.Send("submit_bid", "[data-send]");
            await bidder.Page.Locator("[data-receipt]").AssertVisible();
            await bidder.OpenInboxTask("pay_deposit");
            var code = await bidder.Page.InnerTextAsync("dt:has-text('缴款码') + dd");
            return $"2027-01-20 10:00:00,T{index},100000.00,,{bidder.Credentials.Name},621700000000010{index},投标保证金 {code}";
        })));
    }

    private static byte[] Zip(string plan)
    {
        using var stream = new MemoryStream();
        using (var zip = new ZipArchive(stream, ZipArchiveMode.Create))
        {
            using var entry = zip.CreateEntry("施工组织设计.txt").Open();
            entry.Write(Encoding.UTF8.GetBytes(plan));
        }

        return stream.ToArray();
    }
}
