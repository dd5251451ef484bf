using System.Collections.Immutable;
using System.Runtime.InteropServices;
using System.Text;

namespace Trading.Grains.Journal;

/// <summary>A text that is held as UTF-8 and decoded on each use.</summary>
internal sealed class Utf8Text(string text) : IEquatable<Utf8Text>
{
    private readonly ImmutableArray<byte> _bytes =
        ImmutableCollectionsMarshal.AsImmutableArray(Encoding.UTF8.GetBytes(text));

    public bool Equals(Utf8Text? other) => other is not null && _bytes.AsSpan().SequenceEqual(other._bytes.AsSpan());

    public override bool Equals(object? obj) => Equals(obj as Utf8Text);

    public override int GetHashCode()
    {
        var hash = default(HashCode);
        hash.AddBytes(_bytes.AsSpan());
        return hash.ToHashCode();
    }

    public override string ToString() => Encoding.UTF8.GetString(_bytes.AsSpan());
}
