using System.Diagnostics;
using System.Globalization;

namespace Trading.Benchmarks.Kernel;

/// <summary>A child process that ends with its owner, however the owner ends.</summary>
internal sealed class Child : IDisposable
{
    private readonly Process _process;

    private Child(Process process) => _process = process;

    /// <summary>Of all its threads so far.</summary>
    public TimeSpan ProcessorTime
    {
        get
        {
            _process.Refresh();
            return _process.TotalProcessorTime;
        }
    }

    /// <summary>The most that it had resident, in megabytes.</summary>
    public double PeakMegabytes
    {
        get
        {
            _process.Refresh();
            return _process.PeakWorkingSet64 / 1e6;
        }
    }

    /// <summary>This program again, for a step that is told and heard line by line.</summary>
    /// <param name="heapMegabytes">What its objects may take; null for as much as they like.</param>
    public static Child Talking(int? heapMegabytes, params string[] step)
    {
        var start = Self(step);
        (start.RedirectStandardInput, start.RedirectStandardOutput) = (true, true);
        if (heapMegabytes is { } most)
        {
            start.Environment["DOTNET_GCHeapHardLimit"] = (most * 1_000_000L).ToString("x", CultureInfo.InvariantCulture);
        }

        return new Child(Process.Start(start)!);
    }

    /// <summary>Tells a line, and gives the one that it answers.</summary>
    public async Task<string> Say(string line)
    {
        await _process.StandardInput.WriteLineAsync(line);
        return await Hear();
    }

    public async Task<string> Hear() => await _process.StandardOutput.ReadLineAsync() ?? throw new InvalidOperationException("A step ended before it had answered.");

    /// <summary>This program again, for one step.</summary>
    public static Child Start(params string[] step) => new(Process.Start(Self(step))!);

    /// <summary>A centre by its program; where there is none, by the assembly beside this one.</summary>
    public static Child StartCentre(string? program, params string[] args) => new(Process.Start(Quiet(
        program is null ? new ProcessStartInfo("dotnet") { ArgumentList = { Path.Combine(AppContext.BaseDirectory, "Trading.Web.dll") } } : new ProcessStartInfo(program),
        args))!);

    /// <summary>Runs one step and gives the last line it wrote.</summary>
    public static async Task<string> Ask(params string[] step)
    {
        var start = Self(step);
        start.RedirectStandardOutput = true;
        using var child = new Child(Process.Start(start)!);
        var text = await child._process.StandardOutput.ReadToEndAsync();
        await child._process.WaitForExitAsync();
        return child._process.ExitCode == 0
            ? text.TrimEnd().Split('\n')[^1]
            : throw new InvalidOperationException($"Step {step[0]} ended with {child._process.ExitCode}.");
    }

    /// <summary>This program's own step, its output thrown away.</summary>
    public static Child StartQuiet(params string[] step) => new(Process.Start(Quiet(Self(step), []))!);

    /// <summary>Runs a program of the system to its end.</summary>
    /// <returns>What it wrote; null where there is no such program or it failed.</returns>
    public static async Task<string?> Try(string program, params string[] args)
    {
        try
        {
            using var child = new Child(Process.Start(Quiet(new ProcessStartInfo(program), args))!);
            var text = await child._process.StandardOutput.ReadToEndAsync();
            await child._process.WaitForExitAsync();
            return child._process.ExitCode == 0 ? text : null;
        }
        catch (System.ComponentModel.Win32Exception)
        {
            return null;
        }
    }

    /// <summary>Its exit code; null where it did not end in time and was ended.</summary>
    public async Task<int?> End(TimeSpan limit)
    {
        using var patience = new CancellationTokenSource(limit);
        try
        {
            await _process.WaitForExitAsync(patience.Token);
            return _process.ExitCode;
        }
        catch (OperationCanceledException)
        {
            return null;
        }
    }

    /// <summary>Asks it to end as an operator would (SIGTERM), and waits until it has.</summary>
    public async Task Stop(TimeSpan limit)
    {
        await Try("/bin/sh", "-c", $"kill -TERM {_process.Id.ToString(CultureInfo.InvariantCulture)}");
        _ = await End(limit) ?? throw new TimeoutException("A process that was asked to end did not.");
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

    private static ProcessStartInfo Self(string[] step)
    {
        var program = Environment.ProcessPath!;
        var start = new ProcessStartInfo(program);
        if (Path.GetFileNameWithoutExtension(program) == "dotnet")
        {
            start.ArgumentList.Add(typeof(Child).Assembly.Location);
        }

        start.ArgumentList.Add("--step");
        Array.ForEach(step, start.ArgumentList.Add);
        return start;
    }

    private static ProcessStartInfo Quiet(ProcessStartInfo start, string[] args)
    {
        Array.ForEach(args, start.ArgumentList.Add);
        start.RedirectStandardOutput = true;
        start.RedirectStandardError = true;
        return start;
    }
}
