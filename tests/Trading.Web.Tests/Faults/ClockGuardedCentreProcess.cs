using System.Diagnostics;
using System.Globalization;
using Trading.Grains.Tests.Outages;
using Trading.Silo.Clocks;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Faults;

/// <summary>
/// Runs the server in a child process on a stopped test host's data directory. Clock-jump detection is enabled, and the
/// test controls the simulated system clock.
/// </summary>
internal sealed class ClockGuardedCentreProcess(Process process, CentreHost host) : IAsyncDisposable
{
    public const string CommandName = "guarded-centre";

    public static async Task<ClockGuardedCentreProcess> Start(CentreHost host, Uri url, params string[] settings)
    {
        var process = CentreProcess.Launch(
        [
            CommandName, $"{host.Clock.GetUtcNow():O}", "--urls", url.ToString().TrimEnd('/'), "--data", host.Data, "--Centre:TestCa=true",
            "--Logging:LogLevel:Default=None", "--Logging:LogLevel:Orleans=None", "--Logging:LogLevel:Polly=None",
            "--Limits:RequestsPerMinute=100000", .. settings,
        ]);
        var centre = new ClockGuardedCentreProcess(process, host);
        await centre.SetClockError(TimeSpan.Zero);
        return centre;
    }

    /// <summary>The entry point of the process.</summary>
    public static async Task Serve(DateTimeOffset start, string[] settings)
    {
        var clock = new FakeSystemClock(start);
        await using var app = CentreHostBuilder.Build(settings, new JumpGuardedClock(clock));
        await app.StartAsync();
        while ((await Task.Run(Console.ReadLine))?.Split(' ') is [var command, var time])
        {
            (command == "advance" ? clock.Advance : (Action<TimeSpan>)clock.SetError)(TimeSpan.Parse(time, CultureInfo.InvariantCulture));
            Console.WriteLine(CrashTestServer.Done);
        }

        await app.StopAsync();
    }

    public Task Advance(TimeSpan by)
    {
        host.Clock.Advance(by);
        return SendCommand($"advance {by:c}");
    }

    public Task SetClockError(TimeSpan error) => SendCommand($"error {error:c}");

    public Task Stop()
    {
        process.StandardInput.Close();
        return process.WaitForExitAsync();
    }

    /// <summary>Kills the process.</summary>
    public async ValueTask DisposeAsync()
    {
        process.Kill();
        await process.WaitForExitAsync();
        process.Dispose();
    }

    private async Task SendCommand(string line)
    {
        await process.StandardInput.WriteLineAsync(line);
        Assert.Equal(CrashTestServer.Done, await process.StandardOutput.ReadLineAsync() ?? await process.StandardError.ReadToEndAsync());
    }
}
