using System.Collections.Immutable;
using System.Text.Json;

namespace Trading.Grains.Packages;

/// <summary>A bidder's pointer to the file and page where its bid addresses an evaluation criterion (评审点).</summary>
public sealed record CriterionPageReference(string Criterion, string File, int Page)
{
    /// <summary>The heading to open instead of the page, for files whose page breaks vary.</summary>
    public string? Heading { get; init; }
}

/// <summary>
/// Reads the optional manifest in a bid's zip file, which points to the pages that address each evaluation criterion.
/// Invalid content is ignored.
/// </summary>
public static class BidManifest
{
    public const string Name = "投标文件.json";

    public const int MaximumBytes = 1 << 20;

    public const int MaximumMarks = 500;

    public const int MaximumPage = 99_999;

    public const int MaximumHeading = 60;

    private const int HeadBytes = 256;

    /// <summary>
    /// Whether a file is the bid's manifest, judging by both name and content. An older bid may contain an ordinary
    /// file with the same name, and that file must keep its number in the bid's file list.
    /// </summary>
    internal static bool IsManifest(BidPackageFile file) => file.Path == Name && Read(file, HeadBytes).IndexOf("\"bid-manifest/1\""u8) >= 0;

    internal static ImmutableArray<CriterionPageReference> PageReferencesOf(BidPackageFile file) =>
        Parse<Content>(file)?.Anchors is { Length: <= MaximumMarks } references
            ? [.. references.Where(reference => reference is { Criterion.Length: > 0 and <= 100, File: not null, Page: > 0 and <= MaximumPage })
                .Where(reference => reference.Heading is null or { Length: <= MaximumHeading }).Distinct()]
            : [];

    internal static string? DeviceOf(BidPackageFile file) =>
        Parse<Origin>(file)?.Device is { Length: 32 } device && device.All(char.IsAsciiHexDigitLower) ? device : null;

    private static T? Parse<T>(BidPackageFile file)
    {
        try
        {
            var json = Read(file, MaximumBytes);
            return JsonSerializer.Deserialize<T>(json.StartsWith("\uFEFF"u8) ? json[3..] : json, JsonSerializerOptions.Web);
        }
        catch (JsonException)
        {
            return default;
        }
    }

    private static ReadOnlySpan<byte> Read(BidPackageFile file, int limit)
    {
        try
        {
            var bytes = new byte[Math.Clamp(file.Length, 0, limit)];
            using var content = new ZipEntryStream(file.Entry);
            return bytes.AsSpan(0, content.ReadAtLeast(bytes, bytes.Length, throwOnEndOfStream: false));
        }
        catch (Exception e) when (e is InvalidDataException or NotSupportedException or EndOfStreamException)
        {
            return [];
        }
    }

    private sealed record Content(CriterionPageReference[]? Anchors);

    private sealed record Origin(string? Device);
}
