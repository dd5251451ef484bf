using System.Text.RegularExpressions;

namespace Trading.Proofs.Certificates;

/// <summary>
/// Extracts the holder's name from a certificate subject, removing the codes, counters and identity numbers that CAs
/// add to the common name.
/// </summary>
internal static partial class HolderNameParser
{
    public static string Of(DistinguishedName subject, string? code)
    {
        var name = IdentityNumber().Replace(RawNameOf(subject, code), "").Trim();
        return name.Any(char.IsLetter) ? name : "";
    }

    private static string RawNameOf(DistinguishedName subject, string? code)
    {
        var common = subject[DistinguishedName.CommonName] ?? "";
        var organisation = subject[DistinguishedName.Organization] ?? "";
        if (common.Split('@') is [_, var cfca, _, _])
        {
            return cfca;
        }

        if (common == code)
        {
            return subject[DistinguishedName.OrganizationalUnit] ?? "";
        }

        if (code is not null && !common.Any(char.IsLetter) && organisation.StartsWith(code, StringComparison.Ordinal))
        {
            return organisation[code.Length..];
        }

        return common;
    }

    /// <summary>
    /// Matches a citizen's identity number: any 18 characters with a date of birth in the right place, and the
    /// separators around them.
    /// </summary>
    [GeneratedRegex("[-_@(（]?[0-9]{0,8}[1-8][0-9]{5}(?:19|20)[0-9]{2}[01][0-9][0-3][0-9]{4}[0-9Xx][0-9]*[)）]?")]
    private static partial Regex IdentityNumber();
}
