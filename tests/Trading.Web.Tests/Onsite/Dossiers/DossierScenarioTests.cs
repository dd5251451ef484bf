using System.Net;
using System.Runtime.Versioning;
using System.Text;
using System.Xml.Linq;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Playwright;
using Trading.Client;
using Trading.Client.Messages;
using Trading.Grains.Cards;
using Trading.Grains.Documents;
using Trading.Grains.Dossiers;
using Trading.Grains.KeptPapers;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Certificates;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;
using Trading.Web.Tests.CommandLine;
using Trading.Web.Tests.Secrecy;
using Trading.Web.Tests.Support;
using Trading.Web.Tests.Tendering.Journeys;
using UglyToad.PdfPig;

namespace Trading.Web.Tests.Onsite.Dossiers;

/// <summary>
/// Tests the dossiers (archived project files) of two tenders that start in 2026 and end in 2027. One tender ends with
/// a contract, and the other is terminated before its opening.
/// </summary>
[UnsupportedOSPlatform("windows")]
[Trait(TestTier.Name, TestTier.Extended)]
public sealed class DossierScenarioTests(ITestOutputHelper output)
{
    private static readonly TenderId Id = TenderApiScenario.Id;
    private static readonly LotId Lot = TenderApiScenario.Lot;
    private static readonly byte[] Scan = "%PDF-1.4 测试：调取证据通知书"u8.ToArray();

    private readonly List<TestUser> _bidders = [];
    private TenderApiScenario _scenario = null!;

    private CentreHost Host => _scenario.Host;

    private CentreClient OfficerClient => _scenario.Officer.Client;

    [Fact]
    public async Task A_dossier_is_built_on_time_verifies_offline_and_is_readable_by_an_investigating_authority()
    {
        _scenario = await TenderApiScenario.Start();
        await using var host = Host;
        var unopened = new TenderApiScenario(host) { Tender = new TenderId("SZ2026-002") };
        await unopened.Publish(_scenario);
        host.Clock.Advance(TimeSpan.FromHours(2));
        var bids = new List<SealedBid>();
        foreach (var number in new[] { 1, 2, 3 })
        {
            _bidders.Add(await _scenario.NewBidder(number));
            bids.Add(await _scenario.Seal(_bidders[^1], 1, 900_000_000 + (number * 1_000_000)));
            await bids[^1].Submit();
            await (await unopened.Seal(_bidders[^1], 1, 900_000_000, "测试"u8.ToArray())).Submit();
        }

        var award = new AwardApiScenario(_scenario);
        await _scenario.Open(_bidders);
        await award.RunToResult(_bidders[0]);
        await award.RunToAward();
        var validUntil = new DateOnly(2027, 1, 31);
        await _scenario.Tenderee.Client.Execute(Id, new RequestValidityExtension(Lot, validUntil, "测试：合同推迟签订。"));
        foreach (var bidder in _bidders)
        {
            await bidder.Client.Execute(Id, new AnswerValidityExtension(Lot, validUntil, Agrees: true));
        }

        await AssertContractStartsDossierAndReminders();
        var volume = await AssertBuiltAutomaticallyAfterRestart(bids);
        var supplement = await AssertLateDocumentsFormSupplement(award, volume);
        await AssertCliReportsTampering(volume, supplement);
        await AssertAuthorityViewsAndCopies(volume);
        await CountersignAndOpenCaseInBrowser();
        await A_lot_that_fails_unopened_names_no_bidder(unopened.Tender);
        await ResourceLeakScanner.AssertNoLeaks(host, "case");
    }

    private static async Task<string> GetRefusalCode(Func<Task> action) => (await Assert.ThrowsAsync<CentreRefusedException>(action)).Problem.Code;

    private static string TextOf(byte[] pdf)
    {
        using var read = PdfDocument.Open(pdf);
        return string.Concat(read.GetPages().Select(page => page.Text));
    }

    private void MoveTo(int month, int day, int hour = 0) => Host.Clock.MoveTo(BeijingDay.StartOf(new DateOnly(2027, month, day)).AddHours(hour).ToUniversalTime());

    private Task<LotDossierView> WaitForDossier(string what, Func<LotDossierView, bool> condition, TenderId? tender = null) =>
        Eventually.WaitFor(what, async () => (await OfficerClient.Dossier(tender ?? Id)).Lots.SingleOrDefault(condition));

