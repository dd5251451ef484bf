using System.Collections.Immutable;
using Trading.Grains.Law;
using Trading.Grains.Shell;

namespace Trading.Grains.Tenders;

/// <summary>
/// The consequences of hearings. A hearing proves one fact, so it concerns the award and the deposit alike, whichever
/// of the two the tenderee named.
/// </summary>
internal static class HearingFindings
{
    /// <summary>Returns the lot's hearings, each with the ground for a pass-over that its allegation amounts to.</summary>
    public static IEnumerable<Hearing> All(Tender tender, Lot lot) => tender.Rules.FindingsBindAward
        ? lot.Hearings.Select(one => one with { Ground = GroundOf(tender, lot, one) }) : lot.Hearings;

    /// <summary>
    /// Returns the hearings that proved a ground for passing over the bidder and have not yet been acted on.
    /// </summary>
    public static IEnumerable<Hearing> Proven(Tender tender, Lot lot, PartyId bidder) =>
        from hearing in All(tender, lot)
        where hearing is { IsProven: true, Ground: not null } && hearing.Bidder == bidder
        let ground = IsOfWithdrawnAward(tender, lot, hearing) ? PassOverGround.Withdrew : hearing.Ground
        where PassOverGrounds.CheckRecord(lot, ground) is null
        where !lot.PassOvers.Any(one => one.Candidate == bidder && one.At > hearing.At && Settles(tender, one, ground))
        select hearing with { Ground = ground };

    /// <summary>Returns the bidders that a hearing has disqualified.</summary>
    public static IEnumerable<PartyId> Disqualified(Tender tender, Lot lot) =>
        from one in All(tender, lot)
        where one.IsProven && PassOverGrounds.Disqualifies(one.Ground)
        select one.Bidder;

    /// <summary>Whether a pending hearing could disqualify the bidder.</summary>
    public static bool MayDisqualify(Tender tender, Lot lot, PartyId bidder) =>
        All(tender, lot).Any(one => one.Bidder == bidder && one.IsPending && MayBeMisconduct(one));

    /// <summary>
    /// Whether the allegation is, or can include, a ground for disqualification. The documents' own grounds for
    /// forfeiture cover false papers, whichever ground for a pass-over the tenderee names beside them.
    /// </summary>
    public static bool MayBeMisconduct(Hearing hearing) =>
        PassOverGrounds.Disqualifies(hearing.Ground) || hearing is { Forfeiture: "documents", Ground: not null };

    /// <summary>
    /// Whether hearings left the lot with too few qualified suppliers. Only disqualified bidders that are no longer
    /// candidates for the award are considered.
    /// </summary>
    public static bool LeavesTooFew(Tender tender, Lot lot)
    {
        var removed = Disqualified(tender, lot).Where(bidder => !PassOverCandidate.IsContender(lot, bidder)).ToArray();
        return tender.Rules.FindingsBindAward
            ? removed.Length > 0 && PassOverCandidate.LeavesTooFew(tender, lot, removed)
            : removed.Any(bidder => PassOverCandidate.LeavesTooFew(tender, lot, bidder));
    }

    /// <summary>Returns the findings against the winner, unless the authority has since let its contract stand.</summary>
    public static IEnumerable<Hearing> AgainstWinner(Tender tender, Lot lot) =>
        from one in All(tender, lot)
        where tender.Rules.FindingsBindAward && lot.Failed is null
        where one.IsProven && one.Bidder == lot.Award.Awarded?.Winner && !(lot.Award.Kept?.At >= one.ProvenAt)
        select one;

    /// <summary>Returns the findings that already stood when their bidder was announced in first place.</summary>
    public static IEnumerable<Hearing> AgainstAnnounced(Tender tender, Lot lot) =>
        tender.Rules.FindingsBindAward && lot.Stage == LotStage.CandidatesPublished
        && AwardLifecycle.LeadingCandidate(lot) is { } leader
            ? Proven(tender, lot, leader).Where(one => one.ProvenAt <= lot.Award.Published!.At) : [];

    /// <summary>Returns the findings that suspend the lot's contract until the authority decides on it.</summary>
    public static IEnumerable<Hearing> AgainstContract(Tender tender, Lot lot) =>
        lot.Award is { Contract: not null, ContractEnd: null }
            ? AgainstWinner(tender, lot).Where(MayBeMisconduct) : [];

    /// <summary>Returns the pending and proven hearings that can cost the bidder its deposit.</summary>
    public static IEnumerable<Hearing> AgainstDeposit(Tender tender, Lot lot, PartyId bidder) =>
        from one in All(tender, lot)
        where one.Bidder == bidder && (one.IsPending || one.IsProven)
        where one.Forfeiture is not null || AllegesMisconduct(tender, one)
        select one;

    /// <summary>Returns the ids of the grounds for forfeiture that hearings have proven against the bidder.</summary>
    public static ImmutableArray<string> Forfeitures(Tender tender, Lot lot, PartyId bidder)
    {
        var proven = HearingRules.Of(lot, bidder).Where(one => one.IsProven).ToList();
        var implied = proven.Exists(one => AllegesMisconduct(tender, one)) ? LotBonds.LawOf(tender).Misconduct : [];
        return [.. proven.Select(one => one.Forfeiture).OfType<string>().Union(implied)];
    }

    /// <summary>A winner's default still shows that it gave up, after a re-evaluation has withdrawn the award.</summary>
    private static bool IsOfWithdrawnAward(Tender tender, Lot lot, Hearing hearing) =>
        tender.Rules.FindingsBindAward && lot.Award.Awarded is null
        && hearing.Ground is PassOverGround.ContractRefused or PassOverGround.NoPerformanceBond;

    /// <summary>Whether a pass-over keeps its bidder out at least as firmly as a finding on this ground does.</summary>
    private static bool Settles(Tender tender, CandidatePassedOver passed, PassOverGround? ground) =>
        PassOverGrounds.Disqualifies(passed.Ground)
        || (!PassOverGrounds.Disqualifies(ground) && (PassOverGrounds.Leaves(passed.Ground) || !tender.Rules.FindingsBindAward));

    private static bool AllegesMisconduct(Tender tender, Hearing hearing) =>
        tender.Rules.FindingsBindAward && hearing.Ground == PassOverGround.Disqualified;

    private static PassOverGround? GroundOf(Tender tender, Lot lot, Hearing hearing)
    {
        if (hearing.Forfeiture is null || PassOverGrounds.Disqualifies(hearing.Ground))
        {
            return hearing.Ground;
        }

        if (LotBonds.LawOf(tender).Misconduct.Contains(hearing.Forfeiture))
        {
            return PassOverGround.Disqualified;
        }

        // A bid whose deposit is forfeited is unsecured, whichever clause of the documents it broke.
        var wasPassedOver = lot.PassOvers.Any(one => one.Candidate == hearing.Bidder && one.At <= hearing.At);
        return hearing.Ground ?? hearing.Forfeiture switch
        {
            DepositRulePack.BidRevoked => PassOverGround.Withdrew,
            DepositRulePack.ContractRefused or "conditions_added" => PassOverGround.ContractRefused,
            "bond_refused" => PassOverGround.NoPerformanceBond,
            "documents" when !wasPassedOver => PassOverGround.Disqualified,
            _ => null,
        };
    }
}
