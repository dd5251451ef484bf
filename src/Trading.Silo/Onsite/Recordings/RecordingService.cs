using System.Collections.Immutable;
using Microsoft.Extensions.Hosting;
using Trading.Grains.Recordings;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Grains.Workstations;
using Trading.Proofs.Primitives;
using Trading.Silo.Schedules;
using Trading.Silo.Subscriptions;

namespace Trading.Silo.Recordings;

/// <summary>Receives and lists recordings, and monitors their store and the cameras' folder.</summary>
internal sealed class RecordingService(
    IGrainFactory grains, ISeats seats, IConsistentQuery<RecordingProjection> index, DisplayQuery<RecordingProjection> lists,
    RecordingStore store, PieceIntake intake, CameraInbox inbox, RecordingOptions options, TimeProvider time, JobScheduler jobs)
    : BackgroundService, IRecordingDesk, IRecordings
{
    public KeeperBook Book => lists.PossiblyStale.Book;

    public RecordingStoreState Store => store.State;

    public ImmutableArray<WaitingFile> Waiting => inbox.Waiting;

    public bool IsInboxAway => inbox.IsAway;

    public RecordedTender? Find(TenderId tender) => lists.PossiblyStale.Find(tender);

    public IEnumerable<RecordedTender> Latest(CentreId? centre, int count) => lists.PossiblyStale.Latest(centre, count);

    public IEnumerable<RecordedTender> AwaitingKeepers(CentreId? centre, KeeperKeys current) => lists.PossiblyStale.AwaitingKeepers(centre, current);

    public bool WantsKeepers(CentreId? centre) => Book.Of(centre) is null && intake.HasAskedForKeepers(centre);

    public Task<(PieceTerms? Terms, Refusal? Refusal)> Terms(Actor sitter, string seat) => intake.Terms(sitter, seat);

    public Task<(RecordedPiece? Piece, Refusal? Refusal)> Take(Actor sitter, SeatPiece piece, CancellationToken cancellation) => intake.Take(sitter, piece, cancellation);

    public async Task<RecordingList> Of(TenderId tender)
    {
        var state = await intake.Grain(tender).Whole();
        return RecordingTracks.ListOf(state, await View(tender) is { } view ? await Booked(view) : [], time.GetUtcNow());
    }

    public Stream? Sealed(Digest piece) => store.Open(piece);

    protected override Task ExecuteAsync(CancellationToken stoppingToken) =>
        jobs.Every("recordings", options.Interval, CheckFolders, stoppingToken, startNow: true);

    private async Task CheckFolders(CancellationToken cancellation)
    {
        if (!(await index.Read(cancellation)).Book.Appointed.IsEmpty)
        {
            store.Look();
        }

        if (options.Inbox.Length > 0)
        {
            await inbox.Look(cancellation);
        }
    }

    private async Task<ImmutableArray<BookedTime>> Booked(TenderView tender) => RecordingTracks.BookedOf(await seats.OfTender(tender.Centre, tender.Id));

    private Task<TenderView?> View(TenderId tender) => grains.GetGrain<ITenderGrain>(tender.Value).View();
}
