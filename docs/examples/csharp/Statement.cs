using System.Globalization;
using FirstBid.Generated.Models;

namespace FirstBid;

/// <summary>Builds signed statements. docs/reference/records.md lists each type's lines in their required order.</summary>
internal static class Statement
{
    public static string Of(string type, params (string Name, object Value)[] lines) =>
        $"{type} SM\n{string.Concat(lines.Select(line => $"{line.Name} {Format(line.Value)}\n"))}";

    /// <summary>Signs a statement and returns its JSON form, in which digests are hexadecimal.</summary>
    public static SignedText Signed(string text, Key key) =>
        new() { Text = text, Signatures = [new() { Certificate = Convert.ToHexStringLower(key.Id), Value = key.Sign(text) }] };

    public static IEnumerable<string> ValuesOf(string text, string name) =>
        text.Split('\n').Where(line => line.StartsWith($"{name} ", StringComparison.Ordinal)).Select(line => line[(name.Length + 1)..]);

    private static string Format(object value) => value switch
    {
        byte[] bytes => Convert.ToBase64String(bytes),
        DateTimeOffset time => time.UtcDateTime.ToString("yyyy-MM-ddTHH:mm:ss.fffZ", CultureInfo.InvariantCulture),
        _ => string.Create(CultureInfo.InvariantCulture, $"{value}"),
    };
}