    private Task<DossierZip> DownloadPart(int number, TenderId? tender = null) => DossierZip.Of(_scenario.Supervisor.Client.Volume(tender ?? Id, Lot, number));

    private async Task<string> ReadInbox(TestUser person)
    {
        using var client = await BrowserLikeHttpClient.Of(Host, person);
        return (await client.Read("desk")).QuerySelector("main")!.InnerHtml;
    }

    private async Task FileDocument(TenderId tender, KeptKind kind, string title) => await OfficerClient.Keep(tender, new PaperToKeep(new PaperEntry(
        kind, title, await OfficerClient.Upload(new MemoryStream(Encoding.UTF8.GetBytes($"%PDF-1.4 {title}")), DocumentClass.Restricted), new DateOnly(2027, 1, 7))));

    private async Task AssertContractStartsDossierAndReminders()
    {
        MoveTo(1, 8, 9);
        Assert.Equal("DayImpossible", await GetRefusalCode(() => _scenario.Tenderee.Client.Execute(Id, new NoteContract(Lot, new DateOnly(2026, 3, 29)))));
        Assert.Equal("LotStillRuns", await GetRefusalCode(() => OfficerClient.MakeVolume(Id, Lot)));
        Assert.Empty((await OfficerClient.Dossier(Id)).Lots);
        await OfficerClient.Note(new ConductNote(Id, "tenderee_other", "测试：迟迟没有签订合同。", Lot));

        await _scenario.Tenderee.Client.Execute(Id, new NoteContract(Lot, new DateOnly(2027, 1, 7)));
        var lot = await WaitForDossier("its beginning", _ => true);
        Assert.Equal((new DateOnly(2027, 2, 4), new DateOnly(2027, 2, 14)), (lot.MachineDay, lot.Due));
        Assert.Equal(["plan", "check-ins", "contract", "bonds", "recordings", "record"], (await OfficerClient.DossierTasks(Id, Lot)).Missing.Select(gap => gap.Code));
        foreach (var (day, reminder) in new[] { (17, 10), (27, 20) })
        {
            MoveTo(1, day);
            Assert.Empty((await WaitForDossier("the reminder", one => one.Reminded == reminder)).Volumes);
        }

        Assert.Contains($"/dossiers?tender={Id}", await ReadInbox(_scenario.Officer), StringComparison.Ordinal);
    }

    private async Task<DossierZip> AssertBuiltAutomaticallyAfterRestart(List<SealedBid> bids)
    {
        var (converter, ofd) = (Path.Combine(Host.Data, "converter"), new DossierZip([]).With("OFD.xml", [1]).Bytes);
        await File.WriteAllBytesAsync(converter + ".ofd", ofd);
        await File.WriteAllTextAsync(converter, "#!/bin/sh\ncat > /dev/null\nexec cat \"$0.ofd\"\n");
        File.SetUnixFileMode(converter, UnixFileMode.UserRead | UnixFileMode.UserExecute);
        await Host.Restart(
            () =>
            {
                MoveTo(2, 4);
                return Task.CompletedTask;
            },
            $"--Dossier:Converter={converter}");
        var made = Assert.Single((await WaitForDossier("the volume", one => !one.Volumes.IsEmpty)).Volumes);
        Assert.Equal((true, new DateOnly(2027, 2, 4)), (made.IsByMachine, BeijingDay.Of(made.MadeAt)));
        Assert.Equal("countersigned:NotYet records:NotYet", await (await DownloadPart(1)).DescribeUnpassedChecks());
        Assert.Equal("NothingToFile", await GetRefusalCode(() => OfficerClient.MakeVolume(Id, Lot)));
        Assert.Equal("RoleNotYours", await GetRefusalCode(() => OfficerClient.Volume(Id, Lot, 1)));

        await OfficerClient.CountersignVolume(Id, Lot, 1);
        var volume = await DownloadPart(1);
        if (ScreenshotOutput.Folder is { } pictures)
        {
            await File.WriteAllBytesAsync(Path.Combine(pictures, "volume.dossier.zip"), volume.Bytes);
        }

        Assert.Equal(("records:NotYet", made.Sm3), (await volume.DescribeUnpassedChecks(), volume.Manifest.Sm3()));
        Assert.Equal(bids[1].Contents[^1], volume.Read(volume.PathOf(" 投标文件_测试投标人2公司_正本.bin")));
        Assert.Equal(ofd, volume.Read(volume.PathOf(" 数据来源表.ofd")));
        var issued = (await OfficerClient.Issued(Id)).Single(one => one.Id == "1-KBJL-1");
        Assert.Equal(issued.Pdf, Digest.Of(volume.Read(volume.PathOf("KBJL-1.pdf"))));
        Assert.Equal(issued.Ofd, Digest.Of(volume.Read(volume.PathOf("KBJL-1.ofd"))));
        Assert.Contains("测试投标人3公司", TextOf(volume.Read(volume.PathOf("KBJL-1.pdf"))), StringComparison.Ordinal);
        Assert.Contains("迟迟没有签订合同", string.Concat(volume.Paths.Where(path => path.StartsWith("10 ", StringComparison.Ordinal) && path.EndsWith(".xml", StringComparison.Ordinal)).Select(volume.Text)), StringComparison.Ordinal);
        Assert.Contains("127.0.0.1", volume.Text(volume.PathOf(" 数据来源表.xml")), StringComparison.Ordinal);
        Assert.Matches("缺少招标计划.*合同文本.*评标报告", TextOf(volume.Read(DossierPaths.Catalogue)));
        Assert.Contains("至少保存至：2042-02-04", volume.Text(DossierPaths.Note), StringComparison.Ordinal);
        var index = XDocument.Parse(volume.Text(DossierPaths.Index));
        Assert.Equal(15, index.Descendants("folder").Count());
        Assert.Equal(volume.Paths.Where(path => DossierFolders.Of(path) is not null).Order(), index.Descendants("file").Select(file => file.Attribute("path")!.Value).Order());

        // Generated dossier content is not stored in plaintext.
        Assert.Null(await Host.App.Services.GetRequiredService<IDocumentStore>().Describe(Digest.Of(volume.Read(volume.PathOf(" 数据来源表.xml")))));
        return volume;
    }

