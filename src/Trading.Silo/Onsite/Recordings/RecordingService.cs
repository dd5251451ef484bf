using System.Collections.Immutable;
using Microsoft.Extensions.Hosting;
using Trading.Grains.Recordings;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Grains.Workstations;
using Trading.Proofs.Primitives;
using Trading.Silo.Schedules;
using Trading.Silo.Subscriptions;

namespace Trading.Silo.Onsite.Recordings;

/// <summary>Receives and lists recordings, and monitors their store and the cameras' folder.</summary>
internal sealed class RecordingService(
    IGrainFactory grains, ISeatDirectory seats, IConsistentQuery<RecordingProjection> index, EventuallyConsistentQuery<RecordingProjection> lists,
    RecordingStore store, RecordingSegmentReceiver receiver, CameraFileImporter inbox, RecordingOptions options, TimeProvider time, JobScheduler jobs)
    : BackgroundService, IRecordingService, IRecordingQuery
{
    public RecordingCustodyState Book => lists.PossiblyStale.Book;

    public RecordingStoreState Store => store.State;

    public ImmutableArray<UnimportedCameraFile> Waiting => inbox.Waiting;

    public bool IsInboxAway => inbox.IsUnavailable;

    public TenderRecordingSummary? Find(TenderId tender) => lists.PossiblyStale.Find(tender);

    public Paged<TenderRecordingSummary> Latest(CentreId? centre, int page, int size) => lists.PossiblyStale.Latest(centre, page, size);

    public IEnumerable<TenderRecordingSummary> AwaitingKeyShareHolders(CentreId? centre, KeeperKeys current) =>
        lists.PossiblyStale.AwaitingKeyHolders(centre, current);

    public bool NeedsKeyShareHolders(CentreId? centre) => Book.Of(centre) is null && receiver.HasRequestedKeyHolders(centre);

    public Task<(PieceTerms? Terms, Refusal? Refusal)> Terms(Actor sitter, string seat) => receiver.Terms(sitter, seat);

    public Task<(RecordedPiece? Piece, Refusal? Refusal)> AcceptSegment(
        Actor sitter, SeatRecordingSegment piece, CancellationToken cancellation) =>
        receiver.Receive(sitter, piece, cancellation);

    public async Task<RecordingList> Of(TenderId tender)
    {
        var state = await receiver.Grain(tender).Whole();
        return RecordingCoverageCalculator.ListOf(state, await View(tender) is { } view ? await GetBookedPeriods(view) : [], time.GetUtcNow());
    }

    public Stream? OpenEncryptedSegment(Digest piece) => store.Open(piece);

    protected override Task ExecuteAsync(CancellationToken stoppingToken) =>
        jobs.RunPeriodically("recordings", options.Interval, CheckFolders, stoppingToken, startNow: true);

    private async Task CheckFolders(CancellationToken cancellation)
    {
        if (!(await index.Read(cancellation)).Book.Appointed.IsEmpty)
        {
            store.MeasureAndCleanUp();
        }

        if (options.Inbox.Length > 0)
        {
            await inbox.Scan(cancellation);
        }
    }

    private async Task<ImmutableArray<BookedRecordingPeriod>> GetBookedPeriods(TenderView tender) =>
        RecordingCoverageCalculator.BookedPeriodsOf(await seats.OfTender(tender.Centre, tender.Id));

    private Task<TenderView?> View(TenderId tender) => grains.GetGrain<ITenderGrain>(tender.Value).View();
}
