using System.Collections.Immutable;
using Trading.Evaluation.Clearing;
using Trading.Grains.Acts;
using Trading.Grains.Clearings;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Signatures;
using Trading.Grains.Tenders;

namespace Trading.Grains.Evaluations;

/// <summary>
/// The committee chair closes the preliminary review. The rejected bids are determined from the reviews that the
/// members submitted.
/// </summary>
/// <param name="Competition">
/// The committee's assessment of whether competition is still sufficient. Required if too few bids comply.
/// </param>
[Act("结束初步评审", "The leader closes the review; rejections follow from the members' reviews.")]
[By(Role.Expert, Role.Tenderee), During(LotStage.Evaluating)]
public sealed record CloseReview(LotId Lot, Competition? Competition) : CommitteeCommand(Lot)
{
    /// <summary>The lot's current collusion indicators and advisory hints. Set by the server.</summary>
    public ImmutableArray<ExternalAlert>? Alerts { get; init; }

    internal override Decision<TenderEvent> Decide(LotCommandContext act)
    {
        var member = MemberCommandContext.Of(act, null, EvaluationStage.Review);
        if (member.Refusal is { } early)
        {
            return early;
        }

        var evaluation = act.Lot.Evaluation!;
        if (MemberCommandContext.CheckLeader(evaluation, member.Seat) is { } notLeader)
        {
            return notLeader;
        }

        if (evaluation.Seats.Any(seat => seat.Reviewed is null))
        {
            return EvaluationRefusal.ReviewsMissing.With("found", evaluation.Seats.Count(seat => seat.Reviewed is not null));
        }

        // Refuses if a member signed an outdated review matrix. A requirement row can be added after signing, such as
        // the credit check on the day that its law takes effect.
        if (act.Terms.RequiresReviewMatrix == true && ReviewMatrixRules.CommitteeRows(act.Tender, act.Lot) is var rows
            && evaluation.Seats.FirstOrDefault(seat => ReviewMatrixRules.VerdictsOn(rows, seat.Reviewed!.Statement) is null) is { } outdated)
        {
            return EvaluationRefusal.ReviewMatrixDiffers.With("member", outdated.Number);
        }

        var rejections = PreliminaryReviewRules.RejectionsOf(act.Tender, act.Lot, act.At);
        var conforming = SameBrandRules.Count(
            act.Lot,
            EvaluatedBidSelector.BeforeCommittee(act.Tender, act.Lot)
                .Select(bid => bid.Bidder)
                .Where(bidder => rejections.All(one => one.Bidder != bidder)));
        var byPack = evaluation.Talks is null ? ShortlistRules.CheckMinimumSize(act.Tender, conforming)
            : TenderTimeLimitCalculator.FindRulePack(act.Tender).CheckSuppliers(conforming, areLastOffers: true, act.Terms.Talks?.TwoSuffice);
        var competes = byPack ?? CommitteeRules.RulePackOf(act.Tender, act.Lot).Check(EvaluationThresholdIds.CompetingBids, conforming);
        var entrants = BidScreening.Refill(act.Tender, act.Lot, rejections);
        var competition = entrants.IsEmpty ? Competition : null;
        var refusal = rejections.FirstOrDefault(one => !HadChanceToClarify(evaluation, one.Bidder, act.At)) is { } unclarified
                ? EvaluationRefusal.ClarificationNotGiven.With("bidder", unclarified.Bidder)
            : AbnormallyLowPriceRules.Check(
                act.Tender, act.Lot, rejections, conforming > 0 && competition is not { IsSufficient: false }, act.At) is { } lowPriceRefusal ? lowPriceRefusal
            : PriceCorrectionDecisions.Due(act.Tender, act.Lot).FirstOrDefault() is { } undecided
                ? EvaluationRefusal.CorrectionUndecided.With("bidder", undecided.Bidder)
            : PriceCorrectionRules.Check(act.Tender, act.Lot, rejections) is { } open ? open
            : CreditCheckRules.CheckReview(act.Tender, act.Lot, rejections, act.At) is { } creditRefusal ? creditRefusal
            : !entrants.IsEmpty ? null
            : !competes.IsKept && !EnquiryRules.IsValidText(competition?.Reasons) ? EvaluationRefusal.CompetitionNotArgued.With("conforming", conforming)
            : competes.IsKept && competition is not null ? EvaluationRefusal.CompetitionNotAsked
            : competition is { IsSufficient: true }
                && (byPack
                    ?? CommitteeRules.RulePackOf(act.Tender, act.Lot)
                        .CheckIfDefined(EvaluationThresholdIds.ConformingBids, conforming)) is { IsKept: false } few
                ? EvaluationRefusal.TooFewConform with { Article = few.Article }
            : competition is { IsSufficient: true } && act.Terms.Reservation is not null
                ? EvaluationRefusal.TooFewConform with { Article = $"{SmeReservation.Source} 第十条" }
            // The review waits for bid checking to finish, because price corrections are not known until then.
            : BidCheckRules.IsAwaitedByReview(act.Lot, act.At) ? EvaluationRefusal.ClearingAwaited
            : CommitteeAlerts.DueInReview(act.Tender, act.Lot.With(Alerts)) is { } sign
                ? EvaluationRefusal.SignUnanswered.With("finding", sign.Id)
            : null;
        if (refusal is null && !entrants.IsEmpty)
        {
            return new EntrantsAdded(act.Id, rejections, entrants) { At = act.At, By = act.Actor };
        }

        var corrections = PriceCorrectionRules.Confirmed(act.Tender, act.Lot).RemoveAll(one => rejections.Any(rejected => rejected.Bidder.Value == one.Bidder));
        refusal ??= competition is { IsSufficient: false } ? null : FigureRules.CheckComplete(act.Tender, act.Lot);
        return refusal is not null ? refusal
            : StepMethodRules.Complete(
                act.Tender,
                act.Lot,
                new ReviewClosed(act.Id, rejections, conforming, competition, corrections.IsEmpty ? null : corrections)
                {
                    At = act.At, By = act.Actor, Denials = PreliminaryReviewRules.DenialsOf(act.Tender, act.Lot, rejections),
                    Alerts = ExternalAlerts.IfChanged(act.Lot, Alerts),
                });
    }

