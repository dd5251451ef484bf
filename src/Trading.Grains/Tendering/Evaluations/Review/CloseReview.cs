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
        if (MemberActs.Opposed(act, MemberActKind.Competition) is { } finding
            && Competition is { } own && own.IsSufficient != act.Lot.Evaluation!.Review!.Competition!.IsSufficient)
        {
            return new SupportMotion(Lot, finding.Id, own.Reasons).Decide(act);
        }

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
            return EvaluationRefusal.ReviewsMissing
                .With("found", evaluation.Seats.Count(seat => seat.Reviewed is not null));
        }

        // Refuses if a member signed an outdated review matrix. A requirement row can be added after signing, such as
        // the credit check on the day that its law takes effect.
        if (act.Terms.RequiresReviewMatrix == true && FindOutdatedReviewer(act, evaluation) is { } outdated)
        {
            return EvaluationRefusal.ReviewMatrixDiffers.With("member", outdated.Number);
        }

        var rejections = PreliminaryReviewRules.RejectionsOf(act.Tender, act.Lot, act.At);
        var conforming = SameBrandRules.Count(
            act.Lot,
            EvaluatedBidSelector.BeforeCommittee(act.Tender, act.Lot)
                .Select(bid => bid.Bidder)
                .Where(bidder => rejections.All(one => one.Bidder != bidder)));
        var competes = CheckByPack(act.Tender, act.Lot, conforming)
            ?? CommitteeRules.RulePackOf(act.Tender, act.Lot).Check(EvaluationThresholdIds.CompetingBids, conforming);
        var entrants = BidScreening.Refill(act.Tender, act.Lot, rejections);
        var competition = entrants.IsEmpty ? Competition : null;
        var hasBidsToRank = conforming > 0 && competition is not { IsSufficient: false };
        if (CheckRejections(act, evaluation, rejections, hasBidsToRank) is { } unsettled)
        {
            return unsettled;
        }

        if (!entrants.IsEmpty)
        {
            return new EntrantsAdded(act.Id, rejections, entrants) { At = act.At, By = act.Actor };
        }

        if (!competes.IsKept && !EnquiryRules.IsValidText(competition?.Reasons))
        {
            return EvaluationRefusal.CompetitionNotArgued.With("conforming", conforming);
        }

        if (competes.IsKept && competition is not null)
        {
            return EvaluationRefusal.CompetitionNotAsked;
        }

        var tooFew = CheckConformingMinimum(act.Tender, act.Lot, conforming);
        if (competition is { IsSufficient: true } && tooFew is not null)
        {
            return tooFew;
        }

        if (competition is not null && tooFew is null
            && MemberActs.WasOverturned(evaluation, MemberActs.CompetitionId(conforming, competition)))
        {
            return EvaluationRefusal.ActOverturned;
        }

        // The review waits for bid checking to finish, because price corrections are not known until then.
        if (BidCheckRules.IsAwaitedByReview(act.Lot, act.At))
        {
            return EvaluationRefusal.ClearingAwaited;
        }

        if (CommitteeAlerts.DueInReview(act.Tender, act.Lot.With(Alerts)) is { } sign)
        {
            return EvaluationRefusal.SignUnanswered.With("finding", sign.Id);
        }

        var gone = rejections.Select(one => one.Bidder).Except(LateRejections.Of(act.Lot, rejections)).ToHashSet();
        var corrections = PriceCorrectionRules.Counted(act.Tender, act.Lot, rejections)
            .RemoveAll(one => gone.Contains(new PartyId(one.Bidder)));
        if (competition is not { IsSufficient: false }
            && (FigureRules.CheckComplete(act.Tender, act.Lot) ?? FigureRules.CheckHeard(act)) is { } incomplete)
        {
            return incomplete;
        }

        return StepMethodRules.Complete(
            act.Tender,
            act.Lot,
            new ReviewClosed(act.Id, rejections, conforming, competition, corrections.IsEmpty ? null : corrections)
            {
                At = act.At, By = act.Actor,
                Denials = PreliminaryReviewRules.DenialsOf(act.Tender, act.Lot, rejections),
                Alerts = ExternalAlerts.IfChanged(act.Lot, Alerts),
            });
    }

    private static Seat? FindOutdatedReviewer(LotCommandContext act, Evaluation evaluation)
    {
        var rows = ReviewMatrixRules.CommitteeRows(act.Tender, act.Lot);
        return evaluation.Seats.FirstOrDefault(
            seat => ReviewMatrixRules.VerdictsOn(rows, seat.Reviewed!.Statement) is null);
    }

    /// <summary>Refuses while a clarification, low price, price correction or credit check is unsettled.</summary>
    private static Refusal? CheckRejections(
        LotCommandContext act, Evaluation evaluation, ImmutableArray<Rejection> rejections, bool hasBidsToRank)
    {
        var own = rejections.ExceptBy(HoldRules.Rejections(act.Tender, act.Lot).Select(one => one.Bidder), one => one.Bidder);
        if (own.FirstOrDefault(one => !evaluation.HasHeard(one.Bidder, act.At)) is { } unclarified)
        {
            return EvaluationRefusal.ClarificationNotGiven.With("bidder", unclarified.Bidder);
        }

        if (AbnormallyLowPriceRules.Check(act.Tender, act.Lot, rejections, hasBidsToRank, act.At) is { } lowPrice)
        {
            return lowPrice;
        }

        if (PriceCorrectionDecisions.Due(act.Tender, act.Lot).FirstOrDefault() is { } undecided)
        {
            return EvaluationRefusal.CorrectionUndecided.With("bidder", undecided.Bidder);
        }

        return PriceCorrectionRules.Check(act.Tender, act.Lot, rejections)
            ?? CreditCheckRules.CheckReview(act.Tender, act.Lot, rejections, act.At);
    }

    /// <summary>Refuses the committee's finding of sufficient competition where the law does not allow it.</summary>
    internal static Refusal? CheckConformingMinimum(Tender tender, Lot lot, int conforming)
    {
        var minimum = CheckByPack(tender, lot, conforming) ?? CommitteeRules.RulePackOf(tender, lot)
            .CheckIfDefined(EvaluationThresholdIds.ConformingBids, conforming);
        if (minimum is { IsKept: false } few)
        {
            return EvaluationRefusal.TooFewConform with { Article = few.Article };
        }

        if (lot.Terms!.Reservation is not null)
        {
            return EvaluationRefusal.TooFewConform with { Article = $"{SmeReservation.Source} 第十条" };
        }

        return null;
    }

    private static LimitCheck? CheckByPack(Tender tender, Lot lot, int conforming) => lot.Evaluation!.Talks is null
        ? ShortlistRules.CheckMinimumSize(tender, conforming)
        : TenderTimeLimitCalculator.FindRulePack(tender)
            .CheckSuppliers(conforming, areLastOffers: true, lot.Terms!.Talks?.TwoSuffice);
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
