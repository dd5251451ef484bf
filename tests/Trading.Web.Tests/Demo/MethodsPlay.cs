using System.IO.Compression;
using System.Text;
using Trading.Web.Demo;

namespace Trading.Web.Tests.Demo;

/// <summary>
/// <c>--demo=methods</c>, played once for all tests that read its records. <c>TRADING_WAYS=quotation,…</c> plays only some, for whoever works on one.
/// </summary>
public sealed class MethodsPlay : IAsyncLifetime
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("trading-methods-");

    /// <summary>Where the centre published its records.</summary>
    public string Records => Path.Combine(Data, "records");

    private string Data => Path.Combine(_folder.FullName, "data");

    /// <summary>All that a record says, names of its files too.</summary>
    public static string TextOf(byte[] zip)
    {
        using var archive = new ZipArchive(new MemoryStream(zip));
        var told = new StringBuilder();
        foreach (var entry in archive.Entries)
        {
            using var reader = new StreamReader(entry.Open(), Encoding.UTF8);
            told.Append(entry.FullName).Append(reader.ReadToEnd());
        }

        return told.ToString();
    }

    /// <summary>The public record of a tender.</summary>
    public Task<byte[]> Record(string tender) => File.ReadAllBytesAsync(Path.Combine(Records, $"{tender}.zip"));

    public async Task InitializeAsync()
    {
        using var output = new StringWriter();
        string[] some = Environment.GetEnvironmentVariable("TRADING_WAYS") is { Length: > 0 } ways ? [$"--way={ways}"] : [];
        var code = await DemoPlay.Run(
            DemoOptions.Read(["--demo=methods", .. some, "--exit", "--urls", $"http://127.0.0.1:{DemoRecords.FreePort()}", "--data", Data]), output,
            new DemoClock(new DateTimeOffset(2026, 12, 23, 1, 0, 0, TimeSpan.Zero), TimeProvider.System));
        Assert.True(code == 0, output.ToString());
    }

    public Task DisposeAsync()
    {
        _folder.Delete(recursive: true);
        return Task.CompletedTask;
    }
}

/// <summary>The tests that read the records of <see cref="MethodsPlay"/>.</summary>
[CollectionDefinition(nameof(MethodsPlay))]
public sealed class OfMethodsPlay : ICollectionFixture<MethodsPlay>;
