using Trading.Application.Onsite.Recordings;
using Trading.Application.Parties;
using Trading.Application.Platform.Inboxes;
using Trading.Grains.Law;
using Trading.Grains.Recordings;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Primitives;
using Trading.Web.Tendering.Tenders;

namespace Trading.Web.Onsite.Recordings;

/// <summary>Registers the recording services for pages and the inbox (docs/concepts/onsite/recordings.md).</summary>
internal static class RecordingPagesSetup
{
    public static IServiceCollection AddRecordingPages(this IServiceCollection services) => services
        .AddScoped<IInboxSource, RecordingInbox>()
        .AddSingleton<ITenderRecordingLookup, TenderRecordingLookup>();

    private sealed class TenderRecordingLookup(IRecordingService recordings, TimeProvider time) : ITenderRecordingLookup
    {
        public (Digest Root, long Seconds, long SecondsMissing)? FindPublicSummary(TenderId tender) =>
            recordings.Find(tender)?.Published?.Sum is { } sum ? (sum.Root, sum.Seconds, sum.SecondsMissing) : null;

        public string? SegmentListUrlFor(CurrentUser? visitor, TenderView tender) =>
            visitor is not null
            && RecordingApi.MayRead(visitor, tender.Centre)
            && (OnsiteRulePack.National.IsInForceAt(time.GetUtcNow()) || recordings.Find(tender.Id) is not null)
                ? $"/recordings/{tender.Id}" : null;
    }
}
