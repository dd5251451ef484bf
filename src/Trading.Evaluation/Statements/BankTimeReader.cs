using System.Globalization;
using System.Text.RegularExpressions;
using Trading.Evaluation.Bills;
using Trading.Evaluation.Tables;

namespace Trading.Evaluation.Statements;

/// <summary>Reads a booking time from a date cell and an optional time cell, as precisely as the bank states it.</summary>
internal static partial class BankTimeReader
{
    /// <summary>
    /// Parses the booking time from the date and time cells. Returns null if it is invalid or ambiguous.
    /// </summary>
    public static BankTime? Read(SourceCell day, SourceCell hour)
    {
        // Some banks repeat the date in the time column.
        if (hour.Time is { Year: >= 2000 } || DateTimePattern().IsMatch(CellText.Normalize(hour.Text)))
        {
            var (date, full) = (Combine(day, new SourceCell("")), Combine(hour, new SourceCell("")));
            return date is { Seconds: BankTime.ToTheDay } && date.Value.Day == full?.Day ? full : date;
        }

        // Reject a numeric time of fewer than five digits as ambiguous: a numeric cell drops the leading zeros of
        // 001502, which would then read as 15:02.
        return hour is { IsNumber: true, Time: null, Text.Length: < 5 } ? null : Combine(day, hour);
    }

    private static BankTime? Combine(SourceCell day, SourceCell hour)
    {
        if (day.Time is { } time)
        {
            return time.TimeOfDay == TimeSpan.Zero ? WithTime(DateOnly.FromDateTime(time), hour) : BankTime.Of(time, BankTime.ToTheSecond);
        }

        var match = DateTimePattern().Match(CellText.Normalize(day.Text).Trim());
        if (!match.Success)
        {
            return null;
        }

        int Part(string name) => int.Parse(match.Groups[name].ValueSpan, CultureInfo.InvariantCulture);
        var (month, date) = (Part("m"), Part("d"));
        if (month is < 1 or > 12 || date < 1 || date > DateTime.DaysInMonth(Part("y"), month))
        {
            return null;
        }

        var found = new DateOnly(Part("y"), month, date);
        return match.Groups["t"].Success ? WithTime(found, new SourceCell(match.Groups["t"].Value)) : WithTime(found, hour);
    }

    private static BankTime? WithTime(DateOnly day, SourceCell hour)
    {
        if (hour.Time is { } time)
        {
            return BankTime.Of(day.ToDateTime(TimeOnly.FromDateTime(time)), BankTime.ToTheSecond);
        }

        if (string.IsNullOrEmpty(hour.Text))
        {
            return BankTime.Of(day.ToDateTime(TimeOnly.MinValue), BankTime.ToTheDay);
        }

        var match = TimePattern().Match(CellText.Normalize(hour.Text).Trim());
        return match.Success && int.Parse(match.Groups[1].ValueSpan, CultureInfo.InvariantCulture) is < 24 and var hours
            && int.Parse(match.Groups[2].ValueSpan, CultureInfo.InvariantCulture) is < 60 and var minutes
            && (match.Groups[3].Success ? int.Parse(match.Groups[3].ValueSpan, CultureInfo.InvariantCulture) : 0) is < 60 and var seconds
                ? BankTime.Of(day.ToDateTime(new TimeOnly(hours, minutes, seconds)), match.Groups[3].Success ? BankTime.ToTheSecond : BankTime.ToTheMinute)
                : null;
    }

    [GeneratedRegex(
        @"^(?<y>20[0-9]{2})(?:(?<m>[0-9]{2})(?<d>[0-9]{2})|[-/.年](?<m>[0-9]{1,2})[-/.月](?<d>[0-9]{1,2})日?)(?:[ T]*(?<t>[0-9]{1,2}:?[0-9]{2}(?::?[0-9]{2})?)(?:\.[0-9]+)?)?$")]
    private static partial Regex DateTimePattern();

    [GeneratedRegex(@"^([0-9]{1,2}):?([0-9]{2})(?::?([0-9]{2}))?(?:\.[0-9]+)?$")]
    private static partial Regex TimePattern();
}
