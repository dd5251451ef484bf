using System.Globalization;
using Trading.Grains.Law;

namespace Trading.Grains.Tests.Law;

/// <summary>
/// Tests the provisional earliest and latest deadlines that are calculated for a year whose official holiday notice is
/// not yet published. Deadlines under the real notices must fall within those bounds.
/// </summary>
public sealed class ProvisionalDaysTests
{
    /// <summary>A calendar with only the statutory holidays, without any annual holiday notice.</summary>
    private static readonly WorkingCalendar _statutoryOnly = WorkingCalendar.Parse([]);

    /// <summary>
    /// The official holiday notice for 2025 (国办发明电〔2024〕12号), as JSON. Apart from the notices shipped with the product,
    /// it is the only one issued under the current holiday statute.
    /// </summary>
    private const string Notice2025 = """
        {"year":2025,"revision":1,"source":"国务院办公厅关于2025年部分节假日安排的通知","holidays":[
        {"zh":"元旦","en":"New Year's Day","from":"2025-01-01","to":"2025-01-01","work":[]},
        {"zh":"春节","en":"Spring Festival","from":"2025-01-28","to":"2025-02-04","work":["2025-01-26","2025-02-08"]},
        {"zh":"清明节","en":"Qingming Festival","from":"2025-04-04","to":"2025-04-06","work":[]},
        {"zh":"劳动节","en":"Labour Day","from":"2025-05-01","to":"2025-05-05","work":["2025-04-27"]},
        {"zh":"端午节","en":"Dragon Boat Festival","from":"2025-05-31","to":"2025-06-02","work":[]},
        {"zh":"国庆节、中秋节","en":"National Day","from":"2025-10-01","to":"2025-10-08","work":["2025-09-28","2025-10-11"]}]}
        """;

    private static readonly WorkingCalendar _withNotices = WorkingCalendar.Parse(
        [Notice2025, .. new[] { "2026", "2027" }.Select(year => LawJson.ReadEmbedded("calendars", year)!)]);

    [Theory]
    [InlineData("2025-01-28 2025-01-31 2025-04-04 2025-05-01 2025-05-02 2025-05-31 2025-10-01 2025-10-03 2025-10-06")]
    [InlineData("2026-02-16 2026-02-19 2026-04-05 2026-06-19 2026-09-25")]
    [InlineData("2027-02-05 2027-02-08 2027-04-05 2027-06-09 2027-09-15")]
    [InlineData("2028-01-25 2028-04-04 2028-05-28 2028-10-03")] // a leap month follows the fifth lunar month
    [InlineData("2029-02-12 2029-04-04 2029-06-16 2029-09-22")]
    [InlineData("2031-01-22 2031-04-05 2031-06-24 2031-10-01")] // a leap month follows the third lunar month
    [InlineData("2033-01-30 2033-04-04 2033-06-01 2033-09-08")] // a leap month follows the eleventh lunar month
    [InlineData("2034-02-18 2034-04-05 2034-06-20 2034-09-27")]
    public void Calculated_statutory_holidays_match_the_published_dates(string days)
    {
        foreach (var day in days.Split(' ').Select(Day))
        {
            // A statutory holiday is a day off, whatever the annual notice says.
            Assert.Equal((day, DayKind.Holiday), (day, _statutoryOnly.KindOf(day, Outlook.Earliest)));
        }
    }

    [Fact]
    public void Qingming_is_the_day_when_solar_longitude_reaches_fifteen_degrees()
    {
        for (var year = 2025; year <= WorkingCalendar.LastYear; year++)
        {
            var fourth = _statutoryOnly.KindOf(new DateOnly(year, 4, 4), Outlook.Earliest) == DayKind.Holiday;

            Assert.NotEqual(fourth, _statutoryOnly.KindOf(new DateOnly(year, 4, 5), Outlook.Earliest) == DayKind.Holiday);
            // 2071 is an exception: the sun reaches 15 degrees minutes after midnight, which is within the formula's
            // margin of error. Published tables put Qingming on 5 April that year.
            Assert.Equal((year, year != 2071 && SolarLongitude(new DateTime(year, 4, 4, 16, 0, 0)) >= 15), (year, fourth));
        }
    }

