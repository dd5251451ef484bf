using Ical.Net;
using Ical.Net.CalendarComponents;
using Ical.Net.DataTypes;
using Ical.Net.Serialization;
using Trading.Grains.Tenders;
using Trading.Web.Platform.Resources;

namespace Trading.Web.Feeds;

/// <summary>
/// Writes the public dates of tenders in iCalendar format (RFC 5545). A rescheduled event keeps its UID, so that
/// calendar apps move the existing entry.
/// </summary>
internal static class TenderCalendarWriter
{
    public const string MediaType = "text/calendar";

    /// <summary>Returns the tenders' dates as iCalendar text.</summary>
    /// <param name="origin">The centre's own address, such as <c>https://bid.example.gov.cn</c>.</param>
    public static string Write(IEnumerable<TenderView> tenders, string title, string origin, PageLocalizer texts)
    {
        var calendar = new Calendar();
        calendar.AddProperty("X-WR-CALNAME", StripControlCharacters(title));
        calendar.AddProperty("X-PUBLISHED-TTL", "PT1H");
        foreach (var tender in tenders)
        {
            foreach (var date in TenderDates.Of(tender))
            {
                calendar.Events.Add(EventOf(tender, date, new Uri($"{origin}/tenders/{tender.Id}"), texts.Of(tender.Rules.Kind, tender.Rules.Method)));
            }
        }

        return new CalendarSerializer().SerializeToString(calendar)!;
    }

    private static CalendarEvent EventOf(TenderView tender, TenderDate date, Uri page, PageLocalizer t)
    {
        var schedule = tender.Schedule!;
        var label = date.Kind switch
        {
            TenderDateKind.DocumentsEnd => t["招标文件获取截止"],
            TenderDateKind.QuestionsEnd => t["提问截止"],
            TenderDateKind.Deadline => t["投标截止"],
            TenderDateKind.Opening => t["开标"],
            TenderDateKind.SecondOpening => t["第二信封开标"],
            _ => t["公示期满"],
        };
        var lots = date.Lots.Length == tender.Lots.Length ? [] : tender.Lots.Where(lot => date.Lots.Contains(lot.Id)).Select(lot => lot.Name);
        var entry = new CalendarEvent
        {
            Uid = $"{tender.Id}/{date.Kind}/{date.Lots.FirstOrDefault()}@{page.Host}",
            DtStamp = Utc(schedule.Issued),
            Sequence = schedule.Number,
            Start = Utc(date.At),
            Summary = StripControlCharacters($"{label} · {string.Join(' ', lots.Prepend(tender.Name))}"),
            Description = $"{tender.Id}\n{t["以项目页面为准："]} {page}",
            Url = page,
            Status = tender.IsDeadlineSuspended ? EventStatus.Tentative : EventStatus.Confirmed,
            Transparency = TransparencyType.Transparent,
        };
        if (date.IsOpening)
        {
            (entry.End, entry.Location) = (Utc(date.At.AddMinutes(schedule.ReleaseWindowMinutes)), StripControlCharacters(schedule.Place));
        }

        if (date.IsOpening || date.Kind == TenderDateKind.Deadline)
        {
            entry.Alarms.Add(new Alarm
            {
                Action = AlarmAction.Display,
                Description = entry.Summary,
                Trigger = new Trigger(Duration.FromHours(date.IsOpening ? -1 : -24))
            });
        }

        return entry;
    }

    private static CalDateTime Utc(DateTimeOffset at) => new(at.UtcDateTime, CalDateTime.UtcTzId);

    private static string StripControlCharacters(string text) => string.Concat(text.Where(one => !char.IsControl(one)));
}
