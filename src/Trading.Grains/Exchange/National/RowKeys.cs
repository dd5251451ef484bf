using Trading.Proofs.Primitives;

namespace Trading.Grains.National;

/// <summary>
/// Builds the 22-character DATA_KEY of a reported row. The key is a hash of what the row describes, so the same row
/// always gets the same key.
/// </summary>
internal static class RowKeys
{
    private const int Length = 22;

    public static string Of(string set, params string[] subject) =>
        Digest.OfUtf8($"{set}\n{string.Join('\n', subject)}").ToString()[..Length].ToUpperInvariant();
}
