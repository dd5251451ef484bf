using Trading.Evaluation;
using Trading.Grains.Acts;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;

namespace Trading.Grains.Evaluations;

/// <summary>
/// A supplier reveals the price and salt of its sealed final offer, after the offer deadline and any scoring. This is
/// accepted until the offers are opened, because no price is visible before then. No new signature is needed, because
/// the supplier already signed the offer's digest.
/// </summary>
[Act("解密最后报价", "Releases the price and secret of a supplier's final offer; the group sees all offers together.")]
[By(Role.Bidder), During(LotStage.Evaluating)]
public sealed record ReleaseLastOffer(LotId Lot, Money Price, Digest Salt) : CommitteeCommand(Lot)
{
    internal override Decision<TenderEvent> Decide(LotCommandContext act)
    {
        var (supplier, evaluation) = (act.Actor.Party, act.Lot.Evaluation);
        var refusal = NegotiationRules.CheckSupplier(act)
            ?? (evaluation!.Stage != EvaluationStage.OfferRelease
                || !NegotiationRules.Unreleased(act.Tender, act.Lot).Contains(supplier)
                ? EvaluationRefusal.OfferReleaseNotAsked
                : Price <= Money.Zero
                    || !LastOfferRecord.Parse(
                        evaluation.Talks!.Sealed.First(one => one.Bidder == supplier).Statement.Text)
                        .Holds(Salt, Price.Fen)
                    ? EvaluationRefusal.OfferNotAsSealed
                : null);
        return refusal is not null
            ? NegotiationRules.Cite(act.Tender, refusal)
            : new LastOfferReleased(act.Id, supplier, Price, Salt) { At = act.At, By = act.Actor };
    }
}

[Title("解密最后报价", "Final offer decrypted")]
[ReplayCheck("talks")]
public sealed record LastOfferReleased(LotId Lot, PartyId Bidder, Money Price, Digest Salt) : TalkEvent(Lot)
{
    internal override Talks Evolve(Talks talks) => talks with { Released = talks.Released.Add(this) };

    internal override TenderCommand ToCommand(IReplayContext replay) => new ReleaseLastOffer(Lot, Price, Salt);
}
