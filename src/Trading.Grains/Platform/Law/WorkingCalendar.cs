using System.Collections.Concurrent;
using System.Collections.Frozen;
using System.Collections.Immutable;
using System.Globalization;

namespace Trading.Grains.Law;

/// <summary>The classification of a day in the published calendar.</summary>
public enum DayKind
{
    /// <summary>
    /// The day is before the first year with a known holiday schedule, or after the last year that the lunar calendar
    /// supports. It must not be used in computations.
    /// </summary>
    BeyondCalendar,

    /// <summary>A working day (工作日), including make-up working days (调休上班).</summary>
    Working,

    /// <summary>A Saturday or Sunday that is neither a holiday nor a make-up working day.</summary>
    Weekend,

    /// <summary>A day of a published holiday (放假).</summary>
    Holiday,
}

/// <summary>
/// Selects whether to compute the latest or the earliest possible date when the year's official holiday schedule is not
/// yet published.
/// </summary>
public enum Outlook
{
    /// <summary>
    /// Treats every day that might become a holiday as a day off. This gives the latest date on which a period can end,
    /// whatever holiday schedule is later published.
    /// </summary>
    Latest,

    /// <summary>
    /// Gives the earliest date on which a period could end, whatever holiday schedule is published later. Every
    /// uncertain day counts as a working day.
    /// </summary>
    Earliest,
}

/// <summary>
/// The immutable working-day calendar, including make-up working days (调休). Each year's official holiday schedule is
/// loaded as data, with its source. A year without a published schedule uses the statutory holidays, and
/// <see cref="Outlook"/> selects how its uncertain days are counted.
/// </summary>
public sealed class WorkingCalendar
{
    private static readonly StatutoryHolidays Statutory = StatutoryHolidays.Current;

    private readonly FrozenDictionary<int, CalendarYear> _years;

    /// <summary>Caches the days of each requested year, because time limits query the same days repeatedly.</summary>
    private readonly ConcurrentDictionary<(int Year, Outlook? Outlook), ImmutableArray<DayKind>> _kinds = [];

    private WorkingCalendar(IReadOnlyCollection<CalendarYear> years)
    {
        _years = years.ToFrozenDictionary(year => year.Year);
        FirstYear = years.Select(year => year.Year).DefaultIfEmpty(Statutory.FirstYear).Min();
        Version = string.Join('+', years.OrderBy(year => year.Year).Select(year => year.Version));
    }

    /// <summary>
    /// The first year whose official holiday schedule is loaded. Dates in earlier years are not computed, because their
    /// schedules are missing.
    /// </summary>
    public int FirstYear { get; }

    /// <summary>The last supported year.</summary>
    public static int LastYear => Statutory.LastYear;

    /// <summary>All years loaded and their revisions, such as <c>2026@1</c>.</summary>
    public string Version { get; }

    /// <summary>
    /// Returns a version string that lists the holiday schedules used for a period, such as <c>2026@1+2027@0</c>.
    /// Revision 0 means that the year has no official schedule. The year after the period is listed too if its schedule
    /// may affect the period's last days. Unrelated years are left out, so a later release with more years loaded can
    /// reproduce the result.
    /// </summary>
    public string VersionOf(DateOnly from, DateOnly to) => string.Join('+', Enumerable.Range(from.Year, to.Year - from.Year + 1)
        .Where(year => year >= FirstYear)
        .Concat(DependsOnNextYear(from, to) ? [to.Year + 1] : [])
        .Select(year => _years.GetValueOrDefault(year)?.Version ?? string.Create(CultureInfo.InvariantCulture, $"{year}@0")));

    /// <summary>
    /// Whether a calendar version string contains a year with revision 0, meaning that the year's holiday schedule was
    /// not yet published.
    /// </summary>
    public static bool IsWithoutNotice(string version) => version.Split('+').Any(year => year.EndsWith("@0", StringComparison.Ordinal));

    /// <summary>The calendars that come with this release, read once.</summary>
    public static WorkingCalendar OfRelease { get; } = Load();

    /// <summary>Loads the latest revision of each built-in year.</summary>
    public static WorkingCalendar Load() =>
        new([.. Released().GroupBy(year => year.Year).Select(revisions => revisions.MaxBy(year => year.Revision)!)]);

    /// <summary>Returns every revision of every built-in year, including superseded ones.</summary>
    public static IEnumerable<CalendarYear> Released() =>
        LawJson.Names("calendars").Select(name => Validate(LawJson.Read<CalendarYear>(LawJson.ReadEmbedded("calendars", name)!)));

    /// <summary>Returns a calendar in which the given years are added or replace the existing ones.</summary>
    public WorkingCalendar With(IEnumerable<CalendarYear> years) =>
        years.ToDictionary(year => year.Year) is { Count: > 0 } others
            ? new([.. _years.Values.Where(year => !others.ContainsKey(year.Year)), .. others.Values])
            : this;

    /// <summary>Calendars from their JSON, one text per year, as in <c>Law/calendars</c>.</summary>
    /// <exception cref="FormatException">A year is given twice, or its days do not belong to it.</exception>
    /// <exception cref="System.Text.Json.JsonException">The JSON does not have the expected format.</exception>
    public static WorkingCalendar Parse(IReadOnlyCollection<string> years)
    {
        var read = years.Select(text => Validate(LawJson.Read<CalendarYear>(text))).ToImmutableArray();
        var duplicate = read.GroupBy(year => year.Year).FirstOrDefault(group => group.Count() > 1);
        return duplicate is null
            ? new WorkingCalendar(read)
            : throw new FormatException($"The calendar of {duplicate.Key} is given twice.");
    }

