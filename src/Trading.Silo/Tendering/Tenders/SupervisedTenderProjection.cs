using System.Collections.Concurrent;
using System.Collections.Immutable;
using Trading.Grains.Journal;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Silo.Subscriptions;

namespace Trading.Silo.Tendering.Tenders;

/// <summary>
/// Holds the state of all unfinished tenders for the supervision dashboard. Each state is built by applying only
/// publicly visible events with <c>Tender.Evolve</c>, so supervisors see only public information (招标投标法 第二十二条).
/// </summary>
public sealed class SupervisedTenderProjection(
    SubscriptionRuntime runtime, RunningTenderProjection running, IVisibleEventReader visibleEvents, ILawProvider law)
    : VisibleEventSubscriber(runtime, "supervised-tenders", version: 1, EventFilter.Kind(TenderGrain.Kind)), ISupervisedTenders
{
    private readonly ConcurrentDictionary<StreamId, VersionedTender> _tenders = new();
    private readonly SemaphoreSlim _updateLock = new(1);
    private readonly TaskCompletionSource _loaded = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>
    /// Notifies listeners when a tender's public state changes. Bid submissions never trigger a notification.
    /// </summary>
    public ChangeNotifier Changes { get; } = new();

    /// <summary>
    /// The unfinished tenders, ordered by id. Each has the current working-day calendars attached, for computing time
    /// limits.
    /// </summary>
    public ImmutableArray<Tender> All =>
        [.. _tenders.Values.Select(one => one.Tender with { Law = law.InForce }).OrderBy(tender => tender.Id.Value, StringComparer.Ordinal)];

    /// <summary>
    /// Starts at the end of the journal, because this projection stores nothing and reloads the running tenders from
    /// their streams at every startup.
    /// </summary>
    protected override SubscriptionStart Start => SubscriptionStart.End;

    internal override Task WaitUntilQueryable(long position, CancellationToken cancellation) =>
        Task.WhenAll(WaitUntilCommitted(position, cancellation), _loaded.Task.WaitAsync(cancellation));

    protected override Task RunAfterCatchUp(CancellationToken cancellation) => RetryUntilSuccess(
        async () =>
        {
            await running.CatchUp(cancellation);
            foreach (var tender in running.All)
            {
                await UpdateTender(StreamId.Of(TenderGrain.Kind, tender.Id.Value), known => known, cancellation);
            }

            _loaded.SetResult();
        },
        cancellation);

    protected override ValueTask Handle(VisibleJournalItem item, CancellationToken cancellation) => item switch
    {
        VisibleJournalItem.Happened { Event: var e } =>
            UpdateTender(e.Stream, known => (known ?? (e.Version == 1 ? Initial(e.Stream) : null))?.Apply(e), cancellation),
        VisibleJournalItem.Opened opened when opened.Stream.KeyOf(TenderGrain.Kind) is not null => UpdateTender(opened.Stream, _ => null, cancellation),
        _ => ValueTask.CompletedTask,
    };

    private static VersionedTender Initial(StreamId stream) => new(Tender.Initial(stream.KeyOf(TenderGrain.Kind)!), 0);

    /// <summary>Updates a tender's in-memory state, or removes the tender once it is finished.</summary>
    /// <param name="next">
    /// Computes the tender's new state from the current one, or returns null to have the tender's whole stream
    /// replayed.
    /// </param>
    private async ValueTask UpdateTender(StreamId stream, Func<VersionedTender?, VersionedTender?> next, CancellationToken cancellation)
    {
        await _updateLock.WaitAsync(cancellation);
        try
        {
            var before = _tenders.GetValueOrDefault(stream);
            var after = next(before) ?? await Replay(stream, cancellation);
            if (!IsOver(after.Tender) && !ReferenceEquals(after, before))
            {
                _tenders[stream] = after;
                Changes.Notify();
            }
            else if (IsOver(after.Tender) && _tenders.TryRemove(stream, out _))
            {
                Changes.Notify();
            }
        }
        finally
        {
            _updateLock.Release();
        }
    }

    /// <summary>
    /// Rebuilds a tender's state from all its visible events. This is needed after a bid opening, which reveals events
    /// that are older than those already applied.
    /// </summary>
    private async Task<VersionedTender> Replay(StreamId stream, CancellationToken cancellation)
    {
        var state = Initial(stream);
        await foreach (var recorded in visibleEvents.Read(stream, cancellation: cancellation))
        {
            state = state.Apply(recorded);
        }

        return state;
    }

    private static bool IsOver(Tender tender) =>
        tender.Registration is not null && tender.LotsInOrder.All(lot => lot.Stage == LotStage.RecordClosed);

    /// <summary>A tender with its last applied version, so that duplicate events are ignored.</summary>
    private sealed record VersionedTender(Tender Tender, long Version)
    {
        public VersionedTender Apply(RecordedEvent recorded) => recorded.Version <= Version
            ? this
            : new VersionedTender(Tender.Evolve(Tender, EventCodec<TenderEvent>.Instance.Decode(recorded)), recorded.Version);
    }
}
