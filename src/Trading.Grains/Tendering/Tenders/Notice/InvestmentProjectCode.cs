using System.Globalization;
using System.Text.RegularExpressions;
using Trading.Grains.Law;

namespace Trading.Grains.Tenders;

/// <summary>
/// Validates a fixed-asset investment project code (固定资产投资项目代码, GB/T 40058): date, region, department, kind and number,
/// as in <c>2701-440305-04-01-123456</c>. The format, date and region are checked, but not the last digit. Only the
/// issuing platform can confirm that a code belongs to a project.
/// </summary>
public static partial class InvestmentProjectCode
{
    /// <summary>The first year in which investment project codes were issued.</summary>
    private const int FirstYear = 2015;

    /// <summary>The region code of central government projects, which have no region.</summary>
    private const string Central = "000000";

    /// <summary>
    /// The region prefix of the Xinjiang Production and Construction Corps (新疆生产建设兵团), which issues codes but is not a
    /// province.
    /// </summary>
    private const string Corps = "66";

    /// <summary>Returns a one-sentence error if the code is invalid on the given day; otherwise null.</summary>
    public static (string Zh, string En)? ErrorOf(string code, DateOnly day)
    {
        if (ValidPattern().Match(code) is not { Success: true } parts)
        {
            return (
                $"项目代码“{code}”不是 24 位的五段数字，如 2701-440305-04-01-123456。",
                $"The project code “{code}” is not five groups of digits in 24 characters, such as 2701-440305-04-01-123456.");
        }

        if (!IsValidDatePrefix(int.Parse(parts.Groups[1].ValueSpan, CultureInfo.InvariantCulture), day))
        {
            return (
                $"项目代码“{code}”的前四位不是已经到来的年份或者年月。",
                $"The project code “{code}” does not begin with a year, or a year and month, that has come.");
        }

        var region = parts.Groups[2].Value;
        var isKnownRegion = region == Central
            || Regions.ProvinceOf(region) is not null
            || region.StartsWith(Corps, StringComparison.Ordinal);
        if (!isKnownRegion)
        {
            return (
                $"项目代码“{code}”中的 {region} 不是任何省份的行政区划代码。",
                $"In the project code “{code}”, {region} is a division of no province.");
        }

        return null;
    }

    /// <summary>Finds strings that resemble project codes in a text, such as an approval reference.</summary>
    public static IEnumerable<string> FindAll(string text) => CandidatePattern().Matches(text).Select(match => match.Value);

    /// <summary>
    /// Whether a code's first four digits are a valid date. Older codes begin with the year, newer ones with two digits
    /// each of year and month.
    /// </summary>
    private static bool IsValidDatePrefix(int digits, DateOnly day) => (digits >= FirstYear && digits <= day.Year)
        || (digits % 100 is >= 1 and <= 12 && digits / 100 >= FirstYear % 100 && digits <= (day.Year % 100 * 100) + day.Month);

    [GeneratedRegex(@"^([0-9]{4})-([0-9]{6})-[0-9]{2}-[0-9]{2}-[0-9]{6}\z")]
    private static partial Regex ValidPattern();

    [GeneratedRegex("(?<![0-9A-Za-z-])[0-9]{4}-[0-9]{4,8}(?:-[0-9]{1,8}){3}(?![0-9A-Za-z-])")]
    private static partial Regex CandidatePattern();
}
