using System.Globalization;
using System.Text.RegularExpressions;
using Trading.Grains.Codes;
using Trading.Grains.Law;
using Trading.Proofs.Certificates;

namespace Trading.Grains.National;

/// <summary>One field of a data set, as the national standard lays it down.</summary>
/// <param name="Name">The field name exactly as the national standard spells it, including any typos.</param>
/// <param name="Type">
/// The field's data type in the standard's notation. <c>C17</c> is text of exactly 17 characters, <c>C..600</c> of at
/// most 600, and <c>C..ul</c> of any length. <c>N..20,6</c> is a number of at most 20 digits, 6 of them decimals.
/// <c>yyyyMMddHHmmss</c> is a time.
/// </param>
/// <param name="Codes">
/// The name of the code list that defines the field's allowed values. A field may hold several codes, separated by
/// semicolons.
/// </param>
/// <param name="Form">An additional format constraint.</param>
/// <param name="IsStated">
/// Whether staff must enter the field manually, because no published notice contains its value.
/// </param>
public sealed partial record DataSetField(
    string Name, string Type, string Zh, bool IsNeeded = false, string? Codes = null, DataFieldFormat? Form = null, bool IsStated = false)
{
    private const string TimeFormat = "yyyyMMddHHmmss";

    private const string DayFormat = "yyyyMMdd";

    /// <summary>Returns a value's validation error, or null.</summary>
    internal DataFieldError? Validate(string value, NationalDataStandard standard) =>
        ValidateType(value) ?? (Codes is { } list && value.Split(';').FirstOrDefault(code => !standard.IsCode(list, code)) is { } unknown
            ? new(this, FieldRule.Code, unknown, standard.NamesOf(list))
            : Form switch
            {
                DataFieldFormat.CreditCode when !CreditCode.IsValid(value) => new(this, FieldRule.CreditCode, value),
                DataFieldFormat.CreditCodes
                    when value.Split(';').FirstOrDefault(code => !CreditCode.IsValid(code)) is { } code =>
                    new(this, FieldRule.CreditCode, code),
                DataFieldFormat.DealCode when !DealCode.TryParse(value, out _) => new(this, FieldRule.DealCode, value),
                DataFieldFormat.DealCodes
                    when value.Split(';').FirstOrDefault(code => !DealCode.TryParse(code, out _)) is { } code =>
                    new(this, FieldRule.DealCode, code),
                DataFieldFormat.Division when !Regions.IsPrefix(value) => new(this, FieldRule.Division, value),
                DataFieldFormat.Amount when decimal.Parse(value, CultureInfo.InvariantCulture) > standard.MostYuan =>
                    new(this, FieldRule.Amount, value, standard.MostYuan.ToString(CultureInfo.InvariantCulture)),
                _ => null,
            });

    private DataFieldError? ValidateType(string value)
    {
        if (Type is TimeFormat or DayFormat)
        {
            return DateTime.TryParseExact(value, Type, CultureInfo.InvariantCulture, DateTimeStyles.None, out _)
                ? null
                : new(this, FieldRule.Time, value, Type);
        }

        var type = TypePattern().Match(Type);
        var (isNumber, isMaxLength, length) = (type.Groups["kind"].Value == "N", type.Groups["most"].Success, type.Groups["length"].Value);
        if (!isNumber)
        {
            var count = value.EnumerateRunes().Count();
            return length == "ul" || (isMaxLength ? count <= ParseInt(length) : count == ParseInt(length)) ? null
                : new(this, isMaxLength ? FieldRule.Longest : FieldRule.Length, count.ToString(CultureInfo.InvariantCulture), length);
        }

        var number = NumberPattern().Match(value);
        var (digits, decimals) = (number.Groups["whole"].Length + number.Groups["decimals"].Length, number.Groups["decimals"].Length);
        return number.Success
            && digits <= ParseInt(length)
            && decimals <= (type.Groups["decimals"] is { Success: true } maxDecimals ? ParseInt(maxDecimals.Value) : 0)
            ? null : new(this, FieldRule.Number, value, Type[(isMaxLength ? 3 : 1)..]);
    }

    private static int ParseInt(string digits) => int.Parse(digits, CultureInfo.InvariantCulture);

    [GeneratedRegex(@"^(?<kind>[CN])(?<most>\.\.)?(?<length>\d+|ul)(,(?<decimals>\d+))?$")]
    private static partial Regex TypePattern();

    [GeneratedRegex(@"^-?(?<whole>\d+)(\.(?<decimals>\d+))?\z", RegexOptions.ECMAScript | RegexOptions.ExplicitCapture)]
    private static partial Regex NumberPattern();
}

/// <summary>A field's format.</summary>
public enum DataFieldFormat
{
    /// <summary>A unified social credit code (统一社会信用代码).</summary>
    CreditCode,

    /// <summary>One or more credit codes, separated by semicolons.</summary>
    CreditCodes,

    /// <summary>A unified deal code (统一交易标识码).</summary>
    DealCode,

    /// <summary>
    /// One or more unified deal codes (统一交易标识码, national transaction identifiers), separated by semicolons.
    /// </summary>
    DealCodes,

    /// <summary>An administrative division code (行政区域代码).</summary>
    Division,

    /// <summary>
    /// An amount of money. Exceeding the maximum suggests that yuan and units of 10,000 yuan (万元) were confused.
    /// </summary>
    Amount,
}
