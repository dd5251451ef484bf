using System.Net;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using Microsoft.Playwright;
using Trading.Client.Messages;
using Trading.Demo;
using Trading.Demo.Methods;
using Trading.Evaluation;
using Trading.Grains.Law;
using Trading.Grains.Records;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Certificates;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;
using Trading.Proofs.Sealing;
using Trading.Web.Tests.Client;
using Trading.Web.Tests.Demo;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Tendering.Journeys;

/// <summary>A bidder that has lost its signing key decrypts with its spare key or its backup.</summary>
public sealed class DecryptWithoutLoginTests
{
    private const string Passphrase = "correct horse battery";

    private static readonly string Lot = $"tenders/{TenderApiScenario.Id}/lots/{TenderApiScenario.Lot}";

    [ChromiumFact]
    public async Task On_a_new_computer_a_spare_key_or_a_backup_is_enough_and_the_archives_verify()
    {
        var scenario = await TenderApiScenario.Start();
        await using var host = scenario.Host;
        var bids = await Submit(scenario);
        await Begin(scenario);
        await using var browser = await ChromiumLauncher.OpenScope();
        var user = await UserBrowser.Open(browser, host, width: 360);
        var (page, spare) = (user.Page, bids[0].Bidder.Encryption.ToPem() + KeyFile.Write(bids[0].Bidder.EncryptionKey));
        var route = page.GetByRole(AriaRole.Link, new() { Name = "免登录应急解密" });

        await user.GoTo("/login");
        await user.ChooseKeyFiles(spare);
        await page.ClickAsync("#login button[type=submit]");
        await page.Locator("#key-file-error").AssertContainsText("免登录应急解密");
        await route.ClickAsync();
        await user.AssertNoOverflow("decrypt-openings");
        await page.GetByRole(AriaRole.Link, new() { Name = scenario.Name }).ClickAsync();
        await user.AssertNoOverflow("decrypt-without-login");
        await user.ChooseKeyFiles(spare);
        await user.DoubleClick("#by-key [type=submit]");
        await UserBrowser.WaitForSuccess(page.Locator("[data-done]"), page.Locator("#without-login .error"));

        await page.SetViewportSizeAsync(1366, 768);
        await user.GoTo($"/{Lot}/room");
        await route.ClickAsync();
        await page.SetInputFilesAsync("#seal-record", bids[1].Records.Select((record, index) => new FilePayload
        {
            Name = $"{index}.seal.json", MimeType = "application/json",
            Buffer = Encoding.UTF8.GetBytes(SealRecordFile.Write(record, Passphrase, RandomNumberGenerator.Fill)),
        }));
        await page.FillAsync("#record-passphrase", Passphrase);
        await user.SaveScreenshot("decrypt-by-backup");
        await user.DoubleClick("#by-backup [type=submit]");
        await UserBrowser.WaitForSuccess(page.Locator("[data-done]"), page.Locator("#without-login .error"));
        await user.GoTo("/projects");
        Assert.Contains("/login", page.Url, StringComparison.Ordinal);
        Assert.Empty(user.Errors);

        await scenario.RunToPriceReading([bids[2].Bidder]);
        await user.GoTo($"/{Lot}/opening-record");
        await page.GetByText("免登录应急解密，没有签名").AssertCount(2);
        await UserBrowser.Close(user);
        await AssertArchivesVerify(scenario, bids[0].Bidder);
    }