    private async Task<DossierZip> AssertLateDocumentsFormSupplement(AwardApiScenario award, DossierZip volume)
    {
        await FileDocument(Id, KeptKind.Contract, "../施工合同");
        await CheckpointRestartVerifier.Check(Host.App.Services, "kept-papers");
        foreach (var owners in Enum.GetValues<BondOwners>())
        {
            await _scenario.Tenderee.Client.Execute(Id, new NoteRefund(Lot, owners, new DateOnly(2027, 1, 8)));
        }

        await _scenario.Organiser.Client.Execute(Id, new HandOver(
            _scenario.Organiser.Identity.Sign((await _scenario.Organiser.Client.FindTask(Id, null, "hand_over"))!.Text!), Role.Attestation, _scenario.Organiser.Identity.Certificate.ToPem()));
        await OfficerClient.Execute(Id, new CloseRecord(Lot, "测试：合同在平台之外签订。"));
        var record = await award.Download(isRestricted: true);

        MoveTo(2, 5);
        await WaitForDossier("the supplement", one => one.Volumes.Length == 2);
        var supplement = await DownloadPart(2);
        Assert.Equal((volume.Manifest.Sm3(), "countersigned:NotYet"), (supplement.Manifest.Follows, await supplement.DescribeUnpassedChecks()));
        Assert.Equal(["plan", "check-ins", "bonds", "recordings"], supplement.Missing);
        Assert.Equal(record.ToArray(), supplement.Read(supplement.PathOf(" 项目档案_受限版.zip")));
        Assert.StartsWith("08 合同/", supplement.PathOf(" ..-施工合同.pdf"), StringComparison.Ordinal);
        Assert.DoesNotContain(supplement.Paths, path => DossierFolders.Of(path) is DossierFolder.Bids or DossierFolder.Evaluation);
        Assert.Equal(volume.Bytes, (await DownloadPart(1)).Bytes);
        return supplement;
    }

