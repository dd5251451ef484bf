using System.Data.Common;
using Trading.Proofs.Log;
using Trading.Proofs.Primitives;
using Trading.Silo.Storage;

namespace Trading.Silo.Log;

/// <summary>
/// The log's Merkle tree for one transaction. A tile holds 256 subtree hashes, each covering 256 times as many leaves
/// as a hash one level down. A root or proof needs only the tiles above its leaves, which <see cref="Load"/> reads.
/// </summary>
internal sealed class TiledMerkleTree(DbConnection connection, long size) : MerkleView
{
    private const int LevelHeight = 8;
    private readonly Dictionary<(int Level, long Index), byte[]?> _tiles = [];
    private readonly HashSet<(int Level, long Index)> _changed = [];
    private long _size = size;

    public override long Size => _size;

    public override Digest Subtree(int height, long index)
    {
        var level = height / LevelHeight;
        var count = 1 << (height % LevelHeight);
        var first = index * count;
        var tile = _tiles[(level, first / LogLimits.TileWidth)]
            ?? throw new InvalidDataException($"The log is damaged: tile {level}/{first / LogLimits.TileWidth} is missing.");
        return MerkleHash.Over(tile.AsSpan((int)(first % LogLimits.TileWidth) * Digest.Size, count * Digest.Size));
    }

    /// <summary>Reads the tiles on the path from each of the leaves to the root.</summary>
    public async Task Load(params long[] leaves)
    {
        foreach (var (level, index) in leaves.SelectMany(PathOf))
        {
            await Tile(level, index);
        }
    }

    /// <summary>Returns a tile's hashes, or null if the tree does not reach that tile yet.</summary>
    public async Task<byte[]?> Tile(int level, long index) => _tiles.TryGetValue((level, index), out var known)
        ? known
        : _tiles[(level, index)] = await connection.ReadRowAsync(
            "select hashes from tile where level = @level and number = @number",
            row => row.Bytes(0),
            ("@level", level),
            ("@number", index));

    /// <summary>
    /// Adds a leaf hash; a tile that becomes full adds one hash to the level above. Load the last leaf first.
    /// </summary>
    public void Append(Digest leafHash)
    {
        var (hash, number) = (leafHash, _size++);
        for (var level = 0; ; level++)
        {
            var (index, offset) = (number / LogLimits.TileWidth, (int)(number % LogLimits.TileWidth));
            byte[] tile = [.. offset == 0 ? [] : _tiles[(level, index)]!, .. hash.AsSpan()];
            _tiles[(level, index)] = tile;
            _changed.Add((level, index));
            if (offset < LogLimits.TileWidth - 1)
            {
                return;
            }

            (hash, number) = (MerkleHash.Over(tile), index);
        }
    }

    /// <summary>
    /// Recomputes the tiles (stored blocks of hashes) on the path from a leaf to the root. This repairs damaged tiles,
    /// provided that the leaves are intact. The caller must verify the root afterwards.
    /// </summary>
    public async Task RebuildTiles(long leaf)
    {
        foreach (var (level, index) in PathOf(leaf))
        {
            var first = index * LogLimits.TileWidth;
            var count = (int)Math.Min(LogLimits.TileWidth, (_size >> (LevelHeight * level)) - first);
            if (count > 0)
            {
                _tiles[(level, index)] = await ComputeTile(level, first, count);
                _changed.Add((level, index));
            }
        }
    }

    /// <summary>Writes the tiles that changed.</summary>
    public async Task Save()
    {
        foreach (var (level, index) in _changed)
        {
            await connection.RunAsync(
                """
                insert into tile (level, number, hashes) values (@level, @number, @hashes)
                on conflict (level, number) do update set hashes = excluded.hashes
                """,
                ("@level", level),
                ("@number", index),
                ("@hashes", _tiles[(level, index)]));
        }

        _changed.Clear();
    }

    private IEnumerable<(int Level, long Index)> PathOf(long leaf)
    {
        for (var level = 0; leaf >= 0 && _size >> (LevelHeight * level) > 0; level++)
        {
            yield return (level, (leaf >> (LevelHeight * level)) / LogLimits.TileWidth);
        }
    }

    private async Task<byte[]> ComputeTile(int level, long first, int count)
    {
        var hashes = level > 0
            ? await AsyncEnumerable.Range(0, count)
                .Select(async (int i, CancellationToken _) => MerkleHash.Over((await Tile(level - 1, first + i))!))
                .ToListAsync()
            : await connection.ReadRowsAsync(
                "select entry from leaf where number >= @first order by number limit @count",
                row => MerkleHash.Leaf(row.Bytes(0)!), ("@first", first), ("@count", count));
        return [.. hashes.SelectMany(hash => hash.ToArray())];
    }
}
