using System.Collections.Concurrent;
using Trading.Proofs.Primitives;

namespace Trading.Silo.Documents;

/// <summary>The digests of uploads as far as they came, so that a whole one is not read again. Losing one costs time, never a byte.</summary>
internal sealed class RunningHashes
{
    /// <summary>Several lots full of bidders, and what they broke off within a day; each takes some hundred bytes.</summary>
    private const int Most = 65_536;

    private readonly ConcurrentDictionary<string, (Sm3Hasher Hasher, long At)> _hashes = new();

    /// <summary>Takes the upload's hash out; null where none is known that stands exactly there.</summary>
    public Sm3Hasher? Take(string uploadId, long at) =>
        _hashes.TryRemove(uploadId, out var running) && running.At == at ? running.Hasher : null;

    public void GiveBack(string uploadId, Sm3Hasher? hasher, long at)
    {
        if (hasher is not null && _hashes.Count < Most)
        {
            _hashes[uploadId] = (hasher, at);
        }
    }

    public void Forget(string uploadId) => _hashes.TryRemove(uploadId, out _);
}