    private static bool HadChanceToClarify(Evaluation evaluation, PartyId bidder, DateTimeOffset now) =>
        evaluation.Clarifications.Any(one => one.Asked.Bidder == bidder && one.IsOver(now));
}

/// <summary>The chair closed the preliminary review.</summary>
/// <param name="Conforming">The number of compliant bids.</param>
/// <param name="Corrections">The stated prices of bids with a confirmed correction; null if none.</param>
[Title("结束初步评审", "Preliminary review closed")]
[ReplayCheck("review")]
public sealed record ReviewClosed(
    LotId Lot, ImmutableArray<Rejection> Rejections, int Conforming, Competition? Competition,
    ImmutableArray<ContradictoryPrice>? Corrections = null) : CommitteeEvent(Lot), IQuotedInPublic
{
    /// <summary>
    /// The claims to a preferential price deduction that a majority of members denied, for bids that remain valid; null
    /// if there are none.
    /// </summary>
    public ImmutableArray<Rejection>? Denials { get; init; }

    /// <summary>
    /// The lot's collusion indicators and advisory hints; null if unchanged since they were last recorded.
    /// </summary>
    public ImmutableArray<ExternalAlert>? Alerts { get; init; }

    /// <summary>What the method's steps had settled; null for a method given by parameters.</summary>
    public StepReview? Steps { get; init; }

    internal IEnumerable<PartyId> Unscored() =>
        Rejections.Select(one => one.Bidder).Except(Steps?.ScoredLate ?? []).Union(Steps?.Excluded ?? []);

    internal override Evaluation Evolve(Evaluation evaluation) => evaluation.With(Alerts).Close(this);

    internal override TenderCommand ToCommand(IReplayContext replay) => new CloseReview(Lot, Competition) { Alerts = Alerts };
}
