using System.Collections.Immutable;
using Trading.Proofs.Log;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;

namespace Trading.Proofs.Draws;

/// <summary>The candidate at one position of a pool, with its inclusion proof.</summary>
/// <param name="Index">The candidate's zero-based position in the pool.</param>
/// <param name="Entry">The line of text that describes the candidate.</param>
/// <param name="Salt">32 random bytes, previously known only to the system that froze the pool.</param>
/// <param name="Path">
/// The Merkle path from the candidate's leaf to the pool's root, starting with the leaf's sibling.
/// </param>
public sealed record DrawnName(int Index, string Entry, Digest Salt, ImmutableArray<Digest> Path)
{
    /// <summary>Returns the candidate at a position, with the inclusion proof.</summary>
    public static DrawnName Of(PoolSnapshot pool, int index) =>
        new(index, pool.Entries[index].Entry, pool.Entries[index].Salt, pool.PathOf(index).Path);
}

/// <summary>
/// The list of drawn names (名单) in draw order, followed by the reserves. The list is encrypted before anybody sees it.
/// Once it is decrypted, anybody with the draw statement can verify every name.
/// </summary>
/// <param name="Excluded">
/// The people excluded from the pool, with reasons, so that their Merkle tree can be rebuilt; null if there were none,
/// or more than <see cref="DrawLimits.Excluded"/>.
/// </param>
public sealed record DrawnNames(string Draw, ImmutableArray<DrawnName> Names, ImmutableArray<PoolEntry>? Excluded = null)
{
    /// <summary>Returns the names for the drawn positions and reserves.</summary>
    /// <param name="excluded">The excluded candidates; null if there are none.</param>
    public static DrawnNames Of(string draw, PoolSnapshot pool, DrawOutcome outcome, PoolSnapshot? excluded = null) => new(
        draw,
        [.. outcome.Indices.Concat(outcome.Reserves).Select(index => DrawnName.Of(pool, index))],
        excluded is { Size: <= DrawLimits.Excluded } ? excluded.Entries : null);

    /// <summary>Serialises the list as canonical JSON, the form in which it is encrypted.</summary>
    public byte[] ToCanonicalJson() => CanonicalJson.Serialize(this);

    /// <summary>Parses the list from canonical JSON.</summary>
    /// <exception cref="FormatException">The JSON is malformed or not canonical.</exception>
    public static DrawnNames Parse(ReadOnlySpan<byte> json) => CanonicalJson.Deserialize<DrawnNames>(json);

    /// <summary>Returns an error message, or null if the list matches the outcome exactly.</summary>
    public string? Fault(DrawRecord record, DrawOutcome outcome)
    {
        var places = outcome.Indices.Concat(outcome.Reserves);
        if (Draw != record.Draw)
        {
            return $"the list belongs to another draw, {Draw}";
        }

        if (Names.IsDefault || !Names.Select(name => name.Index).SequenceEqual(places))
        {
            return "the list does not match the drawn positions in their order";
        }

        if (Names.FirstOrDefault(name => !IsInPool(name, record)) is { } invalid)
        {
            return $"the name at position {invalid.Index} has no valid proof of inclusion in the pool";
        }

        return null;
    }

    /// <summary>
    /// Whether this list's excluded candidates match the count and Merkle root that were recorded when the draw's
    /// candidate pool was fixed.
    /// </summary>
    /// <param name="count">The number of excluded candidates.</param>
    /// <param name="root">The Merkle root of the excluded candidates; null if there are none.</param>
    public bool HasExcluded(int count, Digest? root) =>
        count is 0 or > DrawLimits.Excluded ? Excluded is null
        : Excluded is { IsDefault: false } excluded && excluded.Length == count && new PoolSnapshot(excluded).Root == root;

    private static bool IsInPool(DrawnName name, DrawRecord record) => PoolSnapshot.Check(
        new PoolEntry(name.Entry, name.Salt), new InclusionProof(name.Index, record.PoolSize, name.Path), record.PoolSize, record.PoolRoot);
}
