using System.Collections.Immutable;
using Trading.Evaluation;
using Trading.Grains.Evaluations;
using Trading.Grains.Law;
using Trading.Grains.Shell;

namespace Trading.Grains.Tenders;

/// <summary>The current status of a bidder's bid bond.</summary>
/// <param name="IsNeeded">
/// Whether the bond must still be held, for example because the bidder can still win or has not yet signed the
/// contract.
/// </param>
/// <param name="IsWithdrawn">
/// Whether the bid was withdrawn before the deadline, so that the refund bears no interest.
/// </param>
/// <param name="Due">The last day for the refund; null until a refund period starts.</param>
public sealed record LotBond(PartyId Bidder, bool IsNeeded, bool IsWithdrawn, DateOnly? Due)
{
    /// <summary>The refund group that the bidder belongs to: the winner or the other bidders.</summary>
    public BondOwners Owners { get; init; }

    public BidConduct Conduct { get; init; }

    /// <summary>Whether the bidder's conduct is only alleged, not proven.</summary>
    public bool IsAlleged { get; init; }

    /// <summary>
    /// Whether the ground for forfeiting the bond must be proven. The proof is a hearing, unless the recorded events
    /// already show the ground.
    /// </summary>
    public bool NeedsHearing { get; init; }

    /// <summary>The grounds for forfeiture that hearings have proven.</summary>
    public ImmutableArray<string> ProvenGrounds { get; init; } = [];

    /// <summary>
    /// Whether the record or a hearing shows a ground for forfeiting the bond, which is therefore held for the
    /// tenderee's decision.
    /// </summary>
    public bool AwaitsForfeiture { get; init; }

    /// <summary>
    /// The last day on which the bond is held for that decision. Null if it is not held, or if the law requires a
    /// defaulting winner's bond to be forfeited, so that no refund period runs.
    /// </summary>
    public DateOnly? ForfeitureDue { get; init; }

    /// <summary>The last day on which the bid is valid, including the extensions to which its bidder agreed.</summary>
    public DateOnly ValidUntil { get; init; }

    /// <summary>The legal basis of the due date; null until a refund period starts.</summary>
    public string? Article { get; init; }

    /// <summary>
    /// The reason why the bidder was passed over for the next candidate (依次递补). By law, a bidder that fails to sign the
    /// contract without good cause forfeits its bond.
    /// </summary>
    public string? PassedOver { get; init; }

    /// <summary>
    /// The other members of the bidder's consortium. A bond provided by one member binds all of them (工程建设项目施工招标投标办法
    /// 第四十五条).
    /// </summary>
    public ImmutableArray<PartyId> Partners { get; init; } = [];

    /// <summary>
    /// The decrypted parts of the bid that may contain a letter of guarantee. Parts that are scored blind are omitted.
    /// </summary>
    public ImmutableArray<OpenedPart> Parts { get; init; } = [];
}

