using System.Text.Json.Nodes;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;
using Trading.Grains.Draws;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;
using Trading.Web.Tests.Experts;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.CommandLine;

/// <summary>
/// Tests the CLI command that phones drawn experts through a call gateway and records their answers on the server. The
/// gateway receives phone numbers, but no names or project details.
/// </summary>
[Trait(TestTier.Name, TestTier.Extended)]
public sealed class ExpertNotifierCliTests
{
    [Fact]
    public async Task The_call_gateway_receives_no_names_or_project_details_and_its_answers_are_recorded()
    {
        var tender = await TenderApiScenario.Start();
        await using var host = tender.Host;
        var (scenario, office) = await SetUpSealedDraw(tender);
        using var tool = office;
        var calls = new List<JsonNode>();

        // The fake gateway returns these answers in order. After a "pending" answer, the CLI sends the same call again
        // with the same id.
        var answers = new Queue<string>(
        [
            """{"answer":"declines","reason":"出差\n在外"}""", """{"answer":"pending"}""", """{"answer":"silent"}""", """{"answer":"pending"}""",
            """{"answer":"accepts"}""", """{"answer":"silent"}""", """{"answer":"accepts"}""", """{"answer":"accepts"}""",
        ]);
        await using var gateway = await StartGateway(calls, answers);
        string[] command = ["call", .. tool.Identity, "--draw", ExpertDrawScenario.Id.Value, "--encrypt-key", tool.PathOf("keys/encrypt.key"),
            "--gateway", gateway.Urls.Single() + "/calls", "--gateway-token-file", await tool.Write("token", "test-token\n"), "--once"];
        await tool.AssertSucceeds(command);
        Assert.Contains("0 of 3 will come, 1 will not, 3 still to answer", tool.Out, StringComparison.Ordinal);
        await tool.AssertSucceeds(command);
        Assert.Contains("3 of 3 will come, 1 will not, 0 still to answer", tool.Out, StringComparison.Ordinal);
        Assert.Equal(new CallCount(4, 3, 1) { Refused = 1 }, (await scenario.Room).Calls);
        Assert.Empty(answers);

        var phones = ExpertDrawScenario.Experts.Select(expert => expert.Phone).ToHashSet();
        Assert.All(calls, call =>
        {
            Assert.Equal(["id", "meeting", "place", "text", "to"], call.AsObject().Select(member => member.Key).Order(StringComparer.Ordinal));
            Assert.Contains(call["to"]!.GetValue<string>(), phones);
            Assert.Contains("评标一室", call["text"]!.GetValue<string>(), StringComparison.Ordinal);
            Assert.DoesNotContain("SZ2026", call.ToJsonString(), StringComparison.Ordinal);
            Assert.DoesNotContain("测试", call["text"]!.GetValue<string>(), StringComparison.Ordinal);
        });
        Assert.Equal(calls[1]["id"]!.GetValue<string>(), calls[4]["id"]!.GetValue<string>());
    }

    [Fact]
    public async Task Without_a_gateway_calls_and_answers_are_exchanged_as_files()
    {
        var tender = await TenderApiScenario.Start();
        await using var host = tender.Host;
        var (scenario, office) = await SetUpSealedDraw(tender);
        using var tool = office;
        var outbox = Directory.CreateDirectory(tool.PathOf("outbox")).FullName;
        string[] command = ["call", .. tool.Identity, "--draw", ExpertDrawScenario.Id.Value, "--encrypt-key", tool.PathOf("keys/encrypt.key"), "--outbox", outbox, "--once"];
        await tool.AssertSucceeds(command);
        var first = Directory.GetFiles(outbox);
        Assert.Equal(3, first.Length);
        await tool.AssertSucceeds(command);
        Assert.Equal(first.Order(), Directory.GetFiles(outbox).Order());

        // An expert who does not answer is called once more, and then the next reserve expert is called.
        await Answer(first[0], "silent");
        await tool.AssertSucceeds(command);
        var second = Directory.GetFiles(outbox, "*.json").Except(first).Single(path => !path.EndsWith(".answer.json", StringComparison.Ordinal));
        await Answer(second, "silent");
        await tool.AssertSucceeds(command);
        Assert.Contains("1 will not", tool.Out, StringComparison.Ordinal);
        Assert.False(File.Exists(first[0]) || File.Exists(second));

        await Answer(first[1], "perhaps");
        Assert.Contains("is not a valid reply file", await tool.AssertFails(command), StringComparison.Ordinal);
        await Answer(first[1], "accepts");
        await tool.AssertSucceeds(command);
        Assert.Equal(1, (await scenario.Room).Calls!.Accepted);
    }