    private async Task AssertCliReportsTampering(DossierZip volume, DossierZip supplement)
    {
        using var user = new CliTestUser(Host.Url.ToString(), Host.Clock);
        async Task<string> SaveZip(DossierZip zip, string name = "changed.zip")
        {
            await File.WriteAllBytesAsync(user.PathOf(name), zip.Bytes);
            return user.PathOf(name);
        }

        async Task AssertVerifyFails(string fault, DossierZip zip, params string[] more) => Assert.Contains(fault, await user.AssertFails(["dossier", "verify", await SaveZip(zip), .. more]), StringComparison.Ordinal);

        var (first, report) = (await SaveZip(volume, "1.zip"), volume.PathOf("PBBG-1.pdf"));
        await user.AssertSucceeds("dossier", "verify", await SaveZip(supplement, "2.zip"), "--after", first, "--ca", await user.Write("ca.crt", Host.Keys.TestCa!.Root.ToPem()));
        Assert.Matches("(?s)holds .*项目档案_受限版 \\d+ checks.*招标计划 \\(plan\\).*it follows", user.Out);
        await AssertVerifyFails($"changed: {report}", volume.With(report, [.. volume.Read(report)[..^1], 0]));
        await AssertVerifyFails($"missing: {report}", volume.With(report, null));
        await AssertVerifyFails("added: 08 合同/补.pdf", volume.With("08 合同/补.pdf", [1]));
        await AssertVerifyFails("not a plain relative path: ../说明文件.txt", volume.With("../说明文件.txt", [1]));
        await AssertVerifyFails("is not a readable dossier", new DossierZip(volume.Bytes[..^30]));
        await AssertVerifyFails("does not follow", volume, "--after", first);
        await AssertVerifyFails("centre-signed", volume, "--ca", await user.Write("other.crt", TestCa.Create(CentreHost.Entropy, CentreHost.Start).Root.ToPem()));

        // A forger cannot edit the manifest, because that breaks the centre's signature. A forger who signs it again
        // with the centre's key is still caught, by the countersignature or by the checks of the archive inside the
        // dossier.
        var complete = volume.Manifest with { Missing = [DossierGaps.Record] };
        var signed = SignedText.ParseFile(volume.Text(DossierPaths.Manifest));
        await AssertVerifyFails("centre-signed", volume.With(signed with { Text = complete.ToText() }));
        await AssertVerifyFails("countersigned", volume.With(signed with { Text = complete.ToText(), Signatures = [complete.SignWith(Host.Keys.Signer).Signatures[0], signed.Signatures[1]] }));
        var inside = supplement.PathOf(" 项目档案_公开版.zip");
        var forged = new DossierZip(supplement.Read(inside)).With("events.jsonl", [1]).Bytes;
        var listed = supplement.Manifest with { Files = [.. supplement.Manifest.Files.Select(file => file.Path == inside ? file with { Size = forged.Length, Sm3 = Digest.Of(forged) } : file)] };
        await AssertVerifyFails($"{inside}: check 2 (files-digests) failed", supplement.With(inside, forged).With(listed.SignWith(Host.Keys.Signer)));
    }

