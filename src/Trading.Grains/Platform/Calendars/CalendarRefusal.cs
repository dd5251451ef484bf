using System.Collections.Immutable;
using Trading.Grains.Shell;

namespace Trading.Grains.Calendars;

/// <summary>Refusals of calendar commands, in order of precedence.</summary>
public static class CalendarRefusal
{
    private const string Statute = "全国年节及纪念日放假办法 第二条";

    private static readonly RefusalList Declare = new();

    public static readonly Refusal CalendarRoleOther = Declare.Forbidden(
        "Your role cannot perform this action. Only the system administrator can enter public holiday notices, and "
        + "only the attestation department can confirm them.",
        "放假安排由系统管理员录入，由见证部门复核。");

    public static readonly Refusal HolidayNoticeMalformed = Declare.Invalid(
        "A public holiday notice needs a reference number of up to 60 characters and 1 to 12 holidays, each with a "
        + "different one-line name.",
        "放假通知的文号、节日不完整或者过长。");

    public static readonly Refusal HolidayNoticeAhead = Declare.Invalid(
        "The public holiday notice is dated in the future. Correct its date or, if the date is right, the server's "
        + "clock.",
        "放假通知的日期晚于今天：请更正日期，或者校准本中心的时钟。");

    public static readonly Refusal HolidayYearOther = Declare.Invalid(
        "A holiday notice must be for this year or next year.", "放假通知应为今年或者明年的安排。");

    public static readonly Refusal HolidayNoticeTwice = Declare.Conflict(
        "A public holiday notice with this reference number has already been entered.",
        "该文号的放假通知已经录入。",
        advice: Next.DoneByAnother);

    public static readonly Refusal HolidayTurned = Declare.Invalid(
        "A holiday must end on or after its start date and last no longer than a month.", "节日的结束日期早于开始日期，或者超过一个月。");

    public static readonly Refusal HolidayOfOtherYear = Declare.Invalid(
        "Every date in a holiday notice must be in the year that it covers or in December of the previous year.",
        "有日期既不在该年度，也不在上一年十二月。");

    public static readonly Refusal SwappedDayWrong = Declare.Invalid(
        "A make-up working day must be a Saturday or Sunday outside the holidays.", "调休上班的日期应为周六或者周日，且不在放假期间。");

    public static readonly Refusal StatutoryDayMissing = Declare.Invalid(
        "A statutory holiday is missing from the calendar.", "有法定节假日没有列为放假。", Statute);

    public static readonly Refusal HolidaysSame = Declare.Conflict(
        "This public holiday notice is not needed, because the calendar already has the same holidays and working "
        + "days.",
        "日历已经如此，没有变化。",
        advice: Next.DoneByAnother);

    public static readonly Refusal TooManyHolidayNotices = Declare.Conflict(
        "Ten holiday notices are already waiting for confirmation. Confirm or return them first.",
        "已有十份放假安排待复核，请先复核或者退回。");

    public static readonly Refusal HolidayNoticeUnknown = Declare.NotFound(
        "This holiday notice was not found among those waiting for confirmation.", "没有这份待复核的放假安排。");

    public static readonly Refusal HolidaysEnteredBySame = Declare.Forbidden(
        "The person who entered a public holiday notice cannot also confirm it.",
        "录入人不得复核自己录入的放假安排。",
        advice: Next.AskColleague);

    public static readonly Refusal HolidayReasonMissing = Declare.Invalid(
        "Describe in one line how the entered holidays differ from the official notice.", "请用一行说明与原件不符之处。");

    /// <summary>All refusals, in order of precedence.</summary>
    public static ImmutableArray<Refusal> All { get; } = Declare.InOrder;
}
