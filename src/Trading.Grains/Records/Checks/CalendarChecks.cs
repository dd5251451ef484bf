using System.Collections.Immutable;
using System.Globalization;
using Trading.Grains.Law;

namespace Trading.Grains.Records;

/// <summary>Compares the calendars in an archive with the verifier's built-in calendars.</summary>
internal static class CalendarChecks
{
    public const string Chinese = "期限所依据的放假安排在档案中，法定节假日无缺，与本程序所知不同的逐日列出";

    public const string English =
        "the archive's calendars include every statutory holiday, and any differences from the verifier's built-in calendars are listed";

    /// <summary>The maximum number of differing days listed; the rest are only counted.</summary>
    private const int MaxListedDays = 10;

    /// <summary>Reads a calendar version from the archive's own files.</summary>
    /// <exception cref="CheckFailedException">A year's file is missing or contains another version.</exception>
    public static WorkingCalendar Read(PublishedRecord record, string version)
    {
        var texts = version.Split('+').Select(year => record.Archive.Contains(ArchivePaths.Calendar(year))
            ? record.Archive.ReadText(ArchivePaths.Calendar(year))
            : throw new CheckFailedException(
                $"the archive lacks the working-day calendar {year}, which its events refer to"));
        var calendar = WorkingCalendar.Parse([.. texts]);
        ArchiveAssert.Same(version, calendar.Version, "version of the archived working-day calendar");
        return calendar;
    }

    /// <summary>
    /// Lists the days that differ from the built-in calendar, so that a centre cannot invent a holiday unnoticed. Fails
    /// if a statutory holiday is missing.
    /// </summary>
    public static string CompareWithBuiltIn(PublishedRecord record)
    {
        var notes = record.Notes.Distinct().ToImmutableArray();
        if (notes.IsEmpty)
        {
            throw new CheckNotApplicableException(
                "the archive does not record which working-day calendars applied, "
                + "so the verifier's built-in calendars were used");
        }

        var found = new SortedDictionary<string, string>(StringComparer.Ordinal);
        foreach (var note in notes)
        {
            var calendar = record.LawOf(note).Calendar;
            foreach (var year in note.Calendar.Split('+'))
            {
                found[year] = Compare(calendar.YearOf(int.Parse(year.AsSpan(0, 4), NumberStyles.None, CultureInfo.InvariantCulture))!);
            }
        }

        return string.Join("; ", found.Select(year => $"{year.Key} {year.Value}"));
    }

    private static string Compare(CalendarYear year)
    {
        ArchiveAssert.That(
            StatutoryHolidays.Current.MissingIn(year) is null,
            () => $"{year.Version}: {StatutoryHolidays.Current.MissingIn(year):yyyy-MM-dd} is a statutory holiday, but this calendar does not list it as one");
        var known = WorkingCalendar.OfRelease.YearOf(year.Year);
        var (first, last) = (new DateOnly(year.Year - 1, 12, 1), new DateOnly(year.Year, 12, 31));
        var differing = Enumerable.Range(0, last.DayNumber - first.DayNumber + 1).Select(first.AddDays)
            .Where(day =>
                known is null
                    ? !StatutoryHolidays.Current.IsWithinAdjustmentRange(year.Year, day, year.Named(day))
                    : year.Named(day) != known.Named(day))
            .Select(day => $"{day.ToString("yyyy-MM-dd", CultureInfo.InvariantCulture)} is {DescribeDay(year.Named(day))}").ToArray();
        var comparison = known is null ? "is not among this program's calendars" : "matches this program's calendar";
        return differing.Length == 0 ? comparison
            : (known is null
                ? $"{comparison}, and moves working days or days off outside the date ranges used by official holiday notices since 2008"
                : "differs from this program's calendar")
                + $": {string.Join(", ", differing.Take(MaxListedDays))}"
                + (differing.Length > MaxListedDays ? string.Create(CultureInfo.InvariantCulture, $" and {differing.Length - MaxListedDays} more days") : "")
                + $"; its source is given as {year.Source}";
    }

    private static string DescribeDay(DayKind? kind) => kind switch
    {
        DayKind.Holiday => "a holiday",
        DayKind.Working => "a working day",
        _ => "an ordinary day",
    };
}