    private async Task AssertAuthorityViewsAndCopies(DossierZip volume)
    {
        var (desk, remote, retention) = (new CaseId("DY-1"), new CaseId("DY-2"), Host.App.Services.GetRequiredService<IRetentionPeriodQuery>());
        var police = await Host.NewParty("测试市公安局", CentreHost.Code(9), PartyKind.Auditor);
        var terms = new CaseTerms(Id, "测试市公安局", "测试甲", "测试乙", "测试：<b>涉嫌串通投标", new DateOnly(2027, 2, 5), "测公调〔2027〕1号", await OfficerClient.Upload(new MemoryStream(Scan), DocumentClass.Restricted));
        Assert.Equal("CaseWithoutPaper", await GetRefusalCode(() => OfficerClient.OpenCase(desk, terms with { Scan = null })));
        Assert.Equal("CaseWithoutPaper", await GetRefusalCode(() => OfficerClient.OpenCase(desk, terms with { Scan = volume.Manifest.Files.Single(file => file.Path == volume.PathOf(" 投标文件_测试投标人2公司_正本.bin")).Sm3 })));
        Assert.Equal("CaseEndWrong", await GetRefusalCode(() => OfficerClient.OpenCase(desk, terms with { Until = new DateOnly(2027, 2, 4) })));
        Assert.Equal(new RetentionPeriod(new DateOnly(2042, 2, 5), IsHeld: false), await retention.Of(Id));

        await OfficerClient.OpenCase(desk, terms);
        await OfficerClient.OpenCase(remote, terms with { Reader = police.Party, Folders = [DossierFolder.Opening] });
        Assert.Equal(volume.Bytes, (await DossierZip.Of(OfficerClient.Copy(desk, Lot, 1))).Bytes);
        using (var user = new CliTestUser(Host.Url.ToString(), Host.Clock))
        {
            var receipt = await OfficerClient.CopyReceipt(desk, 1);
            await File.WriteAllBytesAsync(user.PathOf("1.zip"), volume.Bytes);
            await user.AssertSucceeds("dossier", "verify", user.PathOf("1.zip"), "--receipt", await user.Write("copy.txt", receipt));
            Assert.Contains("copied for 测试市公安局", user.Out, StringComparison.Ordinal);
            Assert.Contains(
                "fails signature verification",
                await user.AssertFails("dossier", "verify", user.PathOf("1.zip"), "--receipt",
                    await user.Write("copy.txt", receipt.Replace("1号", "2号", StringComparison.Ordinal))),
                StringComparison.Ordinal);
        }

        await Eventually.WaitFor("both cases", async () => (await _scenario.Supervisor.Client.Cases()).Length == 2 ? "" : null);
        Assert.True((await retention.Of(Id)).IsHeld);
        Assert.Contains($"/cases?case={remote}", await ReadInbox(police), StringComparison.Ordinal);
        using (var officer = await BrowserLikeHttpClient.Of(Host, police))
        {
            var links = (await officer.Read($"cases?case={remote}&part=1")).QuerySelectorAll(".dossier-files a");
            Assert.All(links, link => Assert.StartsWith("05-", link.TextContent, StringComparison.Ordinal));
            var sheet = links.Single(link => link.TextContent.EndsWith("KBJL-1.pdf", StringComparison.Ordinal)).GetAttribute("href")!;
            Assert.Equal(volume.Read(volume.PathOf("KBJL-1.pdf")), await officer.Http.GetByteArrayAsync(sheet));
            Assert.Equal(Scan, await officer.Http.GetByteArrayAsync($"api/cases/{remote}/paper"));
            Assert.Equal(HttpStatusCode.Forbidden, await officer.Get($"api/cases/{remote}/lots/1/volumes/1/files/1"));
            Assert.Equal(HttpStatusCode.NotFound, await officer.Get($"cases?case={desk}"));
        }

        Assert.Equal("OutsideOfCase", await GetRefusalCode(() => police.Client.Copy(remote, Lot, 1)));
        var access = Assert.Single((await _scenario.Supervisor.Client.Case(remote)).Looks);
        Assert.Equal((police.Party, volume.PathOf("KBJL-1.pdf")), (access.By.Party, access.Path));
        Assert.Contains(await Host.App.Services.GetRequiredService<IAccessHistory>().Newest(police.Party, 20), entry => entry is AccessEvent.ContentViewed { Reason: "DY-2" });
        foreach (var party in new[] { _scenario.Tenderee, _bidders[0] })
        {
            Assert.Empty(await party.Client.Cases());
            Assert.Equal("CaseUnknown", await GetRefusalCode(() => party.Client.Case(desk)));
            Assert.DoesNotContain("调阅", await ReadInbox(party), StringComparison.Ordinal);
        }

        MoveTo(2, 6);
        Assert.Equal("CaseEnded", await GetRefusalCode(() => OfficerClient.Copy(desk, Lot, 1)));
        Assert.Equal((1, false), ((await OfficerClient.Case(desk)).Looks.Length, (await retention.Of(Id)).IsHeld));
    }

