using System.Net;
using System.Text.Json;
using System.Xml.Linq;
using Microsoft.Extensions.DependencyInjection;
using Trading.Client;
using Trading.Grains.Documents;
using Trading.Grains.Parties;
using Trading.Grains.Records;
using Trading.Grains.Tenders;
using Trading.Proofs.Records;
using Trading.Silo.Revocations;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Portal;

/// <summary>
/// Tests the portal's public list pages and APIs over HTTP, with a completed tender and with invalid input.
/// </summary>
public sealed class PortalPagesTests
{
    private static readonly string[] Pages =
        ["", "results", "records", "parties", "help", "search", "api/notices", "api/notices/feed", "api/awards", "api/awards.csv", "api/awards.xlsx",
         "api/parties", "api/records"];

    private static readonly string[] InvalidQueries =
    [
        "page=99999999999999999999", "page=2147483647", "page=-1", "page=%00", "q=%00", "q=%3Cscript%3Ealert(1)%3C/script%3E",
        "q=%22%20or%201%3D1%20--", "q=*", "q=NEAR(", "from=2026-99-99", "from=2026-03-02&until=2026-03-01", "least=9&most=1",
        "least=1e400", "region=%25", "state=42", "notice=%F0%9F%92%A5", "kind=%27", "before=x", "digest=%00", "q=a&q=b",
        "words=%00", "words=%3Cscript%3Ealert(1)%3C/script%3E", "words=NEAR(%22", "appearance=%22",
    ];

    [Fact]
    public async Task Bad_input_is_handled_and_never_echoed_unescaped()
    {
        await using var host = await CentreHost.StartNew();
        await new TenderApiScenario(host).Publish();
        using var http = new HttpClient { BaseAddress = host.Url };
        foreach (var page in Pages)
        {
            foreach (var bad in InvalidQueries)
            {
                using var answer = await http.GetAsync($"{page}?{bad}");
                var text = await answer.Content.ReadAsStringAsync();
                var isHandled = answer.StatusCode == HttpStatusCode.OK
                    || (page.StartsWith("api/", StringComparison.Ordinal) && answer.StatusCode == HttpStatusCode.BadRequest);
                Assert.True(isHandled, $"{page}?{bad}: {(int)answer.StatusCode}");
                Assert.DoesNotContain("<script>alert", text, StringComparison.Ordinal);
            }
        }

        foreach (var page in new[] { "parties/%00", "parties/x'--", "parties/" + new string('9', 40), "parties/P00000000000000099" })
        {
            using var answer = await http.GetAsync(page);
            Assert.True(answer.StatusCode is HttpStatusCode.NotFound or HttpStatusCode.BadRequest, $"{page}: {(int)answer.StatusCode}");
        }
    }

