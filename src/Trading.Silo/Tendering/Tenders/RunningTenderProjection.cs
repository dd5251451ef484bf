using System.Collections.Immutable;
using Trading.Grains.Journal;
using Trading.Grains.Tenders;
using Trading.Silo.Subscriptions;

namespace Trading.Silo.Tendering.Tenders;

/// <summary>Lists the unfinished tenders, in which dashboards search for tasks. It uses only public events and drops closed tenders.</summary>
public sealed class RunningTenderProjection : VisibleEventProjection, IRunningTenders
{
    private readonly ReadTable<RunningTender> _running;

    public RunningTenderProjection(SubscriptionRuntime runtime)
        : base(
            runtime,
            "running-tenders",
            version: 2,
            EventFilter.Kind(
                TenderGrain.Kind, typeof(TenderRegistered), typeof(DocumentsAmended), typeof(RecordClosed))) =>
        _running = Table<RunningTender>("tenders", isOpen: _ => true);

    /// <summary>All unfinished tenders, ordered by id.</summary>
    public ImmutableArray<RunningTender> All => [.. _running.Open.Values.OrderBy(one => one.Id.Value, StringComparer.Ordinal)];

    protected override bool IsUrgent => true;

    protected override void Apply(RecordedEvent recorded)
    {
        var key = recorded.Stream.Value;
        switch (EventCodec<TenderEvent>.Instance.Decode(recorded))
        {
            case TenderRegistered e:
                _running.Put(key, new RunningTender(e.Tender, e.Name, e.Tenderee, e.Agency, [.. e.Lots.Select(lot => lot.Id)]));
                break;
            case RecordClosed e when _running.Get(key) is { } tender && tender.Lots.Remove(e.Lot) is { IsEmpty: false } left:
                _running.Put(key, tender with { Lots = left });
                break;
            case DocumentsAmended { Documents.Correction: { } correction } when _running.Get(key) is { } tender:
                _running.Put(key, tender with { Name = correction.Name });
                break;
            case RecordClosed:
                _running.Delete(key);
                break;
        }
    }
}
