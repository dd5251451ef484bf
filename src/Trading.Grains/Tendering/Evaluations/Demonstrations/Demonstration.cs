using Trading.Grains.Shell;

namespace Trading.Grains.Evaluations;

/// <summary>
/// A bidder's demonstration or interview (演示、答辩、述标) before the committee: the latest invitation and the outcome.
/// </summary>
/// <param name="Order">The bidder's position in the presentation order of its invitation, starting at 1.</param>
/// <param name="Place">A room, or the details of a video call.</param>
public sealed record Demonstration(PartyId Bidder, int Order, DateTimeOffset Start, int Minutes, string Place, DateTimeOffset InvitedAt)
{
    /// <summary>An earlier time at which the bidder may come if it is ready; null if there is none.</summary>
    public DateTimeOffset? EarlyStart { get; init; }

    /// <summary>When the bidder confirmed that it received the invitation; null if it has not.</summary>
    public DateTimeOffset? ConfirmedAt { get; init; }

    /// <summary>The outcome that the committee's chair recorded; null until then.</summary>
    public DemonstrationOutcome? Outcome { get; init; }

    public DateTimeOffset End() => Start.AddMinutes(Minutes);
}

/// <summary>The chair's record of a demonstration.</summary>
/// <param name="HeldAt">When the demonstration began; null if the bidder was absent.</param>
/// <param name="Presenters">The people who presented for the bidder; null if the bidder was absent.</param>
/// <param name="Note">What was shown or asked, or a remark on the absence.</param>
public sealed record DemonstrationOutcome(bool IsAbsent, DateTimeOffset? HeldAt = null, string? Presenters = null, string? Note = null);

/// <summary>
/// What a bidder may see of its own demonstration or interview before the evaluation committee. The committee's note is
/// left out.
/// </summary>
public sealed record OwnDemonstration(LotId Lot, Demonstration Demonstration);