    public bool Covers(DateOnly day) => day.Year >= FirstYear && day.Year <= LastYear;

    /// <summary>The years whose official holiday schedules are loaded, in ascending order.</summary>
    public IEnumerable<CalendarYear> Years => _years.Values.OrderBy(year => year.Year);

    /// <summary>Whether the year's official holiday schedule is loaded.</summary>
    public bool HasNotice(int year) => _years.ContainsKey(year);

    /// <summary>
    /// Returns the holidays that the law fixes for a year, without the adjustments in that year's official holiday
    /// schedule.
    /// </summary>
    public static ImmutableArray<Holiday> StatutoryDays(int year) =>
        [.. Statutory.Of(year).Select(span => new Holiday(span.Holiday.Zh, span.Holiday.En, span.From, span.To, []))];

    /// <summary>Classifies a day; never throws.</summary>
    /// <param name="outlook">
    /// The assumption for a day that depends on an unpublished holiday schedule; null to use only known data.
    /// </param>
    public DayKind KindOf(DateOnly day, Outlook? outlook = null) => !Covers(day) ? DayKind.BeyondCalendar : _kinds.GetOrAdd(
        (day.Year, outlook),
        static (key, calendar) =>
        [
            .. Enumerable.Range(0, DateTime.IsLeapYear(key.Year) ? 366 : 365)
                .Select(number => calendar.Classify(new DateOnly(key.Year, 1, 1).AddDays(number), key.Outlook)),
        ],
        this)[day.DayOfYear - 1];

    private DayKind Classify(DateOnly day, Outlook? outlook)
    {
        // Next year's holiday schedule takes precedence, because it is newer and may cover the last days of this year.
        var (own, next) = (_years.GetValueOrDefault(day.Year), _years.GetValueOrDefault(day.Year + 1));
        if (next?.Named(day) is { } late)
        {
            return late;
        }

        if (own?.Named(day) is { } named)
        {
            return named;
        }

        var isWeekend = day.DayOfWeek is DayOfWeek.Saturday or DayOfWeek.Sunday;
        var open = (own is null ? Statutory.Of(day.Year) : []).AddRange(next is null && day.Month == 12 ? Statutory.Of(day.Year + 1) : []);
        return open.Any(span => span.Contains(day) || (outlook == Outlook.Latest && span.MayBeDayOff(day))) ? DayKind.Holiday
            : isWeekend && !(outlook == Outlook.Earliest && open.Any(span => span.MayBeWorkingDay(day))) ? DayKind.Weekend
            : DayKind.Working;
    }

    /// <summary>Whether the day is a working day according to the loaded holiday schedules.</summary>
    /// <exception cref="ArgumentOutOfRangeException">
    /// The day is out of range; call <see cref="Covers"/> or <see cref="KindOf"/> first.
    /// </exception>
    public bool IsWorkingDay(DateOnly day) => KindOf(day) switch
    {
        DayKind.Working => true,
        DayKind.Weekend or DayKind.Holiday => false,
        _ => throw new ArgumentOutOfRangeException(nameof(day), day, $"Days are counted from {FirstYear} to {LastYear}."),
    };

    /// <summary>
    /// Returns the earliest occurrence of the given time of day that is on a working day and not before
    /// <c>notBefore</c>. Returns null outside the calendar's range. If the holiday schedule is not published yet, days
    /// that might become days off are skipped, because people must be able to attend.
    /// </summary>
    public DateTimeOffset? FirstWorking(DateTimeOffset notBefore, TimeSpan hour)
    {
        for (var day = BeijingDay.Of(notBefore); Covers(day); day = day.AddDays(1))
        {
            if (KindOf(day, Outlook.Latest) == DayKind.Working && BeijingDay.StartOf(day) + hour is var at && at >= notBefore)
            {
                return at.ToUniversalTime();
            }
        }

        return null;
    }

    /// <summary>
    /// Whether next year's holiday schedule affects, or may affect, any December day of the period that ends on
    /// <paramref name="to"/>.
    /// </summary>
    private bool DependsOnNextYear(DateOnly from, DateOnly to)
    {
        for (var day = to; day.Month == 12 && day.Year == to.Year && day >= from; day = day.AddDays(-1))
        {
            if (_years.TryGetValue(to.Year + 1, out var next) ? next.Named(day) is not null : Statutory.Of(to.Year + 1).Any(span => span.MayAffect(day)))
            {
                return true;
            }
        }

        return false;
    }

    private static CalendarYear Validate(CalendarYear year) =>
        year.Fault() is not null || year.Revision < 1 || year.Source.Length == 0
            ? throw new FormatException($"The calendar of {year.Year} is wrong at {year.Fault()?.Holiday.Zh ?? "its head"}: holidays lie "
                + "within the year or the December before, and swapped working days are weekend days outside the holidays.")
            : year;

    /// <summary>Returns a year's calendar, or null if its official holiday schedule is not loaded.</summary>
    public CalendarYear? YearOf(int year) => _years.GetValueOrDefault(year);
}
