using System.Diagnostics;
using System.Globalization;

namespace Trading.Benchmarks.Kernel;

/// <summary>A child process that is killed, with its descendants, when it is disposed.</summary>
internal sealed class ChildProcess : IDisposable
{
    private readonly Process _process;

    private ChildProcess(Process process) => _process = process;

    public int Id => _process.Id;

    /// <summary>The total CPU time that the child process has used so far.</summary>
    public TimeSpan ProcessorTime
    {
        get
        {
            _process.Refresh();
            return _process.TotalProcessorTime;
        }
    }

    /// <summary>On Linux, the CPU time of the child process and all its descendants. Elsewhere, its own.</summary>
    public TimeSpan TreeProcessorTime => OperatingSystem.IsLinux()
        ? ProcessTree.Of(Id).Aggregate(TimeSpan.Zero, (sum, one) => sum + one.ProcessorTime)
        : ProcessorTime;

    /// <summary>The peak working set, in megabytes.</summary>
    public double PeakMegabytes
    {
        get
        {
            _process.Refresh();
            return _process.PeakWorkingSet64 / 1e6;
        }
    }

    /// <summary>
    /// Starts the benchmark executable as a child process that runs the given step and exchanges lines with the caller
    /// over standard input and output.
    /// </summary>
    /// <param name="heapMegabytes">The managed heap limit, or null for none.</param>
    public static ChildProcess StartInteractive(int? heapMegabytes, params string[] step)
    {
        var start = CreateSelfStartInfo(step);
        (start.RedirectStandardInput, start.RedirectStandardOutput) = (true, true);
        if (heapMegabytes is { } limit)
        {
            start.Environment["DOTNET_GCHeapHardLimit"] = (limit * 1_000_000L).ToString("x", CultureInfo.InvariantCulture);
        }

        return new ChildProcess(Process.Start(start)!);
    }

    /// <summary>Starts a step like <see cref="StartInteractive"/>, but from another build of the benchmarks.</summary>
    public static ChildProcess StartInteractiveFrom(string program, params string[] step) => new(Process.Start(
        new ProcessStartInfo(program, ["--step", .. step]) { RedirectStandardInput = true, RedirectStandardOutput = true })!);

    /// <summary>Writes a line to the child and returns its reply.</summary>
    public async Task<string> SendLine(string line)
    {
        await _process.StandardInput.WriteLineAsync(line);
        return await ReadLine();
    }

    public async Task<string> ReadLine() => await _process.StandardOutput.ReadLineAsync() ?? throw new InvalidOperationException("A step ended before it had answered.");

    /// <summary>
    /// Starts the benchmark executable as a child process that runs the given <c>--step</c> subcommand.
    /// </summary>
    public static ChildProcess Start(params string[] step) => new(Process.Start(CreateSelfStartInfo(step))!);

    /// <summary>Starts a centre from the given executable or, if that is null, from the Trading.Web.dll next to this assembly.</summary>
    public static ChildProcess StartCentre(string? program, params string[] args) => new(Process.Start(RedirectOutput(
        program is null ? new ProcessStartInfo("dotnet") { ArgumentList = { Path.Combine(AppContext.BaseDirectory, "Trading.Web.dll") } } : new ProcessStartInfo(program),
        args))!);

    /// <summary>Runs one step in a child process and returns the last line of its output.</summary>
    public static async Task<string> RunStep(params string[] step)
    {
        var start = CreateSelfStartInfo(step);
        start.RedirectStandardOutput = true;
        using var child = new ChildProcess(Process.Start(start)!);
        var text = await child._process.StandardOutput.ReadToEndAsync();
        await child._process.WaitForExitAsync();
        return child._process.ExitCode == 0
            ? text.TrimEnd().Split('\n')[^1]
            : throw new InvalidOperationException($"Step {step[0]} ended with {child._process.ExitCode}.");
    }

    /// <summary>
    /// Starts the benchmark executable as a child process that runs the given <c>--step</c> subcommand, with its output
    /// hidden.
    /// </summary>
    public static ChildProcess StartQuiet(params string[] step) => new(Process.Start(RedirectOutput(CreateSelfStartInfo(step), []))!);

    /// <summary>Runs an external program to completion.</summary>
    /// <returns>The program's standard output, or null if the program is missing or failed.</returns>
    public static async Task<string?> TryRun(string program, params string[] args)
    {
        try
        {
            using var child = new ChildProcess(Process.Start(RedirectOutput(new ProcessStartInfo(program), args))!);
            var text = await child._process.StandardOutput.ReadToEndAsync();
            await child._process.WaitForExitAsync();
            return child._process.ExitCode == 0 ? text : null;
        }
        catch (System.ComponentModel.Win32Exception)
        {
            return null;
        }
    }

    /// <summary>Waits for the process and returns its exit code, or null if it is still running at the limit.</summary>
    public async Task<int?> WaitForExit(TimeSpan limit)
    {
        using var timeout = new CancellationTokenSource(limit);
        try
        {
            await _process.WaitForExitAsync(timeout.Token);
            return _process.ExitCode;
        }
        catch (OperationCanceledException)
        {
            return null;
        }
    }

    /// <summary>Sends SIGTERM, as an operator would, and waits for the process to exit.</summary>
    public async Task Stop(TimeSpan limit)
    {
        await TryRun("/bin/sh", "-c", $"kill -TERM {_process.Id.ToString(CultureInfo.InvariantCulture)}");
        _ = await WaitForExit(limit) ?? throw new TimeoutException("A process that was asked to end did not.");
    }

    public void Dispose()
    {
        if (!_process.HasExited)
        {
            _process.Kill(entireProcessTree: true);
            _process.WaitForExit();
        }

        _process.Dispose();
    }

    private static ProcessStartInfo CreateSelfStartInfo(string[] step)
    {
        var program = Environment.ProcessPath!;
        var start = new ProcessStartInfo(program);
        if (Path.GetFileNameWithoutExtension(program) == "dotnet")
        {
            start.ArgumentList.Add(typeof(ChildProcess).Assembly.Location);
        }

        start.ArgumentList.Add("--step");
        Array.ForEach(step, start.ArgumentList.Add);
        return start;
    }

    private static ProcessStartInfo RedirectOutput(ProcessStartInfo start, string[] args)
    {
        Array.ForEach(args, start.ArgumentList.Add);
        start.RedirectStandardOutput = true;
        start.RedirectStandardError = true;
        return start;
    }
}
