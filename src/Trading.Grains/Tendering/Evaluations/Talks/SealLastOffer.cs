using Trading.Grains.Acts;
using Trading.Grains.Shell;
using Trading.Grains.Signatures;
using Trading.Grains.Tenders;
using Trading.Proofs.Records;

namespace Trading.Grains.Evaluations;

/// <summary>
/// A supplier submits a sealed final offer (最后报价) by signing a digest of the price (format <c>last-offer/1</c>). Each
/// supplier can do so once, before the deadline. The trading centre cannot read the price.
/// </summary>
/// <param name="Envelope">
/// The secret and price, encrypted to the supplier's own key; base64. Null if the supplier stores them itself.
/// </param>
[Act("密封提交最后报价", "Submits a binding sealed final offer that nobody can read until the supplier releases it.")]
[By(Role.Bidder), During(LotStage.Evaluating)]
public sealed record SealLastOffer(LotId Lot, SignedText Statement, string Certificate, string? Envelope = null) : CommitteeCommand(Lot)
{
    /// <summary>
    /// The maximum length in characters of <c>Envelope</c>, the supplier's encrypted copy of its secret and price.
    /// </summary>
    public const int MaximumEnvelope = 16_384;

    /// <summary>Whether a supplier was asked for a final offer and has made none, regardless of the deadline.</summary>
    internal static bool IsAwaited(Lot lot, PartyId supplier) => lot.Evaluation is { IsScored: true, Talks: { Called: not null } talks }
        && NegotiationRules.StatusOf(lot, supplier) == TalkStanding.In && talks.Sealed.All(one => one.Bidder != supplier);

    internal override Decision<TenderEvent> Decide(LotCommandContext act)
    {
        var read = SignedStatementVerifier.Read(act.Act, Statement, Certificate, LastOfferRecord.Parse);
        var (supplier, record, talks) = (act.Actor.Party, read.Record, act.Lot.Evaluation?.Talks);
        var refusal = NegotiationRules.CheckSupplier(act) ?? read.Refusal
            ?? SignedStatementVerifier.CheckFieldsMatch(
                ("tender", record.Tender == act.Tender.Id.Value),
                ("lot", record.Lot == act.Id.Value),
                ("bidder", record.Bidder == supplier.Value))
            ?? CheckOffer(act, talks!, record);
        if (refusal is not null)
        {
            return NegotiationRules.Cite(act.Tender, refusal);
        }

        return new LastOfferSealed(act.Id, supplier, Statement, Certificate, Envelope) { At = act.At, By = act.Actor };
    }

    private Refusal? CheckOffer(LotCommandContext act, Talks talks, LastOfferRecord record)
    {
        var supplier = act.Actor.Party;
        if (talks.Sealed.Any(one => one.Bidder == supplier))
        {
            return EvaluationRefusal.LastOfferMade;
        }

        if (talks.Called is { } called && (talks.IsClosed || act.At >= called.Until))
        {
            return EvaluationRefusal.LastOffersOver.With("until", UtcText.Of(called.Until));
        }

        if (!IsAwaited(act.Lot, supplier))
        {
            return EvaluationRefusal.LastOfferNotAsked;
        }

        if (record.Changes != talks.Changes.Length)
        {
            return EvaluationRefusal.NeedsChanged.With("changes", talks.Changes.Length);
        }

        if (Envelope is not null
            && (Envelope.Length is 0 or > MaximumEnvelope || !System.Buffers.Text.Base64.IsValid(Envelope)))
        {
            return EvaluationRefusal.OfferEnvelopeMalformed;
        }

        return null;
    }
}

[Title("密封提交最后报价", "Final offer sealed in a negotiation")]
[ReplayCheck("talks")]
public sealed record LastOfferSealed(LotId Lot, PartyId Bidder, SignedText Statement, string Certificate, string? Envelope = null) : TalkEvent(Lot)
{
    internal override Talks Evolve(Talks talks) => talks with { Sealed = talks.Sealed.Add(this) };

    internal override TenderCommand ToCommand(IReplayContext replay) => new SealLastOffer(Lot, Statement, Certificate, Envelope);
}
