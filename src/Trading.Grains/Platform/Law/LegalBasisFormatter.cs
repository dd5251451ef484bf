namespace Trading.Grains.Law;

/// <summary>
/// Formats a rule's legal basis for display to users. The API and recorded events keep the full text.
/// </summary>
public static class LegalBasisFormatter
{
    /// <summary>
    /// Returns the legal basis without references to files under <c>docs/</c> and with a platform default worded
    /// as 交易平台规定.
    /// </summary>
    public static string Of(string? basis) => string.Join('；', (basis ?? "")
        .Replace("（platform default）", "", StringComparison.Ordinal)
        .Replace("本平台默认值", "交易平台规定", StringComparison.Ordinal)
        .Split('；').Where(part => !part.StartsWith("docs/", StringComparison.Ordinal)));
}
