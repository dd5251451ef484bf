using Trading.Grains.Acts;
using Trading.Grains.Shell;
using Trading.Grains.Signatures;
using Trading.Grains.Tenders;
using Trading.Proofs.Records;

namespace Trading.Grains.Evaluations;

/// <summary>
/// A supplier withdraws from the negotiation before making its final offer, with a signed <c>leave/1</c> statement.
/// This is allowed even during a suspension, and the supplier's bid bond is refunded.
/// </summary>
[Act("退出谈判", "Withdraws a supplier from the negotiation before its final offer; its bond is refunded.")]
[Within]
[By(Role.Bidder), During(LotStage.Evaluating)]
public sealed record LeaveTalks(LotId Lot, SignedText Statement, string Certificate) : CommitteeCommand(Lot)
{
    internal override Decision<TenderEvent> Decide(LotCommandContext act)
    {
        var read = SignedStatementVerifier.Read(act.Act, Statement, Certificate, LeaveRecord.Parse);
        var (supplier, record) = (act.Actor.Party, read.Record);
        var refusal = NegotiationRules.CheckSupplier(act) ?? read.Refusal
            ?? SignedStatementVerifier.CheckFieldsMatch(
                ("tender", record.Tender == act.Tender.Id.Value),
                ("lot", record.Lot == act.Id.Value),
                ("bidder", record.Bidder == supplier.Value))
            ?? (act.Lot.Evaluation!.Talks!.Sealed.Any(one => one.Bidder == supplier) ? EvaluationRefusal.LastOfferMade
                : !NegotiationRules.MayLeave(act.Tender, act.Lot, supplier) ? EvaluationRefusal.TalksNotOpen
                : null);
        return refusal is not null ? NegotiationRules.Cite(act.Tender, refusal)
            : new TalksLeft(
                act.Id, supplier, Statement, Certificate,
                NegotiationRules.AreTooFew(act, NegotiationRules.Remaining(act.Tender, act.Lot).Remove(supplier)))
            {
                At = act.At, By = act.Actor,
            };
    }
}

/// <summary>A supplier withdrew from the negotiation.</summary>
/// <param name="AreTooFew">Whether too few suppliers remain after this withdrawal.</param>
[Title("退出谈判", "Supplier withdrew from the negotiation")]
[ReplayCheck("talks")]
public sealed record TalksLeft(LotId Lot, PartyId Bidder, SignedText Statement, string Certificate, bool AreTooFew) : TalkEvent(Lot)
{
    internal override Talks Evolve(Talks talks) => talks with { Left = talks.Left.Add(this), AreTooFew = AreTooFew };

    internal override TenderCommand ToCommand(IReplayContext replay) => new LeaveTalks(Lot, Statement, Certificate);
}
