using System.Diagnostics;

namespace Trading.Parsing;

/// <summary>
/// The pool of child processes that parse files. Workers start on demand, and exit when they are idle or the parent
/// process ends.
/// </summary>
public sealed class ParserPool
{
    private static long _processorTicks;

    private readonly SemaphoreSlim _slots;
    private readonly SemaphoreSlim _backgroundSlots;

    internal ParserPool(ParserOptions options, Func<ProcessStartInfo> command)
    {
        (Options, Workers, _slots, _backgroundSlots) = (options, new(command), new(options.Workers), new(options.Workers - 1));
        (Openings, Requests, Public) = (new(this, isBackground: false), new(this, isBackground: false), new(this, isBackground: true));
    }

    /// <summary>The CPU time that this process's workers have spent on jobs.</summary>
    public static TimeSpan ProcessorTime => TimeSpan.FromTicks(Interlocked.Read(ref _processorTicks));

    internal static ParserPool Shared { get; private set; } = new(new ParserOptions(), WorkerStartInfoFactory.Create);

    internal ParserOptions Options { get; }

    internal WorkerSet Workers { get; }

    /// <summary>Identifies a pool of sandboxed workers to the process that feeds them; null for other pools.</summary>
    internal string? Sandbox { get; init; }

    internal ParserQueue Openings { get; }

    internal ParserQueue Requests { get; }

    internal ParserQueue Public { get; }

    /// <summary>Applies the settings to the whole process. Call it at startup.</summary>
    public static void Configure(ParserOptions options)
    {
        if ((options.Workers, options.BudgetFactor) != (Shared.Options.Workers, Shared.Options.BudgetFactor))
        {
            Shared = new(options, WorkerStartInfoFactory.Create);
        }
    }

    internal async Task<(JobOutcome Outcome, byte[] Value)> Run(
        JobRequest request, Stream file, Stream? output, bool isBackground, CancellationToken cancellation)
    {
        using var background = isBackground ? await Slot.Acquire(_backgroundSlots, cancellation) : null;
        using var slot = await Slot.Acquire(_slots, cancellation);
        var result = await ((file as ISharedFile)?.Share() is { } remote && remote.CanWriteTo(output)
            ? remote.Parse(request, output, Sandbox, cancellation)
            : Workers.Run(request, file, output, cancellation));
        Interlocked.Add(ref _processorTicks, result.Outcome.ProcessorTime.Ticks);
        return result;
    }

    private sealed class Slot(SemaphoreSlim slots) : IDisposable
    {
        public static async Task<Slot> Acquire(SemaphoreSlim slots, CancellationToken cancellation)
        {
            await slots.WaitAsync(cancellation);
            return new Slot(slots);
        }

        public void Dispose() => slots.Release();
    }
}
