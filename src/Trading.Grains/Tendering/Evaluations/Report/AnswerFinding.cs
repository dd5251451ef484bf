using System.Collections.Immutable;
using Trading.Grains.Acts;
using Trading.Grains.Alerts;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Grains.Evaluations;

/// <summary>
/// Answers in writing a finding (an issue flagged to the evaluation committee). A finding about one member is answered
/// by that member, and any other by the chair.
/// </summary>
[Act("说明提示事项", "Answers a finding in writing.")]
[By(Role.Expert, Role.Tenderee), During(LotStage.Evaluating)]
public sealed record AnswerFinding(LotId Lot, string Finding, string Text) : CommitteeCommand(Lot)
{
    /// <summary>The lot's current collusion indicators and advisory hints. Set by the server.</summary>
    public ImmutableArray<ExternalAlert>? Alerts { get; init; }

    internal override Decision<TenderEvent> Decide(LotCommandContext act)
    {
        // A question from the supervisor can be answered before the evaluation reaches the summary stage.
        var kind = EvaluationFinding.KindOf(Finding);
        var isQuestion = kind == AlertKind.Question;
        var member = isQuestion
            ? MemberCommandContext.Of(
                act, MemberCommandContext.CheckText(Text), EvaluationStage.Recusal, EvaluationStage.Review,
                EvaluationStage.Scoring, EvaluationStage.Summary)
            : ReportFinding.IsAnsweredInReview(Finding) ? MemberCommandContext.Of(
                act, MemberCommandContext.CheckText(Text), EvaluationStage.Review, EvaluationStage.Summary)
            : MemberCommandContext.Of(act, MemberCommandContext.CheckText(Text), EvaluationStage.Summary);
        if (member.Refusal is { } early)
        {
            return early;
        }

        var changedAlerts = ExternalAlerts.IfChanged(act.Lot, Alerts);
        var answerable = isQuestion
            ? SupervisionRules.RequestsAsFindings(act.Lot.Evaluation!)
            : AnswerableFindings(act.Tender, act.Lot.With(changedAlerts));
        if (answerable.FirstOrDefault(one => one.Id == Finding) is not { } finding)
        {
            return EvaluationRefusal.FindingUnknown;
        }

        if (finding.Member is null
            && MemberCommandContext.CheckLeader(act.Lot.Evaluation!, member.Seat) is { } notLeader)
        {
            return notLeader;
        }

        if (finding.Member is { } addressee && addressee != member.Seat.Number)
        {
            return EvaluationRefusal.FindingOfAnother.With("member", addressee);
        }

        return new FindingAnswered(act.Id, Finding, member.Seat.Number, Text)
        {
            At = act.At, By = act.Actor, Alerts = changedAlerts,
        };
    }

    private static IEnumerable<EvaluationFinding> AnswerableFindings(Tender tender, Lot lot) =>
        (lot.Evaluation!.Stage == EvaluationStage.Review ? CommitteeAlerts.InReview(tender, lot) : CommitteeAlerts.All(tender, lot))
            .Where(one => one.AcceptsTextAnswer()).Select(one => one.Finding);
}

[Title("说明提示事项", "Finding answered")]
[ReplayCheck("report")]
public sealed record FindingAnswered(LotId Lot, string Finding, int Member, string Text) : CommitteeEvent(Lot)
{
    /// <summary>
    /// The lot's collusion indicators and advisory hints; null if unchanged since they were last recorded.
    /// </summary>
    public ImmutableArray<ExternalAlert>? Alerts { get; init; }

    internal override Evaluation Evolve(Evaluation evaluation)
    {
        var current = evaluation.With(Alerts);
        return current with { Answers = current.Answers.SetItem(Finding, this) };
    }

    internal override TenderCommand ToCommand(IReplayContext replay) => new AnswerFinding(Lot, Finding, Text) { Alerts = Alerts };
}
