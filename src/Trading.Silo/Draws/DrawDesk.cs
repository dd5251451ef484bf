using System.Collections.Concurrent;
using System.Collections.Immutable;
using Microsoft.Extensions.Logging;
using Trading.Grains.Draws;
using Trading.Grains.Experts;
using Trading.Grains.Journal;
using Trading.Grains.Rounds;
using Trading.Grains.Schedules;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Silo.Desks;

namespace Trading.Silo.Draws;

/// <summary>The draws of experts, looked at when something happened in one and when an expert's time to answer is over; the regions that have a pool, and what pools learn of committees.</summary>
internal sealed class DrawDesk(
    IJournal journal, DrawRun run, MeetingNotes meetings, BindingNotes bindings, FailedLots failed, StoppedTenders stopped, DrawWatch watch, ILogger<DrawDesk> log)
    : StreamDesk<DrawId, DrawRoom>(journal, DrawGrain.Kind, log), IDraws, INudgePlan, INudged
{
    private static readonly string Opening = GrainJson.NameOf(typeof(OpeningBegan));

    private static readonly string Opened = GrainJson.NameOf(typeof(BidsOpened));

    private static readonly string Unsealing = GrainJson.NameOf(typeof(NamesUnsealed));

    private static readonly string Telling = GrainJson.NameOf(typeof(SeatTold));

    private static readonly string Answering = GrainJson.NameOf(typeof(SeatAnswered));

    private static readonly string Resuming = GrainJson.NameOf(typeof(DrawResumed));

    private readonly ConcurrentDictionary<string, byte> _pools = [];

    public IEnumerable<DrawRoom> All =>
        Rooms.OrderByDescending(room => room.OpenedAt).ThenBy(room => room.Id.Value, StringComparer.Ordinal);

    public IEnumerable<string> Pools => _pools.Keys.Order(StringComparer.Ordinal);

    public DrawSigns SignsOf(TenderId tender, LotId lot) => watch.SignsOf(tender, lot);

    public Task<ImmutableArray<int>?> Count(DrawTerms terms, DateTimeOffset now, CancellationToken cancellation) => run.Count(terms, now, cancellation);

    public string Kind => DrawGrain.Kind;

    /// <summary>When the time of an expert to answer is over.</summary>
    public IEnumerable<PlannedNudge> Of(RecordedEvent @event) =>
        @event.Stream.KeyOf(DrawGrain.Kind) is not { } key || @event.Type != Telling && @event.Type != Answering && @event.Type != Resuming ? []
        : EventCodec<DrawEvent>.Instance.Decode(@event) switch
        {
            SeatTold e => [new PlannedNudge(DrawGrain.Kind, key, $"answer-{e.Place}", e.At + DrawRules.AnswerTime)],
            SeatAnswered e => [new PlannedNudge(DrawGrain.Kind, key, $"answer-{e.Place}", null)],
            DrawResumed e => [new PlannedNudge(DrawGrain.Kind, key, "answers", e.At + DrawRules.AnswerTime)],
            _ => [],
        };

    public Task Nudge(string key, CancellationToken cancellation = default)
    {
        Wake(DrawId.Create(key));
        return Task.CompletedTask;
    }

    protected override async Task<DrawRoom?> Look(DrawId id, CancellationToken cancellation) => DrawRoom.Of(await run.Look(id, cancellation));

    protected override Task WorkBeside(CancellationToken cancellation) =>
        Task.WhenAll(base.WorkBeside(cancellation), meetings.Work(() => Pools, cancellation), bindings.Work(cancellation));

    protected override void Hear(RecordedEvent recorded)
    {
        meetings.See(recorded);
        bindings.See(recorded);
        watch.See(recorded);
        if (stopped.See(recorded) is { } held)
        {
            WakeAll(room => room.Terms.Tender == held);
        }
        else if (failed.See(recorded) is { } without)
        {
            WakeAll(room => room.Terms.Tender == without);
        }
        else if (recorded.Stream.KeyOf(ExpertPoolGrain.Kind) is { } pool)
        {
            _pools[pool] = 0;
        }
        else if ((recorded.Type == Opening || recorded.Type == Opened) && recorded.Stream.KeyOf(TenderGrain.Kind) is { } tender)
        {
            // Names may have been open before the bids: only now is it known who of the drawn works for a bidder, or for a member of its consortium.
            WakeAll(room => room.Terms.Tender.Value == tender);
        }
        else if (recorded.Type == Unsealing && recorded.Stream.KeyOf(DrawGrain.Kind) is { } draw)
        {
            // A later draw of the committee may have drawn the same person, where the machine had forgotten this one.
            WakeAll(room => room.Pool?.Unknown?.Contains(DrawId.Create(draw)) == true);
        }
    }

    private void WakeAll(Func<DrawRoom, bool> isMeant)
    {
        foreach (var room in Rooms.Where(isMeant))
        {
            Wake(room.Id);
        }
    }
}
