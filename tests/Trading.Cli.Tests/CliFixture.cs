using System.Net.NetworkInformation;
using System.Security.Cryptography;
using Trading.Proofs.Primitives;

namespace Trading.Cli.Tests;

/// <summary>Runs the CLI in process with a temporary directory, and keeps the output of the last run.</summary>
public sealed class CliFixture : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("trading-cli-");

    public string Out { get; private set; } = "";

    public string Error { get; private set; } = "";

    /// <summary>The value of the TRADING_PASSPHRASE environment variable.</summary>
    public string? Passphrase { get; set; }

    public Dictionary<string, string> Variables { get; set; } = [];

    public Entropy Entropy { get; set; } = RandomNumberGenerator.Fill;

    public HttpMessageHandler? Network { get; set; }

    public IEnumerable<PhysicalAddress> MacAddresses { get; set; } = [];

    public string Folder => _folder.FullName;

    public static string Vector(string name) => Path.Combine(AppContext.BaseDirectory, "vectors", name);

    public string PathOf(string name) => Path.Combine(Folder, name);

    public string Write(string name, string text)
    {
        File.WriteAllText(PathOf(name), text);
        return PathOf(name);
    }

    public string Write(string name, byte[] bytes)
    {
        File.WriteAllBytes(PathOf(name), bytes);
        return PathOf(name);
    }

    /// <summary>Returns the sorted relative paths of all files.</summary>
    public IEnumerable<string> Files() =>
        Directory.EnumerateFiles(Folder, "*", SearchOption.AllDirectories)
            .Select(path => Path.GetRelativePath(Folder, path)).Order(StringComparer.Ordinal);

    /// <summary>The clock that the CLI uses.</summary>
    public TimeProvider Time { get; init; } = new ClockWithoutElapsedTime();

    public Task<int> RunAsync(params string[] arguments) => RunAsync(arguments, CancellationToken.None);

    public async Task<int> RunAsync(string[] arguments, CancellationToken cancellation)
    {
        using var output = new StringWriter { NewLine = "\n" };
        using var error = new StringWriter { NewLine = "\n" };
        var host = new CliEnvironment
        {
            Out = output,
            Error = error,
            IsTerminal = false,
            Entropy = Entropy,
            Time = Time,
            Variable = name => name == "TRADING_PASSPHRASE" ? Passphrase : Variables.GetValueOrDefault(name),
            SettingsFolder = PathOf("settings"),
            Network = Network,
            Cards = () => MacAddresses,
        };
        var code = await CliApplication.RunAsync(arguments, host, cancellation);
        (Out, Error) = (output.ToString(), error.ToString());
        return code;
    }

    /// <summary>Asserts that the command fails with the exit code and one line on stderr, without a stack trace. Returns that line.</summary>
    public async Task<string> FailsAsync(int code, params string[] arguments)
    {
        var found = await RunAsync(arguments);
        Assert.True(code == found, $"exit code {found}, expected {code}: {Error}");
        Assert.StartsWith("trading", Error, StringComparison.Ordinal);
        Assert.Equal(1, Error.Count(c => c == '\n'));
        Assert.EndsWith("\n", Error, StringComparison.Ordinal);
        Assert.DoesNotContain("   at ", Error, StringComparison.Ordinal);
        return Error;
    }

    public async Task SucceedsAsync(params string[] arguments)
    {
        var code = await RunAsync(arguments);
        Assert.True(code == 0, $"exit code {code}: {Error}");
    }

    public void Dispose() => _folder.Delete(recursive: true);

    /// <summary>Progress lines appear only after some seconds, so a busy machine would change a command's output.</summary>
    private sealed class ClockWithoutElapsedTime : TimeProvider
    {
        public override long GetTimestamp() => 0;
    }
}