    /// <summary>
    /// Countersigns a dossier part, then opens and closes an authority's access case in the browser. Skipped without
    /// Chromium, so no later step may depend on this method.
    /// </summary>
    private async Task CountersignAndOpenCaseInBrowser()
    {
        if (ChromiumLauncher.SkipReason is not null)
        {
            output.WriteLine($"The pages were not tried: {ChromiumLauncher.SkipReason}");
            return;
        }

        await using var browser = await ChromiumLauncher.OpenScope();
        var (desk, keys) = (await UserBrowser.Open(browser, Host), UserBrowser.SigningKeyOf(_scenario.Officer));
        async Task AssertFitsViewports(string name)
        {
            foreach (var width in new[] { 360, 1280 })
            {
                await desk.Page.SetViewportSizeAsync(width, 800);
                await desk.AssertNoOverflow($"{name}-{width}");
            }
        }

        await desk.LogInAndOpen(keys, "/dossiers");
        await AssertFitsViewports("dossiers");
        await desk.Page.ClickAsync("main tbody a");
        await desk.Page.WaitForURLAsync("**/dossiers?tender=*");
        await AssertFitsViewports("dossier");
        await desk.ChooseKeyFiles(keys);
        await desk.DoubleClick("[data-command=countersign_volume] [data-do]");
        await UserBrowser.WaitForSuccess(desk.Page.Locator("[data-part='2'] td:nth-of-type(2) time"), desk.Page.Locator("[data-error]:visible"));
        Assert.Equal("", await (await DownloadPart(2)).DescribeUnpassedChecks());

        await desk.GoTo($"/cases?tender={Id}");
        foreach (var (field, text) in new[] { ("authority", "测试市审计局"), ("paper", "测审调〔2027〕2号"), ("officer", "测试丙"), ("second_officer", "测试丁"), ("until", "2027-02-20"), ("purpose", "测试：专项审计") })
        {
            await desk.Page.FillAsync($"#open_case-{field}", text);
        }

        await desk.Page.SetInputFilesAsync("#open_case-scan", new FilePayload { Name = "文书.pdf", MimeType = "application/pdf", Buffer = [.. Scan, 1] });
        await desk.Page.CheckAsync("#open_case-folders [value*=contract]");
        await AssertFitsViewports("cases");
        await desk.ChooseKeyFiles(keys);
        await desk.DoubleClick("[data-command=open_case] [data-do]");
        await desk.Confirm();
        await UserBrowser.WaitForSuccess(desk.Page.Locator("[data-command=close_case]"), desk.Page.Locator("[data-error]:visible"));
        await desk.Page.WaitForLoadStateAsync();
        Assert.Contains("施工合同", await desk.Page.InnerTextAsync(".dossier-files"), StringComparison.Ordinal);
        await AssertFitsViewports("case");
        await desk.DoubleClick("[data-command=close_case] [data-do]");
        await UserBrowser.WaitForSuccess(desk.Page.Locator(".lead .state:not(.good)"), desk.Page.Locator("[data-error]:visible"));
        await desk.GoTo("/cases?case=DY-1");
        await AssertFitsViewports("case-ended");
        Assert.Empty(desk.Errors);
    }

    private async Task A_lot_that_fails_unopened_names_no_bidder(TenderId tender)
    {
        MoveTo(3, 4, 10);
        await _scenario.Tenderee.Client.Execute(tender, new TerminateLot(Lot, "force_majeure", "测试：项目因洪灾取消。"));
        MoveTo(4, 1);
        var lot = await WaitForDossier("the volume", one => !one.Volumes.IsEmpty, tender);

        Assert.Equal((new DateOnly(2027, 4, 1), new DateOnly(2027, 4, 6)), (BeijingDay.Of(lot.Volumes[0].MadeAt), lot.Due));
        Assert.Equal(new DateOnly(2042, 4, 1), (await OfficerClient.Dossier(tender)).KeptThrough);
        var volume = await DownloadPart(1, tender);
        var all = string.Concat(volume.Paths.Where(path => !path.EndsWith(".pdf", StringComparison.Ordinal)).Select(volume.Text));
        Assert.Contains("项目因洪灾取消", all, StringComparison.Ordinal);
        Assert.All(_bidders.Select(bidder => bidder.Party.Value).Append("测试投标人").Append("递交投标文件"), word => Assert.DoesNotContain(word, all, StringComparison.Ordinal));

        // The attestation officer sends the same command twice, which must create only one dossier supplement. A lost
        // file and a failing OFD converter must not block the supplement.
        await FileDocument(tender, KeptKind.Other, "丢失的文件");
        await Host.App.Services.GetRequiredService<IDocumentStore>().Delete(Digest.OfUtf8("%PDF-1.4 丢失的文件"));
        File.Delete(Path.Combine(Host.Data, "converter.ofd"));
        await FileDocument(tender, KeptKind.Approval, "立项批复");
        var id = OfficerClient.NewCommandId();
        Assert.Equal(Assert.Single((await OfficerClient.MakeVolume(tender, Lot, id)).Events), Assert.Single((await OfficerClient.MakeVolume(tender, Lot, id)).Events));
        Assert.Equal([true, false], (await OfficerClient.Dossier(tender)).Lots[0].Volumes.Select(one => one.IsByMachine));
        var supplement = await DownloadPart(2, tender);
        Assert.StartsWith("01 立项与计划/", supplement.PathOf(" 立项批复.pdf"), StringComparison.Ordinal);
        Assert.Equal(["lost", "ofd"], supplement.Missing[^2..]);
        Assert.Equal("countersigned:NotYet records:NotYet", await supplement.DescribeUnpassedChecks());
    }
}
