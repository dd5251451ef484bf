using System.Collections.Frozen;
using Trading.Grains.Journal;
using Trading.Grains.Outages;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Grains.Feeds;

/// <summary>
/// Builds the feed items that all followers of a tender receive. Each item is derived only from one public event, so it
/// is the same whether or not the reader has bid.
/// </summary>
public static class PublicFeedItemBuilder
{
    private static readonly FrozenSet<string> _announcedTypes = new[]
    {
        typeof(TenderPublished), typeof(DocumentsAmended), typeof(AnswersPublished), typeof(StopOrdered),
        typeof(StopLifted), typeof(OpeningCalled), typeof(OpeningPostponed),
        typeof(OpeningBegan), typeof(WindowExtended), typeof(LotFailed), typeof(LotTerminated), typeof(LotAnnulled),
        typeof(MethodChanged), typeof(CandidatesPublished), typeof(AwardDecided),
        typeof(CandidatePassedOver), typeof(ResultWithdrawn), typeof(ShortlistNotified), typeof(LotAwarded), typeof(ContractPublished), typeof(RecordClosed),
        typeof(ValidityExtensionRequested), typeof(ContractEndNoted), typeof(DeadlineKept), typeof(TenderInterrupted),
        typeof(SiteVisitAnnounced), typeof(SiteVisitRecorded), typeof(TenderResumptionAnnounced), typeof(LostPeriodDecided),
    }.Select(GrainJson.NameOf).ToFrozenSet(StringComparer.Ordinal);

    /// <summary>
    /// Returns the feed item for an event; null if the tender's followers are not notified of that event.
    /// </summary>
    public static FeedItem? Of(RecordedEvent recorded, string tenderName)
    {
        if (recorded.Visibility != Visibility.Public || !_announcedTypes.Contains(recorded.Type))
        {
            return null;
        }

        var @event = EventCodec<TenderEvent>.Instance.Decode(recorded);
        var item = ItemOf(recorded, @event, FeedKind.Announcement, tenderName);
        return @event switch
        {
            TenderPublished e => item with { Digest = e.DocumentsSm3, Due = DeadlineOf(e.Schedule) },
            DocumentsAmended e => item with
            {
                Kind = FeedKind.Amendment, Digest = e.DocumentsSm3, Text = AmendmentImpact.Announce(e.Explanation, e.NewBids), Due = DeadlineOf(e.Schedule),
            },
            AnswersPublished e => item with { Kind = FeedKind.Answers, Number = e.Number },
            SiteVisitAnnounced e => item with { Number = e.Number, Text = $"{e.Place}\n{e.Text}", Due = e.Begins },
            SiteVisitRecorded e => item with { Number = e.Visit, Text = e.Text },
            StopOrdered e => item with { Number = e.Number, Text = e.Reason, Due = e.Ends },
            StopLifted e => item with
            {
                Number = e.Stop, Text = e.Reason, Due = e.From > e.At && e.Moved.All(one => one.Clock == StoppedClock.Window) ? e.From : null,
            },
            TenderInterrupted e => ItemOf(e, item),
            TenderResumptionAnnounced e => item with { Due = e.From },
            LostPeriodDecided e => item with { Text = e.Reason, Due = e.RestoreUntil },
            DeadlineKept e => item with { Text = e.Reason },
            OpeningCalled e => item with { Due = e.Opening },
            OpeningPostponed e => item with { Due = e.Opening, Text = e.Reason },
            OpeningBegan e => item with { Due = e.WindowEnds },
            WindowExtended e => item with { Due = e.WindowEnds, Text = e.Reason },
            LotFailed e => item with { Article = e.Article },
            LotTerminated e => item with { Text = e.Reason },
            LotAnnulled e => item with { Text = e.Reason },
            CandidatesPublished e => item with { Due = e.Until },
            AwardDecided e => item with { Due = e.Until },
            ValidityExtensionRequested e => item with { Text = e.Reason },
            ResultWithdrawn e => item with { Text = e.Order.Reason },
            _ => item,
        };
    }

    private static FeedItem? ItemOf(TenderInterrupted interrupted, FeedItem item) => interrupted switch
    {
        { Outage.IsRestore: true } => item with { Text = OutageLabels.Of(interrupted.Outage).Chinese, Outage = interrupted.Outage },
        { HoldsDeadline: true } => item with { Text = TenderRefusal.DeadlineHeld.Chinese, Pause = interrupted.Hold },
        { Pause: { } pause } => item with { Pause = pause },
        _ => null,
    };

    internal static FeedItem ItemOf(RecordedEvent recorded, TenderEvent @event, FeedKind kind, string tenderName) =>
        new(
            FeedItem.IdOf($"{kind}\n{EventHashChain.DigestOf(recorded)}"), kind, recorded.RecordedAt,
            new TenderId(recorded.Stream.KeyOf(TenderGrain.Kind)!), tenderName)
        {
            Event = recorded.Type,
            Lot = (@event as LotEvent)?.Lot,
        };

    private static DateTimeOffset? DeadlineOf(Proofs.Records.SignedText schedule) =>
        Signatures.SignedStatementVerifier.TryParse(schedule.Text, Proofs.Records.ScheduleRecord.Parse)?.Deadline;
}