    /// <summary>
    /// Tries every start day in the three years that have a holiday notice, with several lengths in both calendar days
    /// and working days. That gives 18,612 periods for each policy of moving a deadline past days off.
    /// </summary>
    [Theory]
    [InlineData(RollPolicy.None)]
    [InlineData(RollPolicy.Holiday)]
    [InlineData(RollPolicy.RestDay)]
    [Trait(TestTier.Name, TestTier.Standard)]
    public void A_deadline_under_the_real_holiday_schedule_lies_within_the_range_estimated_before_that_schedule_was_published(RollPolicy roll)
    {
        var (uncertain, all) = (0, 0);
        foreach (var unit in Enum.GetValues<ClockUnit>())
        {
            foreach (var length in new[] { 1, 2, 3, 5, 7, 10, 15, 20, 30 })
            {
                var timeLimit = new Clock("test", "a", "b", length, unit, ClockDirection.FromLastDay, roll, "测试", Day("2020-01-01"), "测试。", "Test.");
                for (var start = Day("2025-01-01"); start < Day("2027-11-01"); start = start.AddDays(1))
                {
                    var (earliest, last, latest) = (
                        timeLimit.LastDay(start, _statutoryOnly, Outlook.Earliest), timeLimit.LastDay(start, _withNotices), timeLimit.LastDay(start, _statutoryOnly, Outlook.Latest));

                    Assert.True(earliest <= last && last <= latest, $"{length} {unit} from {start:O}: {last:O} is not within {earliest:O} to {latest:O}.");
                    (uncertain, all) = (uncertain + (earliest < latest ? 1 : 0), all + 1);
                }
            }
        }

        // The earliest and latest provisional end dates must be equal for at least half of the periods, or provisional
        // dates would be of little use.
        Assert.InRange(uncertain, 1, all / 2);
    }

