using Trading.Evaluation;
using Trading.Grains.Acts;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Grains.Evaluations;

/// <summary>The chair requests clarification (招标投标法 第三十九条).</summary>
/// <param name="Until">End of the time to answer, exclusive. It is lengthened if it leaves under 30 working minutes.</param>
/// <param name="AboutPrice">
/// True if the bidder must explain a low price, with evidence of its costs (财库〔2026〕2号).
/// </param>
/// <param name="ConfirmsPrice">
/// True if the bidder is asked to confirm its corrected price. The platform adds that price to the request.
/// </param>
[Act("要求澄清", "Sends the committee leader's written clarification request to a bidder.")]
[By(Role.Expert, Role.Tenderee), During(LotStage.Evaluating)]
public sealed record AskClarification(
    LotId Lot, PartyId Bidder, string Text, DateTimeOffset Until, bool? AboutPrice = null, bool? ConfirmsPrice = null)
    : CommitteeCommand(Lot)
{
    /// <summary>The maximum number of clarification requests per committee.</summary>
    public const int MaximumClarifications = 1_000;

    internal override Decision<TenderEvent> Decide(LotCommandContext act)
    {
        // The committee cannot ask a bidder for clarification while the bids are being scored anonymously.
        var member = act.Lot.Evaluation?.IsBlind == true
            ? MemberCommandContext.Of(
                act, MemberCommandContext.CheckText(Text), EvaluationStage.Review, EvaluationStage.Summary)
            : MemberCommandContext.Of(
                act, MemberCommandContext.CheckText(Text),
                EvaluationStage.Review, EvaluationStage.Scoring, EvaluationStage.Summary);
        if (member.Refusal is { } early)
        {
            return early;
        }

        var evaluation = act.Lot.Evaluation!;

        // A request spends a moment on its way, and a short time is lengthened anyway.
        var length = evaluation.Rules.GivesFairTime
            ? TimeSpan.FromMinutes(Math.Ceiling((Until - act.At).TotalMinutes)) : Until - act.At;
        var minutes = new Rational(length.Ticks, TimeSpan.TicksPerMinute);
        var time = CommitteeRules.RulePackOf(act.Tender, act.Lot)
            .Check(EvaluationThresholdIds.ClarificationMinutes, minutes);
        var corrected = ConfirmsPrice == true && evaluation.Stage == EvaluationStage.Review
            ? PriceCorrectionRules.PriceOf(act.Tender, act.Lot, Bidder) : null;
        if (MemberCommandContext.CheckLeader(evaluation, member.Seat) is { } notLeader)
        {
            return MemberActs.Opposed(act, MemberActKind.Request, Bidder) is { } unanswered
                ? new SupportMotion(Lot, unanswered.Id, Text).Decide(act) : notLeader;
        }

        if (!PreliminaryReviewRules.IsReviewed(act, Bidder.Value))
        {
            return EvaluationRefusal.BidUnknown.With("bidder", Bidder);
        }

        if (!time.IsKept)
        {
            return EvaluationRefusal.ClarificationTime;
        }

        if (evaluation.Clarifications.Length >= MaximumClarifications)
        {
            return EvaluationRefusal.TooManyClarifications;
        }

        if (ConfirmsPrice == true && corrected is null)
        {
            return PriceCorrectionRules.WithArticle(act.Tender, EvaluationRefusal.CorrectionUnknown);
        }

        if (ConfirmsPrice == true
            && PriceCorrectionDecisions.CheckConfirmationRequest(act.Tender, act.Lot, Bidder) is { } refusal)
        {
            return refusal;
        }

        var number = evaluation.Clarifications.Length + 1;
        var (until, requested) = BidderDeadlines.Of(act, Until);
        return new ClarificationAsked(act.Id, number, Bidder, Text, until, AboutPrice, corrected)
        {
            At = act.At, By = act.Actor, Requested = requested,
        };
    }
}

/// <summary>The committee requested clarification from a bidder.</summary>
/// <param name="AboutPrice">True if a low price must be explained.</param>
/// <param name="Corrected">The corrected price to confirm; null for other requests.</param>
[Title("要求澄清", "Clarification requested")]
[ReplayCheck("review")]
public sealed record ClarificationAsked(
    LotId Lot, int Number, PartyId Bidder, string Text, DateTimeOffset Until, bool? AboutPrice = null, Money? Corrected = null)
    : CommitteeEvent(Lot)
{
    /// <summary>The time that the chair asked for, if it gave too little notice; otherwise null.</summary>
    public DateTimeOffset? Requested { get; init; }

    internal override Evaluation Evolve(Evaluation evaluation) =>
        evaluation with { Clarifications = evaluation.Clarifications.Add(new Clarification(this, null)) };

    internal override TenderCommand ToCommand(IReplayContext replay) =>
        new AskClarification(Lot, Bidder, Text, Requested ?? Until, AboutPrice, Corrected is null ? null : true);
}
