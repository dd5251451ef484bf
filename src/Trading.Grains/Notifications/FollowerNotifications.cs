using Trading.Grains.Feeds;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Grains.Notifications;

/// <summary>
/// Builds messages for a tender's followers. They use only public data and are the same for everyone, so they reveal no
/// bids.
/// </summary>
public static class FollowerNotifications
{
    public static readonly TimeSpan BeforeOpening = TimeSpan.FromHours(1);

    public static readonly TimeSpan BeforeSiteVisit = TimeSpan.FromHours(20);

    private static readonly MessageTemplate[] DocumentHolderTemplates =
    [
        MessageTemplates.Amendment, MessageTemplates.SiteVisit, MessageTemplates.DataLost, MessageTemplates.Paused,
        MessageTemplates.DeadlineHeld, MessageTemplates.DeadlineKept, MessageTemplates.RestoreBid, MessageTemplates.ResumptionSet,
        MessageTemplates.Answers, MessageTemplates.OpeningSet, MessageTemplates.OpeningSoon,
    ];

    /// <summary>Returns the message for a feed item, or null if it needs none.</summary>
    public static Notification? Of(FeedItem item)
    {
        var template = item.Event switch
        {
            "documents_amended" => MessageTemplates.Amendment,
            "answers_published" => MessageTemplates.Answers,
            "site_visit_announced" => MessageTemplates.SiteVisit,
            "opening_called" or "opening_postponed" => MessageTemplates.OpeningSet,
            "stop_ordered" => MessageTemplates.Stopped,
            "tender_interrupted" when item.Outage is not null => MessageTemplates.DataLost,
            "tender_interrupted" when item.Pause?.Owner == Role.Organisation => MessageTemplates.Paused,
            "tender_interrupted" when item.Pause is not null => MessageTemplates.DeadlineHeld,
            "deadline_kept" => MessageTemplates.DeadlineKept,
            "lost_period_decided" when item.Due is not null => MessageTemplates.RestoreBid,
            "tender_resumption_announced" or "stop_lifted" when item.Due is not null => MessageTemplates.ResumptionSet,
            "stop_lifted" => MessageTemplates.Resumed,
            "candidates_published" or "award_decided" => MessageTemplates.Candidates,
            "candidate_passed_over" or "result_withdrawn" => MessageTemplates.ResultChanged,
            "lot_awarded" => MessageTemplates.Awarded,
            "lot_failed" or "lot_terminated" or "lot_annulled" => MessageTemplates.Ended,
            _ => null,
        };
        if (template is null)
        {
            return null;
        }

        var isResult = template == MessageTemplates.Candidates || template == MessageTemplates.ResultChanged || template == MessageTemplates.Awarded;
        var page = isResult ? $"/lots/{item.Lot}/results" : template == MessageTemplates.SiteVisit ? $"/lots/{item.Lot}/site-visits" : "";
        var news = new Notification(item.Id, template, $"/tenders/{item.Tender}{page}", item.At)
        {
            Matter = item.Tender.Value,
            Details = item.Text is { Length: > 0 } text ? new Wording(text, text) : null,
            Command = item.Kind == FeedKind.Amendment ? "confirm_amendment" : null,
        }.With("name", item.TenderName).With("tender", item.Tender.Value);
        news = item.Lot is { } lot ? news.With("lot", lot.Value) : news;
        return item.Due is { } due && IsForDocumentHolders(news) ? news.WithDeadline(due) : news;
    }

    /// <summary>
    /// Whether the message also goes to everybody who has the documents (招标投标法 第二十三条; 政府采购货物和服务招标投标管理办法 第二十六条).
    /// </summary>
    public static bool IsForDocumentHolders(Notification news) => DocumentHolderTemplates.Contains(news.Template);

    /// <summary>Returns the reminders of pending openings and site visits.</summary>
    public static IEnumerable<Notification> Reminders(TenderView tender) => OpeningReminders(tender).Concat(
        from lot in tender.Lots
        from visit in lot.SiteVisits ?? []
        where lot.Failure is null && !visit.IsReplaced
        select new Notification(
            $"site visit\n{tender.Id}\n{lot.Id}\n{visit.Number}", MessageTemplates.SiteVisit, $"/tenders/{tender.Id}/lots/{lot.Id}/site-visits",
            visit.Begins - BeforeSiteVisit)
        {
            Matter = tender.Id.Value, Details = new Wording(visit.Place, visit.Place),
        }.With("name", tender.Name).With("tender", tender.Id.Value).With("lot", lot.Id.Value).WithDeadline(visit.Begins));

    private static IEnumerable<Notification> OpeningReminders(TenderView tender) =>
        from opening in tender.Lots.Select(lot => OpeningOf(tender, lot)).OfType<DateTimeOffset>().Distinct()
        select new Notification(
            $"opening\n{tender.Id}\n{opening.ToUnixTimeSeconds()}",
            MessageTemplates.OpeningSoon,
            $"/tenders/{tender.Id}",
            opening - BeforeOpening)
        {
            Matter = tender.Id.Value,
        }.With("name", tender.Name).With("tender", tender.Id.Value).WithDeadline(opening);

    private static DateTimeOffset? OpeningOf(TenderView tender, LotView lot)
    {
        if (lot.Failure is not null)
        {
            return null;
        }

        var isSuspended = tender.IsDeadlineSuspended
            || tender.IsDeadlineHeld == true
            || tender.Stops.Any(stop => stop.Holds(lot.Id, TenderPhase.Opening));
        if (isSuspended)
        {
            return null;
        }

        if (lot.Opening is null)
        {
            return lot.NewOpening ?? tender.Schedule?.Opening;
        }

        if (lot.FirstOpening is null)
        {
            return lot.SecondOpening;
        }

        return null;
    }
}
