using System.Collections.Immutable;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Records;

namespace Trading.Grains.Evaluations;

/// <summary>
/// Rules for the preliminary review and clarifications (初步评审, 澄清). A bid is rejected if more than half of the
/// members name the same ground.
/// </summary>
internal static class PreliminaryReviewRules
{
    /// <summary>
    /// The maximum number of grounds for rejection that the tender documents may add to the statutory ones.
    /// </summary>
    public const int MaximumGrounds = 200;

    /// <summary>
    /// Returns the grounds on which the committee may reject a bid: those in the law and in the tender documents.
    /// Qualification grounds are left out if the purchaser has already checked qualifications.
    /// </summary>
    public static ImmutableArray<ReviewGround> GroundsOf(Tender tender, Lot lot) =>
        lot.Qualification is null ? AllGrounds(tender, lot) : AllGrounds(tender, lot).RemoveAll(ground => ground.Kind == GroundKind.Qualification);

    /// <summary>
    /// Returns all grounds for rejecting a bid, including the qualification grounds that the purchaser checks.
    /// </summary>
    public static ImmutableArray<ReviewGround> AllGrounds(Tender tender, Lot lot) => AllGrounds(tender, lot, withCredit: !lot.Credit.IsEmpty);

    public static ImmutableArray<ReviewGround> AllGrounds(Tender tender, Lot lot, bool withCredit) =>
        [.. StatutoryGrounds(tender, lot), .. withCredit ? CreditGrounds(tender) : [], .. lot.Terms?.Review ?? []];

    /// <summary>
    /// Returns the bid defects that a member reported in a signed review, whether the statement is a matrix of verdicts
    /// or a plain list.
    /// </summary>
    public static ImmutableArray<ReviewFault> FaultsOf(Tender tender, Lot lot, BidsReviewed review) =>
        ReviewMatrixRules.VerdictsIn(review.Statement) is { } verdicts
            ? ReviewMatrixRules.FaultsOf(ReviewMatrixRules.CommitteeRows(tender, lot), verdicts) : ReviewRecord.Parse(review.Statement.Text).Faults;

    /// <summary>
    /// Returns the statutory grounds for rejection under the tender's procurement method. A tender registered before
    /// rules revision 8 keeps the grounds for open tendering, because changing the list would invalidate reviews that
    /// members have signed.
    /// </summary>
    private static IEnumerable<ReviewGround> StatutoryGrounds(Tender tender, Lot lot) => tender.RulesAtRegistration.HasRejectionGroundsByMethod
        ? MethodRejectionGrounds.Of(
            TenderTimeLimitCalculator.FindRulePack(tender), CommitteeRules.RulePackOf(tender, lot).Grounds)
        : CommitteeRules.RulePackOf(tender, lot).Grounds;

    private static IEnumerable<ReviewGround> CreditGrounds(Tender tender) =>
        CreditRulePack.Current.FindCheckRule(TenderTimeLimitCalculator.FindRulePack(tender).Kind) is { } law ? [law.Rule.Ground] : [];

    /// <summary>
    /// Validates the tender documents' own grounds for rejection. Returns the id of the first invalid ground,
    /// <c>grounds</c> if there are too many or duplicates, or null if all are valid.
    /// </summary>
    public static string? FindInvalidGround(ImmutableArray<ReviewGround> grounds) =>
        grounds.Length > MaximumGrounds || grounds.DistinctBy(ground => ground.Id).Count() != grounds.Length ? "grounds"
        : grounds.FirstOrDefault(ground => !NoticeTermsValidator.IsValidItemId(ground.Id) || !Enum.IsDefined(ground.Kind)
            || string.IsNullOrWhiteSpace(ground.Source) || !EnquiryRules.IsValidText(ground.Zh)
            || new[] { ground.Requirement, ground.RequirementEn }.Any(text => text is not null && !EnquiryRules.IsValidText(text))
            || ground.Id == CreditCheckRules.Ground || EvaluationRulePack.All.Any(pack => pack.Grounds.Any(one => one.Id == ground.Id)))?.Id;

