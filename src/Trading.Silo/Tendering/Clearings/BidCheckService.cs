using System.Collections.Concurrent;
using System.Collections.Immutable;
using Trading.Evaluation.Bills;
using Trading.Evaluation.Clearing;
using Trading.Grains.Clearings;
using Trading.Grains.Evaluations;
using Trading.Grains.Journal;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Silo.FileWork;
using Trading.Silo.Subscriptions;

namespace Trading.Silo.Tendering.Clearings;

/// <summary>
/// Runs bid checking for each opened lot in the background, while the bid opening continues. Lots are checked
/// concurrently and share the file parser workers. A check interrupted by a restart runs again.
/// </summary>
internal sealed class BidCheckService : JournalSubscriber, IBidCheckService
{
    private static readonly EventFilter Events = EventFilter.Kind(
        TenderGrain.Kind, typeof(BidsOpened), typeof(CoefficientDrawn), typeof(BidsCleared), typeof(CommitteeFormed),
        typeof(OpeningConfirmed), typeof(RecordClosed), typeof(StopLifted), typeof(BillRemapped),
        typeof(LostDrawDecided));

    private readonly BidCheckFileSource _files;
    private readonly BidCheckRunner _runner;
    private readonly SkippedCheckCache _skips;
    private readonly ReadTable<Entry> _lots;
    private readonly WorkQueue _due;
    private readonly ConcurrentDictionary<string, BidCheckProgress> _progress = [];
    private readonly TaskCompletionSource _folderReady = new(TaskCreationOptions.RunContinuationsAsynchronously);

    public BidCheckService(
        SubscriptionRuntime runtime, BidCheckFileSource files, BidCheckRunner runner, SkippedCheckCache skips, FileWorkQueue fileWork)
        : base(runtime, "clearings", 2, Events)
    {
        (_files, _runner, _skips) = (files, runner, skips);
        _lots = Table<Entry>("lots", terms: entry => entry.IsClosed ? [] : [entry.Tender.Value]);
        _due = Queue("due", RunCheck, newestFirst: true, maxRunning: () => fileWork.Capacity);
    }

    protected internal override TimeSpan RetryDelay => TimeSpan.FromSeconds(5);

    protected override bool IsUrgent => true;

    public BidCheckProgress? ProgressOf(TenderId tender, LotId lot) => _lots.Get(KeyOf(tender, lot)) switch
    {
        null => null,
        { State: BidCheckState.Done, Recorded.Bids.Length: var bids } => new(BidCheckState.Done, bids, bids),
        var entry => _progress.GetValueOrDefault(KeyOf(tender, lot)) ?? new(entry.State, 0, 0),
    };

    public IEnumerable<BidFileReadFailure> FailuresOf(TenderId tender, LotId lot) => _lots.Get(KeyOf(tender, lot))?.Recorded?.Failures ?? [];

    public async ValueTask<ImmutableDictionary<PartyId, ImmutableArray<SkippedCheck>>> SkippedChecksOf(
        TenderId tender, LotId lot, CancellationToken cancellation = default) =>
        _lots.Get(KeyOf(tender, lot))?.Recorded is { } recorded ? await _skips.Of(recorded, cancellation) : [];

    public async ValueTask<(BidsCleared Recorded, ClearedLot Lot)?> Read(
        TenderId tender, LotId lot, CancellationToken cancellation = default) =>
        _lots.Get(KeyOf(tender, lot))?.Recorded is { } recorded ? (recorded, await _files.Read(recorded, cancellation)) : null;

    public Task<bool> HasBill(TenderId tender, LotId lot, CancellationToken cancellation = default) =>
        _runner.HasBill(tender, lot, null, cancellation);

    public Task<bool> CanReadBill(TenderId tender, LotId lot, BillColumns columns, CancellationToken cancellation = default) =>
        _runner.HasBill(tender, lot, columns, cancellation);

    protected override ValueTask Handle(RecordedEvent recorded, CancellationToken cancellation)
    {
        var tender = TenderId.Create(recorded.Stream.KeyOf(TenderGrain.Kind)!);
        if (EventCodec<TenderEvent>.Instance.Decode(recorded) is not LotEvent @event)
        {
            // The tender's suspension was lifted. Queue its open lots again, to repeat any commands that were refused
            // during the suspension.
            _lots.Find(tender.Value).ToList().ForEach(open => _due.Add(KeyOf(tender, open.Lot)));
            return default;
        }

        var key = KeyOf(tender, @event.Lot);
        var entry = _lots.Get(key) ?? new Entry(tender, @event.Lot, BidCheckState.Running);
        _lots.Put(key, @event switch
        {
            BidsCleared cleared => entry with { State = BidCheckState.Done, Recorded = cleared },
            RecordClosed => entry with { IsClosed = true },
            BidsOpened or CoefficientDrawn or BillRemapped or LostDrawDecided { KeepsEarlier: true } =>
                entry with { State = BidCheckState.Running },
            _ => entry,
        });
        if (@event is BidsCleared or RecordClosed)
        {
            AfterCommit(() => _progress.TryRemove(key, out _));
        }

        if (@event is RecordClosed)
        {
            _due.Remove(key);
        }
        else
        {
            _due.Add(key);
        }

        return default;
    }

    protected override async Task RunAfterCatchUp(CancellationToken cancellation)
    {
        await RetryUntilSuccess(() => Task.Run(_files.DeleteLeftovers, cancellation), cancellation);
        _folderReady.SetResult();
    }

    private static string KeyOf(TenderId tender, LotId lot) => $"{tender}/{lot}";

    private async Task RunCheck(string key, CancellationToken cancellation)
    {
        await _folderReady.Task.WaitAsync(cancellation);
        var entry = _lots.Get(key)!;
        var state = await _runner.CheckLot(entry.Tender, entry.Lot, (done, count) => Report(key, new(BidCheckState.Running, done, count)), cancellation);

        // The Done state is not stored here: Handle stores it, together with the reports, when the BidsCleared event
        // arrives.
        if (state != BidCheckState.Done)
        {
            await Update(() => _lots.Put(key, _lots.Get(key)! with { State = state }));
        }
    }

    /// <summary>
    /// Updates a lot's progress, ignoring a lower count that arrives after a higher one because bids are checked in
    /// parallel.
    /// </summary>
    private void Report(string key, BidCheckProgress progress) =>
        _progress.AddOrUpdate(key, progress, (_, last) => progress.Done > 0 && progress.Done < last.Done ? last : progress);

    /// <summary>The bid checking state of one lot.</summary>
    /// <param name="Recorded">
    /// The event that recorded the lot's latest bid checking reports; null before the first check.
    /// </param>
    private sealed record Entry(TenderId Tender, LotId Lot, BidCheckState State, BidsCleared? Recorded = null, bool IsClosed = false);
}
