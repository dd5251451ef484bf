using System.Collections.Frozen;
using System.Collections.Immutable;
using System.Globalization;
using System.Text.Json.Serialization;

namespace Trading.Grains.Law;

/// <summary>
/// The annual statutory holidays (全国年节及纪念日放假办法), used for years whose official holiday schedule is not yet published.
/// Also gives the range around each holiday in which the schedule may add days off or make-up working days. Immutable.
/// </summary>
internal sealed class StatutoryHolidays
{
    private readonly FrozenDictionary<int, ImmutableArray<StatutoryHolidayPeriod>> _years;

    private StatutoryHolidays(StatutoryHolidayFile file)
    {
        // The .NET lunisolar calendar covers only part of its last year.
        LastYear = new ChineseLunisolarCalendar().MaxSupportedDateTime.Year - 1;
        FirstYear = file.FirstYear;
        Source = file.Source;
        _years = Enumerable.Range(FirstYear, LastYear - FirstYear + 2).ToFrozenDictionary(
            year => year,
            year => file.Holidays.Where(one => year <= LastYear || one.By == HolidayCalendarSystem.Solar)
                .Select(one => one.PeriodIn(year, file))
                .ToImmutableArray());
    }

    public static StatutoryHolidays Current { get; } =
        new(LawJson.Read<StatutoryHolidayFile>(LawJson.ReadEmbedded("statutory", LawJson.Names("statutory").Last())!));

    public int FirstYear { get; }

    /// <summary>The last year whose lunar dates can be computed.</summary>
    public int LastYear { get; }

    public string Source { get; }

    /// <summary>
    /// Whether a day off or a make-up working day is plausibly close to a statutory holiday. The allowed distance comes
    /// from past official schedules. Returns true for any other kind of day, and for null.
    /// </summary>
    public bool IsWithinAdjustmentRange(int year, DateOnly day, DayKind? kind) => kind switch
    {
        DayKind.Holiday => Of(year).Any(span => span.MayBeDayOff(day)),
        DayKind.Working => Of(year).Any(span => span.MayBeWorkingDay(day)),
        _ => true,
    };

    /// <summary>Returns the first statutory holiday date that the calendar lacks, or null.</summary>
    public DateOnly? MissingIn(CalendarYear calendar)
    {
        foreach (var span in Of(calendar.Year))
        {
            for (var day = span.From; day <= span.To; day = day.AddDays(1))
            {
                if (calendar.Named(day) != DayKind.Holiday)
                {
                    return day;
                }
            }
        }

        return null;
    }

    /// <summary>Returns a year's holidays; empty outside the supported years.</summary>
    public ImmutableArray<StatutoryHolidayPeriod> Of(int year) => _years.GetValueOrDefault(year, []);
}

/// <summary>The calendar system that determines a holiday's date.</summary>
internal enum HolidayCalendarSystem
{
    Solar,
    Lunar,
    Qingming,
}

/// <summary>The contents of the data file that defines the statutory holidays.</summary>
/// <param name="QingmingOn5April">
/// The years in which the Qingming festival (清明) falls on 5 April in Beijing; in all others it is the 4th.
/// </param>
internal sealed record StatutoryHolidayFile(
    string Source,
    int FirstYear,
    ImmutableArray<StatutoryHoliday> Holidays,
    [property: JsonPropertyName("qingming_on_5_april")] ImmutableArray<int> QingmingOn5April);

/// <summary>The definition of one annual statutory holiday.</summary>
/// <param name="Rest">
/// The numbers of days before and after the holiday within which the official yearly schedule may add days off.
/// </param>
/// <param name="Work">
/// The numbers of days before and after the holiday within which the official yearly schedule may turn a weekend day
/// into a working day.
/// </param>
/// <param name="Eve">
/// Whether the holiday begins one day before its nominal date, as the Spring Festival does on New Year's Eve (除夕).
/// </param>
internal sealed record StatutoryHoliday(
    string Zh, string En, HolidayCalendarSystem By, int Month, int Day, int Length, ImmutableArray<int> Rest, ImmutableArray<int> Work, bool Eve = false)
{
    private static readonly ChineseLunisolarCalendar Lunar = new();

    public StatutoryHolidayPeriod PeriodIn(int year, StatutoryHolidayFile file)
    {
        var first = By switch
        {
            HolidayCalendarSystem.Lunar => OfLunar(year),
            HolidayCalendarSystem.Qingming => new DateOnly(year, Month, file.QingmingOn5April.Contains(year) ? Day + 1 : Day),
            _ => new DateOnly(year, Month, Day),
        };
        first = Eve ? first.AddDays(-1) : first;
        return new StatutoryHolidayPeriod(this, first, first.AddDays(Length - 1));
    }

    /// <summary>
    /// Converts a lunar date. .NET numbers a leap month separately, which shifts the later months by one.
    /// </summary>
    private DateOnly OfLunar(int year) => DateOnly.FromDateTime(
        Lunar.ToDateTime(year, Lunar.GetLeapMonth(year) is > 0 and var leap && leap <= Month ? Month + 1 : Month, Day, 0, 0, 0, 0));
}

/// <summary>A statutory holiday in a year.</summary>
internal sealed record StatutoryHolidayPeriod(StatutoryHoliday Holiday, DateOnly From, DateOnly To)
{
    public bool Contains(DateOnly day) => day >= From && day <= To;

    /// <summary>Whether the official yearly holiday schedule could make this date a day off.</summary>
    public bool MayBeDayOff(DateOnly day) => day >= From.AddDays(-Holiday.Rest[0]) && day <= To.AddDays(Holiday.Rest[1]);

    /// <summary>
    /// Whether the official yearly holiday schedule could make this date a make-up working day, if it falls on a
    /// weekend.
    /// </summary>
    public bool MayBeWorkingDay(DateOnly day) => !Contains(day) && day >= From.AddDays(-Holiday.Work[0]) && day <= To.AddDays(Holiday.Work[1]);

    /// <summary>
    /// Whether the official yearly holiday schedule could make this date either a day off or a make-up working day.
    /// </summary>
    public bool MayAffect(DateOnly day) => MayBeDayOff(day) || MayBeWorkingDay(day);
}