    [Fact]
    public async Task An_awarded_tender_appears_in_every_list()
    {
        var scenario = await TenderApiScenario.Start();
        await using var host = scenario.Host;
        host.Clock.Advance(TimeSpan.FromHours(2));
        var bidders = new List<TestUser>();
        for (var number = 1; number <= 3; number++)
        {
            var bidder = await scenario.NewBidder(number);
            await (await scenario.Seal(bidder, 1, 900_000_000 + number)).Submit();
            bidders.Add(bidder);
        }

        // Company change (主体变更): a bidder is renamed before the opening and stays in the tender.
        var renameProof = await scenario.Reception.Client.Upload(new MemoryStream("变更证明，仅供测试"u8.ToArray()), DocumentClass.Public);
        await scenario.Reception.Client.Execute(bidders[0].Party, new RecordChange(renameProof, new DateOnly(2026, 2, 27), "测试新名称公司"));

        // Another bidder is succeeded by a company with a new code, whose staff decrypt the bid with the original key.
        var (next, proof) = (await host.NewParty("测试承继公司", CentreHost.Code(150), PartyKind.Bidder), await scenario.Reception.Client.Upload(new MemoryStream("合并证明，仅供测试"u8.ToArray()), DocumentClass.Public));
        var former = next with { Client = host.Client(), Identity = next.Identity with { Party = bidders[1].Party } };
        var stranger = await Assert.ThrowsAsync<CentreRefusedException>(() => former.Client.Login(former.Identity));
        Assert.Equal("NotRegisteredHere", stranger.Problem.Code);
        await scenario.Reception.Client.Execute(bidders[1].Party, new RecordChange(proof, new DateOnly(2026, 2, 27), Successor: next.Party));
        await former.Client.Login(former.Identity);
        bidders[1] = bidders[1] with { Client = former.Client, Identity = former.Identity };
        await host.App.Services.GetRequiredService<CrlRefreshService>().Fetch(default);
        await Open(scenario, bidders);
        using var record = await new AwardApiScenario(scenario).Finish(bidders[0]);
        using var http = new HttpClient { BaseAddress = host.Url };
        await host.WaitUntilIdle();
        Assert.Contains($"/api/tenders/{TenderApiScenario.Id}/record", await http.GetStringAsync("records"), StringComparison.Ordinal);

        using var awards = JsonDocument.Parse(await http.GetStringAsync("api/awards"));
        var row = awards.RootElement.GetProperty("rows")[0];
        Assert.Equal(3, row.GetProperty("bidders").GetInt32());
        Assert.Equal(1, awards.RootElement.GetProperty("sum").GetProperty("count").GetInt32());
        var winner = row.GetProperty("winner").GetString()!;
        Assert.Contains(winner, await http.GetStringAsync("api/awards.csv"), StringComparison.Ordinal);
        Assert.Contains(" → 测试新名称公司", await http.GetStringAsync("api/awards.csv"), StringComparison.Ordinal);
        Assert.Contains(" → 测试新名称公司", WebUtility.HtmlDecode(await http.GetStringAsync($"tenders/{TenderApiScenario.Id}/lots/{TenderApiScenario.Lot}/room")), StringComparison.Ordinal);
        Assert.Contains($"/api/documents/{renameProof}", await http.GetStringAsync($"parties/{winner}"), StringComparison.Ordinal);
        Assert.Contains(TenderApiScenario.Id.Value, await http.GetStringAsync("results?q=" + winner), StringComparison.Ordinal);
        Assert.DoesNotContain(TenderApiScenario.Id.Value, await http.GetStringAsync("results?until=2026-01-01"), StringComparison.Ordinal);

        // The archive includes the CRL.
        using var opened = ArchiveKinds.Open(new MemoryStream(record.ToArray()));
        Assert.Single(opened.Revocations);
        Assert.Equal((bidders[1].Party, next.Party), (Assert.Single(opened.Changes).Party, opened.Changes[0].Successor));
        Assert.Equal(CheckOutcome.Held, (await ArchiveVerifier.VerifyAsync(opened).FirstAsync(check => check.Id == "certificates")).Outcome);

        using var credit = JsonDocument.Parse(await http.GetStringAsync($"api/parties/{winner}/credit"));
        Assert.Contains(credit.RootElement.GetProperty("facts").EnumerateArray(), fact => fact.GetProperty("kind").GetString() == "awarded");
        Assert.Contains(TenderApiScenario.Id.Value, await http.GetStringAsync($"parties/{winner}?kind=Awarded"), StringComparison.Ordinal);

        var feed = XDocument.Parse(await http.GetStringAsync("api/notices/feed?notice=award"));
        Assert.Single(feed.Root!.Elements(XName.Get("entry", "http://www.w3.org/2005/Atom")));

        using var records = JsonDocument.Parse(await http.GetStringAsync("api/records"));
        var digest = records.RootElement.GetProperty("rows")[0].GetProperty("digest").GetString()!;
        Assert.Equal(Proofs.Primitives.Digest.Of(record.ToArray()).ToString(), digest);
        Assert.Contains("与公布的校验码一致", await http.GetStringAsync($"records?digest={digest}"), StringComparison.Ordinal);
        Assert.Contains("没有公布过", await http.GetStringAsync($"records?digest={new string('0', 64)}"), StringComparison.Ordinal);
        using var unknown = await http.GetAsync($"api/records/{new string('0', 64)}");
        Assert.Equal(HttpStatusCode.NotFound, unknown.StatusCode);

        var own = await bidders[0].Client.Login(bidders[0].Identity);
        using var request = new HttpRequestMessage(HttpMethod.Get, "projects");
        request.Headers.Authorization = new("Bearer", own.Token);
        using var mine = await http.SendAsync(request);
        Assert.Contains(TenderApiScenario.Id.Value, await mine.Content.ReadAsStringAsync(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_help_page_searches_topics_and_the_glossary_without_JavaScript()
    {
        await using var host = await CentreHost.StartNew();
        using var http = new HttpClient { BaseAddress = host.Url };
        Assert.Contains("id=\"pass-phrase\"", await http.GetStringAsync("help?q=口令"), StringComparison.Ordinal);
        Assert.DoesNotContain("id=\"pass-phrase\"", await http.GetStringAsync("help?q=监督台"), StringComparison.Ordinal);
        Assert.Contains("招标投标法 第三十四条", await http.GetStringAsync("help?q=opening"), StringComparison.Ordinal);
        Assert.Contains("没有找到", await http.GetStringAsync("help?q=zzzz"), StringComparison.Ordinal);
    }

    /// <summary>Runs the bid opening, from the submission deadline until the prices are announced.</summary>
    private static async Task Open(TenderApiScenario scenario, IReadOnlyList<TestUser> bidders)
    {
        await scenario.Close();
        await scenario.Organiser.Client.BeginOpening(TenderApiScenario.Id, TenderApiScenario.Lot, scenario.Officer.Encryption, scenario.Supervisor.Encryption);
        foreach (var bidder in bidders)
        {
            await bidder.Client.Release(TenderApiScenario.Id, TenderApiScenario.Lot, bidder.EncryptionKey);
        }

        await scenario.Organiser.Client.Execute(TenderApiScenario.Id, new CloseWindow(TenderApiScenario.Lot));
        foreach (var custodian in scenario.Custodians.Take(2))
        {
            await custodian.Client.SignWindowShut(TenderApiScenario.Id, TenderApiScenario.Lot);
        }

        foreach (var custodian in scenario.Custodians.Take(2))
        {
            await custodian.Client.ReleaseShares(TenderApiScenario.Id, TenderApiScenario.Lot, custodian.EncryptionKey);
        }

        await scenario.WaitForTender("the opening", async () =>
            await scenario.Tenderee.Client.Opening(TenderApiScenario.Id, TenderApiScenario.Lot) is { Phase: OpeningPhase.PriceReading } open ? open : null);
    }
}
