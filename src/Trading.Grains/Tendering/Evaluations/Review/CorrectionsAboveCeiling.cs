using System.Collections.Immutable;
using Trading.Evaluation;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Grains.Evaluations;

/// <summary>
/// Keeps the ceiling as a ground when the members also fail a bid over its price, its correction or a ground of the detailed
/// review. Their vote alone would keep the excessive price in the benchmark.
/// </summary>
internal sealed class CorrectionsAboveCeiling(Tender tender, Lot lot)
{
    private ImmutableDictionary<PartyId, CorrectedBid> Bids => field ??= PriceCorrectionRules.Of(tender, lot)
        .Where(bid => bid.Answer is not null && bid.Price > BudgetRules.CeilingOf(tender, lot))
        .ToImmutableDictionary(bid => bid.Bidder);

    public static string ReasonFor(Money corrected) => $"修正后的报价 {corrected} 元高于最高投标限价";

    /// <summary>Whether the grounds of a rejection depend on the committee's decision about such a correction.</summary>
    public bool Affects(Rejection rejection)
    {
        if (!lot.Evaluation!.Rules.KeepsCeilingGround || !Bids.ContainsKey(rejection.Bidder))
        {
            return false;
        }

        var isAboutPrice = rejection.Grounds.Any(found => found.Ground is PriceCorrectionRules.Ground or LateRejections.PriceGround);
        return isAboutPrice || !LateRejections.Of(lot, [rejection]).IsEmpty;
    }

    /// <summary>Whether the bid is rejected for such a correction. The members' vote on its price then does not mean "below cost".</summary>
    public static bool IsGroundOf(Rejection rejection) =>
        rejection.Grounds.Any(found => found is { Ground: LateRejections.PriceGround, For.IsEmpty: true });

    /// <summary>Adds the ceiling to the members' grounds.</summary>
    public Rejection AddGround(Rejection voted)
    {
        if (!Affects(voted) || PriceCorrectionDecisions.IsAwaited(lot, Bids[voted.Bidder]))
        {
            return voted;
        }

        var ground = CommitteeRules.RulePackOf(tender, lot).Grounds.Single(one => one.Id == LateRejections.PriceGround);
        var ceiling = new RejectionGround(ground.Id, ground.Source, [], [], [ReasonFor(Bids[voted.Bidder].Price)]);
        return voted with { Grounds = voted.Grounds.Add(ceiling) };
    }
}
