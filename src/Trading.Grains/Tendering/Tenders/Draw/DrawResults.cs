using System.Collections.Immutable;
using Trading.Evaluation;
using Trading.Evaluation.PriceMethods;
using Trading.Grains.Acts;
using Trading.Grains.Rounds;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;

namespace Trading.Grains.Tenders;

/// <summary>
/// The draw was voided and starts again. The event includes evidence of the fault, because a party that could void a
/// draw at will could retry until it liked the outcome.
/// </summary>
/// <param name="Party">The party at fault.</param>
/// <param name="Cause">The identifier of the reason why the draw was voided.</param>
/// <param name="Envelope">The malformed envelope, as signed by the party at fault; null for other causes.</param>
/// <param name="Reveal">
/// The revealed secret that does not match the secret in the party's envelope; null for other causes.
/// </param>
[Title("抽取作废（招标项目）", "Draw voided (tender)", InDossier = "抽取作废")]
[ReplayCheck("draw-acts")]
public sealed record DrawVoided(LotId Lot, int Party, string Cause, SignedText? Envelope = null, Digest? Reveal = null)
    : LotEvent(Lot)
{
    internal override Lot Evolve(Lot lot) => lot.InDraw(this);

    internal override TenderCommand? ToCommand(IReplayContext replay)
    {
        if (Envelope is { } envelope)
        {
            return new HandInDrawEnvelope(Lot, envelope);
        }

        if (Reveal is { } reveal)
        {
            return new RevealDraw(Lot, reveal);
        }

        if (Cause == DrawRoundRules.Withheld)
        {
            return new RecoverDrawReveal(Lot, Party, DrawRoundRules.NoShare);
        }

        return null;
    }
}

/// <summary>The price coefficient was drawn.</summary>
/// <param name="Coefficient">
/// The drawn value as published, such as 0.03. It is 0 if prices are scored by a formula, whose drawn coefficients are
/// in <c>Values</c>.
/// </param>
[Title("抽取系数", "Coefficient drawn")]
[ReplayCheck("draw-acts")]
public sealed record CoefficientDrawn(LotId Lot, Digest Seed, int Index, Rational Coefficient) : LotEvent(Lot)
{
    /// <summary>
    /// The values of the price formula's random coefficients, derived from the draw's seed; null if there are no such
    /// coefficients.
    /// </summary>
    public ImmutableArray<DrawnValue>? Values { get; init; }

    internal override Lot Evolve(Lot lot) => lot.InOpening(this, opening => opening with { Draw = opening.Draw with { Result = this } });
}

/// <summary>The order of tied bids was drawn (并列抽取) after the candidates were published.</summary>
/// <param name="Order">
/// All tied bidders in the order drawn. The order applies only among bidders of the same rank.
/// </param>
[Title("并列抽取", "Tie broken by a draw")]
[ReplayCheck("draw-acts")]
public sealed record TiesDrawn(LotId Lot, Digest Seed, ImmutableArray<PartyId> Order) : LotEvent(Lot)
{
    internal override Lot Evolve(Lot lot) => lot with { Award = lot.Award with { Draw = lot.Award.Draw with { Result = this } } };
}
