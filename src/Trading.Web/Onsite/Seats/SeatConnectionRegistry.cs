using System.Collections.Immutable;
using Trading.Application.Onsite.Seats;
using Trading.Grains.Shell;
using Trading.Grains.Venues;
using Trading.Grains.Workstations;
using Trading.Proofs.Primitives;
using Trading.Web.Platform.Identity;

namespace Trading.Web.Onsite.Seats;

/// <summary>
/// Tracks the connected workstation pages, their camera status and their viewers, in memory only. After a server
/// restart, a page is treated as closed from the startup time until it reconnects. Pages reconnect automatically within
/// seconds.
/// </summary>
internal sealed class SeatConnectionRegistry(TimeProvider clock) : ISeatConnections
{
    /// <summary>
    /// The maximum number of simultaneous viewers of a seat. It is limited because the seat's computer encodes the
    /// video separately for each viewer.
    /// </summary>
    public const int MaxWatchers = 4;

    /// <summary>
    /// The maximum number of WebRTC signalling messages (offers, answers and ICE candidates) in one session of watching
    /// a workstation's video.
    /// </summary>
    public const int MaxSignals = 200;

    private readonly Lock _gate = new();
    private readonly DateTimeOffset _started = clock.GetUtcNow();
    private readonly Dictionary<SeatKey, SeatConnection> _open = [];

    /// <summary>The time of each seat's last change between present and not present.</summary>
    private readonly Dictionary<SeatKey, DateTimeOffset> _presenceChangedAt = [];

    private long _lastViewingNumber;

    public SeatConnection? Find(SeatKey seat)
    {
        lock (_gate)
        {
            return _open.GetValueOrDefault(seat);
        }
    }

    public bool IsOpenedBy(CentreId? centre, string seat, Digest certificate) => Find(new SeatKey(centre, seat))?.Person.Is(certificate) == true;

    public (SeatSign Sign, DateTimeOffset Since) CameraStatusOf(CentreId? centre, string seat) => CameraStatusOf(new SeatKey(centre, seat));

    public (SeatSign Sign, DateTimeOffset Since) CameraStatusOf(SeatKey seat)
    {
        lock (_gate)
        {
            return (_open.GetValueOrDefault(seat)?.Sign ?? SeatSign.PageClosed, _presenceChangedAt.GetValueOrDefault(seat, _started));
        }
    }

    public ImmutableArray<KeyValuePair<SeatKey, SeatConnection>> Where(Func<SeatKey, SeatConnection, bool> predicate)
    {
        lock (_gate)
        {
            return [.. _open.Where(one => predicate(one.Key, one.Value))];
        }
    }

    /// <summary>
    /// Registers a browser page as a seat's connection and stores its camera status. If the seat is already connected,
    /// this succeeds only for the same page reconnecting, or for a different user who has checked in at that seat.
    /// </summary>
    /// <returns>The change made; null if another browser page already holds the seat.</returns>
    public SeatConnectionChange? Occupy(SeatKey seat, SeatConnection seatConnection, bool isCheckedIn)
    {
        lock (_gate)
        {
            var before = _open.GetValueOrDefault(seat);
            var isSamePerson = before?.Person.Certificate == seatConnection.Person.Certificate;
            return before is not null && (isSamePerson ? before.Page != seatConnection.Page : !isCheckedIn) ? null
                : Set(seat, before?.Connection == seatConnection.Connection ? seatConnection with { Looks = before.Looks } : seatConnection);
        }
    }

    /// <summary>
    /// Removes a SignalR connection: frees the seats that it holds and ends its live viewings of seats.
    /// </summary>
    public ImmutableArray<SeatConnectionChange> Disconnect(string connection)
    {
        lock (_gate)
        {
            return
            [
                .. Where((_, seatConnection) => seatConnection.Connection == connection)
                    .Select(one => Set(one.Key, null)),
                .. EndViewings((_, viewing) => viewing.Connection == connection)
            ];
        }
    }

    /// <summary>
    /// Registers a connection as a viewer of a seat's live camera. If the connection is already a viewer of that seat,
    /// its earlier entry is replaced.
    /// </summary>
    public (SeatConnectionChange? Change, Refusal? Refusal) StartViewing(SeatKey seat, string connection, SessionTicket session)
    {
        lock (_gate)
        {
            if (!_open.TryGetValue(seat, out var seatConnection))
            {
                return (null, EntryControlRefusal.SeatNotLive);
            }

            var others = seatConnection.Looks.RemoveAll(viewing => viewing.Connection == connection);
            return others.Length >= MaxWatchers ? (null, EntryControlRefusal.TooManySeatWatchers)
                : (Set(seat, seatConnection with { Looks = others.Add(new LiveSeatViewing(++_lastViewingNumber, connection, session)) }), null);
        }
    }

    public ImmutableArray<SeatConnectionChange> EndViewings(Func<SeatKey, LiveSeatViewing, bool> isOver)
    {
        lock (_gate)
        {
            return
            [
                .. Where((seat, seatConnection) => seatConnection.Looks.Any(viewing => isOver(seat, viewing)))
                    .Select(one => Set(one.Key, one.Value with { Looks = one.Value.Looks.RemoveAll(viewing => isOver(one.Key, viewing)) })),
            ];
        }
    }

    private SeatConnectionChange Set(SeatKey seat, SeatConnection? after)
    {
        _open.Remove(seat, out var before);
        if (after is not null)
        {
            _open[seat] = after;
        }

        var change = new SeatConnectionChange(seat, before, after);
        if (change.TurnsPresence)
        {
            _presenceChangedAt[seat] = clock.GetUtcNow();
        }

        return change;
    }
}

/// <summary>Identifies a seat by its centre and code.</summary>
/// <param name="Centre">The seat's trading centre; null for the installation's first (default) centre.</param>
internal readonly record struct SeatKey(CentreId? Centre, string Code);

/// <summary>
/// The SignalR connection from a workstation's open seat page, with its user, booking and camera status.
/// </summary>
/// <param name="Page">The id that the page generated when it loaded.</param>
internal sealed record SeatConnection(string Connection, string Page, Actor Person, SeatBooking Booking, SeatSign Sign)
{
    public ImmutableArray<LiveSeatViewing> Looks { get; init; } = [];
}

/// <summary>One user's live viewing of a seat.</summary>
internal sealed class LiveSeatViewing(long number, string connection, SessionTicket session)
{
    private int _signals;

    public long Number => number;

    public string Connection => connection;

    public SessionTicket Session => session;

    /// <summary>
    /// Counts one WebRTC signalling message. Returns false once this viewing has exceeded <c>MaxSignals</c> messages.
    /// </summary>
    public bool TryCountSignal() => Interlocked.Increment(ref _signals) <= SeatConnectionRegistry.MaxSignals;
}

/// <summary>A change to a seat page's connection.</summary>
/// <param name="Before">
/// The seat's connection before the change; null if the seat's page was closed. Likewise, <paramref name="After"/> is
/// null if the page is closed after the change.
/// </param>
internal sealed record SeatConnectionChange(SeatKey Seat, SeatConnection? Before, SeatConnection? After)
{
    public bool TurnsPresence => (Before?.Sign == SeatSign.Present) != (After?.Sign == SeatSign.Present);
}