    /// <summary>
    /// Each row lists one year's holidays and substitute working days from the official holiday notices, starting in
    /// 2008. One-off holidays (2015-09-03) are left out.
    /// </summary>
    [Theory]
    [InlineData(2008, "20071230-0101 0206-0212 0404-0406 0501-0503 0607-0609 0913-0915 0929-1005", "20071229 0202 0203 0504 0927 0928")]
    [InlineData(2009, "0101-0103 0125-0131 0404-0406 0501-0503 0528-0530 1001-1008", "0104 0124 0201 0531 0927 1010")]
    [InlineData(2010, "0101-0103 0213-0219 0403-0405 0501-0503 0614-0616 0922-0924 1001-1007", "0220 0221 0612 0613 0919 0925 0926 1009")]
    [InlineData(2011, "0101-0103 0202-0208 0403-0405 0430-0502 0604-0606 0910-0912 1001-1007", "0130 0212 0402 1008 1009")]
    [InlineData(2012, "0101-0103 0122-0128 0402-0404 0429-0501 0622-0624 0930-1007", "20111231 0121 0129 0331 0401 0428 0929")]
    [InlineData(2013, "0101-0103 0209-0215 0404-0406 0429-0501 0610-0612 0919-0921 1001-1007", "0105 0106 0216 0217 0407 0427 0428 0608 0609 0922 0929 1012")]
    [InlineData(2014, "0101-0101 0131-0206 0405-0405 0407-0407 0501-0503 0602-0602 0908-0908 1001-1007", "0126 0208 0504 0928 1011")]
    [InlineData(2015, "0101-0103 0218-0224 0405-0406 0501-0501 0620-0620 0622-0622 0927-0927 1001-1007", "0104 0215 0228 1010")]
    [InlineData(2016, "0101-0101 0207-0213 0404-0404 0501-0502 0609-0611 0915-0917 1001-1007", "0206 0214 0612 0918 1008 1009")]
    [InlineData(2017, "0101-0102 0127-0202 0402-0404 0501-0501 0528-0530 1001-1008", "0122 0204 0401 0527 0930")]
    [InlineData(2018, "0101-0101 0215-0221 0405-0407 0429-0501 0618-0618 0924-0924 1001-1007", "0211 0224 0408 0428 0929 0930")]
    [InlineData(2019, "20181230-0101 0204-0210 0405-0405 0501-0504 0607-0607 0913-0913 1001-1007", "20181229 0202 0203 0428 0505 0929 1012")]
    [InlineData(2020, "0101-0101 0124-0202 0404-0406 0501-0505 0625-0627 1001-1008", "0119 0203 0426 0509 0628 0927 1010")]
    [InlineData(2021, "0101-0103 0211-0217 0403-0405 0501-0505 0612-0614 0919-0921 1001-1007", "0207 0220 0425 0508 0918 0926 1009")]
    [InlineData(2022, "0101-0103 0131-0206 0403-0405 0430-0504 0603-0605 0910-0912 1001-1007", "0129 0130 0402 0424 0507 1008 1009")]
    [InlineData(2023, "20221231-0102 0121-0127 0405-0405 0429-0503 0622-0624 0929-1006", "0128 0129 0423 0506 0625 1007 1008")]
    [InlineData(2024, "0101-0101 0210-0217 0404-0406 0501-0505 0610-0610 0915-0917 1001-1007", "0204 0218 0407 0428 0511 0914 0929 1012")]
    public void Days_off_and_substitute_working_days_of_past_notices_fall_within_the_predicted_ranges(int year, string daysOff, string workingDays)
    {
        DateOnly At(string day) => DateOnly.ParseExact(day.Length == 4 ? year.ToString(CultureInfo.InvariantCulture) + day : day, "yyyyMMdd", null);
        var holidays = new[] { "2025" }.Select(name => LawJson.Read<StatutoryHolidayFile>(LawJson.ReadEmbedded("statutory", name)!)).Single();
        var spans = holidays.Holidays.Select(one => one.PeriodIn(year, holidays)).ToArray();

        foreach (var run in daysOff.Split(' ').Select(run => run.Split('-').Select(At).ToArray()))
        {
            for (var day = run[0]; day <= run[1]; day = day.AddDays(1))
            {
                // The statutory holiday file records whether Qingming falls on 4 or 5 April only from 2025 onwards, so
                // allow one day of tolerance for these earlier years.
                Assert.True(spans.Any(span => span.MayBeDayOff(day) || span.Holiday.By == HolidayCalendarSystem.Qingming && span.MayBeDayOff(day.AddDays(-1))), $"{day:O} was free.");
            }
        }

        foreach (var day in workingDays.Split(' ').Select(At))
        {
            Assert.True(spans.Any(span => span.MayBeWorkingDay(day)), $"{day:O} was worked.");
        }
    }

    [Theory]
    [InlineData("2029-06-20", "2029-06-27", false)] // five plain working days
    [InlineData("2029-09-24", "2029-10-09", true)] // the National Day holiday may last until 8 October
    [InlineData("2027-12-24", "2028-01-05", true)] // the 2028 holiday notice may cover the last days of 2027, and 2 and 3 January
    public void Before_a_years_holidays_are_announced_a_minimum_period_provisionally_ends_on_the_latest_possible_day(string start, string last, bool isProvisional)
    {
        var check = Due(ClockDirection.FromLastDay, start);

        Assert.Equal((Day(last), isProvisional), (check.LastDay, check.IsProvisional));
        Assert.Equal(isProvisional ? "测试（暂定）" : "测试", check.Article);
    }

    [Fact]
    public void Until_holidays_are_announced_a_deadline_shows_its_earliest_possible_date_but_is_overdue_only_after_its_latest()
    {
        var check = Due(ClockDirection.UntilLastDay, "2029-09-24");

        // The holiday schedule for 2029 is unknown. If it makes the weekend of 29 and 30 September working days, the
        // period of five working days ends on the 29th, the earliest case. In the latest case, the five days are 25 to
        // 28 September and 9 October.
        Assert.Equal((Day("2029-09-29"), true), (check.LastDay, check.IsProvisional));
        Assert.Equal((BeijingDay.EndOf(Day("2029-09-29")), BeijingDay.EndOf(Day("2029-10-09"))), (check.Before, check.LateFrom));

        ClockOutcome At(DateTimeOffset end) => ClockCheck.Of(check.Clock, BeijingDay.StartOf(Day("2029-09-24")), end, _statutoryOnly, "test@1").Outcome;
        Assert.Equal(ClockOutcome.Kept, At(check.LateFrom!.Value.AddMilliseconds(-1)));
        Assert.Equal(ClockOutcome.TooLate, At(check.LateFrom.Value));
    }

