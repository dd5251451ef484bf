using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Grains.Evaluations;

/// <summary>
/// Lists a negotiation's pending tasks for the chair, the purchaser's representative and each supplier.
/// </summary>
internal static class NegotiationTasks
{
    public static IEnumerable<OpenTask> OfSupplier(Tender tender, Lot lot, PartyId supplier, DateTimeOffset now)
    {
        if (lot is not { Stage: LotStage.Evaluating, Evaluation: { Talks: { } talks } evaluation })
        {
            return [];
        }

        if (talks.IsRunning(now) && talks.AwaitedSuppliers().Contains(supplier))
        {
            return [Task(tender, lot, "answer_round", NegotiationCitations.Changes, talks.Rounds[^1].Opened.Until)];
        }

        if (SealLastOffer.IsAwaited(lot, supplier) && now < talks.Called!.Until)
        {
            return [Task(tender, lot, "seal_last_offer", NegotiationCitations.LastOffers, talks.Called.Until)];
        }

        if (evaluation.Stage == EvaluationStage.OfferRelease
            && NegotiationRules.Unreleased(tender, lot).Contains(supplier))
        {
            var until = NegotiationRules.ReleaseEnds(tender, lot);
            return [Task(tender, lot, "release_last_offer", NegotiationCitations.LastOffers, until)];
        }

        return [];
    }

    public static IEnumerable<OpenTask> OfMember(Tender tender, Lot lot, Seat seat, DateTimeOffset now) => lot.Evaluation switch
    {
        { Stage: EvaluationStage.Talks, Talks.Proposed: not null } =>
            seat.Member.Kind == MemberKind.TendereeRepresentative ? [Task(tender, lot, "decide_change", NegotiationCitations.Changes)] : [],
        { Leader: var leader } when leader != seat.Number => [],
        { Stage: EvaluationStage.Talks, Talks: { } talks } when !talks.IsRunning(now) => CallLastOffers.HaveAllTalked(tender, lot)
            ? [Task(tender, lot, "call_last_offers", NegotiationCitations.LastOffers)] : [Task(tender, lot, "open_round", NegotiationCitations.Rounds)],
        { Stage: EvaluationStage.LastOffers, Talks.Called: { } called }
            when now >= CloseLastOffers.EarliestTime(lot, called) =>
            [Task(tender, lot, "close_last_offers", NegotiationCitations.LastOffers)],
        { Stage: EvaluationStage.OfferRelease } when now >= NegotiationRules.ReleaseEnds(tender, lot) || !NegotiationRules.Unreleased(tender, lot).Any() =>
            [Task(tender, lot, "open_last_offers", NegotiationCitations.LastOffers)],
        _ => [],
    };

    /// <summary>Returns the chair's next task while the time for final offers runs, even if all of them are in.</summary>
    public static IEnumerable<OpenTask> Upcoming(Tender tender, Lot lot, DateTimeOffset now)
    {
        if (lot is { Stage: LotStage.Evaluating, Evaluation: { Stage: EvaluationStage.LastOffers, Talks.Called: { } called } }
            && CloseLastOffers.EarliestTime(lot, called) is var deadline && now < deadline)
        {
            yield return Task(tender, lot, "close_last_offers", NegotiationCitations.LastOffers) with
            {
                Wait = TaskWait.By(EvaluationRefusal.LastOffersRunning)! with { From = deadline },
            };
        }
    }

    private static OpenTask Task(Tender tender, Lot lot, string command, string article, DateTimeOffset? due = null) =>
        new(lot.Id, command, null, due, ProcurementMethodDefinition.Of(tender).Cite(article));
}
