using System.Diagnostics;
using System.Globalization;
using Trading.Silo.Clocks;
using Trading.Silo.Tests.Faults;
using Trading.Web.Tests.Chaos;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Faults.Seeded;

/// <summary>A leader or standby in its own process and on its own small disk. It is restarted whenever it ends.</summary>
internal sealed class SupervisedNode(string name, FaultyLink database, TextWriter log) : IAsyncDisposable
{
    public const string CommandName = "supervised-node";

    private readonly CancellationTokenSource _stop = new();
    private volatile Process? _process;
    private Task _running = Task.CompletedTask;

    public string Name => name;

    public Uri Url { get; } = new($"http://127.0.0.1:{FreeAddress.NonEphemeralPort()}");

    public SmallDisk Disk { get; } = new();

    public FaultyLink Database => database;

    /// <summary>The entry point of the process, which ends with the test.</summary>
    public static Task<int> Serve(string clockFile, string[] settings)
    {
        new Thread(() =>
        {
            Console.In.ReadToEnd();
            Environment.Exit(0);
        }) { IsBackground = true }.Start();
        var node = new StandbyNode(settings, new JumpGuardedClock(new SharedClock(clockFile)));
        return CentreHostBuilder.RunReportingErrors(node.Run);
    }

    public void Start(string clockFile, string[] settings) =>
        _running = Supervise([CommandName, clockFile, "--urls", Url.ToString().TrimEnd('/'), .. settings]);

    public void Kill() => _process!.Kill();

    /// <summary>Suspends the process until the task ends.</summary>
    public async Task Freeze(Task until)
    {
        var process = _process!;
        await Signal(process, "STOP");
        await until;
        await Signal(process, "CONT");
    }

    public async Task Stop()
    {
        await _stop.CancelAsync();
        await _running;
    }

    public async ValueTask DisposeAsync()
    {
        await Stop();
        _stop.Dispose();
        Disk.Dispose();
    }

    private static async Task Signal(Process process, string signal)
    {
        if (!process.HasExited)
        {
            using var kill = Process.Start("kill", [$"-{signal}", process.Id.ToString(CultureInfo.InvariantCulture)]);
            await kill.WaitForExitAsync();
        }
    }

    private async Task Supervise(string[] arguments)
    {
        while (!_stop.IsCancellationRequested)
        {
            var process = _process = CentreProcess.Launch(arguments);
            await using var killer = _stop.Token.Register(process.Kill);
            await Task.WhenAll(Copy(process.StandardOutput), Copy(process.StandardError), process.WaitForExitAsync());
            await log.WriteLineAsync($"{name}: ended with {process.ExitCode}");
        }
    }

    private async Task Copy(StreamReader output)
    {
        while (await output.ReadLineAsync() is { } line)
        {
            await log.WriteLineAsync($"{name}: {line}");
        }
    }
}