    [Theory]
    [InlineData("2028-12-01", "2029-03-01", "2028@0+2029@0")]
    [InlineData("2027-12-01", "2027-12-26", "2027@1")]
    [InlineData("2027-12-01", "2027-12-27", "2027@1+2028@0")] // from here on the notice for 2028 can apply
    [InlineData("2026-12-01", "2026-12-31", "2026@1")] // the notice for 2027 says nothing of December
    public void The_calendar_version_marks_years_that_have_no_holiday_notice(string from, string to, string version)
    {
        Assert.Equal(version, WorkingCalendar.Load().VersionOf(Day(from), Day(to)));
        Assert.Equal(version.Contains("@0", StringComparison.Ordinal), WorkingCalendar.IsWithoutNotice(version));
    }

    [Fact]
    public void A_holiday_notice_may_include_the_last_days_of_the_previous_year()
    {
        var calendar = WorkingCalendar.Parse(
        [
            """{"year":2018,"revision":1,"source":"x","holidays":[]}""",
            """
            {"year":2019,"revision":1,"source":"国办发明电〔2018〕15号","holidays":[
            {"zh":"元旦","en":"New Year's Day","from":"2018-12-30","to":"2019-01-01","work":["2018-12-29"]}]}
            """,
        ]);

        Assert.Equal(DayKind.Working, calendar.KindOf(Day("2018-12-29"))); // a Saturday
        Assert.Equal(DayKind.Holiday, calendar.KindOf(Day("2018-12-31"))); // a Monday
        Assert.Equal("2018@1+2019@1", calendar.VersionOf(Day("2018-12-01"), Day("2018-12-29")));
        Assert.Equal("2018@1", calendar.VersionOf(Day("2018-12-01"), Day("2018-12-28")));
    }

    private static ClockCheck Due(ClockDirection direction, string start) => ClockCheck.Due(
        new Clock("test", "a", "b", 5, ClockUnit.WorkingDays, direction, RollPolicy.None, "测试", Day("2020-01-01"), "测试。", "Test."),
        BeijingDay.StartOf(Day(start)), WorkingCalendar.Load(), "test@1");

    private static DateOnly Day(string text) => DateOnly.Parse(text, null);

    /// <summary>
    /// Returns the sun's apparent longitude in degrees, accurate to a few thousandths of a degree (Meeus, Astronomical
    /// Algorithms, chapter 25).
    /// </summary>
    private static double SolarLongitude(DateTime utc)
    {
        static double Sin(double degrees) => Math.Sin(degrees * Math.PI / 180);
        static double Cos(double degrees) => Math.Cos(degrees * Math.PI / 180);
        var t = ((utc - new DateTime(2000, 1, 1, 12, 0, 0)).TotalDays + 0.001) / 36525;
        var anomaly = 357.52911 + (35999.05029 * t);
        var centre = ((1.914602 - (0.004817 * t)) * Sin(anomaly)) + (0.019993 * Sin(2 * anomaly)) + (0.000289 * Sin(3 * anomaly));
        var planets = (0.00134 * Cos(153.23 + (22518.7541 * t))) + (0.00154 * Cos(216.57 + (45037.5082 * t)))
            + (0.00200 * Cos(312.69 + (32964.3577 * t))) + (0.00179 * Sin(350.74 + (445267.1142 * t)));
        return (280.46646 + (36000.76983 * t) + (0.0003032 * t * t) + centre + planets - 0.00569 - (0.00478 * Sin(125.04 - (1934.136 * t)))) % 360;
    }
}
