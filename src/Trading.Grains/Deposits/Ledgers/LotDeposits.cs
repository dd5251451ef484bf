using System.Collections.Immutable;
using Trading.Evaluation;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Grains.Ledgers;

/// <summary>Queries about bid deposits that need both the lot's state and its deposit ledger.</summary>
public static class LotDeposits
{
    /// <summary>Refuses to reveal the payers while bidding is open or can reopen.</summary>
    public static Refusal? CheckBiddingClosed(LotBonds bonds) =>
        bonds.HasBiddingClosed ? null : LedgerRefusal.BankFileTooEarly.With("deadline", UtcText.Of(bonds.Deadline));

    /// <summary>
    /// Returns the lot's consortia and their members. A company's deposit payments count towards only one bid. A member
    /// is therefore omitted if it also bid alone or is already listed in an earlier consortium.
    /// </summary>
    public static ImmutableArray<JointBidder> ConsortiaOf(LotBonds bonds)
    {
        var taken = (bonds.Bonds ?? []).Where(bond => !bond.IsWithdrawn).Select(bond => bond.Bidder).ToHashSet();
        return
        [
            .. (bonds.Bonds ?? []).Select(bond => new JointBidder(bond.Bidder, [.. bond.Partners.Where(taken.Add)]))
                .Where(joint => !joint.Partners.IsEmpty),
        ];
    }

    /// <summary>
    /// Returns the deposit obligation of each bidder and consortium member, taking the tenderee's forfeiture decisions
    /// into account. Null while the bidders are confidential.
    /// </summary>
    public static ImmutableArray<LotBond>? ByPayer(LotBonds bonds, LedgerView ledger)
    {
        if (bonds.Bonds is not { } known)
        {
            return null;
        }

        var own = known.Select(bond => IsDecided(ledger, bond.Bidder)
            ? bond with { IsNeeded = AwaitingSupervisor(bonds, ledger).Any(one => one.Party == bond.Bidder), AwaitsForfeiture = false }
            : bond).ToList();
        var partners = from joint in ConsortiaOf(bonds)
                       join bond in own on joint.Leader equals bond.Bidder
                       from partner in joint.Partners
                       select bond with { Bidder = partner };
        return [.. partners.UnionBy(own, bond => bond.Bidder)];
    }

    /// <summary>
    /// Returns each payer's refund terms. All deposits are withheld until the bid opening, because an earlier refund
    /// would reveal who did not bid.
    /// </summary>
    public static ImmutableArray<BidderDuty> DutiesOf(LotBonds bonds, LedgerView ledger) => ByPayer(bonds, ledger) is { } known
        ? [.. known.Select(bond => new BidderDuty(
            bond.Bidder, bond.IsNeeded, BearsInterest: !bond.IsWithdrawn || bonds.Kind.IsProcurement(), bond.Due, bonds.IsEnded ? true : null))]
        : [.. ledger.Payments.Select(payment => payment.Party).OfType<PartyId>().Distinct()
            .Select(party => new BidderDuty(party, IsNeeded: true, BearsInterest: false, Due: null))];

    /// <summary>
    /// Returns the bidders whose deposits await the tenderee's decision to forfeit or release them, such as a winner
    /// that lost the award.
    /// </summary>
    public static IEnumerable<PartyId> AwaitingDecision(LotBonds bonds, LedgerView ledger) =>
        from bond in bonds.Bonds ?? []
        where bond.AwaitsForfeiture && !IsDecided(ledger, bond.Bidder) && ledger.UsableOf(bond.Bidder) > Money.Zero
        select bond.Bidder;

    /// <summary>Returns the tenderee's releases of forfeitable deposits that still wait for the supervisor.</summary>
    public static IEnumerable<ForfeitureDecision> AwaitingSupervisor(LotBonds bonds, LedgerView ledger) =>
        ledger.Decisions.Where(one => bonds.Today <= one.HeldUntil);

    /// <summary>
    /// Whether a guarantee expires before the end of the bid validity period that the bidder agreed to (工程建设项目施工招标投标办法
    /// 第二十九条).
    /// </summary>
    public static bool NeedsExtension(LotBond bond, FoundGuarantee? letter) =>
        bond.IsNeeded && letter is { Fault: null, Until: { } until } && BeijingDay.Of(until.AddMilliseconds(-1)) < bond.ValidUntil;

    /// <summary>
    /// Whether the ledger shows that the winner has no valid deposit. Before the award, the first-ranked candidate is
    /// checked instead.
    /// </summary>
    public static bool IsWinnerUnsecured(Lot lot, Ledger ledger) =>
        lot.Stage is LotStage.CandidatesPublished or LotStage.Awarded
        && AwardLifecycle.LeadingCandidate(lot) is { } winner
        && (ledger.Terms is not null || ledger.GuaranteeOf(winner) is not null)
        && DepositValidityRules.Of(ledger, winner).State != DepositState.Valid;

    /// <summary>
    /// Whether the lot requires a deposit, but the ledger has no bank statement or guarantee from which to tell if the
    /// winner provided it.
    /// </summary>
    public static bool IsWinnerUnchecked(Lot lot, Ledger ledger) =>
        lot is { Stage: LotStage.CandidatesPublished or LotStage.Awarded, Terms.Bond.Fen: > 0, Award.Contract: null }
        && AwardLifecycle.LeadingCandidate(lot) is { } winner && ledger.Terms is null && ledger.GuaranteeOf(winner) is null;

    private static bool IsDecided(LedgerView ledger, PartyId bidder) =>
        ledger.Decisions.Any(one => one.Party == bidder) || ledger.Claims.Any(one => one.Party == bidder && one.Answer is { Paid.Fen: > 0 });
}
