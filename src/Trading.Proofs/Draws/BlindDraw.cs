using System.Collections.Immutable;
using System.Text;
using Trading.Proofs.Primitives;

namespace Trading.Proofs.Draws;

/// <summary>
/// Shuffles the bids separately for each anonymously scored criterion (<c>blind/1</c>, docs/spec/sealing.md D.8). The
/// order depends on a secret key and a randomly drawn seed, so it cannot be computed without the key. The key's creator
/// cannot choose the order, because it must commit to the key before the seed is drawn.
/// </summary>
public static class BlindDraw
{
    /// <summary>
    /// The number of keys available to one lot for shuffling its bids into an anonymous order. Each evaluation
    /// committee uses one key. A member who joins after the bidders' names have been revealed uses another.
    /// </summary>
    public const int Keys = 100;

    /// <summary>
    /// Derives the key at a zero-based position in the hash chain. Each key is the hash of the next, so revealing a key
    /// discloses only the keys before it.
    /// </summary>
    /// <param name="last">The last key, 32 random bytes.</param>
    /// <param name="number">
    /// The key's zero-based position in the chain. It must be less than <see cref="Keys"/>.
    /// </param>
    public static Digest KeyOf(Digest last, int number)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(number);
        ArgumentOutOfRangeException.ThrowIfGreaterThanOrEqual(number, Keys);
        return DeriveEarlierKey(last, Keys - 1 - number);
    }

    /// <summary>
    /// Returns the hash commitment to K, the first key in the chain of shuffle keys. Any key of the chain can be passed
    /// with its number, because K can be derived from it. The result is H("blind/1 commit" ‖ 0x00 ‖ K ‖ tender/lot).
    /// </summary>
    public static Digest Commitment(Digest key, int number, string tender, string lot)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(number);
        ArgumentOutOfRangeException.ThrowIfGreaterThanOrEqual(number, Keys);
        return Sm3.Hash("blind/1 commit\0"u8, DeriveEarlierKey(key, number).AsSpan(), Encoding.UTF8.GetBytes($"{tender}/{lot}"));
    }

    /// <summary>
    /// Returns the bidders in the blind order of one scoring item. Their codes are sorted in ordinal order, then
    /// shuffled with the seed HMAC(key, seed ‖ "blind/1 item" ‖ 0x00 ‖ item).
    /// </summary>
    public static ImmutableArray<string> Order(Digest key, Digest seed, string item, IEnumerable<string> bidders)
    {
        string[] sorted = [.. bidders.Order(StringComparer.Ordinal)];
        byte[] message = [.. seed.AsSpan(), .. "blind/1 item\0"u8, .. Encoding.UTF8.GetBytes(item)];
        return sorted.Length == 0 ? []
            : [.. DrawCore.Draw(new Digest(Sm3.Hmac(key.AsSpan(), message)), sorted.Length, sorted.Length, reserve: 0).Indices.Select(index => sorted[index])];
    }

    private static Digest DeriveEarlierKey(Digest key, int steps) =>
        Enumerable.Range(0, steps).Aggregate(key, (later, _) => Sm3.Hash("blind/1 key\0"u8, later.AsSpan()));
}
