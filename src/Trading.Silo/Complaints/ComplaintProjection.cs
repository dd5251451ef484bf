using System.Collections.Immutable;
using Trading.Grains.Complaints;
using Trading.Grains.Journal;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Silo.Subscriptions;

namespace Trading.Silo.Complaints;

/// <summary>Read model of complaints and their published decisions. Only unfinished cases stay in memory.</summary>
internal sealed class ComplaintProjection : JournalSubscriber, IComplaintIndex
{
    private readonly ILawProvider _law;
    private readonly ReadTable<Entry> _entries;
    private readonly ReadTable<PublishedRuling> _published;

    public ComplaintProjection(SubscriptionRuntime runtime, ILawProvider law)
        : base(runtime, "complaints", version: 2, EventFilter.Kind(ComplaintGrain.Kind))
    {
        _law = law;
        _entries = Table<Entry>("cases", IsActive, TermsOf, entry => entry.ChangedAt.UtcTicks);
        _published = Table<PublishedRuling>("published");
    }

    public ImmutableArray<PublishedRuling> Published(int count) => [.. _published.Page(null, 0, count)];

    public Paged<PublishedRuling> Published(int page, int size) => _published.PageOf(null, page, size);

    public ImmutableArray<ComplaintRow> ActiveFor(Actor actor) => RowsOf(_entries.Open.Values, actor);

    public LazyPagedList<ComplaintRow> FinishedFor(IReadOnlyCollection<Actor> actors) => _entries.WithAny(actors.SelectMany(VisibilityIndexTerms.Of))
        .Select(entry => actors.SelectMany(actor => RowsOf([entry], actor)).MaxBy(row => row.Acts.Length)!);

    public ImmutableArray<Complaint> OpenOf(TenderId tender) =>
    [
        .. _entries.Open.Values.Select(entry => entry.Complaint)
            .Where(one => one.Matter?.Tender == tender && (one.IsOutstanding || one.Stage < ComplaintStage.Decided)),
    ];

    /// <summary>Returns all complaints about a tender, ordered by complaint id.</summary>
    public IEnumerable<Complaint> Of(TenderId tender) =>
        _entries.Find($"tender {tender}").Select(entry => entry.Complaint).OrderBy(one => one.Id.Value, StringComparer.Ordinal);

    protected override ValueTask Handle(RecordedEvent recorded, CancellationToken cancellation)
    {
        var key = recorded.Stream.KeyOf(ComplaintGrain.Kind)!;
        var happened = EventCodec<ComplaintEvent>.Instance.Decode(recorded with { Private = null });
        var before = _entries.Get(key)?.Complaint ?? ComplaintRules.Initial(key);
        _entries.Put(key, new Entry(ComplaintRules.Evolve(before, happened), happened.At));
        if (happened is RulingPublished e)
        {
            _published.Put(key, new(e.Complaint, e.Tender, e.Name, e.Lot, e.Complainant, e.Tenderee, e.Number, e.Outcome, e.Text, e.At));
        }

        return ValueTask.CompletedTask;
    }

    private static bool IsActive(Entry entry) => entry.Complaint is { IsOutstanding: true } or { Stage: <= ComplaintStage.Decided };

    private static IEnumerable<string> TermsOf(Entry entry) =>
        [$"tender {entry.Complaint.Matter?.Tender}", .. IsActive(entry) ? [] : VisibilityIndexTerms.Of(entry.Complaint)];

    private ImmutableArray<ComplaintRow> RowsOf(IEnumerable<Entry> entries, Actor actor) =>
    [
        .. from entry in entries
           where entry.Complaint.IsOpenTo(actor)
           orderby entry.ChangedAt descending, entry.Complaint.Id.Value
           let view = ComplaintView.Of(entry.Complaint, actor, _law.InForce.Calendar)!
           select new ComplaintRow(
               view.Id, view.Matter, view.Complainant, view.Stage, view.ReceivedAt, entry.ChangedAt,
               view.Clocks.FirstOrDefault(), view.Acts)
           {
               IsWaiting = ComplaintRules.IsWaitingFor(entry.Complaint, actor),
           },
    ];

    private sealed record Entry(Complaint Complaint, DateTimeOffset ChangedAt);
}
