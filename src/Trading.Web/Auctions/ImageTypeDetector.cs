namespace Trading.Web.Auctions;

/// <summary>Detects an attachment's image type from its leading bytes, because the uploader controls the file name.</summary>
internal static class ImageTypeDetector
{
    private static readonly byte[] Jpeg = [0xff, 0xd8, 0xff];

    private static readonly byte[] Png = [0x89, .. "PNG\r\n"u8, 0x1a, (byte)'\n'];

    /// <summary>The media type of a picture that every browser shows; null for anything else.</summary>
    public static string? Of(ReadOnlySpan<byte> content)
    {
        if (content.StartsWith(Jpeg))
        {
            return "image/jpeg";
        }

        if (content.StartsWith(Png))
        {
            return "image/png";
        }

        if (content.Length > 12 && content.StartsWith("RIFF"u8) && content[8..].StartsWith("WEBP"u8))
        {
            return "image/webp";
        }

        return null;
    }

    /// <summary>Whether a file name has a JPEG, PNG or WebP extension.</summary>
    public static bool HasImageExtension(string name) =>
        Path.GetExtension(name).ToUpperInvariant() is ".JPG" or ".JPEG" or ".PNG" or ".WEBP";
}
