using Trading.Grains.Evaluations;
using Trading.Grains.Law;
using Trading.Grains.Shell;

namespace Trading.Grains.Tenders;

/// <summary>
/// The recorded conduct of a bidder, which determines whether its bid deposit is refunded or forfeited.
/// </summary>
public enum BidConduct
{
    /// <summary>The bidder has done nothing on record that affects its deposit.</summary>
    None,

    /// <summary>The bid was withdrawn before the deadline, or could not be opened through no fault of the bidder.</summary>
    Withdrawn,

    /// <summary>The supplier left a negotiation before its final offer.</summary>
    LeftTalks,

    /// <summary>
    /// The bidder is no longer bound by its bid. The bid expired after it refused an extension, it declined after the
    /// expiry, or it was prevented by force majeure.
    /// </summary>
    Released,

    /// <summary>
    /// The bidder did not decrypt its bid or final offer, or withdrew after becoming an award candidate.
    /// </summary>
    Revoked,

    /// <summary>The winner refused the contract while its bid was valid.</summary>
    RefusedContract,

    /// <summary>The winner provided no performance bond.</summary>
    GaveNoBond,

    /// <summary>The winner did not conclude a contract, and the reason was recorded only as free text.</summary>
    MadeNoContract,

    /// <summary>The winner signed the contract.</summary>
    Signed,
}

/// <summary>Derives a bidder's <c>BidConduct</c> from the lot's recorded events.</summary>
internal static class BidConductClassifier
{
    /// <summary>
    /// Whether the conduct for which the bidder was passed over rests only on the tenderee's statement, without proof.
    /// </summary>
    public static bool IsAlleged(Lot lot, PartyId bidder) =>
        FindDecisivePassOver(lot.PassOvers.Where(one => one.Candidate == bidder)) is { Proof: GroundProof.None } or { Proof: null, By.Role: Role.Tenderee };

    /// <summary>
    /// Classifies the bidder's conduct, which determines whether its deposit is refunded or forfeited. Also returns
    /// when that conduct occurred, if the refund deadline depends on it.
    /// </summary>
    public static (BidConduct Conduct, DateTimeOffset? At) Of(
        Tender tender, Lot lot, Bid bid, Attribution? unopened, DateOnly today)
    {
        var award = BondRefundRules.Awards(lot).LastOrDefault(one => one.Awarded.Winner == bid.Bidder);
        var passed = FindDecisivePassOver(
            lot.PassOvers.Where(one => one.Candidate == bid.Bidder && !(one.At < award?.Awarded.At)));
        var ground = passed?.Ground
            ?? (passed is not null
                && lot.Refusals.Any(one => one.Side == ContractSide.Winner && one.Party == bid.Bidder)
                ? PassOverGround.ContractRefused : null);
        var droppedOut = BidValidity.DroppedOutAt(lot, bid.Bidder)
            ?? (award is null ? BidValidity.ExpiredAfterRefusalAt(tender, lot, bid.Bidder, today) : null);

        // In government procurement, a winner that is awarded the lot while its bid is valid stays bound even after the
        // bid's validity period ends.
        var bindingAward = award is not null && TenderTimeLimitCalculator.FindRulePack(tender).IsProcurement
            ? award.Awarded
            : null;
        if (bid.IsWithdrawn || unopened == Attribution.Platform)
        {
            return (BidConduct.Withdrawn, null);
        }

        if (unopened is not null && AmendmentImpact.IsOutdated(tender, lot, bid.Bidder))
        {
            return (BidConduct.Withdrawn, null);
        }

        // Do not blame a bidder for a malformed opening list (the bid summary read out at the opening) if the
        // tender was amended after it sealed its bid. Before rules revision 8, an amendment could change the list's
        // required format.
        if (unopened is not null
            && lot.Opening?.Verdicts?.VerdictOf(bid.Bidder)?.Cause == DecryptionFailureAttribution.OpeningListMalformed
            && !tender.Notice!.IsCurrent(bid.SignedDocuments()))
        {
            return (BidConduct.None, null);
        }

        if (unopened == Attribution.Bidder || lot.Evaluation?.Talks?.Out(bid.Bidder) == TalkStanding.NotReleased)
        {
            return (BidConduct.Revoked, null);
        }

        var hasLeftNegotiation = NegotiationRules.HasLeft(lot, bid.Bidder)
            || lot.Former.Any(one =>
                one.Evaluation?.Talks?.Out(bid.Bidder) is TalkStanding.Left or TalkStanding.NoOffer);
        if (hasLeftNegotiation)
        {
            return (BidConduct.LeftTalks, null);
        }

        var droppedOutFirst = droppedOut is not null && !(passed?.At < droppedOut);
        if (droppedOutFirst)
        {
            return (BidConduct.Released, droppedOut);
        }

        if (ground is PassOverGround.ValidityEnded or PassOverGround.ForceMajeure)
        {
            return (BidConduct.Released, passed!.At);
        }

        if (ground == PassOverGround.NoPerformanceBond && award is null)
        {
            return (BidConduct.None, null);
        }

        if (ground is PassOverGround.Withdrew or PassOverGround.ContractRefused or PassOverGround.NoPerformanceBond)
        {
            var passedAt = passed!.At;
            var hadExpired = BeijingDay.Of(bindingAward?.At ?? passedAt) > BidValidity.LastDay(tender, lot, bid.Bidder);
            if (hadExpired)
            {
                return (BidConduct.Released, passedAt);
            }

            if (award is null)
            {
                return (BidConduct.Revoked, passedAt);
            }

            var conduct = ground == PassOverGround.NoPerformanceBond
                ? BidConduct.GaveNoBond
                : BidConduct.RefusedContract;
            return (conduct, passedAt);
        }

        if (award?.ContractDay is not null)
        {
            return (BidConduct.Signed, null);
        }

        var madeNoContract = ground is null
            && award is not null
            && (passed is not null || (award.EndedAt is null && lot.Award.NoContract is not null));
        return (madeNoContract ? BidConduct.MadeNoContract : BidConduct.None, null);
    }

    /// <summary>
    /// A bidder can be passed over more than once, because a re-evaluation can make it a candidate again. This selects
    /// the occasion that decides what happens to its bid bond. It is the latest one on which the bidder withdrew,
    /// refused the contract or gave no performance bond, because a later removal on another ground does not excuse
    /// that. If there is none, it is the latest of all.
    /// </summary>
    private static CandidatePassedOver? FindDecisivePassOver(IEnumerable<CandidatePassedOver> passOvers)
    {
        var original = passOvers.Where(one => !PassOverGrounds.IsRepeated(one)).ToList();
        return original.FindLast(one =>
            one.Ground is PassOverGround.Withdrew or PassOverGround.ContractRefused or PassOverGround.NoPerformanceBond)
            ?? original.LastOrDefault();
    }
}
