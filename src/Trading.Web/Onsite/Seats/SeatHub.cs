using System.Collections.Immutable;
using Microsoft.AspNetCore.SignalR;
using Microsoft.Extensions.Options;
using Trading.Application.Onsite.Seats;
using Trading.Application.Parties;
using Trading.Application.Platform;
using Trading.Application.Platform.Access;
using Trading.Grains.Law;
using Trading.Grains.Schedules;
using Trading.Grains.Settings;
using Trading.Grains.Shell;
using Trading.Grains.Workstations;
using Trading.Proofs.Primitives;
using Trading.Web.Platform.Identity;

namespace Trading.Web.Onsite.Seats;

/// <summary>
/// Receives seats' status and relays WebRTC signalling between seats and viewers. Video never passes through this server. A connection can
/// outlive its session, so status and viewing calls authorize the user again.
/// </summary>
internal sealed class SeatHub(
    SeatConnectionRegistry connections, EntryListBuilder lists, SessionManager sessions, UserDirectory people,
    AccessLog accessLog, ITimerScheduler timers, InstalledCentres centres, CentreOrigin centreOrigin,
    IOptions<SeatVideoRelayOptions> options, TimeProvider clock) : SignallingHub(sessions, people, centreOrigin)
{
    /// <summary>
    /// The hub's URL path. It starts with the <c>LiveRooms</c> prefix so that the hub's requests do not extend the
    /// user's session.
    /// </summary>
    public const string Path = SessionValidationMiddleware.LiveRooms + "/seats";

    /// <summary>The name under which watching a seat appears in the access log.</summary>
    public const string AccessLogName = "seat_live";

    /// <summary>
    /// The size limit of a hub message. It fits a WebRTC offer, which lists every codec of the browser.
    /// </summary>
    public const int MaxMessageBytes = 32 * 1024;

    public static readonly ImmutableArray<Role> Watchers = [Role.Attestation, Role.Supervisor];

    public override Task OnDisconnectedAsync(Exception? exception) => NotifyChanges(connections.Disconnect(Context.ConnectionId));

    /// <summary>Receives a seat's status, which its page reports every few seconds and on each change.</summary>
    /// <param name="page">An id that the page generated, which identifies it after a reconnection.</param>
    public async Task<SeatHubResponse> Sit(string centre, string code, string page, SeatSign sign)
    {
        var person = await Authorize(Session, SeatAccess.Members, null);
        if (person is null || page is not { Length: > 0 and <= 64 } || KeyOf(centre, code) is not { } seat
            || await lists.FindSeatEntitlement(seat.Centre, code, person, clock.GetUtcNow()) is not { } occupancy)
        {
            await NotifyChanges(connections.Disconnect(Context.ConnectionId));
            return new SeatHubResponse(person is null ? ApiRefusals.LoginNeeded : EntryControlRefusal.SeatNotYours);
        }

        if (connections.Occupy(
            seat,
            new SeatConnection(Context.ConnectionId, page, person, occupancy.Booking, sign),
            occupancy.CheckIn is not null) is not { } change)
        {
            return new SeatHubResponse(EntryControlRefusal.SeatOpenElsewhere);
        }

        await NotifyChanges([change]);
        foreach (var viewing in change.After!.Looks)
        {
            if (await Authorize(viewing.Session, Watchers, seat) is null)
            {
                await NotifyChanges(connections.EndViewings((_, one) => one == viewing));
            }
        }

        return new SeatHubResponse(null, occupancy.CheckIn is not null);
    }

    /// <summary>
    /// Returns the status of each connected evaluation seat in a centre; empty if the caller may not watch the seats.
    /// </summary>
    public async Task<ImmutableArray<SeatStatusMessage>> Signs(string centre) =>
        KeyOf(centre, "") is not { } any || await Authorize(Session, Watchers, any) is null ? []
            : [
                .. connections.Where((seat, _) => seat.Centre == any.Centre)
                    .Select(one => new SeatStatusMessage(one.Key.Code, one.Value.Sign, one.Value.Looks.Length))
            ];

    /// <summary>Starts watching a seat. The access is logged before the seat is notified and sends its WebRTC offer.</summary>
    public async Task<SeatHubResponse> Watch(string centre, string code)
    {
        if (KeyOf(centre, code) is not { } seat || await Authorize(Session, Watchers, seat) is not { } watcher)
        {
            return new SeatHubResponse(ApiRefusals.RoleNotYours);
        }

        if (connections.Find(seat) is not { } connection)
        {
            return new SeatHubResponse(EntryControlRefusal.SeatNotLive);
        }

        if (connection.Looks.Count(viewing => viewing.Connection != Context.ConnectionId) >= SeatConnectionRegistry.MaxWatchers)
        {
            return new SeatHubResponse(EntryControlRefusal.TooManySeatWatchers);
        }

        await accessLog.Record(
            Context.GetHttpContext()!, Session!.Person,
            new AccessEvent.ContentViewed(
                watcher.Role, AccessLogName, connection.Booking.Tender?.Value, connection.Booking.Lot?.Value,
                Digest.OfUtf8(code), $"工位 {code}") { At = default });
        var (change, refusal) = connections.StartViewing(seat, Context.ConnectionId, Session);
        await NotifyChanges(change is null ? [] : [change]);
        return new SeatHubResponse(refusal);
    }

    public Task Unwatch(string code) =>
        NotifyChanges(connections.EndViewings((seat, viewing) =>
            seat.Code == code && viewing.Connection == Context.ConnectionId));

    /// <summary>Relays a WebRTC offer or ICE candidate from a seat to a viewer.</summary>
    public Task ToWatcher(string centre, string code, long number, string signal) =>
        ConnectionOf(centre, code) is { } connection
        && connection.Connection == Context.ConnectionId
        && connection.Looks.FirstOrDefault(one => one.Number == number) is { } viewing
        && viewing.TryCountSignal()
            ? Clients.Client(viewing.Connection).SendAsync("signal", code, signal, options.Value.CurrentServer()) : Task.CompletedTask;

    /// <summary>Relays a WebRTC answer or ICE candidate from a viewer to a seat.</summary>
    public Task ToSeat(string centre, string code, string signal) =>
        ConnectionOf(centre, code) is { } connection
        && connection.Looks.FirstOrDefault(one => one.Connection == Context.ConnectionId) is { } viewing
        && viewing.TryCountSignal()
            ? Clients.Client(connection.Connection).SendAsync("signal", viewing.Number, signal) : Task.CompletedTask;

    /// <summary>
    /// Tells a seat's workstation and its viewers when live viewing of its camera starts or ends. Also wakes the entry
    /// control timer when the seat's presence status changes.
    /// </summary>
    private async Task NotifyChanges(ImmutableArray<SeatConnectionChange> changes)
    {
        foreach (var change in changes)
        {
            var (before, after, now) = (change.Before?.Looks ?? [], change.After?.Looks ?? [], clock.GetUtcNow());
            foreach (var gone in before.Where(viewing => after.All(one => one.Connection != viewing.Connection)))
            {
                await Clients.Client(gone.Connection).SendAsync("ended", change.Seat.Code);
            }

            foreach (var began in after.Except(before))
            {
                await Clients.Client(change.After!.Connection).SendAsync("began", began.Number, options.Value.CurrentServer());
            }

            foreach (var gone in before.Except(after))
            {
                await Clients.Client(change.Before!.Connection).SendAsync("ended", gone.Number);
            }

            if (change.TurnsPresence)
            {
                await timers.ScheduleAt(IDoorGrain.Kind, new DoorId(change.Seat.Centre, BeijingDay.Of(now)).ToString(), "sign", now);
            }
        }
    }

    /// <summary>
    /// Returns the session's user, acting in one of the given roles; null if the session has ended or the user holds
    /// none of those roles.
    /// </summary>
    /// <param name="seat">
    /// If given, the user must hold the role at this seat's centre. Null accepts a role at any centre.
    /// </param>
    private async Task<Actor?> Authorize(SessionTicket? session, ImmutableArray<Role> roles, SeatKey? seat) =>
        (await ActorsOf(session, roles)).FirstOrDefault(actor => seat is null || actor.Serves(seat.Value.Centre));

    private SeatKey? KeyOf(string centre, string? code) => code is not null && centres.TryFind(centre, out var found) ? new SeatKey(found.Id, code) : null;

    private SeatConnection? ConnectionOf(string centre, string code) => KeyOf(centre, code) is { } seat ? connections.Find(seat) : null;
}

/// <summary>The result of a call to the seat hub.</summary>
/// <param name="Refusal">The reason why the call was refused; null on success.</param>
/// <param name="IsCheckedIn">
/// Whether the user has checked in at the seat, which tells the seat's page to start recording. Set only in responses
/// to a seat's status report.
/// </param>
internal sealed record SeatHubResponse(Refusal? Refusal, bool IsCheckedIn = false);

internal sealed record SeatStatusMessage(string Code, SeatSign Sign, int Watchers);
