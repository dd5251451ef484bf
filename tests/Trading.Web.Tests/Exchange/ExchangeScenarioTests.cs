using System.Net;
using System.Text.Json.Nodes;
using Trading.Grains.Outbox;
using Trading.Grains.Particulars;
using Trading.Web.Platform.Identity;
using Trading.Web.Tests.Demo;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Exchange;

/// <summary>
/// Tests that a lot still gets its unified deal code and is reported to the data exchange hub if the <c>Exchange</c>
/// settings are configured only after the tender is published.
/// </summary>
[Trait(TestTier.Name, TestTier.Extended)]
public sealed class ExchangeScenarioTests
{
    private static readonly ProjectParticulars Particulars = new("测试路一号", "测试招标人", "财政资金", "道路二公里", "测试监督部门", "资格条件", "联系人", "000-00000000", TakesConsortia: false);

    [Fact]
    public async Task A_published_lot_gets_a_deal_code_and_is_reported_to_the_hub_once_its_project_details_are_entered()
    {
        var url = $"http://127.0.0.1:{DemoArchivesFixture.FreePort()}";
        var scenario = await TenderApiScenario.Start(
        [
            "--urls", url, $"--Exchange:Operator={CentreKeys.TestCreditCode()}", $"--Exchange:Service={CentreKeys.TestCreditCode()}", "--Exchange:TradePlatform=TEST0000001",
            "--Exchange:ServicePlatform=TEST0000002", "--Exchange:Division=110000", $"--Exchange:Site={url}", $"--Exchange:Url={url}/api/practice-hub", "--Exchange:OcdsPrefix=ocds-213czf",
        ]);
        await using var host = scenario.Host;
        using var http = new HttpClient { BaseAddress = host.Url };

        // The unified deal code (统一交易标识码) appears on the public page and is searchable.
        var code = await Eventually.WaitFor("the lot's code", async () =>
            (await http.GetStringAsync("tenders/SZ2026-001")).Split('>', '<').FirstOrDefault(text => text.StartsWith("A99-", StringComparison.Ordinal)));
        Assert.Equal("SZ2026-001", JsonNode.Parse(await http.GetStringAsync($"api/codes/{Uri.EscapeDataString(code)}"))!["tender"]!.GetValue<string>());
        Assert.Contains("/tenders/SZ2026-001", await http.GetStringAsync($"?q={Uri.EscapeDataString(code)}"), StringComparison.Ordinal);

        // Nothing is reported to the hub until the project details are entered. Then all messages are sent, each parent
        // record before the records that refer to it.
        Assert.Equal(0, (await scenario.Reception.Client.SentMessages()).Total);
        await scenario.Reception.Client.StateParticulars(scenario.Tender, Particulars);
        var sent = await Eventually.WaitFor("the notice to be taken", async () =>
            (await scenario.Reception.Client.SentMessages()) is var page && page.Rows.Any(row => row.Message.Title.StartsWith("招标文件", StringComparison.Ordinal)) ? page : null);
        Assert.All(sent.Rows, row => Assert.Equal((Delivery.Taken, null), (row.Message.Delivery, row.Message.Answer)));
        Assert.Equal(5, sent.Total);

        var message = sent.Rows[0].Message;
        var bytes = await http.GetByteArrayAsync($"api/tenders/{scenario.Tender}/messages/{message.Key}/{message.Version}");
        Assert.Equal(message.Content, Proofs.Primitives.Digest.Of(bytes));

        // The Open Contracting Data Standard (OCDS) API lists the lot's release and returns its record by its
        // contracting id (ocid).
        var releases = JsonNode.Parse(await http.GetStringAsync("api/ocds/releases"))!["releases"]!.AsArray();
        Assert.Equal($"ocds-213czf-{code}", Assert.Single(releases)!["ocid"]!.GetValue<string>());
        var record = JsonNode.Parse(await http.GetStringAsync($"api/ocds/records/{Uri.EscapeDataString($"ocds-213czf-{code}")}"))!["records"]![0]!;
        Assert.Equal("active", record["compiledRelease"]!["tender"]!["status"]!.GetValue<string>());
        Assert.Equal(HttpStatusCode.NotFound, (await http.GetAsync("api/ocds/records/ocds-213czf-none")).StatusCode);
        Assert.Equal(HttpStatusCode.OK, (await http.GetAsync("figures?month=2026-03")).StatusCode);
    }
}
