using Trading.Grains.Shell;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Evaluations;

/// <summary>What check-in and the seat's camera show about a member of a committee that has booked seats.</summary>
public enum Seating
{
    /// <summary>The member has not checked in today.</summary>
    NotCheckedIn,

    Seated,

    /// <summary>The seat has had no picture for five minutes, and nobody has looked yet. Work continues.</summary>
    CameraLost,

    /// <summary>Attestation found the seat empty, and its picture has not returned.</summary>
    LeftSeat,

    CheckedOut,
}

/// <summary>The presence of a member of a committee that has booked seats.</summary>
/// <param name="Since">When this seating was recorded.</param>
/// <param name="IsBarred">Whether the member can neither read bids nor sign now.</param>
/// <param name="MayExcuseSelf">Whether the member may record the exception.</param>
/// <param name="ExcusedAt">When the current exception was recorded; null if there is none.</param>
public sealed record MemberPresence(
    Seating Seating, DateTimeOffset Since, bool IsBarred, bool MayExcuseSelf, DateTimeOffset? ExcusedAt);

/// <summary>A change of a member's presence, or an exception.</summary>
/// <param name="Seating">Null if no seats are booked.</param>
/// <param name="AwaySince">When the member was last seen in the evaluation room; null if still there.</param>
/// <param name="Reason">The reason for an exception; null for any other entry.</param>
public sealed record PresenceEntry(
    int Member, Digest Certificate, Seating? Seating, DateTimeOffset? AwaySince, string? Reason, DateTimeOffset At,
    Actor By);
