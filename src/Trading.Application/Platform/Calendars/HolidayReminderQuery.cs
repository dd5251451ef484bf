using Trading.Application.Parties;
using Trading.Grains.Calendars;
using Trading.Grains.Law;

namespace Trading.Application.Platform.Calendars;

/// <summary>A dashboard reminder about a holiday notice.</summary>
/// <param name="IsEntered">Whether the notice has been entered and awaits confirmation.</param>
internal sealed record HolidayNoticeReminder(int Year, string Title, string Sentence, bool IsEntered = false);

/// <summary>Reminds the responsible role to enter next year's holiday notice (from November) or to confirm an entered one.</summary>
internal sealed class HolidayReminderQuery(IGrainFactory grains, ILawProvider law, TimeProvider clock) : IPageQuery
{
    public async Task<HolidayNoticeReminder?> Of(CurrentUser visitor)
    {
        if (!visitor.Is(CalendarRules.EnteringRole) && !visitor.Is(CalendarRules.ConfirmingRole))
        {
            return null;
        }

        var waiting = (await grains.GetGrain<ICalendarsGrain>(ICalendarsGrain.Key).View()).Waiting;
        var next = BeijingDay.Of(clock.GetUtcNow()).Year + 1;
        return visitor.Is(CalendarRules.ConfirmingRole) && waiting is [var first, ..]
                ? new HolidayNoticeReminder(first.Notice.Year, "复核放假安排", "与通知原件逐日核对，复核之后立即生效。", IsEntered: true)
            : visitor.Is(CalendarRules.EnteringRole)
                && waiting.All(one => one.Notice.Year != next)
                && CalendarRules.IsMissing(next, law.InForce.Calendar, clock.GetUtcNow())
                ? new HolidayNoticeReminder(next, "录入明年放假安排", "国务院办公厅的通知一般在十一月公布；录入之前，明年的期限只能暂定。")
            : null;
    }
}
