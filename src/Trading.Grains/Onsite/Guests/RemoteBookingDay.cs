using System.Collections.Immutable;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;

namespace Trading.Grains.Guests;

/// <summary>
/// One day's seat bookings for remote evaluation (远程异地评标), in which this installation is either the host or the guest
/// centre.
/// </summary>
public sealed record RemoteBookingDay(DateOnly Day)
{
    /// <summary>The maximum number of remote evaluation bookings with one partner centre on one day.</summary>
    public const int MostStays = 100;

    public const int MostArrivals = 200;

    public ImmutableArray<RemoteBooking> Stays { get; init; } = [];

    public RemoteBooking? Find(RemoteBookingId id) => Stays.FirstOrDefault(one => one.Id == id);

    internal RemoteBookingDay With(RemoteBookingId id, Func<RemoteBooking, RemoteBooking> change) =>
        this with { Stays = [.. Stays.Select(one => one.Id == id ? change(one) : one)] };
}

/// <summary>
/// The lot for which the centre hosting an evaluation books seats at another centre. The other centre is never told
/// which lot it is.
/// </summary>
/// <param name="Centre">The centre that books the seats; null for the installation's first (default) centre.</param>
public sealed record RemoteBookingPurpose(CentreId? Centre, TenderId Tender, LotId Lot);

/// <summary>A seat booking between two centres, with the signed messages that they exchanged about it.</summary>
/// <param name="Purpose">
/// The lot for which the seats were booked. It is null at the centre that provides the seats, which is never told the
/// lot.
/// </param>
public sealed record RemoteBooking(RemoteBookingId Id, RemoteBookingPurpose? Purpose, DateTimeOffset From, DateTimeOffset Until, int Seats)
{
    /// <summary>
    /// The messages that the two centres exchanged, in order, starting with the booking request. The guest centre may
    /// send its list of retained recordings (<c>held/1</c>) several times; only the latest version is kept.
    /// </summary>
    public ImmutableArray<RemoteBookingRecord> Records { get; init; } = [];

    /// <summary>
    /// The latest answer to the booking request from the guest centre, which provides the seats; null if it has not
    /// answered.
    /// </summary>
    public RemoteBookingAnswer? Answer { get; init; }

    /// <summary>The codes of the seats that the guest centre allocated.</summary>
    public ImmutableArray<string> Codes { get; init; } = [];

    /// <summary>The agreed fee per seat and hour.</summary>
    public long FeeFen { get; init; }

    public bool IsCancelled { get; init; }

    public ImmutableArray<StayArrival> Arrivals { get; init; } = [];

    /// <summary>
    /// The guest centre's summary of the recordings that it keeps for this booking; null until it is received.
    /// </summary>
    public RemoteSessionSummary? Held { get; init; }

    public bool IsHost() => Purpose is not null;

    /// <summary>The other centre's address.</summary>
    public string Partner() => IsHost() ? Id.Guest : Id.Host;

    internal RemoteBooking With(GuestRecord record, RemoteBookingRecord kept)
    {
        var next = this with { Records = Records.RemoveAll(one => record is HeldRecord && one.Type() == record.Shape.Type).Add(kept) };
        return record switch
        {
            BookingRecord booking => next with { IsCancelled = booking.IsCancelled },
            BookedRecord { Answer: RemoteBookingAnswer.Accepted } booked => next with { Answer = booked.Answer, Codes = booked.Seats, FeeFen = booked.FeeFen },
            BookedRecord booked => next with { Answer = booked.Answer },
            ArrivalRecord arrival => next with { Arrivals = Arrivals.Add(new StayArrival(arrival.Seat, arrival.Certificate, arrival.Kind, arrival.Time)) },
            HeldRecord held => next with { Held = new RemoteSessionSummary(held.Version, held.Count, held.Root, held.SecondsMissing, held.Conduct) },
            _ => this,
        };
    }
}

public sealed record StayArrival(string Seat, Digest Certificate, Draws.CheckInKind Kind, DateTimeOffset At);

public sealed record RemoteSessionSummary(int Version, int Pieces, Digest Root, long SecondsMissing, ImmutableArray<RemoteConductObservation> Conduct);

/// <summary>A signed message about a booking, sent to or received from the partner centre.</summary>
/// <param name="Sm3">The digest of the text.</param>
/// <param name="At">The time at which this centre created or received the message.</param>
public sealed record RemoteBookingRecord(SignedText Signed, Digest Sm3, bool IsOurs, DateTimeOffset At)
{
    /// <summary>When the partner centre responded to this outgoing record; null while delivery is pending.</summary>
    public DateTimeOffset? AnsweredAt { get; init; }

    /// <summary>
    /// The error code with which the partner centre permanently refused this message; null if it has not refused it.
    /// </summary>
    public string? Refused { get; init; }

    /// <summary>Returns the record's format name, such as <c>booked/1</c>.</summary>
    public string Type() => Signed.Text[..Signed.Text.IndexOf(' ', StringComparison.Ordinal)];

    public bool IsPending() => IsOurs && AnsweredAt is null;
}
