using System.Collections.Immutable;
using System.Text;

namespace Trading.Documents.Packages;

/// <summary>Decodes zip entry names. Without the UTF-8 flag a name may be UTF-8 or GBK, and some two-byte sequences are valid in both.</summary>
public static class PackageNames
{
    private static readonly Encoding Utf8 = new UTF8Encoding(false, throwOnInvalidBytes: true);
    private static readonly Encoding Gb18030 = CodePagesEncodingProvider.Instance.GetEncoding(
        54936, EncoderFallback.ExceptionFallback, DecoderFallback.ExceptionFallback)!;

    /// <summary>Decodes all names together, assuming that one program wrote them in one encoding.</summary>
    /// <param name="names">The names read as Latin-1, which preserves every byte. Those flagged as UTF-8 are already decoded.</param>
    public static ImmutableArray<string> Read(IReadOnlyList<string> names)
    {
        var undecoded = names.Where(IsUndecoded).ToArray();
        var encoding = DetectEncoding(undecoded);
        return [.. names.Select(name => encoding is not null && IsUndecoded(name) ? Decode(name, encoding)! : name)];
    }

    private static Encoding? DetectEncoding(string[] undecoded)
    {
        if (undecoded.Length == 0)
        {
            return null;
        }

        if (IsUtf8(undecoded))
        {
            return Utf8;
        }

        return undecoded.All(name => Decode(name, Gb18030) is not null) ? Gb18030 : null;
    }

    private static bool IsUndecoded(string name) => !Ascii.IsValid(name) && name.All(letter => letter <= 0xFF);

    private static bool IsUtf8(string[] names)
    {
        var decoded = names.Select(name => Decode(name, Utf8)).ToArray();

        // If the names decode as UTF-8 to Chinese characters, they are UTF-8: GBK bytes rarely form valid three-byte
        // sequences. Otherwise treat them as UTF-8 only if every non-ASCII character is next to an ASCII letter, as an
        // accented letter would be.
        return decoded.All(name => name is not null)
            && (decoded.Any(name => name!.Any(letter => letter >= '\u2E80')) || decoded.All(name => HasAccentsOnly(name!)));
    }

    private static bool HasAccentsOnly(string name) => !name.Where(
        (letter, i) => letter > 0x7F && !char.IsAsciiLetter(name.ElementAtOrDefault(i - 1)) && !char.IsAsciiLetter(name.ElementAtOrDefault(i + 1))).Any();

    private static string? Decode(string name, Encoding encoding)
    {
        try
        {
            return encoding.GetString(Encoding.Latin1.GetBytes(name));
        }
        catch (DecoderFallbackException)
        {
            return null;
        }
    }
}
