using System.Net;
using System.Net.Sockets;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Trading.Demo;
using Trading.Grains.Documents;
using Trading.Grains.Law;
using Trading.Grains.Records;
using Trading.Grains.Shell;
using Trading.Proofs.Certificates;
using Trading.Web.Demo;

namespace Trading.Web.Tests.Demo;

/// <summary>
/// Runs the demo once for all tests in the collection and keeps its console output, data directory, public and
/// restricted archives and signing keys.
/// </summary>
public sealed class DemoArchivesFixture : IAsyncLifetime
{
    /// <summary>
    /// The simulated time at which the demo starts: a Sunday shortly before New Year, where no official holiday
    /// schedule is known for either year. CI also runs the demo from the real current date.
    /// </summary>
    private static readonly DateTimeOffset Day = new(2029, 12, 23, 1, 0, 0, TimeSpan.Zero);

    internal static readonly DemoSchedule Days = DemoSchedule.From(BeijingDay.Of(Day));

    private static readonly TenderId Tender = DemoScenario.Tender;

    public string Data { get; } = Path.Combine(Directory.CreateTempSubdirectory("trading-demo-").FullName, "data");

    public string Output { get; private set; } = "";

    public byte[] Public { get; private set; } = [];

    public byte[] Restricted { get; private set; } = [];

    public Certificate Root => Certificate.FromPem(File.ReadAllText(KeyPath("test-ca-root.crt")));

    internal InboxConsistencyMonitor Inboxes { get; } = new(InboxCheckExemptions.LeftByTheMainDemo)
    {
        ReadModels =
        [
            "contracts", "complaints", "ledgers", "bid-history", "running-tenders", "registered-experts", "other-draws", "pool-figures",
        ],
    };

    internal ArchivesWithKeys Archives => new(
        Public, Restricted, Root, KeyFile.Read(File.ReadAllText(KeyPath("centre.sign.key"))), KeyFile.Read(File.ReadAllText(KeyPath("log.key"))));

    public async ValueTask InitializeAsync()
    {
        using var output = new StringWriter();
        using var error = new StringWriter();

        // The low offer limit throttles the demo's bidders on a slow machine too.
        var options = DemoOptions.Read(
        [
            "--demo", "--exit", "--limits", "--Limits:OffersPerSecond=3",
            "--urls", $"http://127.0.0.1:{FreePort()}", "--data", Data,
        ]);
        int exitCode;
        try
        {
            exitCode = await DemoRunner.Run(options, output, new DemoClock(Day, TimeProvider.System), Inboxes, error);
        }
        catch (Xunit.Sdk.XunitException failure) when (error.ToString().Length > 0)
        {
            // A demo that stops early also fails the monitor's closing checks. Its own error names the cause.
            throw new InvalidOperationException($"The demo stopped early. {error}", failure);
        }

        Output = output.ToString();
        Assert.True(exitCode == 0, $"The demo exited with {exitCode}. {error}");

        Public = await File.ReadAllBytesAsync(Path.Combine(Data, "records", $"{Tender}.zip"));
        Restricted = await ReadRestricted();
    }

    public ValueTask DisposeAsync()
    {
        Directory.Delete(Path.GetDirectoryName(Data)!, recursive: true);
        return ValueTask.CompletedTask;
    }

    public static int FreePort()
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        return ((IPEndPoint)listener.LocalEndpoint).Port;
    }

    /// <summary>Reads the restricted archive from a centre restarted on the demo's data.</summary>
    private async Task<byte[]> ReadRestricted()
    {
        await using var centre = BuildRestartedHost();
        await centre.StartAsync();
        var record = await centre.Services.GetRequiredService<ITenderArchives>().Find(Tender, restricted: true);
        await using var stored = await centre.Services.GetRequiredService<IDocumentStore>().Open(record!.Digest);
        using var copy = new MemoryStream();
        await stored!.CopyToAsync(copy);
        await centre.StopAsync();
        return copy.ToArray();
    }

    private WebApplication BuildRestartedHost() => Web.CentreHostBuilder.Build(
        ["--urls", "http://127.0.0.1:0", "--data", Data, "--Centre:TestCa=true", "--Logging:LogLevel:Default=Error"],
        DemoDirectoryMarker.RestoreClock(Data, new DemoClock(Day, TimeProvider.System))!);

    private string KeyPath(string file) => Path.Combine(Data, "keys", file);
}

/// <summary>
/// Runs alone. The demo gives up on bid checking after two minutes, and that low-priority work gives way to other tests'
/// servers and browsers.
/// </summary>
[CollectionDefinition(Name, DisableParallelization = true)]
public sealed class DemoArchivesCollection : ICollectionFixture<DemoArchivesFixture>
{
    public const string Name = "the demo's records";
}
