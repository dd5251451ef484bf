using Trading.Grains.Shell;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Auctions;

/// <summary>An authority's suspension of an auction (责令暂停). At most one is in force.</summary>
/// <param name="HeldFrom">
/// The time from which the suspension stopped the auction's clock; null if the clock was neither running nor scheduled
/// to resume.
/// </param>
/// <param name="Lifted">The event that lifted the suspension; null while the suspension is in force.</param>
public sealed record AuctionStop(AuctionStopped Ordered, DateTimeOffset? HeldFrom, AuctionStopLifted? Lifted)
{
    /// <summary>The maximum length of the reference number on an authority's written notice.</summary>
    public const int NumberCharacters = 100;

    /// <summary>Maximum suspensions per auction.</summary>
    public const int Most = 100;

    internal static bool IsNumber(string? text) => !string.IsNullOrWhiteSpace(text) && text.Length <= NumberCharacters && !text.Any(char.IsControl);

    /// <summary>
    /// Returns the time from which an authority's suspension stops the auction's clock. If the auction is already
    /// paused, this is the time at which it was due to resume.
    /// </summary>
    internal static DateTimeOffset? TimeHeldFrom(Auction auction, DateTimeOffset at) =>
        auction.IsPausedAt(at) ? auction.GoesOnAt : AuctionRules.Running.Contains(auction.StageAt(at)) ? at : null;

    /// <summary>Refuses commands during the suspension, except for a few that change no price or time.</summary>
    internal Refusal? Check(CommandEnvelope<AuctionCommand> act) =>
        act.Command is LiftAuctionStop or TellRoom or PresentCertificate or CountersignEnd or AnswerAuctionHearing
                or NoteInterruption { Outage.IsRestore: true } or RestoreOffer
            || (act.Command is TerminateAuction && act.Actor.Role == Role.Supervisor && act.Actor.Party == Ordered.By.Party) ? null
        : AuctionRefusal.AuctionIsStopped.With("notice", Ordered.Notice).With("ordered", UtcText.Of(Ordered.At));
}

/// <summary>A suspension's public view.</summary>
/// <param name="File">
/// The SM3 digest of the written notice, a file that its addressees can read; null if none is attached.
/// </param>
/// <param name="LiftedBy">
/// The number of the notice that lifted the suspension; null while the suspension is in force.
/// </param>
public sealed record AuctionStopView(
    int Number,
    PartyId Authority,
    string Notice,
    string Reason,
    DateTimeOffset OrderedAt,
    Digest? File,
    DateTimeOffset? LiftedAt,
    string? LiftedBy)
{
    internal static AuctionStopView Of(AuctionStop stop) => new(
        stop.Ordered.Number, stop.Ordered.By.Party, stop.Ordered.Notice, stop.Ordered.Reason, stop.Ordered.At,
        stop.Ordered.File, stop.Lifted?.At, stop.Lifted?.Notice);
}
