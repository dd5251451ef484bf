using System.Collections.Immutable;
using Trading.Grains.Acts;
using Trading.Grains.Clearings;
using Trading.Grains.Shell;
using Trading.Grains.Signatures;
using Trading.Grains.Tenders;

namespace Trading.Grains.Evaluations;

/// <summary>
/// The committee chair files the evaluation report. The chair supplies the committee's remarks, and the server computes
/// the rest of the report.
/// </summary>
/// <param name="Matters">Matters to settle before signing the contract (签订合同前要处理的事宜); null if none.</param>
/// <param name="Uncleared">
/// The reason for filing the report without the results of bid checking. Required if bid checking has timed out
/// (<see cref="Clearings.BidCheckRules.WaitTimeout"/>), and ignored if it has finished.
/// </param>
[Act("提交评标报告", "The leader files the report; scores and ranking are computed.")]
[By(Role.Expert, Role.Tenderee), During(LotStage.Evaluating)]
public sealed record FileReport(LotId Lot, string? Matters, string? Uncleared = null) : CommitteeCommand(Lot)
{
    /// <summary>A valid placeholder, so that an omitted text passes validation.</summary>
    private const string PlaceholderText = "-";

    /// <summary>The committee's opinion of each candidate, if evaluation and award are separate (评定分离).</summary>
    public ImmutableArray<CandidateOpinion>? Opinions { get; init; }

    /// <summary>
    /// The outcome of the committee's vote on tied bids, if the tender documents let the committee break ties.
    /// </summary>
    public TieChoice? Ties { get; init; }

    /// <summary>The lot's current collusion indicators and advisory hints. Set by the server.</summary>
    public ImmutableArray<ExternalAlert>? Alerts { get; init; }

    /// <summary>The bidders for which the ledger shows no valid deposit; null if there are none. Set by the server.</summary>
    public ImmutableArray<PartyId>? Unsecured { get; init; }

    internal override Decision<TenderEvent> Decide(LotCommandContext act)
    {
        var member = MemberCommandContext.Of(
            act,
            MemberCommandContext.CheckText(Matters ?? PlaceholderText)
                ?? MemberCommandContext.CheckText(Uncleared ?? PlaceholderText),
            EvaluationStage.Summary);
        var isAwaited = act.Lot.Evaluation is not null && BidCheckRules.IsAwaited(act.Lot);
        var changedAlerts = ExternalAlerts.IfChanged(act.Lot, Alerts);
        var lot = act.Lot.With(changedAlerts);
        var refusal = member.Refusal
            ?? MemberCommandContext.CheckLeader(act.Lot.Evaluation!, member.Seat)
            ?? (isAwaited && (Uncleared is null || !BidCheckRules.MayBeSkipped(act.Lot, act.At)) ? EvaluationRefusal.ClearingAwaited : null)
            ?? AbnormallyLowPriceRules.CheckFinalOffers(act.Tender, act.Lot, act.At)
            ?? (MajorityScoreRules.Undecided(act.Tender, act.Lot) is { } open
                ? EvaluationRefusal.ObjectiveUndecided.With("bidder", open.Bidder).With("item", open.Item.Id) : null)
            ?? FigureRules.CheckComplete(act.Tender, act.Lot)
            ?? FigureRules.CheckHeard(act)
            ?? (EvaluationFindings.Unanswered(act.Tender, lot) is [var finding, ..]
                ? EvaluationRefusal.FindingUnanswered.With("finding", finding.Id) : null)
            ?? CandidateOpinion.Check(act.Tender, act.Lot, Opinions ?? [])
            ?? TieVote.Check(act.Tender, act.Lot, Ties);
        return refusal is not null ? refusal
            : new ReportFiled(act.Id, TieVote.Apply(
                act.Tender, act.Lot, EvaluationReport.Of(act.Tender, lot, Matters, isAwaited ? Uncleared : null).With(Opinions), Ties))
            {
                At = act.At, By = act.Actor, Alerts = changedAlerts, Unsecured = act.Terms.Bond.Fen > 0 ? Unsecured : null,
            };
    }
}

[Title("提交评标报告", "Evaluation report submitted")]
[ReplayCheck("report")]
public sealed record ReportFiled(LotId Lot, EvaluationReport Report) : CommitteeEvent(Lot), IQuotedInPublic
{
    /// <summary>
    /// The lot's collusion indicators and advisory hints; null if unchanged since they were last recorded.
    /// </summary>
    public ImmutableArray<ExternalAlert>? Alerts { get; init; }

    /// <summary>The bidders for which the ledger showed no valid deposit; null if there were none.</summary>
    public ImmutableArray<PartyId>? Unsecured { get; init; }

    internal override Evaluation Evolve(Evaluation evaluation) => evaluation.With(Alerts) with { Report = this };

    internal override TenderCommand ToCommand(IReplayContext replay) => new FileReport(Lot, Report.Matters, Report.Clearing?.Missing)
    {
        Opinions = Report.Result?.Opinions,
        Ties = Report.Result?.Ties,
        Alerts = Alerts, Unsecured = Unsecured,
    };
}
