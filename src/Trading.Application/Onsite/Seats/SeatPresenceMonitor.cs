using Trading.Application.Pipeline;
using Trading.Application.Tendering.Evaluations;
using Trading.Grains.Journal;
using Trading.Grains.Law;
using Trading.Grains.Schedules;
using Trading.Grains.Shell;
using Trading.Grains.Workstations;

namespace Trading.Application.Onsite.Seats;

/// <summary>
/// Checks whether people are present at their evaluation seats. The check runs after each entry control event, when a
/// seat's video starts or stops, and when a seat's signal has been lost for the maximum permitted time.
/// </summary>
/// <remarks>
/// The scheduler depends on its timer handlers, including this class. The scheduler and the alert service are therefore
/// injected lazily, to avoid a dependency cycle.
/// </remarks>
public sealed class SeatPresenceMonitor(
    IJournal journal, ISeatDirectory seats, ISeatConnections connections, CommandSender sender, Lazy<ITimerScheduler> timers,
    Lazy<IEntryAlertService> alerts, CommitteePresenceTracker committees, TimeProvider clock)
    : ITimerPlan, ITimerHandler
{
    /// <summary>How far back timers are rebuilt from the journal. Older check-ins set no timer.</summary>
    private static readonly TimeSpan LookBack = TimeSpan.FromDays(7);

    public string Kind => IDoorGrain.Kind;

    public string StreamKind => Kind;

    public IEnumerable<Type> EventTypes => [];

    /// <summary>
    /// Returns the timers to set after a recent event in the evaluation area's entry log, such as a check-in. Each
    /// event schedules an immediate check of who is at the seats, and cancels the check scheduled by the previous
    /// event.
    /// </summary>
    public IEnumerable<PlannedTimer> Of(RecordedEvent @event) => @event.Stream.KeyOf(Kind) is { } key && @event.RecordedAt > clock.GetUtcNow() - LookBack
        ?
        [
            new(Kind, key, NameOf(@event.Version), @event.RecordedAt),
            new(Kind, key, NameOf(@event.Version - 1), null),

            // This timer checks the seats again after a server restart. A restart disconnects every seat's workstation,
            // and some may not reconnect.
            new(Kind, key, "seats", @event.RecordedAt.AddDays(1)) { IsOpenWork = true },
        ]
        : [];

    public async Task OnTimer(string key, CancellationToken cancellation = default)
    {
        var entries = EntryControlRules.Initial(key);
        await foreach (var recorded in journal.Read(StreamId.Of(Kind, key), cancellation: cancellation))
        {
            entries = EntryControlRules.Evolve(entries, EventCodec<DoorEvent>.Instance.Decode(recorded));
        }

        var (id, now) = (DoorId.Parse(key), clock.GetUtcNow());
        var activeBookings = id.Day != BeijingDay.Of(now)
            ? []
            : (await seats.Day(id.Centre, id.Day)).Bookings
                .Where(one => one.Stands(now))
                .ToDictionary(one => one.Number);
        DateTimeOffset? next = null;
        foreach (var person in entries.CheckIns.Where(one => activeBookings.ContainsKey(one.Booking)))
        {
            var (sign, since) = connections.CameraStatusOf(id.Centre, person.Seat.Code);
            var presence = new NotePresence(person.Number, sign, since);
            var due = presence.DueFor(person);
            if (due <= now)
            {
                await sender.Send(key, Actor.Platform, presence);
            }
            else if (due is not null && !(next < due))
            {
                next = due;
            }
        }

        if (next is not null)
        {
            await timers.Value.ScheduleAt(Kind, key, "loss", next, cancellation);
        }

        await alerts.Value.RaiseForEntries(entries, cancellation);
        foreach (var tender in entries.CheckIns.Select(one => one.Tender).OfType<TenderId>().Distinct())
        {
            await committees.Refresh(tender);
        }
    }

    private static string NameOf(long version) => FormattableString.Invariant($"event {version}");
}
