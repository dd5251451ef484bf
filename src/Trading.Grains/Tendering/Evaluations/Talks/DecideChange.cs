using Trading.Grains.Acts;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Grains.Evaluations;

/// <summary>
/// The purchaser's representative confirms or rejects a proposed change of requirements. Only a confirmed change is
/// sent to the suppliers, all at the same time.
/// </summary>
/// <param name="Number">The proposal's number.</param>
[Act("确认实质性变动", "Confirms or rejects a change of requirements; all suppliers are notified of a confirmed change together.")]
[By(Role.Tenderee), During(LotStage.Evaluating)]
public sealed record DecideChange(LotId Lot, int Number, bool IsConfirmed) : CommitteeCommand(Lot)
{
    internal override Decision<TenderEvent> Decide(LotCommandContext act) =>
        MemberCommandContext.Of(act, null, EvaluationStage.Talks).Refusal is { } early ? early
        : act.Lot.Evaluation!.Talks!.Proposed?.Number != Number ? NegotiationRules.Cite(act.Tender, EvaluationRefusal.ChangeUnknown)
        : new ChangeDecided(act.Id, Number, IsConfirmed) { At = act.At, By = act.Actor };
}

[Title("确认实质性变动", "Substantive change decided")]
[ReplayCheck("talks")]
public sealed record ChangeDecided(LotId Lot, int Number, bool IsConfirmed) : TalkEvent(Lot)
{
    internal override Talks Evolve(Talks talks) => talks with
    {
        Proposed = null,
        Changes = IsConfirmed && talks.Proposed is { } one
            ? talks.Changes.Add(new NeedsChange(talks.Changes.Length + 1, one.Subject, one.Text, At))
            : talks.Changes,
    };

    internal override TenderCommand ToCommand(IReplayContext replay) => new DecideChange(Lot, Number, IsConfirmed);
}
