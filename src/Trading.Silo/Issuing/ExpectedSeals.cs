using System.Collections.Concurrent;
using System.Diagnostics;
using Trading.Grains.Issuing;
using Trading.Grains.Journal;
using Trading.Proofs.Primitives;

namespace Trading.Silo.Issuing;

/// <summary>
/// The signers whose clients announced seals with a command. Without this, a download between the command and the seal
/// would issue the document without it. A restart forgets the announcements, which costs at most an issuer's seal.
/// </summary>
internal sealed class ExpectedSeals
{
    public static readonly TimeSpan Timeout = TimeSpan.FromMinutes(2);

    private readonly ConcurrentDictionary<(StreamId Stream, Digest Certificate), long> _since = new();

    public void Add(StreamId stream, Digest certificate)
    {
        foreach (var expired in _since.Where(one => Stopwatch.GetElapsedTime(one.Value) >= Timeout))
        {
            _since.TryRemove(expired);
        }

        _since[(stream, certificate)] = Stopwatch.GetTimestamp();
    }

    public void Remove(StreamId stream, Digest certificate) => _since.TryRemove((stream, certificate), out _);

    /// <summary>Returns false if a seal on the document is still expected after the given time.</summary>
    public async Task<bool> Wait(StreamId stream, PlannedDocument document, TimeSpan limit, CancellationToken cancellation)
    {
        var began = Stopwatch.GetTimestamp();
        while (document.Confirmations.Any(one =>
            _since.TryGetValue((stream, one.Certificate), out var since) && Stopwatch.GetElapsedTime(since) < Timeout))
        {
            if (Stopwatch.GetElapsedTime(began) > limit)
            {
                return false;
            }

            await Task.Delay(50, cancellation);
        }

        return true;
    }
}
