using Trading.Grains.Acts;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Records;

namespace Trading.Grains.Evaluations;

/// <summary>
/// Between rounds, proposes a change to requirements that the documents declare changeable
/// (政府采购非招标采购方式管理办法 第三十二条).
/// </summary>
/// <param name="Subject">The requirement to change, which must be one of <see cref="TalkTerms.Changeable"/>.</param>
[Act("提出实质性变动", "Proposes a change to requirements that the documents allow to change; suppliers are not notified yet.")]
[By(Role.Expert, Role.Tenderee), During(LotStage.Evaluating)]
public sealed record ProposeChange(LotId Lot, string Subject, string Text) : CommitteeCommand(Lot)
{
    internal override Decision<TenderEvent> Decide(LotCommandContext act)
    {
        // The maximum number of negotiation rounds also caps the number of proposed changes, because suppliers need a
        // further round to respond to each change.
        var refusal = NegotiationRules.CheckChair(act, MemberCommandContext.CheckText(Text), EvaluationStage.Talks) ?? NegotiationRules.CheckNothingPending(act)
            ?? (act.Terms.Talks?.Changeable.Contains(Subject) != true ? EvaluationRefusal.NotChangeable
                : act.Lot.Evaluation!.Talks is { Proposals: >= RecordLimits.TalkRounds }
                    or { Rounds.Length: >= RecordLimits.TalkRounds }
                    ? EvaluationRefusal.TooManyRounds
                : null);
        return refusal is not null ? NegotiationRules.Cite(act.Tender, refusal)
            : new ChangeProposed(act.Id, act.Lot.Evaluation!.Talks!.Proposals + 1, Subject, Text) { At = act.At, By = act.Actor };
    }
}

/// <summary>The panel proposed a change of requirements.</summary>
/// <param name="Number">The proposal's number in the lot.</param>
[Title("提出实质性变动", "Substantive change proposed")]
[ReplayCheck("talks")]
public sealed record ChangeProposed(LotId Lot, int Number, string Subject, string Text) : TalkEvent(Lot)
{
    internal override Talks Evolve(Talks talks) => talks with { Proposed = this, Proposals = Number };

    internal override TenderCommand ToCommand(IReplayContext replay) => new ProposeChange(Lot, Subject, Text);
}