    /// <summary>Returns the rejections from the members' reviews and from unaccepted price corrections.</summary>
    /// <param name="now">
    /// The current time, used to reject bidders who did not confirm a corrected price in time; null to ignore expired
    /// deadlines.
    /// </param>
    public static ImmutableArray<Rejection> RejectionsOf(Tender tender, Lot lot, DateTimeOffset? now = null)
    {
        // A bid stays rejected if it was rejected in the review of the first envelope, or before this review was
        // reopened.
        ImmutableArray<Rejection> voted =
        [
            .. (lot.Evaluation!.First?.Review.Rejections ?? [])
                .Concat(lot.Evaluation.StandingRejections)
                .DistinctBy(one => one.Bidder),
            .. MajorityRejections(tender, lot, GroundsOf(tender, lot)).Select(new CorrectionsAboveCeiling(tender, lot).AddGround),
        ];
        var imposed = HoldRules.Rejections(tender, lot).Concat(PriceCorrectionRules.RejectionsOf(tender, lot, now));
        return [.. voted, .. imposed.ExceptBy(voted.Select(one => one.Bidder), one => one.Bidder)];
    }

    /// <summary>
    /// Returns the bidders' claims to a price deduction that a majority of the committee denied; null if there are
    /// none. Rejected bids are left out.
    /// </summary>
    public static ImmutableArray<Rejection>? DenialsOf(Tender tender, Lot lot, ImmutableArray<Rejection> rejections) =>
        MajorityRejections(tender, lot, [.. PriceDeductionDeclarations.GroundsOf(lot)]).RemoveAll(one => rejections.Any(other => other.Bidder == one.Bidder))
            is { IsEmpty: false } denials ? denials : null;

    /// <summary>
    /// Returns every ground that a committee member may cite in the preliminary review. Grounds for rejecting a bid
    /// come first, then grounds for denying a claimed price deduction.
    /// </summary>
    public static ImmutableArray<ReviewGround> ChoicesOf(Tender tender, Lot lot) => [.. GroundsOf(tender, lot), .. PriceDeductionDeclarations.GroundsOf(lot)];

    /// <summary>
    /// Counts the members' reviews and returns, for each bid, the grounds for rejection that more than half of all
    /// members cited.
    /// </summary>
    private static ImmutableArray<Rejection> MajorityRejections(Tender tender, Lot lot, ImmutableArray<ReviewGround> choices)
    {
        var seats = lot.Evaluation!.Seats;
        var found = (from seat in seats
                     from fault in FaultsOf(tender, lot, seat.Reviewed!)
                     select (seat.Number, Fault: fault)).ToLookup(one => (one.Fault.Bidder, one.Fault.Ground));
        return
        [
            .. from bid in EvaluatedBidSelector.BeforeCommittee(tender, lot)
               let grounds = (
                   from ground in choices
                   let votes = found[(bid.Bidder.Value, ground.Id)].ToArray()
                   where votes.Length * 2 > seats.Length
                   select new RejectionGround(
                       ground.Id, ground.Source, [.. votes.Select(one => one.Number)],
                       [.. seats.Select(seat => seat.Number).Except(votes.Select(one => one.Number))],
                       [.. votes.Select(one => one.Fault.Reason)])).ToImmutableArray()
               where !grounds.IsEmpty
               select new Rejection(bid.Bidder, grounds),
        ];
    }

    /// <summary>Returns the grounds for rejection that only a minority of members cited, sorted by bidder.</summary>
    public static ImmutableArray<MinorityFault> MinorityOf(Tender tender, Lot lot)
    {
        var seats = lot.Evaluation!.Seats;
        var rejected = lot.Evaluation.Review!.Rejections.Concat(lot.Evaluation.Review.Denials ?? [])
            .SelectMany(one => one.Grounds.Select(ground => (one.Bidder.Value, ground.Ground))).ToHashSet();
        return
        [
            .. from seat in seats
               where seat.Reviewed is not null
               from fault in FaultsOf(tender, lot, seat.Reviewed!)
               where !rejected.Contains((fault.Bidder, fault.Ground))
               group (seat.Number, fault.Reason) by (fault.Bidder, fault.Ground) into one
               orderby one.Key.Bidder, one.Key.Ground
               select new MinorityFault(
                   new PartyId(one.Key.Bidder), one.Key.Ground, GroundOf(tender, lot, one.Key.Ground)?.Source ?? "",
                   [.. one.Select(vote => vote.Number)], [.. one.Select(vote => vote.Reason)]),
        ];
    }

    public static ReviewGround? GroundOf(Tender tender, Lot lot, string id) =>
        ChoicesOf(tender, lot).FirstOrDefault(ground => ground.Id == id);

    public static bool IsReviewed(LotCommandContext act, string bidder) =>
        EvaluatedBidSelector.BeforeCommittee(act.Tender, act.Lot).Any(bid => bid.Bidder.Value == bidder);
}
