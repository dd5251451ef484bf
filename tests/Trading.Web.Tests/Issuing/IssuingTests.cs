using System.Collections.Immutable;
using System.IO.Compression;
using System.Net;
using System.Text;
using System.Xml.Linq;
using Microsoft.Extensions.DependencyInjection;
using Trading.Client;
using Trading.Client.Messages;
using Trading.Documents;
using Trading.Grains.Drafts;
using Trading.Grains.Issuing;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Grains.TimeStamps;
using Trading.Proofs.Primitives;
using Trading.Silo.Revocations;
using Trading.Web.Tests.Secrecy;
using Trading.Web.Tests.Support;
using Trading.Web.Tests.Tendering.Journeys;
using UglyToad.PdfPig;

namespace Trading.Web.Tests.Issuing;

/// <summary>
/// Tests the issuing of official documents through the API: electronic seals, read access, archives, templates and
/// failures.
/// </summary>
[Trait(TestTier.Name, TestTier.Extended)]
public sealed class IssuingTests
{
    private static readonly TenderId Id = TenderApiScenario.Id;

    [Fact]
    public async Task Documents_carry_their_issuers_seals_and_repeated_downloads_return_the_same_file()
    {
        await using var host = await CentreHost.StartNew();
        await host.App.Services.GetRequiredService<CrlRefreshService>().Fetch(default);
        var scenario = new TenderApiScenario(host);
        var (bidders, award) = (await ActionFormBrowserTests.RunToPrices(scenario), new AwardApiScenario(scenario));
        Array.ForEach([scenario.Tenderee, scenario.Organiser, scenario.Officer], one => one.Client.SealsDocuments = true);
        var committee = await award.RunToCommittee(bidders[0]);
        committee.Skip(1).ToList().ForEach(one => one.Client.SealsDocuments = true);
        await AwardApiScenario.SimulateCommittee(committee).RunUntil("sign_report");
        Assert.Equal("DocumentUnsigned", await GetRefusalCode(() => Download(scenario.Supervisor.Client, "1-PBBG-1")));
        await award.RunToResult(bidders[0], committee);
        await award.RunToAward();

        var letters = await Task.WhenAll(bidders.Select(one => Download(one.Client, "1-ZBTZ-1")));
        using var open = new ZipArchive(await award.Archive(isRestricted: false));
        using var restricted = new ZipArchive(await award.Download(isRestricted: true));

        Assert.All(letters, letter => Assert.Equal(Entry(open, "1-ZBTZ-1"), letter));
        foreach (var (document, seals) in new[] { ("ZBGG-1", 1), ("1-KBJL-1", 3), ("1-PBBG-1", 5), ("1-HXGS-1", 1), ("1-ZBTZ-1", 2) })
        {
            var file = await Download(scenario.Supervisor.Client, document);
            Assert.Equal(Entry(restricted, document), file);
            Assert.Equal((document, seals), (document, CountSeals(file)));
        }

        Assert.Null(open.GetEntry("issued/1-PBBG-1.pdf"));
        Assert.Equal("NotFound", await GetRefusalCode(() => Download(bidders[0].Client, "1-PBBG-1")));
        Assert.Equal("NotFound", await GetRefusalCode(() => Download(bidders[0].Client, "1-QBBG-1", DocumentFileFormat.Docx)));
        host.Clock.Advance(TimeSpan.FromDays(2));
        await host.Restart();
        using var visitor = host.Client();
        Assert.Equal(letters[0], await Download(visitor, "1-ZBTZ-1"));
        var later = await Download(visitor, "1-ZBTZ-1", DocumentFileFormat.Ofd);
        Assert.Equal(2, CountSeals(later));

        using var pdf = PdfDocument.Open(letters[0]);
        using var ofd = new ZipArchive(new MemoryStream(later));
        var pages = string.Concat(ofd.Entries.Where(one => one.Name == "Content.xml").Select(one => XElement.Load(one.Open()).Value));
        Assert.Contains(pdf.GetPages().Last().Text.Split("出具时间：")[1].Split('（')[0], pages, StringComparison.Ordinal);
        var trust = new SealTrust([host.Keys.TestCa!.Root], AllowTestOnly: true) { StampIssuers = [host.Keys.StampAuthority!.Certificate] };
        Assert.All(new[] { letters[0], later }.SelectMany(file => DocumentVerifier.Verify(file, trust).Seals), seal => Assert.Equal(
            (null, true, seal.Role is null), (seal.CertificateFault, seal.Revocation is not null, seal.Timestamp is { IsTrusted: true })));
    }

