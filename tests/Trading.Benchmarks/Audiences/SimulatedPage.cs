using System.Buffers;
using System.Buffers.Text;
using System.Collections.Concurrent;
using System.Diagnostics;
using System.IO.Pipelines;
using System.Net.WebSockets;
using System.Text;
using Trading.Web.Platform.LivePages;

namespace Trading.Benchmarks.Audiences;

/// <summary>
/// Simulates a logged-in user's live-updating page by sending the requests that a browser would.
/// <see cref="ChromiumTrafficCheck"/> compares them with a real browser's.
/// </summary>
internal sealed class SimulatedPage(BenchmarkUser user, string kind, string address) : IAsyncDisposable
{
    private const byte Separator = 0x1e;

    private readonly CancellationTokenSource _closing = new();
    private readonly TaskCompletionSource _hasPanel = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private Task _running = Task.CompletedTask;
    private Task _chart = Task.CompletedTask;

    public BenchmarkUser User => user;

    public string Address => address;

    public PageTraffic Traffic { get; } = new();

    /// <summary>
    /// Every count of decrypted bids that the page received during a bid opening, with its arrival timestamp.
    /// </summary>
    public ConcurrentQueue<(long At, int Count)> Released { get; } = new();

    /// <summary>
    /// The number of gaps of over three seconds between server messages. A real page marks its data as outdated after
    /// such a gap.
    /// </summary>
    public int StaleCount { get; private set; }

    /// <summary>The timestamp at which the latest panel update arrived.</summary>
    public long PanelAt { get; private set; }

    /// <summary>Opens pages, eight at a time, and waits until each is live.</summary>
    public static Task Open(IEnumerable<SimulatedPage> pages) =>
        Parallel.ForEachAsync(pages, new ParallelOptions { MaxDegreeOfParallelism = 8 }, async (page, _) => await page.Open());

    public static Task Close(IEnumerable<SimulatedPage> pages) => Task.WhenAll(pages.Select(page => page.DisposeAsync().AsTask()));

    public async Task Get(string path)
    {
        Traffic.AddRequest(new Uri(user.Http.BaseAddress!, path));
        Traffic.AddBytes((await user.Http.GetByteArrayAsync(path)).Length);
    }

    public async ValueTask DisposeAsync()
    {
        await _closing.CancelAsync();
        await _running.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await _chart;
        _closing.Dispose();
    }

    private static int? NumberAfter(ReadOnlySpan<byte> message, ReadOnlySpan<byte> name) =>
        message.IndexOf(name) is >= 0 and var at && Utf8Parser.TryParse(message[(at + name.Length)..], out int number, out _) ? number : null;

    private async Task Open()
    {
        await Get(address);

        // A page with a text field fetches the key that encrypts its unsent drafts.
        await Get("/login?handler=TypingKey&lasting=true");
        _running = Run();
        await await Task.WhenAny(_hasPanel.Task, _running).WaitAsync(TimeSpan.FromMinutes(2));
    }

    private async Task Run()
    {
        for (var wait = 500; ; wait = Math.Min(2 * wait, 8000))
        {
            try
            {
                await Follow();
            }
            catch (Exception e) when (e is WebSocketException or IOException)
            {
                // Reconnect, as the real page does.
            }

            await Task.Delay((int)(wait * (0.5 + Random.Shared.NextDouble())), _closing.Token);
        }
    }

    private async Task Follow()
    {
        using var socket = new ClientWebSocket();
        var hub = new UriBuilder(user.Http.BaseAddress!) { Scheme = "ws", Path = LivePageHub.Path }.Uri;
        await socket.ConnectAsync(hub, user.Http, _closing.Token);
        Traffic.AddConnection(hub);
        await Send("""{"protocol":"json","version":1}""");
        await Send($$"""{"type":4,"invocationId":"0","target":"Follow","arguments":["{{kind}}","{{address}}","zh",true,true]}""");
        var reader = PipeReader.Create(WebSocketStream.Create(socket, WebSocketMessageType.Text));
        var (age, last, ping, time) = (Stopwatch.StartNew(), 0.0, 15.0, kind is "opening" or "auction" ? 1.0 : double.MaxValue);
        while (await reader.ReadAsync(_closing.Token) is { IsCompleted: false, Buffer: var buffer })
        {
            for (; buffer.PositionOf(Separator) is { } end; buffer = buffer.Slice(end).Slice(1))
            {
                if (Receive(buffer.Slice(0, end)))
                {
                    await Send("""{"type":1,"target":"Acknowledge","arguments":[]}""");
                }
            }

            reader.AdvanceTo(buffer.Start, buffer.End);
            var now = age.Elapsed.TotalSeconds;
            (StaleCount, last) = (StaleCount + (now - last > 3 ? 1 : 0), now);
            if (now >= Math.Min(time, ping))
            {
                await Send(now >= time ? """{"type":1,"invocationId":"1","target":"Time","arguments":[]}""" : """{"type":6}""");
                (time, ping) = (now >= time ? now + 60 : time, now + 15);
            }
        }

        Task Send(string message)
        {
            Traffic.AddCall(message);
            return socket.SendAsync(Encoding.UTF8.GetBytes(message + (char)Separator), WebSocketMessageType.Text, true, _closing.Token);
        }
    }

    /// <summary>
    /// Records a received frame, and returns whether it asks for an acknowledgement. It skips JSON parsing, to leave
    /// the CPU to the server.
    /// </summary>
    private bool Receive(ReadOnlySequence<byte> bytes)
    {
        var message = bytes.IsSingleSegment ? bytes.FirstSpan : bytes.ToArray();
        Traffic.AddFrame(message.Length + 1);
        if (NumberAfter(message, "\"released\":\""u8) is { } released)
        {
            Released.Enqueue((Stopwatch.GetTimestamp(), released));
        }

        if (kind == "auction" && _chart.IsCompletedSuccessfully && NumberAfter(message, "\"height\":"u8) is { } height)
        {
            _chart = Task.WhenAll(Get($"{address}/chart.svg?height={height}&theme=light"), Task.Delay(1000));
        }

        if (message.IndexOf("\"panel\":"u8) >= 0 && message.IndexOf("\"panel\":\"\""u8) < 0)
        {
            PanelAt = Stopwatch.GetTimestamp();
            _hasPanel.TrySetResult();
        }

        return message.IndexOf("\"acknowledge\":true"u8) >= 0;
    }
}
