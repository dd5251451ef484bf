using System.IO.Compression;
using System.Text;
using System.Text.RegularExpressions;
using Trading.Demo.Methods;
using Trading.Web.Tests.Support;
using Trading.Web.Tests.Survey;

namespace Trading.Web.Tests.Demo;

/// <summary>
/// Runs the procurement methods demo (<c>--demo=methods</c>) once for all tests that read its archives, and checks the
/// web pages after each step. Set <c>TRADING_WAYS=quotation,…</c> to run only some methods.
/// </summary>
public sealed class ProcurementMethodsFixture : IAsyncLifetime
{
    private DemoHost? _host;

    internal DemoHost Host => _host!;

    public PageSurveyFixture Survey { get; } = new();

    internal InboxConsistencyMonitor Inboxes { get; } = new(InboxCheckExemptions.LeftByMethodsDemo)
    {
        ReadModels = Environment.GetEnvironmentVariable("TRADING_WAYS") is null ? ["frameworks", "plans", "single-sources"] : [],
    };

    /// <summary>The folder of the published archives.</summary>
    public string Records => Path.Combine(_host!.Data, "records");

    /// <summary>All text in an archive, including file names.</summary>
    public static string TextOf(byte[] zip)
    {
        using var archive = new ZipArchive(new MemoryStream(zip));
        var text = new StringBuilder();
        foreach (var entry in archive.Entries)
        {
            using var reader = new StreamReader(entry.Open(), Encoding.UTF8);
            text.Append(entry.FullName).Append(reader.ReadToEnd());
        }

        // Remove long runs of zeros. A PDF pads its hexadecimal signature with zeros, so the signature's last digits
        // plus the padding could match a price that a test expects to be absent.
        return Regex.Replace(text.ToString(), "0{32,}", " ");
    }

    /// <summary>The public archive of a tender.</summary>
    public Task<byte[]> ArchiveOf(string tender) => File.ReadAllBytesAsync(Path.Combine(Records, $"{tender}.zip"));

    public async ValueTask InitializeAsync()
    {
        var host = _host = await DemoHost.Start(new DateTimeOffset(2026, 12, 23, 1, 0, 0, TimeSpan.Zero), Inboxes);
        await using var browser = ChromiumLauncher.SkipReason is null ? await ChromiumLauncher.OpenScope() : null;
        if (browser is not null)
        {
            Survey.PrepareBrowser(browser);
        }

        foreach (var method in DemoProcurementMethods.SelectByName(Environment.GetEnvironmentVariable("TRADING_WAYS") is { Length: > 0 } some ? some : null))
        {
            await host.RunDemo(method, () => browser is null ? Task.CompletedTask : Survey.SurveyPages(host, method));
        }

        await Inboxes.OnEnded();
    }

    public ValueTask DisposeAsync() => _host?.DisposeAsync() ?? ValueTask.CompletedTask;
}

/// <summary>The tests that read the archives of <see cref="ProcurementMethodsFixture"/>.</summary>
[CollectionDefinition(nameof(ProcurementMethodsFixture))]
public sealed class ProcurementMethodsCollection : ICollectionFixture<ProcurementMethodsFixture>;
