namespace Trading.Web.Tests.Pilot;

/// <summary>
/// The steps of the end-to-end pilot test that handle two problems with the tender: a typo in its name, and a second
/// lot that gets no bids.
/// </summary>
internal static class CorrectionSteps
{
    private const string Typo = "测试县第一小学教学搂";
    private const string Name = "测试县第一小学教学楼";

    /// <summary>
    /// Drafts the tender with a typo in its name and with a second lot. Under its terms, a bid is excluded if the
    /// bidder fails to confirm an amendment that needs confirmation. Correcting the typo must not be such an amendment,
    /// or the test would end without a winner.
    /// </summary>
    public static async Task DraftWithMishaps(PilotParticipant agency)
    {
        await agency.Enter(("name", Typo), ("lot/001/unconfirmed", "set_aside"));
        await agency.CopyLot();
        await agency.Enter(("lot/002/name", "室外工程"), ("lot/002/bond", "0"));
    }

    /// <summary>
    /// Corrects the tender's name after the bids are submitted, a week before the deadline. The deadline does not move,
    /// and the fair competition review is not repeated.
    /// </summary>
    public static async Task CorrectTypo(this PilotCentreFixture pilot)
    {
        var (agency, organiser) = (pilot.Agency, pilot.Organiser);
        await agency.GoTo($"/tenders/{pilot.Tender}");
        await agency.Submit("start_amendment", "#start_amendment [data-do]");
        await agency.Enter(("explanation", "更正项目名称中的错字。"), ("name", Name));
        await agency.OpenStep("check");
        await agency.Submit("sign_draft", "button[data-sign]");
        await organiser.LogIn();
        await organiser.OpenInboxTask("amend_documents");
        await organiser.Send("amend_documents", "button[data-publish]");
        await Task.WhenAll(pilot.Bidders.Select(bidder => bidder.WaitForInbox("confirm_amendment")));
        Assert.Contains("查看改了什么", await pilot.Bidders[2].Read("/desk"), StringComparison.Ordinal);
        await pilot.Bidders[2].CompleteTask("confirm_amendment");
        Assert.Matches($"(?s){Typo}.{{1,200}}{Name}.*无须重新递交", await agency.Read($"/tenders/{pilot.Tender}/issued?kind=Amendment"));
    }

    public static async Task Retender(this PilotCentreFixture pilot)
    {
        var (agency, reception) = (pilot.Agency, pilot.Reception);
        await pilot.Tenderee.WaitForInbox("由招标代理机构编制新的招标文件");
        await agency.OpenInboxTask("start_draft");
        await agency.CheckPage("failed-lot");
        await agency.Submit("start_draft");
        await agency.ProposeDates();
        await agency.ConfirmFairReview();
        await agency.Submit();
        Assert.DoesNotContain("data-item=\"start_draft\"", await agency.Read("/desk"), StringComparison.Ordinal);

        await Task.WhenAll(reception.LogIn(), pilot.Organiser.LogIn());
        var number = await reception.RegisterDraft();
        await pilot.SignAndPublish();
        Assert.Matches($"(?s){Name}.*此前已流标 1 次", await agency.Read($"/tenders/{number}"));
    }

    /// <summary>
    /// Checks that the list pages and official documents show the tender's final outcome, and that none still shows the
    /// misspelt name.
    /// </summary>
    public static async Task CheckOutcome(this PilotCentreFixture pilot)
    {
        var issued = $"/tenders/{pilot.Tender}/issued?kind=";
        (string Page, string Pattern)[] pages =
        [
            ("/desk", Name), ("/drafts", Name), ("/?q=教学楼", $"/tenders/{pilot.Tender}"), ($"/parties/{pilot.Agency.Credentials.Code}", Name),
            ($"{issued}OpeningRecord&lot=001", $"{PilotCentreFixture.SilentBidder}.*投标人原因，视为撤销.*投标人自行放弃解密"),
            ($"{issued}EvaluationReport&lot=001", Name),
            ($"{issued}AwardLetter&lot=001", $"{pilot.Bidders[0].Credentials.Name}.*7,650,000.00"),
            ($"{issued}FailureNotice&lot=002", "流标公告.*室外工程.*投标人不足三个"),
        ];
        var texts = await Task.WhenAll(pages.Select(one => pilot.Tenderee.Read(one.Page)));
        Assert.All(pages.Index(), one =>
        {
            Assert.Matches($"(?s){one.Item.Pattern}", texts[one.Index]);
            Assert.DoesNotContain(Typo, texts[one.Index], StringComparison.Ordinal);
        });
    }
}
