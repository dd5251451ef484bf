using System.Globalization;

namespace Trading.Grains.Feeds;

/// <summary>A position in one reader's feed. The default is the start.</summary>
/// <param name="Number">The item's number in the reader's feed, from 1.</param>
/// <param name="Mark">The item's random tag, which detects a cursor from another feed or from before a rebuild.</param>
public readonly record struct FeedCursor(long Number, ulong Mark)
{
    private const int HexDigitsPerPart = 16;

    /// <summary>Parses a cursor from its text form.</summary>
    /// <exception cref="FormatException">The text is not a cursor.</exception>
    public static FeedCursor Parse(string text) =>
        text.Length == 2 * HexDigitsPerPart && text.All(char.IsAsciiHexDigitLower) && text[0] < '8'
            ? new(
                long.Parse(text[..HexDigitsPerPart], NumberStyles.HexNumber, CultureInfo.InvariantCulture),
                ulong.Parse(text[HexDigitsPerPart..], NumberStyles.HexNumber, CultureInfo.InvariantCulture))
            : throw new FormatException("expected the cursor of an earlier answer, as it was given");

    public override string ToString() => string.Create(CultureInfo.InvariantCulture, $"{Number:x16}{Mark:x16}");
}
