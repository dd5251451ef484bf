using Trading.Cli.Calls;
using Trading.Connectors.Messaging;
using Trading.Grains.Draws;

namespace Trading.Cli.Tests;

public sealed class SmsNotifierTests
{
    [Fact]
    public async Task An_SMS_invitation_is_sent_exactly_once_after_a_provider_outage_and_then_polled_for_a_reply()
    {
        var code = "isp.SYSTEM_ERROR";
        await using var provider = await SimulatedHttpService.Start(() => $$"""{"Code":"{{code}}"}""");
        using var cli = new CliFixture();
        using var http = new HttpClient();
        using var warnings = new StringWriter();
        var host = CliEnvironment.CreateDefault() with { Error = warnings };
        var account = SmsSettings.Parse(
            $$"""
            {"provider": "aliyun", "endpoint": "{{provider.Url}}", "key_id": "test-id", "secret": "test-secret",
             "sign_name": "测试中心", "templates": "expert_invitation=I expert_reminder=R expert_dismissal=D"}
            """, SmsTemplates.ForExperts);
        var call = new ExpertCall("a", "138 0000 0000", new DateTimeOffset(2027, 3, 1, 1, 30, 0, TimeSpan.Zero), "评标一室", "您好");

        await Assert.ThrowsAsync<CliException>(() => SendOrPoll(call));
        Assert.Empty(cli.Files());
        code = "OK";
        provider.Requests.Clear();
        Assert.Null(await SendOrPoll(call));
        cli.Write("a.answer.json", """{"answer":"accepts"}""");
        Assert.Equal(SeatAnswer.Accepts, (await SendOrPoll(call))?.Answer);
        Assert.EndsWith(
            """=I&TemplateParam={"month":"03","day":"01","clock":"09:30","place":"评标一室"}""",
            Assert.Single(provider.Requests).Target, StringComparison.Ordinal);
        Assert.DoesNotContain("sms", await File.ReadAllTextAsync(cli.PathOf("a.json")), StringComparison.Ordinal);

        Assert.NotNull(await SendOrPoll(call with { Id = "b", Sms = SmsTemplates.ExpertDismissal }));
        Assert.Null(await SendOrPoll(call with { Id = "c", To = "000-00000000" }));
        Assert.Contains(
            "telephone the expert now, at the number in the outbox file c.json", warnings.ToString(),
            StringComparison.Ordinal);

        var outbox = new OutboxNotifier(host, cli.Folder);
        Assert.False(outbox.IsUndelivered("a"));
        Assert.True(outbox.IsUndelivered("c"));
        outbox.DeleteCall("c");
        Assert.False(outbox.IsUndelivered("c"));

        Task<CallAnswer?> SendOrPoll(ExpertCall next) =>
            new SmsNotifier(host, new SmsClient(account, http, host.Time, host.Entropy), new OutboxNotifier(host, cli.Folder)).PlaceOrPollCall(next, default);
    }
}
