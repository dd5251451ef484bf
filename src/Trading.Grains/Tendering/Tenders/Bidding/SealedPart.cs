using Trading.Grains.Journal;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Tenders;

/// <summary>
/// One sealed file of a submitted bid: the details that the bidder declared, and the header read from the stored file.
/// </summary>
/// <param name="Part">The name of the bid part, such as <c>summary</c> or <c>all</c>.</param>
/// <param name="File">SM3 of the whole sealed file.</param>
/// <param name="Size">The size of the sealed file in bytes.</param>
/// <param name="Header">The header text, at most 64 KiB (sealing.md B.3).</param>
public sealed record SealedPart(string Part, Digest File, long Size, string Header)
{
    // Headers are most of a running tender's memory, and ASCII takes half the space in UTF-8.
    private readonly Utf8Text? _header = Compact(Header);

    public string Header
    {
        get => _header?.ToString()!;
        init => _header = Compact(value);
    }

    /// <summary>Keeps a missing header null, so that the rules can refuse it.</summary>
    private static Utf8Text? Compact(string? header) => header is null ? null : SharedText.Of(new Utf8Text(header));
}
