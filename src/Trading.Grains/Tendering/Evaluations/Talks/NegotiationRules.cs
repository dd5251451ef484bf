using System.Collections.Immutable;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Grains.Evaluations;

/// <summary>Rules shared by negotiation commands, such as which suppliers remain and which deadlines apply.</summary>
internal static class NegotiationRules
{
    /// <summary>
    /// Returns a lot's negotiation, even while it awaits a re-evaluation panel; null if there is none.
    /// </summary>
    public static Talks? Of(Lot lot) => (lot.Evaluation ?? lot.Former.LastOrDefault()?.Evaluation)?.Talks;

    /// <summary>Returns the remaining suppliers, in the order of their responses.</summary>
    public static ImmutableArray<PartyId> Remaining(Tender tender, Lot lot) => [.. EvaluatedBidSelector.Of(tender, lot).Select(bid => bid.Bidder)];

    /// <summary>Whether too few suppliers remain to continue. Suppliers of the same brand count as one.</summary>
    public static bool AreTooFew(LotCommandContext act, IEnumerable<PartyId> suppliers) =>
        SameBrandRules.Count(act.Lot, suppliers) < MinimumSupplierRules.FewestOffers(act.Tender, act.Lot);

    public static TalkStanding StatusOf(Lot lot, PartyId supplier) => Of(lot) is not { } talks ? TalkStanding.In
        : EvaluatedBidSelector.IsRejected(lot, supplier) ? TalkStanding.Rejected
        : talks.Out(supplier) ?? (talks.OfferOf(supplier) > BudgetRules.PurchaseCeilingOf(lot) ? TalkStanding.AboveBudget : TalkStanding.In);

    /// <summary>
    /// Whether a supplier withdrew or made no final offer, so that it is not bound and its bond is refunded.
    /// </summary>
    public static bool HasLeft(Lot lot, PartyId supplier) => Of(lot)?.Out(supplier) is TalkStanding.Left or TalkStanding.NoOffer;

    /// <summary>
    /// Returns the deadline by which suppliers must reveal their sealed final offers. They get as much time as they had
    /// to decrypt their initial responses.
    /// </summary>
    public static DateTimeOffset? ReleaseEnds(Tender tender, Lot lot) => lot.Evaluation is { Stage: EvaluationStage.OfferRelease, Talks: { } talks } evaluation
        ? TenderOutages.Extend(
            lot, evaluation.Since, ReleaseEndsWithoutPauses(tender, evaluation) + talks.ReleasePaused)
        : null;

    /// <summary>The panel chooses when the window starts, by finishing its scores or closing the offers.</summary>
    private static DateTimeOffset ReleaseEndsWithoutPauses(Tender tender, Evaluation evaluation) => BidderDeadlines.Of(
        tender, evaluation, evaluation.Since, evaluation.Since.AddMinutes(tender.Notice!.Schedule.ReleaseWindowMinutes));

    /// <summary>Returns the suppliers that have not released their final offers.</summary>
    public static IEnumerable<PartyId> Unreleased(Tender tender, Lot lot) =>
        Remaining(tender, lot).Where(supplier => lot.Evaluation!.Talks!.Released.All(one => one.Bidder != supplier));

    /// <summary>Refuses unless the caller chairs the panel and the negotiation is at the given stage.</summary>
    public static Refusal? CheckChair(LotCommandContext act, Refusal? malformed, EvaluationStage stage) =>
        MemberCommandContext.Of(act, malformed, stage) is var member
            && (member.Refusal ?? MemberCommandContext.CheckLeader(act.Lot.Evaluation!, member.Seat)) is { } refusal ? Cite(act.Tender, refusal) : null;

    /// <summary>
    /// Refuses while a supplier still has time to respond, or a change awaits the purchaser's decision.
    /// </summary>
    public static Refusal? CheckNothingPending(LotCommandContext act) => act.Lot.Evaluation!.Talks! switch
    {
        var talks when talks.IsRunning(act.At) => EvaluationRefusal.RoundRunning.With("until", UtcText.Of(talks.Rounds[^1].Opened.Until)),
        { Proposed: not null } => EvaluationRefusal.ChangeUndecided,
        _ => null,
    };

    /// <summary>Checks a deadline against the time limits for written clarifications.</summary>
    public static Refusal? CheckTime(LotCommandContext act, DateTimeOffset until) =>
        CommitteeRules.RulePackOf(act.Tender, act.Lot).Check(
            EvaluationThresholdIds.ClarificationMinutes, new((until - act.At).Ticks, TimeSpan.TicksPerMinute)).IsKept
            ? null : EvaluationRefusal.TalkTime;

    /// <summary>Refuses unless there is a negotiation, and the supplier has a live bid and has not withdrawn.</summary>
    public static Refusal? CheckSupplier(LotCommandContext act)
    {
        if (act.Lot.LiveBidOf(act.Actor.Party) is null)
        {
            return TenderRefusal.NoLiveBid;
        }

        if (act.Lot.Evaluation?.Talks is not { } talks)
        {
            return EvaluationRefusal.TalksNotOpen;
        }

        if (talks.Out(act.Actor.Party) == TalkStanding.Left)
        {
            return EvaluationRefusal.SupplierLeft;
        }

        return null;
    }

    /// <summary>
    /// Whether a supplier may withdraw now: the panel has admitted it, and it has made no final offer.
    /// </summary>
    public static bool MayLeave(Tender tender, Lot lot, PartyId supplier) =>
        lot is { Stage: LotStage.Evaluating, Evaluation: { Talks: { IsClosed: false, AreTooFew: false } talks } evaluation }
        && evaluation.IsScored && (evaluation.Review is not null || !talks.Rounds.IsEmpty)
        && talks.Sealed.All(one => one.Bidder != supplier) && Remaining(tender, lot).Contains(supplier);

    /// <summary>
    /// Makes a refusal cite the legal article for the tender's own procurement method. If that method has no equivalent
    /// article, the citation is unchanged.
    /// </summary>
    public static Refusal Cite(Tender tender, Refusal refusal) =>
        refusal.Article is { } article
            ? refusal with { Article = ProcurementMethodDefinition.Of(tender).Cite(article) }
            : refusal;
}
