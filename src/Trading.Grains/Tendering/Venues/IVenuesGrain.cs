using System.Collections.Immutable;
using Trading.Grains.Settings;
using Trading.Grains.Shell;

namespace Trading.Grains.Venues;

/// <summary>
/// The grain that manages one trading centre's rooms, seats and bookings. Its key is the centre's
/// <see cref="InstalledCentre.Word"/>.
/// </summary>
public interface IVenuesGrain : IDecidingGrain<VenueCommand>
{
    /// <summary>The journal stream kind for a centre's rooms.</summary>
    const string Kind = "venues";

    /// <summary>Returns the committed bookings of the week that contains a day.</summary>
    [AlwaysInterleave]
    Task<VenueWeekView> Week(DateOnly day);

    [AlwaysInterleave]
    Task<SeatDayView> Day(DateOnly day);

    [AlwaysInterleave]
    Task<TenderBookings> BookingsOf(TenderId tender);
}

public sealed class VenuesGrain(GrainServices services)
    : DecidingGrain<VenueState, VenueCommand, VenueEvent, VenueRules>(services, IVenuesGrain.Kind), IVenuesGrain
{
    public Task<VenueWeekView> Week(DateOnly day) => Task.FromResult(State.WeekOf(day));

    public Task<SeatDayView> Day(DateOnly day) => Task.FromResult(State.DayOf(day));

    public Task<TenderBookings> BookingsOf(TenderId tender) => Task.FromResult(State.BookingsOf(tender));
}

/// <summary>Rules for rooms and seats, which a centre's three departments manage together.</summary>
public sealed class VenueRules : IDecider<VenueState, VenueCommand, VenueEvent>
{
    public static ImmutableArray<Role> ManagingRoles { get; } = [Role.Reception, Role.Organisation, Role.Attestation];

    public static VenueState Initial(string key) => new(key == InstalledCentre.FirstWord ? null : CentreId.Create(key));

    public static VenueState Evolve(VenueState state, VenueEvent @event) => @event.Evolve(state);

    public static Decision<VenueEvent> Decide(VenueState state, CommandEnvelope<VenueCommand> act) =>
        (ManagingRoles.Contains(act.Actor.Role)
            ? CentreRefusal.Check(state.Centre, act.Actor)
            : VenueRefusal.VenueRoleOther) is { } refusal
            ? refusal
            : act.Command.Decide(state, act);
}
