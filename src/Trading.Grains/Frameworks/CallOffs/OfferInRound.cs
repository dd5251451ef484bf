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

        var now = act.ReceivedAt;
        var refusal = CheckOffer(framework, callOff, round, act);
        var earliestEnd = now.AddMinutes(
            (long)framework.Pack.Limit(FrameworkRuleIds.LastMinutes).AtLeast!.Value.Floor());
        if (refusal is not null)
        {
            return refusal;
        }

        var until = earliestEnd > round.Until ? earliestEnd : round.Until;
        return new RoundOfferMade(Offer.Number, Offer.Price, until, Signed) { At = now, By = act.Actor };
    }

    private Refusal? CheckOffer(
        Framework framework, CallOff callOff, SecondRound round, CommandEnvelope<FrameworkCommand> act)
    {
        var party = act.Actor.Party;
        if (Offer.Price <= Money.Zero)
        {
            return FrameworkRefusal.Malformed("price");
        }

        if (round.Invited.FirstOrDefault(one => one.Supplier == party) is not { } invited)
        {
            return FrameworkRefusal.EntrantUnknown;
        }

        var isStillAdmitted = framework.LineOf(party, callOff.Item) is not null;
        if (!isStillAdmitted)
        {
            return FrameworkRefusal.EntrantUnknown;
        }

        if (act.ReceivedAt >= round.Until || callOff.Award is not null)
        {
            return FrameworkRefusal.RoundIsOver.With("ended", UtcText.Of(round.Until));
        }

        if (Offer.Price > invited.Cap)
        {
            return FrameworkRefusal.AboveAgreedPrice.With("agreed", invited.Cap);
        }

        if (round.Offers.Count(offer => offer.Supplier == party) >= FrameworkLimits.Offers)
        {
            return FrameworkRefusal.FrameworkFull;
        }

        return round.Ladder.Check(Offer.Price, round.Leading(framework, callOff.Item)?.Price, isReverse: true)
            ?? FrameworkRules.CheckSigned(framework, act, Signed, Offer.ToDigest());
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
