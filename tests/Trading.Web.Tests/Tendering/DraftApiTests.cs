using System.Collections.Immutable;
using System.Text;
using Microsoft.Extensions.DependencyInjection;
using Trading.Client;
using Trading.Client.Messages;
using Trading.Grains.Documents;
using Trading.Grains.Drafts;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Tendering;

public sealed class DraftApiTests(SharedCentreFixture centre) : IClassFixture<SharedCentreFixture>
{
    private DraftId Id { get; } = DraftId.Create($"api-{centre.NextNumber()}");

    [Fact]
    public async Task Unrelated_users_can_neither_read_nor_change_a_draft()
    {
        var host = centre.Host;
        var tenderee = await NewTenderee(host);
        var other = await NewTenderee(host);
        var reception = await host.NewStaff("测试受理员", Role.Reception);
        await Start(tenderee);

        foreach (var stranger in new[] { other, reception })
        {
            Assert.Equal("NotFound", await Refusal(() => stranger.Client.Draft(Id)));
            Assert.Equal("NotFound", await Refusal(() => stranger.Client.CheckDraft(Id, Fields())));
        }

        Assert.Equal("NotThisActor", await Refusal(() => other.Client.Execute(Id, new DraftCommand.DiscardDraft("x"))));
        Assert.Equal("NotThisActor", await Refusal(() => other.Client.Execute(
            DraftId.Create("api-2"), new DraftCommand.StartDraft(tenderee.Party, null, "works-comprehensive"))));
        Assert.Equal(DraftState.Writing, (await tenderee.Client.Draft(Id)).State);

        // The owner may discard the draft.
        await tenderee.Client.Execute(Id, new DraftCommand.DiscardDraft("不再招标"));
    }

    [Fact]
    public async Task Knowing_a_draft_files_digest_does_not_allow_downloading_the_file()
    {
        var host = centre.Host;
        var (tenderee, other) = (await NewTenderee(host), await NewTenderee(host));
        await Start(tenderee);
        var content = Encoding.UTF8.GetBytes("尚未发布的招标文件");
        var digest = await tenderee.Client.Upload(new MemoryStream(content), DocumentClass.Restricted);
        await tenderee.Client.PutFile(Id, new PutFileRequest("招标文件.txt", 1, digest, "text/plain"));

        Assert.Equal(content.Length, (await tenderee.Client.Draft(Id)).Files.Single().Size);
        Assert.Equal("NotFound", await Refusal(() => other.Client.Document(digest)));
        using var http = new HttpClient { BaseAddress = host.Url };
        Assert.Equal(System.Net.HttpStatusCode.NotFound, (await http.GetAsync($"api/documents/{digest}")).StatusCode);
        Assert.Equal(System.Net.HttpStatusCode.Unauthorized, (await http.GetAsync($"api/drafts/{Id}/files/{digest}")).StatusCode);

        // Each download is recorded in the access history.
        http.DefaultRequestHeaders.Authorization = new System.Net.Http.Headers.AuthenticationHeaderValue(
            "Bearer", (await tenderee.Client.Login(tenderee.Identity)).Token);
        Assert.Equal(content, await http.GetByteArrayAsync($"api/drafts/{Id}/files/{digest}"));
        Assert.Equal(content, await http.GetByteArrayAsync($"api/documents/{digest}"));
        var accesses = (await host.App.Services.GetRequiredService<IAccessHistory>().Newest(tenderee.Party, 50))
            .OfType<AccessEvent.ContentViewed>().ToArray();
        Assert.Equal(["document", "draft_file"], accesses.Select(access => access.Door));
        Assert.All(accesses, access => Assert.Equal((digest, tenderee.Identity.Certificate.Id), (access.Content!.Value, access.Certificate!.Value)));
    }

    [Fact]
    public async Task A_user_cannot_attach_a_file_that_it_did_not_upload()
    {
        var host = centre.Host;
        var (tenderee, other) = (await NewTenderee(host), await NewTenderee(host));
        await Start(tenderee);
        var secret = await other.Client.Upload(new MemoryStream("别人的文件"u8.ToArray()), DocumentClass.Restricted);
        var sealedOne = await other.Client.Upload(new MemoryStream(new byte[100_000]), DocumentClass.Sealed);

        foreach (var digest in new[] { secret, sealedOne, Digest.OfUtf8("nothing") })
        {
            Assert.Equal("FileNotUploaded", await Refusal(() => tenderee.Client.PutFile(Id, new PutFileRequest("a.txt", 1, digest, "text/plain"))));
        }

        // A user who uploads identical bytes may attach the file, because two users can legitimately have the same
        // standard document.
        var same = await tenderee.Client.Upload(new MemoryStream("别人的文件"u8.ToArray()), DocumentClass.Restricted);
        Assert.Equal(secret, same);
        await tenderee.Client.PutFile(Id, new PutFileRequest("a.txt", 1, same, "text/plain"));
    }

