using System.Net.WebSockets;
using System.Text;
using System.Text.Json;
using Trading.Web.Onsite.Seats;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Onsite.Seats;

/// <summary>A connection to the seat hub, using SignalR's JSON protocol over a WebSocket.</summary>
internal sealed class SeatHubConnection : IDisposable
{
    private const char RecordSeparator = '\u001e';

    private readonly ClientWebSocket _socket = new();
    private readonly ReceivedMessages<JsonElement> _received = new();
    private int _calls;

    public static Task<SeatHubConnection> Connect(BrowserLikeHttpClient client) => Connect(client, SeatHub.Path);

    public static async Task<SeatHubConnection> Connect(BrowserLikeHttpClient client, string hub)
    {
        var connection = new SeatHubConnection();
        connection._socket.Options.SetRequestHeader("Cookie", client.Cookie);
        await connection._socket.ConnectAsync(new UriBuilder(client.Http.BaseAddress!) { Scheme = "ws", Path = hub }.Uri, default);
        await connection.Send(new { protocol = "json", version = 1 });
        _ = connection.Listen();
        return connection;
    }

    /// <summary>Invokes a hub method. Returns null on success, otherwise the refusal code.</summary>
    public async Task<string?> Call(string target, params object[] arguments)
    {
        var id = $"{++_calls}";
        await Send(new { type = 1, invocationId = id, target, arguments });
        var answer = await Find(target, "invocationId", id);
        Assert.False(answer.TryGetProperty("error", out var error), $"{error}");
        return answer.GetProperty("result") is { ValueKind: JsonValueKind.Object } result && result.TryGetProperty("refusal", out var refusal) && refusal.ValueKind == JsonValueKind.Object
            ? refusal.GetProperty("code").GetString() : null;
    }

    /// <summary>Waits for the hub's first call to the named client method and returns that call's arguments.</summary>
    public async Task<JsonElement> WaitForCall(string target) => (await Find(target, "target", target)).GetProperty("arguments");

    public void Dispose() => _socket.Dispose();

    private Task<JsonElement> Find(string what, string name, string value) =>
        _received.WaitFor(what, one => one.TryGetProperty(name, out var property) && property.GetString() == value);

    private Task Send(object message) => _socket.SendAsync(Encoding.UTF8.GetBytes(JsonSerializer.Serialize(message) + RecordSeparator), WebSocketMessageType.Text, true, CancellationToken.None);

    /// <summary>Reads until the socket closes. Replies to each message with a ping, so that a slow test stays connected.</summary>
    private async Task Listen()
    {
        var buffer = new byte[SeatHub.MaxMessageBytes];
        try
        {
            while (await _socket.ReceiveAsync(buffer, CancellationToken.None) is { MessageType: WebSocketMessageType.Text } got)
            {
                foreach (var text in Encoding.UTF8.GetString(buffer, 0, got.Count).Split(RecordSeparator, StringSplitOptions.RemoveEmptyEntries))
                {
                    _received.Add(JsonElement.Parse(text));
                }

                await Send(new { type = 6 });
            }
        }
        catch (Exception e) when (e is WebSocketException or OperationCanceledException or ObjectDisposedException)
        {
            // The socket was closed, so stop reading.
        }
    }
}
