using System.Globalization;
using System.Net;
using System.Net.Sockets;
using System.Text.Json;
using Trading.Benchmarks.Kernel;
using Trading.Demo;
using Trading.Web;

namespace Trading.Benchmarks.Centres;

/// <summary>A server in its own process, on a clock that the benchmark can advance.</summary>
internal sealed class ServerProcess(ChildProcess process, Uri url) : IDisposable
{
    public const string Step = "server";
    public const string Standby = "--Lease:Standby=true";

    private static readonly TimeSpan IdleCpuTime = TimeSpan.FromMilliseconds(240);

    private readonly HttpClient _http = new(new SocketsHttpHandler { AllowAutoRedirect = false, UseCookies = false }) { BaseAddress = url };

    public ChildProcess Process => process;

    public static Uri FreeUrl()
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        return new Uri($"http://{listener.LocalEndpoint}/");
    }

    /// <summary>
    /// The child process's entry point. Runs the server, and reads new times for its clock from standard input.
    /// </summary>
    public static async Task<int> Serve(string ahead, string[] args)
    {
        var clock = new DemoClock(TimeProvider.System.GetUtcNow() + TimeSpan.Parse(ahead, CultureInfo.InvariantCulture), TimeProvider.System);
        var clockUpdates = Task.Factory.StartNew(
            () =>
            {
                while (Console.ReadLine() is { } line)
                {
                    clock.AdvanceTo(DateTimeOffset.Parse(line, CultureInfo.InvariantCulture));
                    Console.WriteLine(line);
                }
            },
            TaskCreationOptions.LongRunning);
        await await Task.WhenAny(clockUpdates, args.Contains(Standby) ? new StandbyNode(args, clock).Run() : CentreHostBuilder.Build(args, clock).RunAsync());
        return 0;
    }

    /// <summary>Starts a server, and waits until it serves pages and has finished its background work.</summary>
    public static async Task<ServerProcess> StartAndWaitUntilIdle(DemoClock clock, Uri url, string[] args)
    {
        var server = new ServerProcess(ChildProcess.StartInteractive(null, [Step, clock.Ahead.ToString("c", CultureInfo.InvariantCulture), .. args]), url);
        while (!await server.IsUp())
        {
            if (await server.Process.WaitForExit(TimeSpan.FromMilliseconds(250)) is { } code)
            {
                throw new InvalidOperationException($"The server exited with code {code}.");
            }
        }

        // Low CPU use is not enough: a server that is rebuilding its read models also looks idle while it waits for the
        // database or a CPU. Check its health endpoint too.
        do
        {
            await WaitUntilIdle([server]);
        }
        while (!args.Contains(Standby) && !await server.HasCurrentReadModels());

        return server;
    }

    /// <summary>Waits for three seconds in which each server, with its child processes, uses less than 8% of a core.</summary>
    public static async Task WaitUntilIdle(IReadOnlyList<ServerProcess> servers)
    {
        TimeSpan[] before;
        do
        {
            before = [.. servers.Select(server => server.Process.TreeProcessorTime)];
            await Task.Delay(TimeSpan.FromSeconds(3));
        }
        while (servers.Zip(before, (server, earlier) => server.Process.TreeProcessorTime - earlier).Max() > IdleCpuTime);
    }

    public Task AdvanceClock(DateTimeOffset to) => process.SendLine(to.ToString("O", CultureInfo.InvariantCulture));

    public async Task Get(string path, string? token = null)
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, path);
        request.Headers.Authorization = token is null ? null : new("Bearer", token);
        using var response = await _http.SendAsync(request);
        response.EnsureSuccessStatusCode();
    }

    public void Dispose()
    {
        _http.Dispose();
        process.Dispose();
    }

    private async Task<bool> HasCurrentReadModels()
    {
        using var response = await _http.GetAsync("/api/health");
        var health = await response.Content.ReadFromJsonAsync<JsonElement>();
        return health.GetProperty("parts").GetProperty("read_models").ValueEquals("good");
    }

    private async Task<bool> IsUp()
    {
        try
        {
            await Get("/");
            return true;
        }
        catch (HttpRequestException)
        {
            return false;
        }
    }
}
