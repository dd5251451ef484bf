using System.Globalization;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using static Trading.Grains.Calendars.CalendarCommand;
using static Trading.Grains.Calendars.CalendarEvent;
using static Trading.Grains.Calendars.CalendarRefusal;

namespace Trading.Grains.Calendars;

/// <summary>
/// Rules for recording official holiday schedules. The system administrator enters a schedule, and the attestation
/// department confirms it against the original notice.
/// </summary>
public sealed class CalendarRules : IDecider<CentreCalendars, CalendarCommand, CalendarEvent>
{
    /// <summary>The role that enters public holiday notices and receives the reminders to enter them.</summary>
    public const Role EnteringRole = Role.SystemAdministrator;

    /// <summary>
    /// The role that confirms holiday notices. The attestation department (见证) has this task because its job is to
    /// witness others' work and none of its own work depends on the calendar.
    /// </summary>
    public const Role ConfirmingRole = Role.Attestation;

    public static CentreCalendars Initial(string key) => new(key);

    public static CentreCalendars Evolve(CentreCalendars state, CalendarEvent @event) => CentreCalendars.Evolve(state, @event);

    public static Decision<CalendarEvent> Decide(CentreCalendars state, CommandEnvelope<CalendarCommand> act) => act.Command switch
    {
        EnterHolidays c => act.Actor.Role != EnteringRole ? CalendarRoleOther.With("role", act.Actor.Role) : Enter(state, act, c.Notice),
        _ when act.Actor.Role != ConfirmingRole => CalendarRoleOther.With("role", act.Actor.Role),
        ConfirmHolidays c => Confirm(state, act, c.Number),
        ReturnHolidays c => !state.Waiting.Contains(c.Number) ? HolidayNoticeUnknown.With("number", c.Number)
            : !IsLine(c.Reason, 4 * HolidayNotice.TextLimit) ? HolidayReasonMissing
            : new HolidaysReturned(c.Number, c.Reason) { At = act.ReceivedAt, By = act.Actor },
        _ => throw new ArgumentOutOfRangeException(nameof(act), act.Command, "An unknown command on the calendars."),
    };

    /// <summary>Whether a year's notice is missing; it is expected from November of the previous year.</summary>
    public static bool IsMissing(int year, WorkingCalendar calendar, DateTimeOffset now) =>
        BeijingDay.Of(now) >= new DateOnly(year - 1, 11, 1) && !calendar.HasNotice(year);

    private static Decision<CalendarEvent> Enter(
        CentreCalendars state, CommandEnvelope<CalendarCommand> act, HolidayNotice notice)
    {
        var today = BeijingDay.Of(act.ReceivedAt);
        if (!IsWellFormed(notice))
        {
            return HolidayNoticeMalformed;
        }

        if (notice.Date > today)
        {
            return HolidayNoticeAhead.With("today", today.ToString("yyyy-MM-dd", CultureInfo.InvariantCulture));
        }

        if (notice.Year != today.Year && notice.Year != today.Year + 1)
        {
            return HolidayYearOther.With("year", notice.Year);
        }

        var isEnteredAlready = state.Entered.Values
            .Any(one => !state.Returned.Contains(one.Number) && one.Notice.Number == notice.Number);
        if (isEnteredAlready)
        {
            return HolidayNoticeTwice.With("notice", notice.Number);
        }

        if (Check(state.YearOf(notice.Year), Merge(state, notice)) is { } refusal)
        {
            return refusal;
        }

        if (state.Waiting.Count >= HolidayNotice.WaitingLimit)
        {
            return TooManyHolidayNotices;
        }

        var number = state.Entered.Keys.LastOrDefault() + 1;
        return new HolidaysEntered(number, notice) { At = act.ReceivedAt, By = act.Actor };
    }

    /// <summary>
    /// Validates the notice again, because another notice for the year may have taken effect meanwhile.
    /// </summary>
    private static Decision<CalendarEvent> Confirm(CentreCalendars state, CommandEnvelope<CalendarCommand> act, int number)
    {
        if (!state.Waiting.Contains(number))
        {
            return HolidayNoticeUnknown.With("number", number);
        }

        var entered = state.Entered[number];
        var calendar = Merge(state, entered.Notice);
        var refusal = act.Actor.Is(entered.By.Certificate) ? HolidaysEnteredBySame : Check(state.YearOf(entered.Notice.Year), calendar);
        return refusal is not null ? refusal : new HolidaysConfirmed(number, calendar) { At = act.ReceivedAt, By = act.Actor };
    }

    /// <summary>Applies a notice to its year. Each holiday in the notice replaces the one with the same name.</summary>
    private static CalendarYear Merge(CentreCalendars state, HolidayNotice notice)
    {
        var before = state.YearOf(notice.Year)?.Holidays ?? [];
        return new CalendarYear(
            notice.Year, state.Confirmed.Count(one => one.Calendar.Year == notice.Year) + 1,
            string.Create(CultureInfo.InvariantCulture, $"{notice.Number}，{notice.Date:yyyy-MM-dd}"),
            [.. before.Where(one => notice.Holidays.All(other => other.Zh != one.Zh)).Concat(notice.Holidays).OrderBy(one => one.From)],
            OfCentre: true);
    }

    private static Refusal? Check(CalendarYear? before, CalendarYear calendar)
    {
        if (calendar.Fault() is { } wrong)
        {
            return (wrong.Fault switch
            {
                DayFault.Turned => HolidayTurned,
                DayFault.OtherYear => HolidayOfOtherYear,
                _ => SwappedDayWrong,
            }).With("holiday", wrong.Holiday.Zh);
        }

        if (calendar.Holidays.FirstOrDefault(one => one.To.DayNumber - one.From.DayNumber >= HolidayNotice.DayLimit)
            is { } tooLong)
        {
            return HolidayTurned.With("holiday", tooLong.Zh);
        }

        if (StatutoryHolidays.Current.MissingIn(calendar) is { } day)
        {
            return StatutoryDayMissing.With("day", day.ToString("yyyy-MM-dd", CultureInfo.InvariantCulture));
        }

        if (before is not null && Days(before).SequenceEqual(Days(calendar)))
        {
            return HolidaysSame;
        }

        return null;
    }

    private static IEnumerable<(DateOnly, DayKind?)> Days(CalendarYear calendar) =>
        Enumerable.Range(0, 31 + 366).Select(new DateOnly(calendar.Year - 1, 12, 1).AddDays).Select(day => (day, calendar.Named(day)));

    private static bool IsWellFormed(HolidayNotice notice) =>
        IsLine(notice.Number, HolidayNotice.TextLimit) && notice.Holidays is { IsDefaultOrEmpty: false, Length: <= HolidayNotice.HolidayLimit }
        && notice.Holidays.All(one => IsLine(one.Zh, HolidayNotice.TextLimit) && IsLine(one.En, HolidayNotice.TextLimit)
            && one.Work is { IsDefault: false, Length: <= HolidayNotice.DayLimit })
        && notice.Holidays.DistinctBy(one => one.Zh).Count() == notice.Holidays.Length;

    private static bool IsLine(string? text, int limit) =>
        text is not null && text.Length <= limit && !string.IsNullOrWhiteSpace(text) && !text.Any(char.IsControl);
}