/// <summary>
/// A lot's bid bond requirement and the status of each bidder's bond, for the deposit ledger. Bidders are omitted while
/// their identities are confidential.
/// </summary>
/// <param name="Valid">The last day on which bids are valid without an extension.</param>
/// <param name="Sides">The tenderee and the agency. Only they can forfeit a bond.</param>
/// <param name="Bonds">
/// The status of each bidder's bond. Null until the opening begins or, if there is no public opening, until the result
/// is published.
/// </param>
public sealed record LotBonds(
    DateTimeOffset Deadline,
    Money Needed,
    TransactionKind Kind,
    DateOnly Valid,
    ImmutableArray<PartyId> Sides,
    ImmutableArray<LotBond>? Bonds)
{
    /// <summary>Whose bid bonds have yet to be refunded: the winner's, the other bidders', or both.</summary>
    public ImmutableArray<BondOwners> Awaited { get; init; } = [];

    /// <summary>
    /// Whether a bid opening has begun. If a lot fails before its opening, its bidders stay confidential.
    /// </summary>
    public bool IsOpened { get; init; }

    /// <summary>Whether bidding can no longer reopen. Until then, nobody may see who has paid a deposit.</summary>
    public bool HasBiddingClosed { get; init; }

    /// <summary>The day to which the status applies; null if a released deposit need not wait for the supervisor.</summary>
    public DateOnly? Today { get; init; }

    /// <summary>Whether the tenderee terminated the lot (终止).</summary>
    public bool IsEnded { get; init; }

    /// <summary>The grounds for forfeiture under the lot's procurement method.</summary>
    public ImmutableArray<ForfeitureGround> Grounds { get; init; } = [];

    /// <summary>Builds a lot's bond status; null if there is no such lot or no notice yet.</summary>
    /// <param name="reveal">
    /// Selects the bidders to list, even while bidders' identities are confidential. If null, no bidders are listed
    /// during that time, and all are listed afterwards.
    /// </param>
    internal static LotBonds? Of(Tender tender, LotId id, DateTimeOffset now, Func<PartyId, bool>? reveal = null)
    {
        if (!tender.Lots.TryGetValue(id, out var lot)
            || lot.Terms is not { } terms
            || tender.Notice is not { } notice
            || !TenderTimeLimitCalculator.IsKnown(tender))
        {
            return null;
        }

        var law = LawOf(tender);
        var isKnown = reveal is not null || AreBiddersKnown(tender, lot);
        var unopened = lot.Openings.SelectMany(opening => opening.Verdicts?.Verdicts ?? []).Where(one => !one.IsOpened)
            .ToLookup(one => one.Bidder, one => one.Attribution);
        var bonds = lot.Bids.Values.Where(bid => reveal?.Invoke(bid.Bidder) != false).OrderBy(bid => bid.Bidder.Value, StringComparer.Ordinal)
            .Select(bid => Of(tender, lot, bid, unopened[bid.Bidder].LastOrDefault(), law, BeijingDay.Of(now)));
        return new LotBonds(
            notice.Schedule.Deadline, terms.Bond, law.Kind, BidValidity.OriginalLastDay(tender, lot),
            [tender.Registration!.Tenderee, .. tender.Registration.Agency is { } agency ? [agency] : ImmutableArray<PartyId>.Empty],
            isKnown ? [.. bonds] : null)
        {
            HasBiddingClosed = NoticeRules.HasBiddingClosed(tender, now),
            Today = tender.Rules.HoldsWaivedDeposits ? BeijingDay.Of(now) : null,
            IsOpened = lot.Openings.Any(),
            IsEnded = lot.Ending?.Cause == FailureCause.Terminated,
            Awaited = [.. BondRefundRules.Due(tender, lot).Select(one => one.To)],
            Grounds = law.Grounds,
        };
    }

    /// <summary>The deposit rules of a published tender. Its grounds for forfeiture never change midway.</summary>
    internal static DepositRulePack LawOf(Tender tender) => DepositRulePack.For(
        TenderTimeLimitCalculator.FindRulePack(tender), tender.Notice!.LawParameters, tender.RulesAtRegistration);

    internal static bool AreBiddersKnown(Tender tender, Lot lot) => lot.Failed is not null
        || (ProcurementMethodDefinition.Of(tender).HasPublicOpening ? lot.Openings.Any() : lot.Award.Published is not null || !lot.Withdrawals.IsEmpty);

    /// <summary>
    /// Returns every time limit that has started for refunding a bidder's bond. A time limit is left out if the bidder
    /// won the lot while it was still running. One that had already expired by then is kept.
    /// </summary>
    private static IEnumerable<ClockCheck?> RefundPeriods(Tender tender, Lot lot, PartyId bidder, DepositRulePack law)
    {
        var awards = BondRefundRules.Awards(lot).ToList();
        foreach (var (index, award) in awards.Index())
        {
            var refund = BondRefundRules.DueAfterAward(tender, award, award.Awarded.Winner == bidder ? BondOwners.Winner : BondOwners.Others);
            if (!awards.Skip(index + 1).Any(later => later.Awarded.Winner == bidder && !(later.Awarded.At >= refund.Due)))
            {
                yield return refund.Clock;
            }
        }

        // Passing over a bidder for force majeure or an expired bid starts the time limit for refunding its bond. That
        // limit keeps running, even though a re-evaluation can make the bidder a candidate again.
        foreach (var passed in lot.PassOvers.Where(one => one.Candidate == bidder && one.Ground is PassOverGround.ForceMajeure or PassOverGround.ValidityEnded))
        {
            var refund = law.RefundDueAfterWithdrawal(passed.At, tender.Law.Calendar);
            if (lot.Former.Any(former => former.OrderedAt > passed.At)
                && !awards.Any(later => later.Awarded.Winner == bidder && later.Awarded.At > passed.At && later.Awarded.At < refund?.Before))
            {
                yield return refund;
            }
        }

        yield return lot.Failed is { } failed ? TenderTimeLimitCalculator.FailedLotRefundTimeLimit(tender, failed.At) : null;
    }

    private static LotBond Of(Tender tender, Lot lot, Bid bid, Attribution? unopened, DepositRulePack law, DateOnly today)
    {
        var (conduct, since) = BidConductClassifier.Of(tender, lot, bid, unopened, today);
        var (isWinner, valid) = (lot.Failed is null && lot.Award.Awarded?.Winner == bid.Bidder, BidValidity.LastDay(tender, lot, bid.Bidder));
        var hasDefaulted = conduct is BidConduct.RefusedContract or BidConduct.GaveNoBond;
        var periods = !bid.IsWithdrawn ? RefundPeriods(tender, lot, bid.Bidder, law)
            : [bid.WithdrawnAt is { } at ? law.RefundDueAfterWithdrawal(at, tender.Law.Calendar) : null];
        List<(DateOnly? Day, string? Article)> dues =
        [
            .. periods.OfType<ClockCheck>().Where(clock => clock.IsKept && (!hasDefaulted || clock.Before <= since))
                .Select(clock => (clock.LastDay, (string?)clock.Article)),
        ];
        if (conduct == BidConduct.Released && law.RefundDueAfterWithdrawal(since!.Value, tender.Law.Calendar) is { IsKept: true } released)
        {
            // The bidder is no longer bound by its bid, for example because it refused to extend it. The law sets no
            // refund period for this case, so use the period for a withdrawn bid by analogy.
            dues.Add((released.LastDay, $"参照 {released.Article}"));
        }

        var isHeld = dues.Count == 0 && (hasDefaulted || (isWinner && conduct == BidConduct.MadeNoContract));
        var awaitsForfeiture = isHeld && hasDefaulted && law.FindGround(DepositRulePack.ContractRefused) is { Must: true };
        var heldUntil = since is { } defaulted && BeijingDay.Of(defaulted) > valid ? BeijingDay.Of(defaulted) : valid;
        if (isHeld && !awaitsForfeiture)
        {
            // The refund is due only after the bid's validity ends, because until then the tenderee may declare the
            // bond forfeited.
            dues.Add((heldUntil.AddDays(1), law.NoContract));
        }

        var mayWin = dues.Count == 0 && !bid.IsWithdrawn && conduct is not (BidConduct.LeftTalks or BidConduct.Released)
            && lot is { Failed: null, Stage: not LotStage.RecordClosed } && (lot.Award.Awarded is null || (isWinner && lot.Award.Contract is null));
        var due = dues.OrderBy(one => one.Day).FirstOrDefault();
        var isNeeded = awaitsForfeiture || (isHeld ? today <= heldUntil : mayWin && !BidValidity.HasLapsed(tender, lot, bid.Bidder, today));
        var isHeard = HearingFindings.AgainstDeposit(tender, lot, bid.Bidder).Any(one => one.IsPending);
        var bond = new LotBond(bid.Bidder, isNeeded || isHeard, bid.IsWithdrawn, due.Day)
        {
            Owners = isWinner ? BondOwners.Winner : BondOwners.Others,
            Conduct = conduct,
            IsAlleged = BidConductClassifier.IsAlleged(lot, bid.Bidder),
            NeedsHearing = HearingRules.IsRequired(tender, lot, bid.Bidder),
            ProvenGrounds = HearingFindings.Forfeitures(tender, lot, bid.Bidder),
            ValidUntil = valid,
            Partners = ConsortiumMembership.PartnersOf(lot, bid.Bidder),
            Article = due.Article,
            PassedOver = lot.Award.PassedOver.LastOrDefault(one => one.Candidate == bid.Bidder)?.Reason,
            Parts =
            [
                .. from part in lot.PartsFound(bid.Bidder)
                    where part.ContentSm3 is not null
                        && !(lot.Terms!.IsBlind == true && part.Part == BlindCodeAssigner.Part)
                    select new OpenedPart(part.Part, part.ContentSm3!.Value)
            ],
        };
        if (awaitsForfeiture || (!tender.Rules.AwaitsForfeitureWithinRefundPeriod && !bond.ProvenGrounds.IsEmpty))
        {
            return bond with { IsNeeded = true, AwaitsForfeiture = true };
        }

        return tender.Rules.AwaitsForfeitureWithinRefundPeriod
            && ForfeiturePeriod.LastDay(tender, lot, bond, heldUntil) is { } lastDay && today <= lastDay
                ? bond with { IsNeeded = true, AwaitsForfeiture = true, ForfeitureDue = lastDay } : bond;
    }
}
