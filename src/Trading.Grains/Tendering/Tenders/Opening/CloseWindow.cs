using System.Collections.Immutable;
using Trading.Grains.Acts;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;

namespace Trading.Grains.Tenders;

/// <summary>
/// Closes the decryption window, after which bidders can no longer submit their decryption secrets. The command is sent
/// by the opening's host, or by a timer once the window has ended.
/// </summary>
[Act("截止解密", "Closes the decryption window.", IsFinal = true)]
[Within(TenderPhase.Opening)]
[Mandated(MandatePower.Opening)]
[By(Role.Organisation, Role.Agency, Role.Platform), During(LotStage.BidderRelease)]
public sealed record CloseWindow(LotId Lot) : LotCommand(Lot), IHeldByLoss
{
    /// <summary>
    /// Allows the window to close early if every active bid has been released for decryption. Otherwise the window of
    /// each remaining bidder must have ended, and no failure may still await a decision on responsibility.
    /// </summary>
    internal override Decision<TenderEvent> Decide(LotCommandContext act)
    {
        var bids = act.Lot.BidsInOpening.ToImmutableArray();
        var waiting = bids.Where(bid => !act.Opening.ReleaseOf(bid.Bidder).IsReleased).ToImmutableArray();
        var refusal = waiting.Any(bid => !act.Opening.IsWindowOver(bid.Bidder, act.At)) ? TenderRefusal.WindowRunning
            : waiting.FirstOrDefault(bid => act.Opening.ReleaseOf(bid.Bidder).IsUndecided) is { } undecided
                ? TenderRefusal.Undecided.With("bidder", undecided.Bidder)
            : null;
        return refusal is not null ? refusal
            : new WindowClosed(act.Id, BuildClosingText(act.Tender, act.Lot, act.At)) { At = act.At, By = act.Actor };
    }

    private static string BuildClosingText(Tender tender, Lot lot, DateTimeOffset at)
    {
        var opening = lot.Opening!;
        return new WindowShutRecord(
            tender.Id.Value,
            lot.Id.Value,
            Digest.OfUtf8(lot.Closed!.LiveSet),
            DecryptionWindowRules.SessionKey(opening),
            at,
            [.. lot.BidsInOpening.OrderBy(bid => bid.Bidder.Value, StringComparer.Ordinal).Select(bid => ToWindowBid(bid, opening))]).ToText();
    }

    private static WindowBid ToWindowBid(Bid bid, Opening opening)
    {
        var release = opening.ReleaseOf(bid.Bidder);
        var state = release.IsReleased ? ReleaseState.Released
            : release.Decided is { Attribution: Attribution.Platform } ? ReleaseState.Undecided
            : ReleaseState.Missing;
        ImmutableArray<PartRelease> releases = release switch
        {
            { Released: { } released } => [.. released.Checks.Select(check => new PartRelease(check.Part, check.Sm3))],
            { Copy: { } copy } => [.. copy.Copies.Select(one => new PartRelease(one.Part, one.Document))],
            _ => [],
        };
        return new WindowBid(bid.Bidder.Value, bid.Version, state, releases);
    }
}

/// <summary>
/// The decryption window closed, so bidders can no longer submit their decryption secrets. <paramref name="Text"/> is
/// the closing statement (<c>window-shut/1</c>) that the custodians must sign next.
/// </summary>
[Title("截止解密", "Decryption window closed")]
[ReplayCheck("window-closed")]
public sealed record WindowClosed(LotId Lot, string Text) : LotEvent(Lot)
{
    internal override Lot Evolve(Lot lot) => lot.InOpening(this, opening => opening with { Closed = this }) with { Stage = LotStage.WindowShutting };

    internal override TenderCommand ToCommand(IReplayContext replay) => new CloseWindow(Lot);
}
