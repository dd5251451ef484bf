using System.Buffers;
using System.Globalization;
using System.Text;

namespace Trading.Evaluation.Bills;

/// <summary>Rules for the text of cells (docs/spec/bills.md, "How cells are read").</summary>
internal static class CellText
{
    /// <summary>A spreadsheet keeps fifteen significant digits; any further ones are floating-point noise.</summary>
    public const int SignificantDigits = 15;

    /// <summary>
    /// The exclusive upper limit on a number's magnitude, 10^13. No real bill has larger numbers, and their products
    /// could overflow.
    /// </summary>
    private const decimal MaxMagnitude = 10_000_000_000_000m;

    private static readonly SearchValues<char> _spaces =
        SearchValues.Create([.. Enumerable.Range(0, char.MaxValue + 1).Select(code => (char)code).Where(char.IsWhiteSpace)]);

    /// <summary>Normalises a text and removes white space: <c>合　计</c> becomes <c>合计</c>, <c>（元）</c> becomes <c>(元)</c>.</summary>
    public static string Heading(string text)
    {
        if (text.Length == 0)
        {
            return text;
        }

        var wide = Normalize(text);
        return wide.AsSpan().ContainsAny(_spaces) ? Keep(wide, letter => !char.IsWhiteSpace(letter)) : wide;
    }

    /// <summary>Returns the characters of a text that pass a test. Nearly every cell goes through it, so it avoids LINQ.</summary>
    public static string Keep(string text, Func<char, bool> isKept)
    {
        var (kept, count) = (ArrayPool<char>.Shared.Rent(text.Length), 0);
        foreach (var letter in text)
        {
            kept[count] = letter;
            count += isKept(letter) ? 1 : 0;
        }

        var result = count == text.Length ? text : new string(kept, 0, count);
        ArrayPool<char>.Shared.Return(kept);
        return result;
    }

    /// <summary>Normalises variant characters: ㎡ and m² become m2, １２ becomes 12.</summary>
    public static string Normalize(string text) => Ascii.IsValid(text) ? text : BillTextNormalizer.Normalize(text);

    /// <summary>Parses a numeric cell, rounded to fifteen significant digits, because a spreadsheet stores 1.005 as <c>1.0049999999999999</c>.</summary>
    public static bool TryNumberCell(ReadOnlySpan<char> text, out decimal value) =>
        TryParseShort(text, out value)
        || (decimal.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out value)
            && Math.Abs(value) < MaxMagnitude
            && Math.Abs(value = Rounded(value)) < MaxMagnitude);

    /// <summary>Rounds a floating-point number to fifteen significant digits, as a spreadsheet does. A cast would keep the noise.</summary>
    /// <exception cref="OverflowException">The number is too large for a decimal.</exception>
    public static decimal ToDecimal(double number) => TrimTrailingZeros(
        decimal.Parse(number.ToString("G15", CultureInfo.InvariantCulture), NumberStyles.Float, CultureInfo.InvariantCulture));

    /// <summary>
    /// Parses a number stored as text: ASCII or full-width digits, one decimal point and correctly placed thousands separators. <c>9%</c> is accepted
    /// only for a percentage. More than fifteen digits are rejected, not rounded.
    /// </summary>
    public static bool TryText(string text, bool percent, out decimal value)
    {
        value = 0;
        var plain = Normalize(text).Trim();
        plain = percent && plain.EndsWith('%') ? plain[..^1].TrimEnd() : plain;
        if (plain.Length is 0 or > 32 || !HasValidDigitGroups(plain)
            || plain.AsSpan().ContainsAnyExcept("0123456789.,-")
            || !decimal.TryParse(plain.Replace(",", "", StringComparison.Ordinal),
                NumberStyles.AllowLeadingSign | NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out value))
        {
            return false;
        }

        return Math.Abs(value) < MaxMagnitude && Rounded(value) == value;
    }

    /// <summary>
    /// Like <see cref="TryText"/>, but also accepts a currency prefix, 元, and spaces as thousands separators. Ambiguous input such as <c>650,5</c> is
    /// rejected.
    /// </summary>
    public static bool TryAmount(string text, bool percent, out decimal value)
    {
        var plain = Normalize(text).Trim().TrimStart('\'');
        foreach (var sign in (ReadOnlySpan<string>)["人民币", "RMB", "CNY", "¥", "￥"])
        {
            plain = plain.StartsWith(sign, StringComparison.OrdinalIgnoreCase) ? plain[sign.Length..].TrimStart(' ', ':') : plain;
        }

        plain = plain.EndsWith('元') ? plain[..^1].TrimEnd() : plain;
        return TryText(plain.Contains(' ') && !plain.Contains(',') ? plain.Replace(' ', ',') : plain, percent, out value);
    }

    /// <summary>Whether a cell is marked as intentionally empty with a dash or slash.</summary>
    public static bool IsNone(ReadOnlySpan<char> text) =>
        text.Trim() is { Length: > 0 and <= 4 } mark && !mark.ContainsAnyExcept("-/\\—–－／一");

    // Fast path: nearly every number has at most thirteen digits and a point, so it needs no rounding and is within the limit.
    private static bool TryParseShort(ReadOnlySpan<char> text, out decimal value)
    {
        var (digits, point) = (0L, -1);
        value = 0;
        if (text.Length is 0 or > 14)
        {
            return false;
        }

        for (var i = 0; i < text.Length; i++)
        {
            if (char.IsAsciiDigit(text[i]))
            {
                digits = (digits * 10) + (text[i] - '0');
            }
            else if (text[i] == '.' && point < 0 && i > 0)
            {
                point = i;
            }
            else
            {
                return false;
            }
        }

        var decimals = point < 0 ? 0 : text.Length - 1 - point;
        value = new decimal(unchecked((int)digits), (int)(digits >> 32), 0, isNegative: false, (byte)decimals);
        return digits < MaxMagnitude || decimals > 0;
    }

    private static decimal Rounded(decimal value)
    {
        if (value.Scale == 0)
        {
            return value;
        }

        var (magnitude, decimals) = (Math.Abs(value), SignificantDigits);
        for (; magnitude >= 1 && decimals > 0; decimals--)
        {
            magnitude /= 10;
        }

        for (; magnitude > 0 && magnitude < 0.1m && decimals < 28; decimals++)
        {
            magnitude *= 10;
        }

        return value.Scale <= decimals ? value : TrimTrailingZeros(decimal.Round(value, decimals, MidpointRounding.AwayFromZero));
    }

    // Dividing by one with 28 decimals removes trailing zeros.
    private static decimal TrimTrailingZeros(decimal value) => value / 1.0000000000000000000000000000m;

    private static bool HasValidDigitGroups(string text)
    {
        var comma = text.IndexOf(',', StringComparison.Ordinal);
        if (comma < 0)
        {
            return true;
        }

        var whole = text.AsSpan(text[0] == '-' ? 1 : 0);
        var point = whole.IndexOf('.');
        whole = point < 0 ? whole : whole[..point];
        for (var i = 0; i < whole.Length; i++)
        {
            if ((whole[i] == ',') != ((whole.Length - i) % 4 == 0) || (i == 0 && whole[i] == ','))
            {
                return false;
            }
        }

        return text.LastIndexOf(',') < (point < 0 ? text.Length : text.IndexOf('.', StringComparison.Ordinal));
    }
}