    [Fact]
    public async Task Checking_a_draft_does_not_save_the_input()
    {
        var host = centre.Host;
        var tenderee = await NewTenderee(host);
        await Start(tenderee);

        var checks = await tenderee.Client.CheckDraft(Id, Fields(("sale_from", "2026-03-02T09:00"), ("deadline", "2026-03-21T23:59:59.999")));

        var preparation = checks.Checks.Single(check => check.Id == "preparation");
        Assert.Equal((CheckOutcome.Failed, "招标投标法 第二十四条"), (preparation.Outcome, preparation.Article));
        Assert.Equal("2026-03-23T23:59:59.999", preparation.Suggestions.Single().Value);
        Assert.False((await tenderee.Client.Draft(Id)).Fields.ContainsKey("deadline"));
        Assert.Equal("FieldMalformed", await Refusal(() => tenderee.Client.CheckDraft(Id, Fields(("no_such", "x")))));
        Assert.Equal("FieldMalformed", await Refusal(() => tenderee.Client.CheckDraft(
            Id, Fields(("name", new string('x', DraftFields.MaximumLength + 1))))));
    }

    [Fact]
    public async Task Only_the_tenderee_of_a_published_tender_can_start_an_amendment()
    {
        var scenario = await TenderApiScenario.Start();
        await using var host = scenario.Host;
        var other = await NewTenderee(host);

        Assert.Equal("NotThisActor", await Refusal(() => other.Client.StartAmendment(Id, TenderApiScenario.Id)));
        Assert.Equal("NotFound", await Refusal(() => scenario.Tenderee.Client.StartAmendment(Id, TenderId.Create("NO-SUCH"))));
        await scenario.Tenderee.Client.StartAmendment(Id, TenderApiScenario.Id);
        var draft = await scenario.Tenderee.Client.Draft(Id);
        Assert.Equal((DraftKind.Amendment, "2026-03-23T10:00"), (draft.Kind, draft.Fields["deadline"]));
        Assert.Equal(Notice.DigestOf((await other.Client.Tender(TenderApiScenario.Id)).Documents!), Notice.DigestOf(draft.Documents));
    }

    [Fact]
    public async Task A_draft_copied_from_a_tender_uses_its_published_terms_and_ignores_terms_sent_by_the_caller()
    {
        var scenario = await TenderApiScenario.Start();
        await using var host = scenario.Host;
        var other = await NewTenderee(host);
        DraftCommand.StartDraft Copy(TestUser by, TenderId tender) => new(by.Party, null, "works-comprehensive", Copies: new CopiedTender(tender, IsWhole: true));

        Assert.Equal("NotThisActor", await Refusal(() => other.Client.Execute(Id, Copy(other, TenderApiScenario.Id))));
        Assert.Equal("NotPublished", await Refusal(() => other.Client.Execute(Id, Copy(other, TenderId.Create("NO-SUCH")))));
        await scenario.Tenderee.Client.Execute(Id, Copy(scenario.Tenderee, TenderApiScenario.Id) with { FormerPolicy = "no policy", FormerCustodians = [] });
        var (copy, tender) = (await scenario.Tenderee.Client.Draft(Id), await other.Client.Tender(TenderApiScenario.Id));
        Assert.Equal((tender.Name, tender.Documents!.Lots[0].Bond), (copy.Registration.Name, copy.Documents.Lots[0].Bond));
        // Only the centre's custodian is copied, because the other two custodians have no registered encryption key.
        Assert.Equal(CustodianRole.Centre, Assert.Single(copy.Custodians).Role);

        // Complete the copied draft with the suggested dates. It can be submitted without the details used for external
        // reporting.
        var writer = scenario.Tenderee.Client;
        var proposed = (await writer.CheckDraft(Id, Fields())).Checks.SelectMany(check => check.Suggestions).Select(one => new FieldChange(one.Field, "", one.Value));
        await writer.Execute(Id, new DraftCommand.ChangeFields([new FieldChange("approval", "", "测试文号"), .. proposed]));
        await writer.PutFile(Id, new PutFileRequest("招标文件.txt", 1, await writer.Upload(new MemoryStream("招标文件"u8.ToArray()), DocumentClass.Restricted), "text/plain"));
        var custodians = new[] { (CustodianRole.Centre, scenario.Custodians[1], scenario.Custodians[1]), (CustodianRole.Tenderee, scenario.Custodians[0], scenario.Tenderee) };
        await writer.NameCustodians(Id, new NameCustodiansRequest(
            [scenario.Custodians[1].Identity.Certificate.Id],
            [.. custodians.Select(one => new ChosenCustodian(one.Item1, one.Item2.Party, one.Item2.Identity.Certificate.Id, one.Item3.Encryption.Id))]));
        await AssertStaleDraftNotOffered(scenario);
    }

