using Trading.Web.Api;
using Trading.Web.Demo.Practice;
using Trading.Web.Identity;

namespace Trading.Web.Demo;

/// <summary>The centre of a demo: one node, or one that leads and one that joined it, to which everybody comes.</summary>
internal sealed class DemoNodes(DemoOptions options, DemoClock clock)
{
    /// <summary>Of the node that leads, where another one stands before it.</summary>
    private const string LeadUrl = "http://127.0.0.1:5079";

    private static readonly string[] Unlimited =
        ["--Limits:DoorRequestsPerMinute=100000", "--Limits:RequestsPerMinute=1000000", "--Limits:OffersPerSecond=1000000", "--Limits:AddressRequestsPerMinute=1000000"];

    /// <summary>Sessions go by the demo's clock, which jumps over weeks: they last until their person logs out, or the certificate ends.</summary>
    private static readonly string[] LongSessions = ["--Sessions:Idle=3650.00:00:00", "--Sessions:Lifetime=3650.00:00:00"];

    /// <summary>A demo's few recordings fit where less is free than a centre keeps in reserve.</summary>
    private const string NoReserve = "--Recordings:Reserve=0";

    /// <summary>The later wins: a limit that the command line names holds.</summary>
    private string[] Common => [.. options.HasLimits ? [] : Unlimited, .. LongSessions, NoReserve, .. options.Rest, "--database", options.Database ?? ""];

    public WebApplication Lead(DemoGuide guide, DemoRobots robots, IDemoWatcher? watcher = null) => Centre.Build(
        [
            .. Common, .. Own(options.IsJoined ? LeadUrl : options.Url, options.Data), "--ForwardedHeaders_Enabled", $"{options.IsJoined}",
            .. options.IsJoined ? ["--Engine:Port=11111"] : Array.Empty<string>(),
        ],
        clock,
        builder =>
        {
            DemoSignIn.Register(builder.Services, guide).AddSingleton<IUncounted>(robots);
            watcher?.Configure(builder.Services);
        });

    /// <summary>Starts the second node, once the one that leads runs; null where there is none.</summary>
    public async Task<WebApplication?> Join()
    {
        if (!options.IsJoined)
        {
            return null;
        }

        var node = Centre.Build(
            [.. Common, .. Own(options.Url, options.Data), "--join", LeadUrl, "--Engine:Port=11112"], clock);
        await node.StartAsync();
        return node;
    }

    /// <summary>A test centre in which robots are as fast as they can.</summary>
    internal static string[] Settings(string url, string data) => [.. Unlimited, .. LongSessions, .. Own(url, data)];

    /// <summary>Nobody waits for the log, and it reports to its own practice hub.</summary>
    private static string[] Own(string url, string data) =>
    [
        $"--Exchange:Operator={CentreKeys.TestCreditCode()}", $"--Exchange:Service={CentreKeys.TestCreditCode()}", "--Exchange:TradePlatform=TEST0000001", "--Exchange:ServicePlatform=TEST0000002",
        "--Exchange:Division=110000", $"--Exchange:Site={Local(url)}", $"--Exchange:Url={Local(url)}/api/practice-hub", "--Exchange:OcdsPrefix=ocds-213czf",
        "--urls", url, "--data", data, "--Centre:TestCa=true", "--Log:Interval=00:00:01", "--Logging:LogLevel:Default=Warning",
    ];

    /// <summary>What listens on every address of the machine answers on this one.</summary>
    private static string Local(string url) => url.TrimEnd('/').Replace("0.0.0.0", "127.0.0.1", StringComparison.Ordinal);
}
