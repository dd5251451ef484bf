using System.Text;
using System.Text.Json.Nodes;
using Microsoft.AspNetCore.Http;
using Trading.Connectors.Messaging;

namespace Trading.Connectors.Tests;

public sealed class WeComTests : IAsyncLifetime
{
    private const string Link = "https://centre.example/t";

    private static readonly HttpClient Http = new(new SocketsHttpHandler { UseProxy = false });

    private readonly StoppedClock _clock = new();
    private SimulatedHttpService _service = null!;
    private string _token = "first";
    private string _response = """{"errcode":0,"invaliduser":""}""";

    private int TokenRequests => _service.Requests.Count(request => request.Target.StartsWith("/cgi-bin/gettoken", StringComparison.Ordinal));

    public async ValueTask InitializeAsync() => _service = await SimulatedHttpService.Start(http => http.Response.WriteAsync(
        http.Request.Path == "/cgi-bin/message/send" ? (http.Request.Query["access_token"] == _token ? _response : """{"errcode":42001}""")
        : http.Request.Query["corpsecret"] == "test-secret" ? $$"""{"errcode":0,"access_token":"{{_token}}","expires_in":7200}"""
        : """{"errcode":40001,"errmsg":"invalid credential"}"""));

    public async ValueTask DisposeAsync() => await _service.DisposeAsync();

    [Fact]
    public async Task Concurrent_sends_share_one_access_token_and_renew_it_once_when_it_is_rejected_or_expired()
    {
        var client = Client();
        foreach (var (index, change) in new Action[] { () => { }, () => _token = "second", () => _clock.Now += TimeSpan.FromHours(2) }.Index())
        {
            change();
            var outcomes = await Task.WhenAll(client.Send("a", "通知", Link, default), client.Send("b", "通知", Link, default));
            Assert.All(outcomes, outcome => Assert.Equal(SendResult.Taken, outcome.Result));
            Assert.Equal(index + 1, TokenRequests);
        }
    }

    [Fact]
    public async Task With_a_wrong_secret_messages_are_deferred_and_the_token_is_requested_only_once()
    {
        var client = Client("wrong");
        await client.Send("a", "通知", Link, default);
        Assert.Equal(new SendOutcome(SendResult.Deferred, "WeCom 40001") { Detail = "invalid credential" }, await client.Send("a", "通知", Link, default));
        Assert.Equal(1, TokenRequests);
    }

    [Theory]
    [InlineData("""{"errcode":0,"invaliduser":"a"}""", SendResult.Refused)]
    [InlineData("""{"errcode":81013}""", SendResult.Refused)]
    [InlineData("""{"errcode":45009}""", SendResult.Deferred)]
    [InlineData("""{"errcode":42001}""", SendResult.Deferred)]
    [InlineData("{}", SendResult.Deferred)]
    public async Task An_unknown_recipient_is_a_permanent_failure_and_other_errors_defer_the_message(string response, SendResult expected)
    {
        _response = response;
        Assert.Equal(expected, (await Client().Send("a", "通知", Link, default)).Result);
    }

    [Fact]
    public async Task A_long_message_is_truncated_with_its_link_kept_and_its_angle_brackets_replaced()
    {
        await Client().Send("a", "<a>" + new string('长', 1000), Link, default);
        var content = (string)JsonNode.Parse(_service.Requests.Last().Body)!["text"]!["content"]!;
        Assert.Matches($"^\\(a\\)长+…\n{Link}$", content);
        Assert.InRange(Encoding.UTF8.GetByteCount(content), 2046, 2048);
    }

    [Fact]
    public async Task Messages_to_one_recipient_are_throttled_after_30_in_a_minute()
    {
        var client = Client();
        for (var i = 0; i < 30; i++)
        {
            Assert.Equal(SendResult.Taken, (await client.Send("a", "通知", Link, default)).Result);
            _clock.Now += TimeSpan.FromSeconds(1);
        }

        var held = await client.Send("a", "通知", Link, default);
        Assert.Equal((SendResult.RecipientThrottled, 31), (held.Result, _service.Requests.Count));
        Assert.Equal(SendResult.Taken, (await client.Send("b", "通知", Link, default)).Result);
        _clock.Now += held.RetryAfter!.Value;
        Assert.Equal(SendResult.Taken, (await client.Send("a", "通知", Link, default)).Result);
    }

    private WeComClient Client(string secret = "test-secret") => new(new Uri(_service.Url), "test-corp", 7, secret, Http, _clock);
}
