using System.Globalization;
using Trading.Grains.Acts;
using Trading.Grains.Shell;

namespace Trading.Grains.Guests;

/// <summary>
/// The grain that holds one day's seat bookings with other centres. Its key is the date, formatted by
/// <see cref="KeyOf"/>.
/// </summary>
public interface IGuestsGrain : IDecidingGrain<GuestCommand>
{
    /// <summary>The stream kind under which the journal stores this grain's events.</summary>
    const string Kind = "guests";

    static string KeyOf(DateOnly day) => day.ToString("O", CultureInfo.InvariantCulture);

    /// <summary>
    /// Returns the committed state. It includes attendees' certificates, so callers must check access.
    /// </summary>
    [AlwaysInterleave]
    Task<RemoteBookingDay> View();
}

public sealed class GuestsGrain(GrainServices services)
    : DecidingGrain<RemoteBookingDay, GuestCommand, RemoteBookingEvent, RemoteBookingRules>(
        services, IGuestsGrain.Kind),
        IGuestsGrain
{
    public Task<RemoteBookingDay> View() => Task.FromResult(State);
}

public sealed class RemoteBookingRules : IDecider<RemoteBookingDay, GuestCommand, RemoteBookingEvent>
{
    public static RemoteBookingDay Initial(string key) => new(DateOnly.ParseExact(key, "O", CultureInfo.InvariantCulture));

    public static RemoteBookingDay Evolve(RemoteBookingDay state, RemoteBookingEvent @event) => @event.Evolve(state);

    public static Decision<RemoteBookingEvent> Decide(RemoteBookingDay state, CommandEnvelope<GuestCommand> act) =>
        CommandDefinition.Of(act.Command.GetType()).By.Roles.Contains(act.Actor.Role) ? act.Command.Decide(state, act) : RemoteBookingRefusal.GuestRoleOther;
}
