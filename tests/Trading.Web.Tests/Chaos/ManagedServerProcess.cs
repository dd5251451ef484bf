using System.Collections.Concurrent;
using System.Diagnostics;
using System.Globalization;
using Trading.Proofs.Log;

namespace Trading.Web.Tests.Chaos;

/// <summary>The real server process, started and restarted as a service manager would.</summary>
internal sealed class ManagedServerProcess(Uri url, params string[] settings) : IDisposable
{
    private static readonly TimeSpan StartTimeout = TimeSpan.FromMinutes(1);

    private Process? _process;

    public Uri Url => url;

    /// <summary>The lines that the server has printed, across restarts.</summary>
    public ConcurrentQueue<string> Output { get; } = [];

    /// <summary>Runs an operator command and returns its exit code and output.</summary>
    public static async Task<(int Code, string Said)> RunCommand(params string[] arguments)
    {
        using var process = Run(arguments);
        var (output, errors) = (process.StandardOutput.ReadToEndAsync(), process.StandardError.ReadToEndAsync());
        await process.WaitForExitAsync();
        return (process.ExitCode, await output + await errors);
    }

    public async Task Start()
    {
        _process = Run(["--urls", url.ToString().TrimEnd('/'), .. settings]);
        _process.OutputDataReceived += Print;
        _process.ErrorDataReceived += Print;
        _process.BeginOutputReadLine();
        _process.BeginErrorReadLine();
        using var http = new HttpClient { BaseAddress = url };
        for (var began = Stopwatch.GetTimestamp(); ;)
        {
            try
            {
                using var answer = await http.GetAsync("api/health");
                return;
            }
            catch (HttpRequestException) when (!_process.HasExited && Stopwatch.GetElapsedTime(began) < StartTimeout)
            {
                await Task.Delay(50);
            }
        }
    }

    /// <summary>Returns the number of leaves in the public log, or null if it is unavailable.</summary>
    public async Task<long?> LogSize()
    {
        using var http = new HttpClient { BaseAddress = url };
        try
        {
            return Checkpoint.Parse(SignedNote.Parse(await http.GetStringAsync("api/log/checkpoint")).Text).Size;
        }
        catch (HttpRequestException)
        {
            return null;
        }
    }

    /// <summary>Throws if the process has exited unexpectedly.</summary>
    public void EnsureRunning()
    {
        if (_process!.HasExited)
        {
            throw new InvalidOperationException(string.Create(CultureInfo.InvariantCulture, $"The server exited unexpectedly with code {_process.ExitCode}."));
        }
    }

    /// <summary>Kills the process and restarts it.</summary>
    public async Task KillAndRestart()
    {
        await KillWithoutRestart();
        await Start();
    }

    /// <summary>Kills the process without restarting it.</summary>
    public async Task KillWithoutRestart()
    {
        _process!.Kill();
        await _process.WaitForExitAsync();
    }

    /// <summary>Sends the process a signal, such as <c>STOP</c>.</summary>
    public async Task SendSignal(string name)
    {
        using var kill = Process.Start("kill", [$"-{name}", _process!.Id.ToString(CultureInfo.InvariantCulture)]);
        await kill.WaitForExitAsync();
    }

    /// <summary>Sends SIGTERM and returns the time until exit.</summary>
    /// <param name="code">The expected exit code.</param>
    public async Task<TimeSpan> Terminate(int code = 0)
    {
        var began = Stopwatch.GetTimestamp();
        await SendSignal("TERM");
        await _process!.WaitForExitAsync().WaitAsync(TimeSpan.FromSeconds(10));
        return _process.ExitCode == code ? Stopwatch.GetElapsedTime(began)
            : throw new InvalidOperationException(string.Create(CultureInfo.InvariantCulture, $"After a shutdown request, the server exited with code {_process.ExitCode}."));
    }

    public void Dispose()
    {
        if (_process is { HasExited: false })
        {
            _process.Kill();
        }

        _process?.Dispose();
    }

    private void Print(object sender, DataReceivedEventArgs line)
    {
        if (line.Data is { Length: > 0 } text)
        {
            Output.Enqueue(text);
            Console.Error.Write($"      {text}\n");
        }
    }

    private static Process Run(string[] arguments)
    {
        // Prefer the packaged server named by TRADING_PROGRAM, because it is compiled ahead of time and starts much
        // faster.
        var (host, packaged) = (Environment.ProcessPath, Environment.GetEnvironmentVariable("TRADING_PROGRAM"));
        string[] command = File.Exists(packaged) ? [packaged]
            : [Path.GetFileNameWithoutExtension(host) == "dotnet" ? host! : "dotnet", "exec", typeof(CentreHostBuilder).Assembly.Location];
        return Process.Start(new ProcessStartInfo(command[0], [.. command[1..], .. arguments])
        {
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        })!;
    }
}