    [Fact]
    public async Task A_retried_change_applies_once_and_survives_a_restart()
    {
        await using var host = await CentreHost.StartNew();
        var tenderee = await NewTenderee(host);
        await Start(tenderee);
        var id = CommandId.Create("twice");
        var change = new DraftCommand.ChangeFields([new FieldChange("name", "", "测试名称")]);

        await tenderee.Client.Execute(Id, change, id);
        await CheckpointRestartVerifier.Check(host.App.Services, "drafts", "new-people");
        await host.Restart();
        await tenderee.Client.Execute(Id, change, id);

        var draft = await tenderee.Client.Draft(Id);
        Assert.Equal(("测试名称", 1), (draft.Fields["name"], draft.Revision));
        await host.WaitUntilIdle();
        using var http = new HttpClient { BaseAddress = host.Url };
        http.DefaultRequestHeaders.Authorization = new("Bearer", (await tenderee.Client.Login(tenderee.Identity)).Token);
        var list = await http.GetStringAsync("drafts");
        Assert.Contains("测试名称", list, StringComparison.Ordinal);
        Assert.Contains("继续编制", list, StringComparison.Ordinal);
    }

    /// <summary>
    /// Asserts that the publish button disappears once a signed draft's dates no longer meet the statutory time limits.
    /// Publishing would be refused, and the refusal would be counted against the user.
    /// </summary>
    private async Task AssertStaleDraftNotOffered(TenderApiScenario scenario)
    {
        var (tenderee, number) = (scenario.Tenderee, TenderId.Create("COPY-1"));
        var draft = await tenderee.Client.Draft(Id);
        await tenderee.Client.Execute(Id, new DraftCommand.HandInDraft(draft.Revision));
        await scenario.Reception.Client.Execute(number, draft.Registration);
        await scenario.Reception.Client.AcceptDraft(Id, number, draft.Revision);
        using var owner = await BrowserLikeHttpClient.Of(scenario.Host, tenderee);
        await scenario.Host.WaitUntilIdle();
        Assert.Contains("<b>招标人</b> · 签署招标公告", await owner.Http.GetStringAsync($"tenders/{number}"), StringComparison.Ordinal);
        var texts = (await tenderee.Client.Draft(Id)).ToSign;
        await tenderee.Client.Execute(Id, new DraftCommand.SignDraft(tenderee.Identity.Sign(texts[0]), tenderee.Identity.Sign(texts[1]), tenderee.Identity.Certificate.ToPem()));
        Assert.Equal("NotPublished", await Refusal(() => scenario.Organiser.Client.Execute(Id, new DraftCommand.OfferTemplate("测试范本"))));

        foreach (var (days, isOffered) in new[] { (2, true), (7, false) })
        {
            scenario.Host.Clock.Advance(TimeSpan.FromDays(days));
            using var client = await BrowserLikeHttpClient.Of(scenario.Host, scenario.Organiser);
            var page = await client.Http.GetStringAsync($"drafts/{Id}");
            Assert.Equal((isOffered, !isOffered), (page.Contains("data-publish", StringComparison.Ordinal), page.Contains("已不足法定期限", StringComparison.Ordinal)));
        }
    }

    private async Task<TestUser> NewTenderee(CentreHost host)
    {
        var number = centre.NextNumber();
        var tenderee = await host.NewParty($"测试招标人{number}", CentreHost.Code(number), PartyKind.Tenderee, Role.Tenderee);
        tenderee.Client.Role = Role.Tenderee;
        return tenderee;
    }

    private Task Start(TestUser tenderee) =>
        tenderee.Client.Execute(Id, new DraftCommand.StartDraft(tenderee.Party, null, "works-comprehensive"));

    private static DraftCheckRequest Fields(params (string Field, string Value)[] fields) =>
        new(fields.ToImmutableSortedDictionary(one => one.Field, one => one.Value));

    private static async Task<string> Refusal(Func<Task> action) => (await Assert.ThrowsAsync<CentreRefusedException>(action)).Problem.Code;
}
