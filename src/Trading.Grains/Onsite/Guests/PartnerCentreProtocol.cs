using Trading.Grains.Shell;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Guests;

/// <summary>A centre's acknowledgement that it received a booking message.</summary>
/// <param name="Sm3">The SM3 digest of the acknowledged message's text.</param>
public sealed record GuestReceipt(Digest Sm3);

/// <summary>
/// The HTTP routes over which centres exchange booking messages, and the refusals after which a sender stops retrying
/// (docs/concepts/onsite/remote-evaluation.md).
/// </summary>
public static class PartnerCentreProtocol
{
    public const string Seats = "/api/guests/seats";

    public const string Records = "/api/guests/records";

    /// <summary>
    /// The refusals that mean that a booking message's content is unacceptable, so resending it cannot succeed.
    /// </summary>
    private static readonly Refusal[] PermanentRefusals =
    [
        RemoteBookingRefusal.GuestRecordWrong, RemoteBookingRefusal.GuestBookingUnknown,
        RemoteBookingRefusal.GuestRecordDiffers, RemoteBookingRefusal.GuestAnsweredAlready,
        RemoteBookingRefusal.GuestSeatsNotGiven,
        RemoteBookingRefusal.TooManyGuestRecords, Venues.VenueRefusal.BookingTimeWrong,
    ];

    /// <summary>Returns the permanent refusal with this code, or null.</summary>
    public static Refusal? FindPermanentRefusal(string? code) => PermanentRefusals.FirstOrDefault(one => one.Code == code);
}
