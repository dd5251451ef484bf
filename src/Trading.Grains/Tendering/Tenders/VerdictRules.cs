using System.Collections.Immutable;
using Trading.Grains.Shell;

namespace Trading.Grains.Tenders;

/// <summary>
/// 保管人解封, 唱标: shares after the shutting, and the verdicts of all bids at once. A verdict is the platform's finding;
/// the rule accepts it only where it follows from the evidence, in the order of attribution of sealing.md C.3.
/// </summary>
internal static class VerdictRules
{
    /// <summary>From when on the host may end the waiting for shares; some custodian has released, or none is waited for.</summary>
    public static DateTimeOffset WaitEnds(Notice notice, Lot lot)
    {
        var start = lot.Opening!.Shares.Values.Select(shares => shares.At)
            .Concat(lot.Gap.WaivedAt is { } waived ? [waived, lot.Opening.Shut!.At] : []).Max();
        return TenderOutages.Extend(lot, start, start.AddMinutes(notice.Schedule.ReleaseWindowMinutes));
    }

    public static Refusal TooFewCustodians(Notice notice, Opening opening) => TenderRefusal.QuorumMissing
        .With("needed", notice.Policy.Threshold.Needed).With("found", opening.Shares.Count);

    /// <summary>The live bids their bidders released, copies included.</summary>
    public static IEnumerable<Bid> Released(Lot lot) => lot.BidsInOpening.Where(bid => lot.Opening!.ReleaseOf(bid.Bidder).IsReleased);

    /// <summary>
    /// The parts whose B and T the record keeps: of every bid that was tried with keys, so that anybody can try again. Without
    /// them a centre could say of a bid it dislikes that its file was malformed.
    /// </summary>
    public static IEnumerable<(PartyId Bidder, string Part)> SecretsNeeded(Lot lot, ImmutableArray<BidVerdict> verdicts) =>
        from verdict in verdicts
        where (verdict.IsOpened || VerdictLaw.IsByTheFile(verdict.Cause))
            && lot.Opening!.ReleaseOf(verdict.Bidder) is { IsReleased: true, Copy: null }
        from part in lot.BidInOpening(verdict.Bidder)?.Parts ?? []
        select (verdict.Bidder, part.Part);
}
