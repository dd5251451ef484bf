using System.Globalization;
using System.Text.RegularExpressions;
using Trading.Evaluation;

namespace Trading.Grains.Typing;

/// <summary>
/// Parses amounts, credit codes and telephone numbers as users type or paste them into forms. Ambiguous input is
/// rejected. The browser script parses identically, as tests/vectors/typed.json checks. Commands and records accept
/// only the canonical form.
/// </summary>
public static partial class UserInputParser
{
    /// <summary>The maximum input length; a longer text is not an amount, code or telephone number.</summary>
    public const int MaximumLength = 100;

    /// <summary>Whether the text is a single line that is not blank and has at most this many characters.</summary>
    internal static bool IsLine(string? text, int limit) =>
        !string.IsNullOrWhiteSpace(text) && text.Length <= limit && !text.Any(char.IsControl);

    /// <summary>
    /// Parses amounts such as <c>９,３９９,８８０</c>, <c>￥9 399 880.00 元</c> and <c>939.988万元</c> exactly. Rejects negative
    /// amounts and fractions of a fen.
    /// </summary>
    /// <param name="inTenThousands">Whether a figure without a unit is in units of 10,000 yuan (万元).</param>
    public static bool TryParseAmount(string? text, out Money amount, bool inTenThousands = false)
    {
        amount = default;
        if (text is not { Length: <= MaximumLength } || Amount().Match(ToHalfWidth(text).Replace('。', '.')) is not { Success: true } found)
        {
            return false;
        }

        var unit = found.Groups["unit"].Value;
        var places = unit.StartsWith('亿') ? 10 : unit.StartsWith('万') || (unit.Length == 0 && inTenThousands) ? 6 : 2;
        var decimals = found.Groups["decimals"].Value;
        if (decimals.Length > places
            || !long.TryParse(
                Digits(found.Groups["whole"].Value) + decimals.PadRight(places, '0'),
                NumberStyles.None,
                CultureInfo.InvariantCulture,
                out var fen)
            || fen > Money.MaxFen)
        {
            return false;
        }

        amount = new Money(fen);
        return true;
    }

    /// <summary>
    /// Converts a credit code to upper case and removes spaces and dashes. The caller must validate it.
    /// </summary>
    public static string NormalizeCreditCode(string text) => string.Concat(ToHalfWidth(text).Where(letter => letter is not (' ' or '-'))).ToUpperInvariant();

    /// <summary>
    /// Normalises search text that is a credit code, or at least its first eight characters. Other text is returned
    /// unchanged.
    /// </summary>
    public static string? NormalizeSearchText(string? words) =>
        words is not null && NormalizeCreditCode(words) is var code && CreditCodePrefix().IsMatch(code) ? code : words;

    /// <summary>
    /// Normalises one telephone number to a form such as <c>13800138000</c>, <c>0755-88886666</c>, <c>0755-88886666 转
    /// 12</c> (with an extension), <c>4008001234</c> or <c>+85223456789</c>. Returns null for anything else.
    /// </summary>
    public static string? NormalizePhone(string text)
    {
        if (text.Length > MaximumLength || Number().Match(ToHalfWidth(text)) is not { Success: true } found)
        {
            return null;
        }

        var (written, extension) = (found.Groups["number"].Value, found.Groups["extension"].Value);
        var number = NormalizeWithoutExtension(written);
        return number is null || extension.Length == 0 ? number : $"{number} 转 {extension}";
    }

    private static string? NormalizeWithoutExtension(string written)
    {
        var domestic = ChinaPrefix().Replace(written, "");
        var digits = Digits(domestic);
        var isInternational = domestic.Contains('+', StringComparison.Ordinal);
        if (Mobile().IsMatch(digits) && !isInternational)
        {
            return digits;
        }

        if (isInternational)
        {
            return digits.Length is >= 7 and <= 15 ? $"+{digits}" : null;
        }

        // A landline number written with the +86 prefix omits the area code's leading zero, so the zero is restored.
        var lacksLeadingZero = domestic != written && !digits.StartsWith('0');
        return FormatLandline(lacksLeadingZero ? $"0{domestic.TrimStart('(')}" : domestic);
    }

    /// <summary>
    /// Formats a landline number. The area code ends at the user's separator. Without one, Beijing's code and those
    /// that begin with 02 have three digits, and the others four.
    /// </summary>
    private static string? FormatLandline(string written)
    {
        var digits = Digits(written);
        if (!digits.StartsWith('0'))
        {
            return ServiceOrLocalNumber().IsMatch(digits) ? digits : null;
        }

        var area = AreaCode().Match(written) is { Success: true } match ? match.Groups[1].Length
            : digits.StartsWith("010", StringComparison.Ordinal) || digits.StartsWith("02", StringComparison.Ordinal) ? 3 : 4;
        return digits.Length - area is 7 or 8 ? $"{digits[..area]}-{digits[area..]}" : null;
    }

    /// <summary>
    /// Converts full-width characters, spaces and dashes to ASCII, and removes invisible characters. NFKC is not used,
    /// because it would turn 10² into 102.
    /// </summary>
    internal static string ToHalfWidth(string text) => string.Concat(text
        .Where(letter => letter is not ((>= '\u200b' and <= '\u200f') or (>= '\u202a' and <= '\u202e') or '\u2060' or '\ufeff'))
        .Select(letter => letter switch
        {
            >= '\uff01' and <= '\uff5e' => (char)(letter - 0xfee0),
            (>= '\u2010' and <= '\u2015') or '\u2212' => '-',
            _ => char.IsWhiteSpace(letter) ? ' ' : letter,
        })).Trim();

    private static string Digits(string text) => string.Concat(text.Where(char.IsAsciiDigit));

    [GeneratedRegex(
        @"^(?:(?:人民币|RMB|CNY):? *)?(?:[¥￥] *)?(?<whole>[1-9][0-9]{0,2}(?:(?:, ?| )[0-9]{3})+|[0-9]+)(?:\.(?<decimals>[0-9]+))? *(?<unit>[万亿] *[元圆]?|[元圆])?整?$",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex Amount();

    [GeneratedRegex("^[1-9ANY][0-9]{7}[0-9A-Z]{0,10}$")]
    private static partial Regex CreditCodePrefix();

    [GeneratedRegex(
        @"^(?<number>\(?\+?[0-9 ().-]+?)(?: *(?:转|分机|ext\.?|x|#) *(?<extension>[0-9]{1,6}))?$",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex Number();

    [GeneratedRegex(@"^\(?(?:\+ ?86|0086|86(?=[ )-]*1[3-9](?:[ -]*[0-9]){9}$))[ )-]*")]
    private static partial Regex ChinaPrefix();

    [GeneratedRegex("^1[3-9][0-9]{9}$")]
    private static partial Regex Mobile();

    /// <summary>Matches service numbers, and local numbers without an area code.</summary>
    [GeneratedRegex("^(?:[48]00[0-9]{7}|[19][0-9]{4,5}|[2-8][0-9]{6,7})$")]
    private static partial Regex ServiceOrLocalNumber();

    [GeneratedRegex(@"^\(?(0[0-9]{2,3})[ ).-]")]
    private static partial Regex AreaCode();
}
