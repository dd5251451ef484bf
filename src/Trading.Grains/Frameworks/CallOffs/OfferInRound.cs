using Trading.Evaluation;
using Trading.Grains.Acts;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Signatures;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Frameworks;

/// <summary>The content that a supplier signs when making an offer in a second round of bidding.</summary>
/// <param name="Number">The call-off number.</param>
/// <param name="Price">The unit price.</param>
public sealed record RoundOffer(int Number, Money Price)
{
    /// <summary>Returns the digest to sign.</summary>
    public Digest ToDigest() => FrameworkRules.DigestOf(this);
}

/// <summary>
/// Makes an irrevocable offer in a second round of bidding (二次竞价报价). The price must not exceed the supplier's agreed
/// price, and must undercut the best offer by at least the minimum decrement.
/// </summary>
[Act("二次竞价报价", "Makes a signed offer in a second round (terms/1), at most the caller's agreed price.")]
[By(Role.Bidder)]
public sealed record OfferInRound(RoundOffer Offer, SignedTerms Signed) : FrameworkCommand
{
    internal override Decision<FrameworkEvent> Decide(Framework framework, CommandEnvelope<FrameworkCommand> act)
    {
        if (framework.Open.GetValueOrDefault(Offer.Number) is not { Round: { } round } callOff)
        {
            return FrameworkRefusal.CallOffUnknown;
        }

        var (party, now) = (act.Actor.Party, act.ReceivedAt);
        var refusal = Offer.Price <= Money.Zero ? FrameworkRefusal.Malformed("price")
            : round.Invited.FirstOrDefault(one => one.Supplier == party) is not { } invited
                || framework.LineOf(party, callOff.Item) is null
                ? FrameworkRefusal.EntrantUnknown
            : now >= round.Until || callOff.Award is not null ? FrameworkRefusal.RoundIsOver.With("ended", UtcText.Of(round.Until))
            : Offer.Price > invited.Cap ? FrameworkRefusal.AboveAgreedPrice.With("agreed", invited.Cap)
            : round.Offers.Count(offer => offer.Supplier == party) >= FrameworkLimits.Offers ? FrameworkRefusal.FrameworkFull
            : round.Ladder.Check(Offer.Price, round.Leading(framework, callOff.Item)?.Price, isReverse: true)
            ?? FrameworkRules.CheckSigned(framework, act, Signed, Offer.ToDigest());
        var earliestEnd = now.AddMinutes((long)framework.Pack.Limit(FrameworkRuleIds.LastMinutes).AtLeast!.Value.Floor());
        return refusal is not null
            ? refusal
            : new RoundOfferMade(
                Offer.Number,
                Offer.Price,
                earliestEnd > round.Until ? earliestEnd : round.Until,
                Signed) { At = now, By = act.Actor };
    }
}

/// <summary>
/// A supplier made an offer in a second round of bidding (二次竞价报价). Views and archives hide the supplier until the round
/// ends.
/// </summary>
/// <param name="Until">The round's end time, including any extension that this offer caused.</param>
[Title("二次竞价报价", "Second-round offer made")]
[ReplayCheck("offers")]
public sealed record RoundOfferMade(int Number, Money Price, DateTimeOffset Until, SignedTerms Signed) : CallOffEvent(Number)
{
    internal override CallOff? Change(CallOff? callOff) =>
        callOff?.Round is { } round
            ? callOff with
            {
                Round = round with { Until = Until, Offers = round.Offers.Add(new RoundStep(By.Party, Price, At)) }
            }
            : null;

    internal override OfferInRound ToCommand() => new(new RoundOffer(Number, Price), Signed);
}
