using System.Collections.Immutable;
using Trading.Evaluation;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Grains.Evaluations;

/// <summary>
/// Keeps the ceiling as a ground when the members also fail a bid over its price or its correction. Their vote alone would
/// count as a bidder's answer, and keep the excessive price in the benchmark.
/// </summary>
internal sealed class CorrectionsAboveCeiling(Tender tender, Lot lot)
{
    private ImmutableDictionary<PartyId, CorrectedBid> Bids => field ??= PriceCorrectionRules.Of(tender, lot)
        .Where(bid => bid.Answer is not null && bid.Price > BudgetRules.CeilingOf(tender, lot))
        .ToImmutableDictionary(bid => bid.Bidder);

    public static string ReasonFor(Money corrected) => $"修正后的报价 {corrected} 元高于最高投标限价";

    /// <summary>Whether the grounds of a rejection depend on the committee's decision about such a correction.</summary>
    public bool Affects(Rejection rejection) => lot.Evaluation!.Rules.KeepsCeilingGround
        && rejection.Grounds.Any(found => found.Ground is PriceCorrectionRules.Ground or LateRejections.PriceGround)
        && Bids.ContainsKey(rejection.Bidder);

    /// <summary>Adds the ceiling to the members' grounds. It replaces a vote on the price, which would mean "below cost".</summary>
    public Rejection AddGround(Rejection voted)
    {
        if (!Affects(voted) || PriceCorrectionDecisions.IsAwaited(lot, Bids[voted.Bidder]))
        {
            return voted;
        }

        var ground = CommitteeRules.RulePackOf(tender, lot).Grounds.Single(one => one.Id == LateRejections.PriceGround);
        var ceiling = new RejectionGround(ground.Id, ground.Source, [], [], [ReasonFor(Bids[voted.Bidder].Price)]);
        return voted with { Grounds = voted.Grounds.RemoveAll(found => found.Ground == ground.Id).Add(ceiling) };
    }
}
