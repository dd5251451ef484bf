using Trading.Application.Parties;
using Trading.Application.Platform.Inboxes;
using Trading.Grains.Calendars;

namespace Trading.Application.Platform.Calendars;

/// <summary>Inbox items for entering or confirming a holiday notice.</summary>
internal sealed class HolidayInbox(HolidayReminderQuery reminders) : IInboxSource
{
    public async Task<IEnumerable<InboxItem>> Of(CurrentUser visitor, CancellationToken cancellation) => await reminders.Of(visitor) is not { } reminder ? [] :
    [
        new InboxItem(
            reminder.IsEntered ? "confirm_holidays" : "enter_holidays",
            reminder.IsEntered ? CalendarRules.ConfirmingRole : CalendarRules.EnteringRole, InboxSubject.General,
            reminder.Title, "/calendars")
        {
            Detail = FormattableString.Invariant($"{reminder.Year}"), Or = reminder.IsEntered ? ["return_holidays"] : [], Sentence = reminder.Sentence,
        },
    ];
}