    /// <summary>
    /// The CLI is run without a draw id, as it is when used as a service. Two experts never answer, and the server
    /// restarts shortly before their time to answer expires.
    /// </summary>
    [Fact]
    public async Task Reserve_experts_are_called_automatically_when_drawn_experts_do_not_answer_in_time()
    {
        var tender = await TenderApiScenario.Start();
        await using var host = tender.Host;
        var (scenario, office) = await SetUpSealedDraw(tender);
        using var tool = office;
        var outbox = Directory.CreateDirectory(tool.PathOf("outbox")).FullName;
        string[] command = ["call", .. tool.Identity, "--encrypt-key", tool.PathOf("keys/encrypt.key"), "--outbox", outbox, "--once"];
        await tool.AssertSucceeds(command);
        var first = Directory.GetFiles(outbox);
        Assert.Equal(3, first.Length);
        await Answer(first[0], "accepts");
        await tool.AssertSucceeds(command);

        host.Clock.MoveTo(host.Clock.GetUtcNow() + DrawRules.AnswerTime - TimeSpan.FromMinutes(1));
        await host.Restart();
        Assert.Equal(new CallCount(3, 1, 0), (await Eventually.WaitFor("the room", async () => (await scenario.Room).Calls)));
        host.Clock.MoveTo(host.Clock.GetUtcNow() + TimeSpan.FromMinutes(1));
        await Eventually.WaitFor("the next reserves", async () => (await scenario.Room).Calls is { Called: 5, Accepted: 1, Absent: 2 } calls ? calls : null);

        await tool.AssertSucceeds(command);
        var second = Directory.GetFiles(outbox);
        Assert.Equal(2, second.Length);
        Assert.Empty(second.Intersect(first));
    }

    [Fact]
    public async Task A_wrong_key_cannot_decrypt_the_phone_numbers()
    {
        var tender = await TenderApiScenario.Start();
        await using var host = tender.Host;
        var (_, office) = await SetUpSealedDraw(tender);
        using var tool = office;
        Directory.CreateDirectory(tool.PathOf("outbox"));
        Assert.Contains(
            "cannot decrypt the experts' phone numbers",
            await tool.AssertFails(["call", .. tool.Identity, "--draw", ExpertDrawScenario.Id.Value, "--encrypt-key", tool.PathOf("keys/sign.key"), "--outbox", tool.PathOf("outbox")]),
            StringComparison.Ordinal);
    }

    private static Task Answer(string call, string answer) =>
        File.WriteAllTextAsync(call[..^".json".Length] + ".answer.json", $$"""{"answer":"{{answer}}"}""");

    /// <summary>
    /// Draws experts, leaving the list of names encrypted, and sets up a CLI user for the staff member who notifies
    /// them.
    /// </summary>
    private static async Task<(ExpertDrawScenario Play, CliTestUser Office)> SetUpSealedDraw(TenderApiScenario tender)
    {
        var host = tender.Host;
        var notifier = await host.NewStaff("测试通知员", Role.Notifier);
        var scenario = new ExpertDrawScenario(tender) { Notifier = notifier };
        await scenario.Open();
        await scenario.Draw();
        await Eventually.WaitFor("the calls", async () => (await scenario.Room).Calls);
        var office = new CliTestUser(host.Url.ToString(), host.Clock);
        await office.WriteKeyFiles((Sm2PrivateKey)notifier.Identity.Key, notifier.Identity.Certificate, notifier.EncryptionKey, notifier.Encryption);
        return (scenario, office);
    }

    private static async Task<WebApplication> StartGateway(List<JsonNode> calls, Queue<string> answers)
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.WebHost.UseUrls("http://127.0.0.1:0");
        var gateway = builder.Build();
        gateway.MapPost("/calls", async (HttpRequest request) =>
        {
            if (request.Headers.Authorization != "Bearer test-token")
            {
                return Results.Unauthorized();
            }

            calls.Add((await JsonNode.ParseAsync(request.Body))!);
            return Results.Text(answers.Dequeue(), "application/json");
        });
        await gateway.StartAsync();
        return gateway;
    }
}
