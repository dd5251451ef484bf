using Trading.Application.Pipeline;
using Trading.Grains.Journal;
using Trading.Grains.Law;
using Trading.Grains.Schedules;
using Trading.Grains.Shell;
using Trading.Grains.Workstations;

namespace Trading.Web.Workstations;

/// <summary>Looks at a door after each of its events, whenever a seat's picture comes or goes, and when a loss has lasted its time.</summary>
internal sealed class DoorWatch(IServiceProvider services, TimeProvider clock) : ITimerPlan, ITimerHandler
{
    /// <summary>Older check-ins set no timer in a rebuild.</summary>
    private static readonly TimeSpan Back = TimeSpan.FromDays(7);

    private static readonly TimeSpan Moment = TimeSpan.FromMilliseconds(20);

    public string Kind => IDoorGrain.Kind;

    public string StreamKind => Kind;

    public IEnumerable<Type> EventTypes => [];

    /// <summary>Each event has a nudge of its own, which makes that of the one before needless.</summary>
    public IEnumerable<PlannedTimer> Of(RecordedEvent @event) => @event.Stream.KeyOf(Kind) is { } key && @event.RecordedAt > clock.GetUtcNow() - Back
        ?
        [
            new(Kind, key, NameOf(@event.Version), @event.RecordedAt),
            new(Kind, key, NameOf(@event.Version - 1), null),

            // A restart disconnects the seats, and some may not return.
            new(Kind, key, "seats", @event.RecordedAt.AddDays(1)) { IsOpenWork = true },
        ]
        : [];

    public async Task OnTimer(string key, CancellationToken cancellation = default)
    {
        // Asked for here: the nudges are made of those who receive them.
        var (seats, lines) = (services.GetRequiredService<ISeats>(), services.GetRequiredService<SeatLines>());
        var (stream, grain) = (StreamId.Of(Kind, key), services.GetRequiredService<IGrainFactory>().GetGrain<IDoorGrain>(key));
        var head = await services.GetRequiredService<IJournal>().Head(stream, cancellation);
        DoorDay? door;
        while ((door = await grain.ViewFrom(head.Version)) is null)
        {
            await Task.Delay(Moment, cancellation);
        }

        var (id, now) = (DoorId.Parse(key), clock.GetUtcNow());
        var standing = id.Day != BeijingDay.Of(now) ? [] : (await seats.Day(id.Centre, id.Day)).Bookings.Where(one => one.Stands(now)).ToDictionary(one => one.Number);
        DateTimeOffset? next = null;
        foreach (var person in door.CheckIns.Where(one => standing.ContainsKey(one.Booking)))
        {
            var (sign, since) = lines.Shows(new SeatKey(id.Centre, person.Seat.Code));
            var presence = new NotePresence(person.Number, sign, since);
            var due = presence.DueFor(person);
            if (due <= now)
            {
                await services.GetRequiredService<CommandSender>().Send(key, Actor.Platform, presence);
            }
            else if (due is not null && !(next < due))
            {
                next = due;
            }
        }

        if (next is not null)
        {
            await services.GetRequiredService<ITimerScheduler>().At(Kind, key, "loss", next, cancellation);
        }

        await services.GetRequiredService<IEntryAlerts>().OfDoor(door, cancellation);
    }

    private static string NameOf(long version) => FormattableString.Invariant($"event {version}");
}
