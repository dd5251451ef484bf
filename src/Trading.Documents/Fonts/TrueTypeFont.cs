using System.Text;
using static System.Buffers.Binary.BinaryPrimitives;

namespace Trading.Documents.Fonts;

/// <summary>Reads the tables of a TrueType font that layout and <see cref="FontSubset"/> need.</summary>
internal sealed class TrueTypeFont
{
    private static readonly string[] RequiredTables = ["cmap", "glyf", "head", "hhea", "hmtx", "loca", "maxp", "post"];

    private readonly Dictionary<int, int> _glyphs = [];
    private readonly ReadOnlyMemory<byte> _metrics;
    private readonly int _advanceCount;
    private readonly float _unitsPerEm;

    public TrueTypeFont(string name, byte[] bytes)
    {
        (Name, Bytes) = (name, bytes);
        for (var at = 12; at < 12 + (16 * UInt16(bytes, 4)); at += 16)
        {
            Tables[Encoding.ASCII.GetString(bytes, at, 4)] = bytes.AsMemory(Int32(bytes, at + 8), Int32(bytes, at + 12));
        }

        if (!RequiredTables.All(Tables.ContainsKey))
        {
            throw new InvalidDataException("The font has no TrueType outlines.");
        }

        (_metrics, _advanceCount, _unitsPerEm) = (Tables["hmtx"], UInt16(Tables["hhea"], 34), UInt16(Tables["head"], 18));
        ReadCharacterMaps(Tables["cmap"]);
    }

    public string Name { get; }

    public byte[] Bytes { get; }

    public Dictionary<string, ReadOnlyMemory<byte>> Tables { get; } = [];

    public static int UInt16(ReadOnlyMemory<byte> table, int at) => ReadUInt16BigEndian(table.Span[at..]);

    public bool Has(Rune rune) => GlyphOf(rune) != 0;

    public int GlyphOf(Rune rune) => _glyphs.GetValueOrDefault(rune.Value);

    /// <summary>Returns a character's width as a fraction of the font size.</summary>
    public float Width(Rune rune) => Advance(GlyphOf(rune)) / _unitsPerEm;

    public int Advance(int glyph) => UInt16(_metrics, 4 * Math.Min(glyph, _advanceCount - 1));

    public int LeftBearing(int glyph) =>
        UInt16(_metrics, glyph < _advanceCount ? (4 * glyph) + 2 : 2 * (_advanceCount + glyph));

    public byte[] Outline(int glyph) => Tables["glyf"][Location(glyph)..Location(glyph + 1)].ToArray();

    private static int Int32(ReadOnlyMemory<byte> table, int at) => ReadInt32BigEndian(table.Span[at..]);

    private int Location(int glyph) =>
        UInt16(Tables["head"], 50) == 0 ? 2 * UInt16(Tables["loca"], 2 * glyph) : Int32(Tables["loca"], 4 * glyph);

    private void ReadCharacterMaps(ReadOnlyMemory<byte> cmap)
    {
        for (var at = 4; at < 4 + (8 * UInt16(cmap, 2)); at += 8)
        {
            var map = cmap[Int32(cmap, at + 4)..];
            switch (Platform: UInt16(cmap, at), Encoding: UInt16(cmap, at + 2), Format: UInt16(map, 0))
            {
                case (3, 1, 4):
                    ReadBasicPlane(map);
                    break;
                case (3, 10, 12):
                    ReadAllPlanes(map);
                    break;
            }
        }
    }

    private void ReadBasicPlane(ReadOnlyMemory<byte> map)
    {
        var stride = UInt16(map, 6);
        for (var at = 16; at < 16 + stride; at += 2)
        {
            var (last, first) = (Math.Min(UInt16(map, at - 2), 0xFFFE), UInt16(map, at + stride));
            var (delta, offset) = (UInt16(map, at + (2 * stride)), UInt16(map, at + (3 * stride)));
            for (var code = first; code <= last; code++)
            {
                var glyph = offset == 0 ? code : UInt16(map, at + (3 * stride) + offset + (2 * (code - first)));
                _glyphs[code] = glyph == 0 ? 0 : (glyph + delta) & 0xFFFF;
            }
        }
    }

    private void ReadAllPlanes(ReadOnlyMemory<byte> map)
    {
        for (var at = 16; at < 16 + (12 * Int32(map, 12)); at += 12)
        {
            var (first, last) = (new Rune(Int32(map, at)).Value, new Rune(Int32(map, at + 4)).Value);
            for (var code = first; code <= last; code++)
            {
                _glyphs[code] = Int32(map, at + 8) + code - first;
            }
        }
    }
}
