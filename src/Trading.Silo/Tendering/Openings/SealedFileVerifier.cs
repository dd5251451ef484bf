using System.Collections.Concurrent;
using Trading.Proofs.Primitives;
using Trading.Silo.Documents;
using Trading.Silo.FileWork;

namespace Trading.Silo.Tendering.Openings;

/// <summary>
/// Compares sealed files with their digests and remembers the intact ones for a while, so that an opening need not
/// wait for files that were read shortly before. Decryption checks the digest again.
/// </summary>
internal sealed class SealedFileVerifier(
    FileWorkQueue queue, FileJobDispatcher dispatcher, DocumentIntegrityScanner scanner, TimeProvider time)
{
    public static readonly TimeSpan RememberedFor = TimeSpan.FromHours(2);

    private readonly ConcurrentDictionary<Digest, DateTimeOffset> _verifiedAt = [];

    public async Task<bool> AreIntact(
        IEnumerable<Digest> files, FileWorkPriority priority, CancellationToken cancellation)
    {
        foreach (var damaged in scanner.Damaged)
        {
            _verifiedAt.TryRemove(damaged, out _);
        }

        var results = await queue.RunAll(
            priority, [.. files.Where(file => !IsRemembered(file))], (Digest file) => IsIntact(file, cancellation),
            cancellation);
        return !results.Contains(false);
    }

    public void ForgetExpired()
    {
        foreach (var file in _verifiedAt.Keys.Where(file => !IsRemembered(file)))
        {
            _verifiedAt.TryRemove(file, out _);
        }
    }

    private bool IsRemembered(Digest file) =>
        _verifiedAt.TryGetValue(file, out var at) && time.GetUtcNow() - at < RememberedFor;

    private async Task<bool> IsIntact(Digest file, CancellationToken cancellation)
    {
        // An urgent job may have read the file while this one was queued.
        if (IsRemembered(file))
        {
            return true;
        }

        var isIntact = (await dispatcher.Run<VerifyFileResult>(new VerifyFileJob(file), cancellation)).IsIntact;
        await scanner.Record(file, isIntact);
        if (isIntact)
        {
            _verifiedAt[file] = time.GetUtcNow();
        }

        return isIntact;
    }
}
