using System.Collections.Immutable;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Trading.Grains.Recordings;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Grains.Workstations;
using Trading.Proofs.Primitives;
using Trading.Silo.Faults;

namespace Trading.Silo.Recordings;

/// <summary>Receives and lists recordings, and monitors their store and the cameras' folder.</summary>
internal sealed partial class RecordingService(
    IGrainFactory grains, ISeats seats, RecordingProjection index, RecordingStore store, PieceIntake intake, CameraInbox inbox,
    RecordingOptions options, TimeProvider time, ILogger<RecordingService> log) : BackgroundService, IRecordingDesk, IRecordings
{
    public KeeperBook Book => index.Book;

    public RecordingStoreState Store => store.State;

    public ImmutableArray<WaitingFile> Waiting => inbox.Waiting;

    public bool IsInboxAway => inbox.IsAway;

    public RecordedTender? Find(TenderId tender) => index.Find(tender);

    public Paged<RecordedTender> Latest(CentreId? centre, int page, int size) => index.Latest(centre, page, size);

    public IEnumerable<RecordedTender> AwaitingKeepers(CentreId? centre, KeeperKeys current) => index.AwaitingKeepers(centre, current);

    public bool WantsKeepers(CentreId? centre) => Book.Of(centre) is null && intake.HasAskedForKeepers(centre);

    public Task<(PieceTerms? Terms, Refusal? Refusal)> Terms(Actor sitter, string seat) => intake.Terms(sitter, seat);

    public Task<(RecordedPiece? Piece, Refusal? Refusal)> Take(Actor sitter, SeatPiece piece, CancellationToken cancellation) => intake.Take(sitter, piece, cancellation);

    public async Task<RecordingList> Of(TenderId tender)
    {
        var state = await intake.Grain(tender).Whole();
        return RecordingTracks.ListOf(state, await View(tender) is { } view ? await Booked(view) : [], time.GetUtcNow());
    }

    public Stream? Sealed(Digest piece) => store.Open(piece);

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        for (Type? logged = null; ; await Task.Delay(TimeSpan.FromSeconds(1), stoppingToken))
        {
            try
            {
                await index.CatchUp(stoppingToken);
                await Watch(stoppingToken);
            }
            catch (Exception e) when (!stoppingToken.IsCancellationRequested)
            {
                if (logged != e.GetType())
                {
                    logged = e.GetType();
                    WatchFailed(log, e.Message, Defect.Of(e));
                }
            }
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "Checking the recording store failed and will be retried: {Cause}")]
    private static partial void WatchFailed(ILogger log, string cause, Exception? defect);

    private async Task Watch(CancellationToken cancellation)
    {
        while (true)
        {
            if (!Book.Appointed.IsEmpty)
            {
                store.Look();
            }

            if (options.Inbox.Length > 0)
            {
                await inbox.Look(cancellation);
            }

            await Task.Delay(options.Interval, cancellation);
        }
    }

    private async Task<ImmutableArray<BookedTime>> Booked(TenderView tender) => RecordingTracks.BookedOf(await seats.OfTender(tender.Centre, tender.Id));

    private Task<TenderView?> View(TenderId tender) => grains.GetGrain<ITenderGrain>(tender.Value).View();
}
