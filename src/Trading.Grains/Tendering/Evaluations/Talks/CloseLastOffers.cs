using Trading.Grains.Acts;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Grains.Evaluations;

/// <summary>
/// Closes the submission of final offers. A supplier that submitted no offer is treated as withdrawn. If too few
/// suppliers remain, no offer is opened.
/// </summary>
[Act("最后报价截止", "Records which final offers were received by the deadline.")]
[By(Role.Expert, Role.Tenderee), During(LotStage.Evaluating)]
public sealed record CloseLastOffers(LotId Lot) : CommitteeCommand(Lot)
{
    /// <summary>Returns when offers can be closed. A lengthened time holds only while an offer is missing.</summary>
    internal static DateTimeOffset EarliestTime(Lot lot, LastOffersCalled called) =>
        called.Suppliers.Any(supplier => SealLastOffer.IsAwaited(lot, supplier))
            ? called.Until
            : called.Requested ?? called.Until;

    internal override Decision<TenderEvent> Decide(LotCommandContext act)
    {
        if (NegotiationRules.CheckChair(act, null, EvaluationStage.LastOffers) is { } early)
        {
            return early;
        }

        var talks = act.Lot.Evaluation!.Talks!;
        var offering = NegotiationRules.Remaining(act.Tender, act.Lot).Intersect(talks.Sealed.Select(one => one.Bidder));
        var earliest = EarliestTime(act.Lot, talks.Called!);
        return act.At < earliest
            ? NegotiationRules.Cite(act.Tender, EvaluationRefusal.LastOffersRunning.With("until", UtcText.Of(earliest)))
            : new LastOffersClosed(act.Id, NegotiationRules.AreTooFew(act, offering)) { At = act.At, By = act.Actor };
    }
}

[Title("最后报价截止", "Final offers closed")]
[ReplayCheck("talks")]
public sealed record LastOffersClosed(LotId Lot, bool AreTooFew) : TalkEvent(Lot)
{
    internal override Talks Evolve(Talks talks) => talks with { IsClosed = true, AreTooFew = AreTooFew };

    internal override TenderCommand ToCommand(IReplayContext replay) => new CloseLastOffers(Lot);
}