    [Fact]
    public async Task A_stranger_learns_nothing_and_its_attempts_leave_no_trace_on_the_bidder()
    {
        var scenario = await TenderApiScenario.Start("--Centre:Phone=000-00000009");
        await using var host = scenario.Host;
        var bids = await Submit(scenario);
        var (bid, outsider) = (bids[0], await scenario.NewBidder(4));
        using var stranger = BrowserLikeHttpClient.Of(host);
        var known = new RecoveryKitRequest([bid.Records[0].PlaintextDigest]);
        await scenario.Close();
        Assert.Equal("NotFound", await stranger.Post($"api/{Lot}/recovery-kit", known));
        Assert.NotEqual(known.ContentSm3[0], await Locate(stranger, bid.Bidder));

        await scenario.Organiser.Client.BeginOpening(scenario.Tender, scenario.CurrentLot, scenario.Officer.Encryption, scenario.Supervisor.Encryption);
        Assert.Equal(known.ContentSm3[0], await Locate(stranger, bid.Bidder));
        Assert.Equal("NotFound", await stranger.Post($"api/{Lot}/recovery-kit", new RecoveryKitRequest([await Locate(stranger, outsider)])));
        Assert.Contains("000-00000009", await stranger.Http.GetStringAsync($"{Lot}/decrypt"), StringComparison.Ordinal);
        var kit = (await Ask<RecoveryKit>(stranger, "recovery-kit", known)).Kit;
        var before = await scenario.Organiser.Client.Opening(scenario.Tender, scenario.CurrentLot);

        Assert.Equal("NotFound", await Release(bid, secretsOf: bid, content: Digest.OfUtf8("guess")));
        Assert.Equal("ReleaseNotProved", await Release(bid, secretsOf: bids[1], known.ContentSm3[0]));
        var after = await scenario.Organiser.Client.Opening(scenario.Tender, scenario.CurrentLot);
        Assert.Equal(JsonSerializer.Serialize(before, GrainJson.Options), JsonSerializer.Serialize(after, GrainJson.Options));

        Assert.Null(await Release(bid, secretsOf: bid, known.ContentSm3[0]));
        Assert.Equal("AlreadyReleased", await Release(bid, secretsOf: bid, known.ContentSm3[0]));
        Assert.Equal(HttpStatusCode.Unauthorized, await stranger.Get("api/me/bids"));

        Task<string?> Release(SealedBid target, SealedBid secretsOf, Digest content)
        {
            var session = Certificate.FromPem(kit.SessionCertificate);
            var parts = from part in kit.Parts.Zip(secretsOf.Records)
                        let message = SecretEnvelope.Message(StanzaRole.Bidder, 0, part.Second.Secrets.B)
                        select new ReleasedPart(part.First.Part, Digest.Of(message), [.. SessionEnvelope.Seal(message, session, RandomNumberGenerator.Fill)]);
            var statement = new ReleaseRecord(
                scenario.Tender.Value, scenario.CurrentLot.Value, target.Bidder.Party.Value, 1, kit.LiveSet.Sm3(), session.Id, [.. parts],
                TenderApiScenario.Deadline);
            var command = new ReleaseWithoutLoginRequest(scenario.CurrentLot, target.Bidder.Party, content, statement.ToText());
            return stranger.Post(
                $"api/tenders/{scenario.Tender}/acts/release_without_login",
                new { CommandId = RandomNumberGenerator.GetHexString(32, lowercase: true), Command = command });
        }
    }

    [Fact]
    public async Task A_spare_key_releases_each_of_two_envelopes_in_its_own_opening()
    {
        await using var host = await CentreHost.StartNew();
        var scenario = new TenderApiScenario(host) { Method = TwoEnvelopeApiScenario.Method };
        await scenario.Publish();
        var bidders = (await Submit(scenario)).ConvertAll(bid => bid.Bidder);
        await Begin(scenario);
        await ReleaseWithKey(host.Url, Lot, bidders[0].Encryption, bidders[0].EncryptionKey, host.Clock.GetUtcNow());
        await scenario.RunToPriceReading(bidders[1..]);
        var award = new AwardApiScenario(scenario);
        await award.Confirm(bidders[0]);
        await AwardApiScenario.SimulateCommittee(await award.AppointNewCommittee()).Finish(async () =>
            await scenario.Organiser.Client.FindTask(scenario.Tender, scenario.CurrentLot, "call_opening") is not null);
        await scenario.Organiser.Client.Execute(scenario.Tender, new CallOpening(scenario.CurrentLot, host.Clock.GetUtcNow().AddDays(2)));
        host.Clock.Advance(TimeSpan.FromDays(2));
        await scenario.Organiser.Client.BeginOpening(scenario.Tender, scenario.CurrentLot, scenario.Officer.Encryption, scenario.Supervisor.Encryption);
        await host.WaitUntilIdle();

        using var stranger = BrowserLikeHttpClient.Of(host);
        Assert.NotNull((await stranger.Read("decrypt")).QuerySelector($"a[href='/{Lot}/decrypt']"));
        Assert.Equal("NotFound", await stranger.Post($"api/{Lot}/recovery-kit", new RecoveryKitRequest([await Locate(stranger, bidders[1])])));
        await ReleaseWithKey(host.Url, Lot, bidders[0].Encryption, bidders[0].EncryptionKey, host.Clock.GetUtcNow());
        await scenario.RunToPriceReading([bidders[2]]);

        var rows = (await scenario.Tenderee.Client.Opening(scenario.Tender, scenario.CurrentLot)).Rows;
        Assert.Equal([900_000_000, null, 914_000_000], rows.Select(row => row.Price?.Fen));
    }

    [Fact]
    public async Task A_spare_key_releases_a_quotation_and_outsiders_still_see_no_opening()
    {
        await using var host = await DemoHost.Start();
        var (tender, pack) = (host.Tender("TEST-QUOTE"), RulePacks.Find("quotation/2026")!);
        var (purchase, budget, suppliers) = (new DemoProcurementSteps(tender, pack), Money.FromYuan(500_000), host.Participants.Bidders[..3]);
        await DemoNotice.Register(tender, "测试采购", pack.Name, "测试采购计划", new LotPlan(DemoTenderContext.Lot, "办公设备", budget));
        await purchase.Publish(await purchase.Documents("询价通知书", DemoProcurementSteps.LowestPrice(budget)));
        foreach (var (index, supplier) in suppliers.Index())
        {
            await purchase.Respond(supplier, DemoProcurementSteps.OpeningListOf(400_000 + (index * index * 7_919)));
        }

        tender.Clock.JumpTo((await suppliers[0].Client.Tender(tender.Id)).Schedule!.Deadline.AddMilliseconds(1));
        await DemoOpening.Begin(tender);
        var (lot, spare) = ($"tenders/{tender.Id}/lots/{DemoTenderContext.Lot}", suppliers[0].Locks[1]);
        using var stranger = BrowserLikeHttpClient.Of(host.Url);
        Assert.NotNull((await stranger.Read($"{lot}/decrypt")).QuerySelector("#by-key"));

        await ReleaseWithKey(host.Url, lot, spare.Certificate, spare.Key, tender.Now);

        var opening = (await host.Participants.Organisation.Client.Mine(tender.Id)).Openings.Single().Opening;
        Assert.Equal(suppliers[0].Party, Assert.Single(opening.Rows, row => row.State == RowState.Released).Bidder);
        Assert.True(await tender.View() is { Opening: null, Stage: LotStage.Bidding });
    }

