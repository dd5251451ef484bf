using System.Security.Cryptography;

namespace Trading.Silo.Storage;

/// <summary>
/// Decides whether a store can be written, for health and for outages alike. Another write's failure only makes the
/// store suspect. The verdict comes from the probe's own bytes, so no user can provoke it with a bad request.
/// </summary>
/// <param name="write">Writes the bytes durably and removes them again.</param>
internal sealed class WriteProbe(Func<byte[], Task> write)
{
    public const int RoutineBytes = 4 * 1024;

    /// <summary>
    /// As much as an upload writes in one piece. A failed upload may free its space, so that a small write still fits.
    /// </summary>
    public const int SuspectBytes = 2 * 1024 * 1024;

    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(5);

    private readonly Lock _lock = new();
    private Task _running = Task.CompletedTask;
    private long _failures;
    private long _disproved;

    private bool IsSuspect => Volatile.Read(ref _failures) > Volatile.Read(ref _disproved);

    /// <summary>Makes the store suspect until a later probe succeeds.</summary>
    public void NoteFailure() => Interlocked.Increment(ref _failures);

    /// <summary>Probes only a suspect store, so that a busy one cannot delay the availability check.</summary>
    public Task RunIfSuspect() => IsSuspect ? Run() : Task.CompletedTask;

    /// <summary>Throws unless a write succeeds in time. A write that hangs is not started again.</summary>
    public async Task Run()
    {
        try
        {
            await Join().WaitAsync(Timeout).ConfigureAwait(false);
        }
        catch
        {
            NoteFailure();
            throw;
        }
    }

    private Task Join()
    {
        using var scope = _lock.EnterScope();
        return _running = _running.IsCompleted ? Task.Run(Write) : _running;
    }

    private async Task Write()
    {
        var failures = Volatile.Read(ref _failures);

        // Random bytes need their full size on a compressing file system too.
        await write(RandomNumberGenerator.GetBytes(IsSuspect ? SuspectBytes : RoutineBytes));
        Volatile.Write(ref _disproved, failures);
    }
}
