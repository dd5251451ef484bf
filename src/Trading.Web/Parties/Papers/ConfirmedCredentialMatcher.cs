using System.Collections.Concurrent;
using System.Collections.Immutable;
using Trading.Grains.Papers;
using Trading.Grains.Shell;
using Trading.Parsing;
using Trading.Proofs.Primitives;

namespace Trading.Web.Parties.Papers;

/// <summary>
/// Identifies the files in a decrypted bid that are company credentials confirmed by reception. Files are matched by digest, so the bidder
/// need not declare them.
/// </summary>
internal sealed class ConfirmedCredentialMatcher(IGrainFactory grains)
{
    private const int MaxCachedDigests = 10_000;

    /// <summary>
    /// A cache of the digests of bid files, keyed by bid part and file number. Entries never become stale, because bid
    /// files are immutable.
    /// </summary>
    private readonly ConcurrentDictionary<(Digest Content, int Number), Digest> _digestCache = new();

    /// <summary>
    /// Finds the files in a bid part that match company credentials already confirmed by the centre's reception staff.
    /// Returns those credentials, keyed by file number.
    /// </summary>
    /// <param name="files">Each file's number in the part and its size in bytes.</param>
    /// <param name="open">Opens a file by number; returns null if it is unreadable.</param>
    public async Task<ImmutableDictionary<int, CompanyPaper>> FindInBid(
        PartyId bidder, Digest content, IEnumerable<(int Number, long Length)> files, Func<int, Task<Stream?>> open, CancellationToken cancellation)
    {
        var confirmed = (await grains.GetGrain<IPapersGrain>(bidder.Value).View())
            .Where(credential => credential.ConfirmedAt is not null)
            .ToLookup(credential => credential.Size);
        var found = ImmutableDictionary.CreateBuilder<int, CompanyPaper>();
        foreach (var (number, length) in files.Where(file => confirmed.Contains(file.Length)))
        {
            if (await DigestOf(content, number, open, cancellation) is { } digest
                && confirmed[length].FirstOrDefault(credential => credential.File == digest) is { } credential)
            {
                found[number] = credential;
            }
        }

        return found.ToImmutable();
    }

    private async Task<Digest?> DigestOf(Digest content, int number, Func<int, Task<Stream?>> open, CancellationToken cancellation)
    {
        if (_digestCache.TryGetValue((content, number), out var known))
        {
            return known;
        }

        await using var file = await open(number);
        if (file is null)
        {
            return null;
        }

        if (_digestCache.Count >= MaxCachedDigests)
        {
            _digestCache.Clear();
        }

        var hashed = await ParserQueue.Requests.Run(file, 0, static (bytes, _) => Sm3.HashAsync(bytes).Result, cancellation);
        return hashed.Failure is null ? _digestCache[(content, number)] = hashed.Value : null;
    }
}