    [Fact]
    public async Task A_document_is_issued_without_a_timestamp_while_the_timestamp_service_is_down()
    {
        await using var service = await SimulatedHttpService.Start(() => "<html>Bad Gateway");
        await using var host = await CentreHost.StartNew(builder => builder.Services.AddSingleton<ITimestampAuthorities>(new FakeTimestampService(service.Url)));
        var scenario = new TenderApiScenario(host);
        await scenario.Publish();

        var verdict = DocumentVerifier.Verify(await Download(scenario.Tenderee.Client, "ZBGG-1"));

        Assert.True(verdict is { Status: SealStatus.Intact, Seals: [{ Timestamp: null }] });
        Assert.NotEmpty(service.Requests);
    }

    [Fact]
    public async Task An_electronic_seal_is_accepted_only_if_the_documents_issuer_signed_the_exact_text_supplied_by_the_server()
    {
        await using var host = await CentreHost.StartNew("--Issuing:Interval=00:00:00.1");
        var scenario = new TenderApiScenario(host);
        await scenario.Publish();
        using var http = await UnrelatedUsers.Login(host, scenario.Tenderee);
        using var response = await http.PostAsync($"api/tenders/{Id}/seal-offers", null);
        var offers = await response.Content.ReadFromJsonAsync<ImmutableArray<SealOffer>>(GrainJson.Options);
        var (notice, facts) = (offers[0], offers[1]);

        Assert.Equal(0, await scenario.Organiser.Client.SealDocuments(Id));
        Assert.Equal("SealInvalid", await Seal(notice, scenario.Organiser));
        Assert.Equal("SealInvalid", await Seal(notice with { Text = facts.Text }, scenario.Tenderee));
        Assert.Null(await Seal(notice, scenario.Tenderee));
        Assert.Null(await Seal(notice, scenario.Tenderee));
        Assert.Equal(1, CountSeals(await Download(scenario.Tenderee.Client, facts.Document)));
        Assert.Equal("SealNotOffered", await Seal(facts with { Document = "GJXX-2" }, scenario.Tenderee));
        Assert.Null(await Seal(facts, scenario.Tenderee));
        Assert.Equal(2, CountSeals(await Download(scenario.Tenderee.Client, facts.Document)));

        host.Clock.Advance(TimeSpan.FromMinutes(10));
        var issued = await Eventually.WaitFor("the notice", async () => (await scenario.Tenderee.Client.Issued(Id)).FirstOrDefault(one => one is { Id: "ZBGG-1", Pdf: not null }));
        var file = await Download(scenario.Tenderee.Client, issued.Id);
        Assert.Equal((issued.Pdf, 2), (Digest.Of(file), CountSeals(file)));

        host.Clock.Advance(TimeSpan.FromDays(1));
        using var expired = await http.GetAsync(new Uri($"api/tenders/{Id}/issued", UriKind.Relative));
        Assert.Equal("LoginNeeded", await BrowserLikeHttpClient.CodeOf(expired));
        Assert.Equal(DocumentStatus.Current, (await scenario.Tenderee.Client.Issued(Id))[0].Status);

        Task<string?> Seal(SealOffer offer, TestUser signer) => SendSeal(http, offer, signer);
    }

