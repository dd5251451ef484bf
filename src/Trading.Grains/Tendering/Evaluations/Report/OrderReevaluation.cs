using Trading.Grains.Acts;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Grains.Evaluations;

/// <summary>The tenderee, agency or supervisor orders a re-evaluation (重新评审) on a statutory ground.</summary>
/// <param name="Cause">The ground's id in the rule pack.</param>
/// <param name="Objection">
/// The number of the answered objection that led to the order. Once the result is published, either an objection or a
/// complaint decision is required.
/// </param>
/// <param name="Decision">The number of the authority's decision on a complaint.</param>
[Act("组织重新评审", "Orders a re-evaluation on a statutory ground; both reports are retained.", IsFinal = true)]
[Within]
[By(Role.Tenderee, Role.Agency, Role.Supervisor), During(LotStage.Evaluated, LotStage.CandidatesPublished, LotStage.Awarded)]
public sealed record OrderReevaluation(LotId Lot, string Cause, string Reason, int? Objection = null, string? Decision = null) : CommitteeCommand(Lot)
{
    /// <summary>Limits the re-evaluation to some criteria, some bids or the review. If omitted, the whole evaluation is repeated.</summary>
    public ReevaluationScope? Scope { get; init; }

    internal override Decision<TenderEvent> Decide(LotCommandContext act)
    {
        var lot = act.Lot;
        var cause = ReevaluationRules.CausesOf(act.Tender).FirstOrDefault(one => one.Id == Cause);
        var isAnnounced = lot.Award.Published is not null;
        var refusal = AwardLifecycle.Check(act, AwardStep.Reevaluate) is { } held ? held
            : cause is null ? ReevaluationRules.RefuseUnknownCause(act.Tender, Cause)
            : lot.Terms!.Evaluation.HasTwoOpenings ? EvaluationRefusal.PricesKnown
            : !EnquiryRules.IsValidText(Reason) ? TenderRefusal.ReasonMissing
            : Decision is not null && !SuspensionRules.IsValidNoticeNumber(Decision) ? TenderRefusal.TextMalformed
            : isAnnounced && Decision is null && !IsAnswered(act.Tender, lot, Objection) ? EvaluationRefusal.ResultAnnounced
            : Scope?.Check(act.Tender, lot, cause) ?? (isAnnounced ? ResultWithdrawalRules.Check(act, Objection) : null);
        if (refusal is not null)
        {
            return refusal;
        }

        // Repeating a whole blind evaluation needs a new committee, because the original members now know which bidder
        // each anonymous code stands for.
        var isNew = cause!.IsNew || lot.Terms!.IsBlind == true && Scope is null;
        var order = new ReevaluationOrder(cause.Id, cause.Source, isNew, Reason, Objection, Decision) { Scope = Scope };
        return isAnnounced
            ? new ResultWithdrawn(act.Id, order) { IsUnproven = ResultWithdrawalRules.IsProofMissing(act, Objection), At = act.At, By = act.Actor }
            : new ReevaluationOrdered(act.Id, order) { At = act.At, By = act.Actor };
    }

    private static bool IsAnswered(Tender tender, Lot lot, int? objection) =>
        objection is { } number
        && tender.Enquiries.Objections.TryGetValue(number, out var found)
        && found.Lodged?.Lot == lot.Id
        && found.AnsweredIn is not null;
}

/// <summary>A re-evaluation was ordered before the result was published.</summary>
[Title("组织重新评审", "Re-evaluation ordered")]
[ReplayCheck("committee-seats")]
public sealed record ReevaluationOrdered(LotId Lot, ReevaluationOrder Order) : CommitteeEvent(Lot)
{
    internal override Lot Evolve(Lot lot) => ReevaluationRules.Begin(lot, Order, At);

    internal override TenderCommand ToCommand(IReplayContext replay) =>
        Order.ReplacedAtLimit is null ? Order.ToCommand(Lot) : new PublishCandidates(Lot, At);
}