    /// <summary>Does what the page does with a key: it locates the bid, fetches the kit and sends the secrets.</summary>
    private static async Task ReleaseWithKey(Uri centre, string lot, Certificate certificate, Sm2PrivateKey key, DateTimeOffset now)
    {
        using var client = BrowserLikeHttpClient.Of(centre);
        var content = await Locate(client, certificate, key, lot);
        var (bidder, kit) = await Ask<RecoveryKit>(client, "recovery-kit", new RecoveryKitRequest([content]), lot);
        var (session, path) = (Certificate.FromPem(kit.SessionCertificate), lot.Split('/'));
        var parts = from part in kit.Parts
                    let header = SealedHeader.TryParse(Encoding.ASCII.GetBytes(part.Header), out var read, out _) ? read : null
                    let message = StanzaOpener.Open(header!, StanzaRole.Bidder, key)!
                    select new ReleasedPart(part.Part, Digest.Of(message), [.. SessionEnvelope.Seal(message, session, RandomNumberGenerator.Fill)]);
        var statement = new ReleaseRecord(path[1], path[3], bidder.Value, 1, kit.LiveSet.Sm3(), session.Id, [.. parts], now);
        var command = new ReleaseWithoutLoginRequest(new(path[3]), bidder, content, statement.ToText());
        Assert.Null(await client.Post(
            $"api/tenders/{path[1]}/acts/release_without_login",
            new { CommandId = RandomNumberGenerator.GetHexString(32, lowercase: true), Command = command }));
    }

    private static async Task<List<SealedBid>> Submit(TenderApiScenario scenario)
    {
        scenario.Host.Clock.Advance(TimeSpan.FromHours(2));
        var bids = new List<SealedBid>();
        for (var index = 0; index < 3; index++)
        {
            bids.Add(await scenario.Seal(await scenario.NewBidder(index + 1), 1, 900_000_000 + (index * 7_000_000)));
            await bids[index].Submit();
        }

        return bids;
    }

    private static async Task Begin(TenderApiScenario scenario)
    {
        await scenario.Close();
        await scenario.Organiser.Client.BeginOpening(scenario.Tender, scenario.CurrentLot, scenario.Officer.Encryption, scenario.Supervisor.Encryption);
    }

    private static Task<Digest> Locate(BrowserLikeHttpClient client, TestUser holder) =>
        Locate(client, holder.Encryption, holder.EncryptionKey, Lot);

    private static async Task<Digest> Locate(BrowserLikeHttpClient client, Certificate certificate, Sm2PrivateKey key, string lot)
    {
        var locator = await Ask<BidLocator>(client, "bid-locator", new BidLocatorRequest(certificate.ToPem()), lot);
        var text = Encoding.ASCII.GetString(SessionEnvelope.Open(Convert.FromBase64String(locator.Envelope), key)!);
        return Digest.Parse(text["bid-locator/1 ".Length..]);
    }

    private static async Task<T> Ask<T>(BrowserLikeHttpClient client, string name, object request, string? lot = null)
    {
        using var response = await client.Http.PostAsJsonAsync($"api/{lot ?? Lot}/{name}", request, GrainJson.Options);
        return (await response.EnsureSuccessStatusCode().Content.ReadFromJsonAsync<T>(GrainJson.Options))!;
    }

    private static async Task AssertArchivesVerify(TenderApiScenario scenario, TestUser winner)
    {
        const string Note = "decrypted without a login or signature";
        var award = new AwardApiScenario(scenario);
        await award.RunToResult(winner);
        await award.RunToAward();
        using var node = await NodeJsProcess.StartAsync("cross");
        foreach (var archive in new[] { await award.Archive(isRestricted: false), await award.Download(isRestricted: true) })
        {
            var inBrowser = await BrowserVerifierParityTests.Check(node, archive.ToArray());
            Assert.Empty(inBrowser.Where(check => check.Outcome == "failed"));
            Assert.Contains(inBrowser, check => check.Detail.Contains(Note, StringComparison.Ordinal));
            using var record = TenderArchive.Open(archive);
            var results = await DemoRunnerTests.Verify(record);
            Assert.Empty(results.Where(check => check.IsFailed).Select(check => check.Detail));
            Assert.Contains(results, check => check.Detail.Contains(Note, StringComparison.Ordinal));
        }
    }
}
