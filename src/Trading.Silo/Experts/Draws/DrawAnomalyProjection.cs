using Trading.Grains.Draws;
using Trading.Grains.Experts;
using Trading.Grains.Journal;
using Trading.Grains.Shell;
using Trading.Silo.Subscriptions;

namespace Trading.Silo.Experts.Draws;

/// <summary>
/// Indexes two warning signs for supervisors of expert draws: premature requests to see the drawn experts' names, and
/// how often an expert evaluates for the same tenderee.
/// </summary>
internal sealed class DrawAnomalyProjection : JournalSubscriber, IReadModel
{
    private static readonly EventFilter Meetings = EventFilter.Kind(ExpertPoolGrain.Kind, typeof(MeetingNoted));

    private readonly ReadTable<EarlyNameRequests> _requests;
    private readonly ReadTable<Seat> _seats;

    public DrawAnomalyProjection(SubscriptionRuntime runtime)
        : base(runtime, "draw-monitor", 1, Meetings | EventFilter.Types(typeof(AccessEvent.ContentViewed)))
    {
        _requests = Table<EarlyNameRequests>("requests");
        _seats = Table<Seat>(
            "seats", terms: seat => [$"lot {seat.Meeting.Tender} {seat.Meeting.Lot}", TermOf(seat, 0), TermOf(seat, 0, seat.Expert)]);
    }

    public DrawSupervisionIndicators IndicatorsOf(TenderId tender, LotId lot)
    {
        var requests = _requests.Get($"{tender} {lot}");
        var (seat, count) = _seats.Find($"lot {tender} {lot}").Select(one => (Seat: one, MeetingsInPastYear(one, one.Expert).Count))
            .OrderByDescending(one => one.Count).FirstOrDefault();
        var held = count > 1 ? MeetingsInPastYear(seat, expert: null) : [];
        return new DrawSupervisionIndicators(
            requests?.Count ?? 0, requests?.Last, count, count > 0 ? seat.Meeting.At : null,
            held.DistinctBy(one => (one.Tender, one.Lot)).Count(), held.Count);
    }

    protected override ValueTask Handle(RecordedEvent recorded, CancellationToken cancellation)
    {
        if (Meetings.Matches(recorded))
        {
            var noted = (MeetingNoted)EventCodec<ExpertEvent>.Instance.Decode(recorded);
            _seats.Put($"{recorded.Stream} {recorded.Version}", new Seat(recorded.Stream, noted.Number, noted.Meeting));
        }
        else if (recorded.Body.Contains(DrawSupervisionIndicators.EndpointName, StringComparison.Ordinal)
            && EventCodec<AccessEvent>.Instance.Decode(recorded) is AccessEvent.ContentViewed
            {
                Door: DrawSupervisionIndicators.EndpointName, Tender: { } tender, Lot: { } lot
            } viewed
            && viewed.Content.GetValueOrDefault() == default)
        {
            var key = $"{tender} {lot}";
            _requests.Put(key, new EarlyNameRequests((_requests.Get(key)?.Count ?? 0) + 1, viewed.At));
        }

        return default;
    }

    private static string TermOf(Seat seat, int yearsBack, ExpertNumber? expert = null) =>
        $"{seat.Pool} {seat.Meeting.Tenderee} {seat.Meeting.At.UtcDateTime.Year - yearsBack} {expert}";

    /// <summary>
    /// Returns the committee meetings in which an expert served the same tenderee during the year up to
    /// <c>seat.Meeting</c>. If <c>expert</c> is null, returns them for every expert in the pool.
    /// </summary>
    private List<HeldMeeting> MeetingsInPastYear(Seat seat, ExpertNumber? expert) =>
    [
        .. _seats.Find(TermOf(seat, 1, expert)).Concat(_seats.Find(TermOf(seat, 0, expert))).Select(one => one.Meeting)
            .Where(one => one.At <= seat.Meeting.At && seat.Meeting.At < one.At.AddYears(1)),
    ];

    private sealed record EarlyNameRequests(int Count, DateTimeOffset Last);

    private sealed record Seat(StreamId Pool, ExpertNumber Expert, HeldMeeting Meeting);
}
