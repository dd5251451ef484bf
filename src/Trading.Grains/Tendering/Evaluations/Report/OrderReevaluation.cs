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
        if (AwardLifecycle.Check(act, AwardStep.Reevaluate) is { } held)
        {
            return held;
        }

        if (cause is null)
        {
            return ReevaluationRules.RefuseUnknownCause(act.Tender, Cause);
        }

        var terms = lot.Terms!;
        if (terms.Evaluation.HasTwoOpenings)
        {
            return EvaluationRefusal.PricesKnown;
        }

        if (!EnquiryRules.IsValidText(Reason))
        {
            return TenderRefusal.ReasonMissing;
        }

        if (Decision is not null && !SuspensionRules.IsValidNoticeNumber(Decision))
        {
            return TenderRefusal.TextMalformed;
        }

        // A published result is reopened only after a complaint decision or an answered objection.
        if (isAnnounced && Decision is null && !IsAnswered(act.Tender, lot, Objection))
        {
            return EvaluationRefusal.ResultAnnounced;
        }

        if (Scope?.Check(act.Tender, lot, cause) is { } invalidScope)
        {
            return invalidScope;
        }

        if (isAnnounced && ResultWithdrawalRules.Check(act, Objection) is { } unproven)
        {
            return unproven;
        }

        // Repeating a whole blind evaluation needs a new committee, because the original members now know which bidder
        // each anonymous code stands for.
        var isNew = cause.IsNew || terms.IsBlind == true && Scope is null;
        var order = new ReevaluationOrder(cause.Id, cause.Source, isNew, Reason, Objection, Decision) { Scope = Scope };
        if (isAnnounced)
        {
            return new ResultWithdrawn(act.Id, order)
            {
                IsUnproven = ResultWithdrawalRules.IsProofMissing(act, Objection), At = act.At, By = act.Actor,
            };
        }

        return new ReevaluationOrdered(act.Id, order) { At = act.At, By = act.Actor };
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
    internal override Lot Evolve(Lot lot) =>
        ReevaluationRules.Begin(lot, Order, At, isUnsupervised: By.Role != Role.Supervisor && Order.ReplacedAtLimit is null);

    internal override TenderCommand ToCommand(IReplayContext replay) =>
        Order.ReplacedAtLimit is null ? Order.ToCommand(Lot) : new PublishCandidates(Lot, At);
}
