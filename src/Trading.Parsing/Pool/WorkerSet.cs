using System.Collections.Concurrent;
using System.Diagnostics;
using System.Security.Cryptography;

namespace Trading.Parsing;

/// <summary>
/// Feeds jobs to workers of one kind, and keeps the idle ones. It sets no limit on their number, which is the business
/// of a <see cref="ParserPool"/>.
/// </summary>
internal sealed class WorkerSet(Func<ProcessStartInfo> command)
{
    private const int MaxAttempts = 3;
    private const int MaxCachedFailures = 1_000;

    private static readonly ConcurrentDictionary<string, WorkerSet> Sandboxes = new();

    private readonly ConcurrentStack<WorkerProcess> _idle = new();

    /// <summary>
    /// Caches the failures of jobs on small files (one block), so that a repeated request does not use up the time and
    /// memory limits again.
    /// </summary>
    private readonly ConcurrentDictionary<string, JobOutcome> _failures = new();

    /// <summary>Returns this process's workers for the jobs of a pool in another process.</summary>
    public static WorkerSet For(string? sandbox) => sandbox is { } id
        ? Sandboxes.GetOrAdd(id, _ => new WorkerSet(WorkerStartInfoFactory.CreateSandboxed))
        : ParserPool.Shared.Workers;

    public async Task<(JobOutcome Outcome, byte[] Value)> Run(
        JobRequest request, Stream file, Stream? output, CancellationToken cancellation)
    {
        request = request with { FirstBlock = new byte[Math.Min(request.Length, Frame.BlockSize)] };
        file.Position = 0;
        await file.ReadExactlyAsync(request.FirstBlock, cancellation);
        if (!_failures.IsEmpty && KeyOf(request) is { } repeated && _failures.TryGetValue(repeated, out var known))
        {
            return (known, []);
        }

        var result = await RunWithRetries(request, file, output, cancellation);
        if (result.Outcome.Failure is not null && KeyOf(request) is { } key)
        {
            if (_failures.Count >= MaxCachedFailures)
            {
                _failures.Clear();
            }

            _failures[key] = result.Outcome;
        }

        return result;
    }

    private static string? KeyOf(JobRequest request) =>
        request.Length > Frame.BlockSize ? null : Convert.ToHexString(SHA256.HashData(FieldCodec.Encode(request)));

    private async Task<(JobOutcome Outcome, byte[] Value)> RunWithRetries(
        JobRequest request, Stream file, Stream? output, CancellationToken cancellation)
    {
        for (var attempt = 1; ; attempt++)
        {
            WorkerProcess? worker = null;
            try
            {
                worker = request.Budget.NeedsOwnWorker ? new WorkerProcess(command()) : TakeWorker();
                var result = await worker.Run(request, file, output, cancellation);
                if (result.Outcome.Failure is null && !request.Budget.NeedsOwnWorker)
                {
                    _idle.Push(worker);
                    worker = null;
                }

                return result;
            }
            catch (ParserUnavailableException e) when (attempt < MaxAttempts && e.InnerException is not OperationCanceledException)
            {
                cancellation.ThrowIfCancellationRequested();
                output?.SetLength(0);
            }
            finally
            {
                worker?.Dispose();
            }
        }
    }

    private WorkerProcess TakeWorker()
    {
        while (_idle.TryPop(out var worker))
        {
            if (!worker.HasExited)
            {
                return worker;
            }

            worker.Dispose();
        }

        return new WorkerProcess(command());
    }
}
