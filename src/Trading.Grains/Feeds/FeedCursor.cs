using System.Globalization;

namespace Trading.Grains.Feeds;

/// <summary>
/// A place in one reader's feed. The default is its beginning.
/// </summary>
/// <param name="Number">Of the reader's own items, from one.</param>
/// <param name="Mark">Drawn by chance for that item: no other feed has it, nor this one once it was made anew.</param>
public readonly record struct FeedCursor(long Number, ulong Mark)
{
    private const int Half = 16;

    /// <exception cref="FormatException">It is no cursor of any feed.</exception>
    public static FeedCursor Parse(string text) =>
        text.Length == 2 * Half && text.All(char.IsAsciiHexDigitLower) && text[0] < '8'
            ? new(long.Parse(text[..Half], NumberStyles.HexNumber, CultureInfo.InvariantCulture), ulong.Parse(text[Half..], NumberStyles.HexNumber, CultureInfo.InvariantCulture))
            : throw new FormatException("expected the cursor of an earlier answer, as it was given");

    public override string ToString() => string.Create(CultureInfo.InvariantCulture, $"{Number:x16}{Mark:x16}");
}