    [Fact]
    public async Task An_opening_host_who_did_not_seal_the_opening_record_gets_a_task_and_can_seal_it_later()
    {
        var scenario = await TenderApiScenario.Start(SavedStage.PricesRead);
        await using var host = scenario.Host;
        var bidders = scenario.Bidders;
        scenario.Officer.Client.SealsDocuments = true;
        await new AwardApiScenario(scenario).RunToCommittee(bidders[0]);
        Assert.Equal(2, CountSeals(await Download(scenario.Officer.Client, "1-KBJL-1")));
        host.Clock.Advance(TimeSpan.FromDays(1));

        await Eventually.WaitFor("the host's task", async () => await LinksToSealing(scenario.Organiser, "/desk") ? scenario : null);
        Assert.True(await LinksToSealing(scenario.Organiser, $"/tenders/{Id}/issued?document=1-KBJL-1"));
        Assert.False(await LinksToSealing(scenario.Officer, "/desk"));
        Assert.DoesNotContain("KBJL", (await UnrelatedUsers.Read(host, scenario.Officer, $"/seals?of=tender-{Id}")).Body, StringComparison.Ordinal);
        Assert.Equal(0, await scenario.Organiser.Client.SealDocuments(Id));

        using var http = await UnrelatedUsers.Login(host, scenario.Organiser);
        using var colleague = await UnrelatedUsers.Login(host, scenario.Reception);
        using var response = await http.PostAsync($"api/tenders/{Id}/seal-offers?earlier=true", null);
        var offer = Assert.Single(await response.Content.ReadFromJsonAsync<ImmutableArray<SealOffer>>(GrainJson.Options));
        Assert.Equal("SealNotOffered", await SendSeal(colleague, offer, scenario.Reception));
        Assert.Null(await SendSeal(http, offer, scenario.Organiser));

        Assert.Equal(3, CountSeals(await Download(scenario.Organiser.Client, "1-KBJL-1")));
        Assert.Equal(3, CountSeals(await Download(scenario.Organiser.Client, "1-KBJL-1", DocumentFileFormat.Ofd)));
        Assert.False(await LinksToSealing(scenario.Organiser, "/desk"));

        async Task<bool> LinksToSealing(TestUser person, string page) =>
            (await UnrelatedUsers.Read(host, person, page)).Body.Contains($"/seals?of=tender-{Id}", StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_award_and_its_archive_survive_a_failure_to_render()
    {
        await using var host = await CentreHost.StartNew(builder => builder.Services.AddSingleton(new DocumentRenderer(new DocumentFonts("missing"))));
        var scenario = new TenderApiScenario(host);
        var bidders = await ActionFormBrowserTests.RunToPrices(scenario);
        scenario.Tenderee.Client.SealsDocuments = true;

        using var archive = new ZipArchive(await new AwardApiScenario(scenario).Finish(bidders[0]));

        Assert.Null(archive.GetEntry("issued/1-ZBTZ-1.pdf"));
        Assert.Equal("RenderingFailed", await GetRefusalCode(() => Download(scenario.Tenderee.Client, "1-ZBTZ-1")));
        Assert.Contains("已电子签章", (await UnrelatedUsers.Read(host, scenario.Tenderee, $"/tenders/{Id}/lots/1/notices")).Body, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Tender_documents_use_the_centres_Word_template_and_keep_the_seals_applied_to_their_draft()
    {
        var folder = Directory.CreateTempSubdirectory();
        try
        {
            await WriteTemplate("{{天气}}");
            var refused = await Assert.ThrowsAsync<InvalidDataException>(() => CentreHost.StartNew($"--Issuing:Templates={folder}"));
            Assert.Matches("works.docx.*天气", refused.Message);

            await WriteTemplate("本中心范本：{{项目编号}}", "{{投标人须知前附表}}");
            await using var host = await CentreHost.StartNew($"--Issuing:Templates={folder}");
            var scenario = new TenderApiScenario(host);
            await scenario.Publish();
            await AmendFromDraft(scenario);

            var blocks = DocxReader.Read(await Download(scenario.Tenderee.Client, "ZBWJ-1", DocumentFileFormat.Docx));
            Assert.Contains(blocks.OfType<ParagraphBlock>(), one => one.Text == $"本中心范本：{Id}");
            Assert.Equal(2, CountSeals(await Download(scenario.Tenderee.Client, "BGGG-1")));
            using var visitor = BrowserLikeHttpClient.Of(host);
            using var zip = new ZipArchive(new MemoryStream(await visitor.Http.GetByteArrayAsync($"tenders/{Id}/documents?handler=Zip")));
            Assert.Equal(2, CountSeals(Bytes(zip.Entries[0].Open())));
        }
        finally
        {
            folder.Delete(recursive: true);
        }

        Task WriteTemplate(params string[] lines) => File.WriteAllBytesAsync(
            Path.Combine(folder.FullName, "works.docx"),
            new DocumentRenderer(DocumentFonts.Installed).Render(new("范本", "1", [.. lines.Select(line => new ParagraphBlock(line))]), DocumentFileFormat.Docx));
    }

    [ChromiumFact]
    public async Task The_verification_page_detects_one_changed_byte()
    {
        var scenario = await TenderApiScenario.Start();
        await using var host = scenario.Host;
        await using var browser = await ChromiumLauncher.OpenScope();
        var (reader, file) = (await UserBrowser.Open(browser, host, width: 360), await Download(scenario.Tenderee.Client, "ZBGG-1"));
        await reader.GoTo($"/tenders/{Id}/issued?document=ZBGG-1");
        await reader.AssertNoOverflow("issued-notice");
        await reader.Page.ClickAsync("a[href^='/verify']");
        await reader.Page.WaitForURLAsync("**/verify?*");
        await reader.Page.Locator("main").AssertContainsText("仅由交易中心签章");

        // The tenderee now adds its seal late. The file downloaded before that must still verify as authentic.
        var signer = await UserBrowser.Open(browser, host, width: 360);
        await signer.LogInAndOpen(UserBrowser.KeysOf(scenario.Tenderee), $"/seals?of=tender-{Id}");
        await signer.AssertNoOverflow("issued-seals");
        await signer.ChooseKeyFiles(UserBrowser.KeysOf(scenario.Tenderee));
        await signer.DisableAutoConfirm();
        await signer.DoubleClick("#seals .form-end button");
        await signer.Confirm();
        await signer.Page.Locator("main").AssertContainsText("没有需要您补盖签章的文书");
        Assert.Equal(2, CountSeals(await Download(scenario.Tenderee.Client, "ZBGG-1")));
        await reader.Page.ReloadAsync();
        await reader.Page.Locator("main").AssertContainsText("补盖签章之前出具");

        foreach (var verdict in new[] { "完全一致", "不一致" })
        {
            await reader.Page.SetInputFilesAsync("#held", new Microsoft.Playwright.FilePayload { Name = $"{verdict}.pdf", MimeType = "application/pdf", Buffer = file });
            await reader.Page.Locator("#verdict").AssertContainsText(verdict);
            file[100] ^= 1;
        }

        await reader.AssertNoOverflow("issued-verify");
        using var visitor = BrowserLikeHttpClient.Of(host);
        Assert.Equal(HttpStatusCode.NotFound, await visitor.Get($"/verify?of=tender-{Id}&code=0"));
    }

    private static async Task AmendFromDraft(TenderApiScenario scenario)
    {
        var (id, tenderee) = (DraftId.Create("amendment"), scenario.Tenderee);
        tenderee.Client.SealsDocuments = true;
        await tenderee.Client.StartAmendment(id, Id);
        await tenderee.Client.Execute(id, new DraftCommand.ChangeFields([new("generated", "", "yes"), new("explanation", "", "联系人改为𠮷<b>")]));
        Assert.Contains("&lt;b&gt;", (await UnrelatedUsers.Read(scenario.Host, tenderee, $"/drafts/{id}/issued")).Body, StringComparison.Ordinal);
        Assert.Equal(HttpStatusCode.OK, (await UnrelatedUsers.Read(scenario.Host, tenderee, $"/api/drafts/{id}/issued/ZBWJ-1.pdf")).Status);

        Assert.DoesNotContain($"/api/drafts/{id}/files/", (await UnrelatedUsers.Read(scenario.Host, tenderee, $"/drafts/{id}?step=check")).Body, StringComparison.Ordinal);

        var draft = await tenderee.Client.Draft(id);
        var (schedule, certificate) = (tenderee.Identity.Sign(draft.ToSign[0]), tenderee.Identity.Certificate.ToPem());
        await tenderee.Client.Execute(id, new DraftCommand.SignDraft(null, schedule, certificate));
        Assert.Equal("NotFound", await GetRefusalCode(() => Download(tenderee.Client, "ZBWJ-1")));
        scenario.Host.Clock.Advance(TimeSpan.FromHours(1));
        Assert.DoesNotContain("data-amended", await Read(""), StringComparison.Ordinal);
        await scenario.Organiser.Client.Execute(Id, new AmendDocuments(draft.Documents, schedule, draft.Explanation, [certificate]));

        Assert.Contains("/issued?kind=Amendment", await Read(""), StringComparison.Ordinal);
        Assert.Contains("部分内容已更正", await Read("/issued"), StringComparison.Ordinal);
        Assert.Contains($"最新为 {Id}-BGGG-1", await Read("/issued?kind=Notice"), StringComparison.Ordinal);
        Assert.DoesNotContain("部分内容已更正", await Read("/issued?kind=Amendment"), StringComparison.Ordinal);

        async Task<string> Read(string page)
        {
            var (status, body) = await UnrelatedUsers.Read(scenario.Host, tenderee, $"/tenders/{Id}{page}");
            Assert.Equal(HttpStatusCode.OK, status);
            return WebUtility.HtmlDecode(body);
        }
    }

    private static async Task<string?> SendSeal(HttpClient http, SealOffer offer, TestUser signer)
    {
        var seal = new SignedSeal(offer.Document, offer.Text, signer.Identity.Key.Sign(Encoding.UTF8.GetBytes(offer.Text)));
        using var answer = await http.PostAsJsonAsync($"api/tenders/{Id}/seals", new SealDocumentsRequest([seal]), GrainJson.Options);
        return await BrowserLikeHttpClient.CodeOf(answer);
    }

    private static int CountSeals(byte[] file)
    {
        var verdict = DocumentVerifier.Verify(file);
        Assert.Equal(SealStatus.Intact, verdict.Status);
        return verdict.Seals.Length;
    }

    private static async Task<byte[]> Download(CentreClient client, string document, DocumentFileFormat format = DocumentFileFormat.Pdf) =>
        Bytes(await client.IssuedFile(Id, document, format));

    private static byte[] Entry(ZipArchive zip, string document) => Bytes(zip.GetEntry($"issued/{document}.pdf")!.Open());

    private static byte[] Bytes(Stream stream)
    {
        using var source = stream;
        using var bytes = new MemoryStream();
        source.CopyTo(bytes);
        return bytes.ToArray();
    }

    private static async Task<string> GetRefusalCode(Func<Task> call) => (await Assert.ThrowsAsync<CentreRefusedException>(call)).Problem.Code;

    private sealed class FakeTimestampService(string url) : ITimestampAuthorities
    {
        public ImmutableArray<string> Certificates => [];

        public ValueTask<ImmutableArray<Uri>> Addresses(CancellationToken cancellation) => new([new Uri(url)]);
    }
}
