using System.Collections.Immutable;
using System.Text;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Draws;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Evaluations;

/// <summary>
/// A secret key that shuffles the order of bids for anonymous scoring. The key is disclosed once the scores from that
/// anonymous scoring are revealed.
/// </summary>
/// <param name="Number">The key's zero-based index.</param>
public sealed record ShownKey(int Number, Digest Value);

/// <summary>The shuffled order in which bids are scored anonymously for one criterion.</summary>
public sealed record ItemOrder(string Item, ImmutableArray<PartyId> Bidders);

/// <summary>
/// A disclosed shuffling key for anonymous scoring, and the order of bids that it gives for each criterion.
/// </summary>
public sealed record BlindOrder(ShownKey Key, ImmutableArray<ItemOrder> Items)
{
    internal static BlindOrder Of(ShownKey key, ImmutableArray<BlindCode> codes) =>
        new(key, [.. codes.GroupBy(code => code.Item ?? "").Select(item => new ItemOrder(item.Key, [.. item.Select(code => code.Bidder)]))]);
}

/// <summary>
/// Blind scoring by criterion (逐项暗评, 公共资源交易中心招标投标现场管理暂行办法 第十三条). If the documents require
/// it, bids are renumbered for each criterion, so recognizing a bidder under one reveals nothing about the others.
/// </summary>
internal static class BlindBidOrdering
{
    /// <summary>
    /// Whether a lot can show its bids in a different random order for each anonymously scored criterion. The lot must
    /// have at least one such criterion. Its procurement method must also have a public opening, where the random seed
    /// is drawn, and a published ranking, so that the orders can be reproduced.
    /// </summary>
    public static bool IsPossible(Tender tender, LotTerms terms) =>
        terms.IsBlind == true
        && !ScoreSheetSchema.BlindItems(terms).IsEmpty
        && ProcurementMethodDefinition.Of(tender) is { HasPublicOpening: true, Shortlists: null };

    /// <summary>
    /// Whether the next bid opening must create the keys that shuffle bids for anonymous scoring. True if the lot
    /// shuffles its bids separately for each scoring criterion and has had no opening yet.
    /// </summary>
    public static bool NeedsKeys(Lot lot) => lot is { Terms.IsBlindByItem: true, Opening: null };

    /// <summary>
    /// Whether this opening needs a separate random draw to shuffle the bids for anonymous scoring. If the benchmark
    /// price has a random draw, the shuffle reuses that draw's seed instead.
    /// </summary>
    public static bool HasOwnDraw(Lot lot) => lot is { BlindKeys: not null, Opening.Stage: not OpeningStage.Second } && !BenchmarkDrawInputs.IsDrawn(lot);

    /// <summary>
    /// Returns the seed for shuffling bids, from the random draw at the lot's first opening; null until that draw is
    /// made.
    /// </summary>
    public static Digest? SeedOf(Lot lot) => lot.Openings.FirstOrDefault() is { } first ? first.OrderDraw.Result?.Seed ?? first.Draw.Result?.Seed : null;

    /// <summary>
    /// Returns the current or most recently used secret key for shuffling bids in blind scoring. Returns null if the
    /// bids are not shuffled separately for each criterion.
    /// </summary>
    public static ShownKey? KeyOf(Lot lot) =>
        lot is { BlindKeys.Last: { } last, Evaluation.IsBlind: true }
        && CountUsedKeys(lot) - 1 is var number and < BlindDraw.Keys
            ? new ShownKey(number, BlindDraw.KeyOf(last, number))
            : null;

    /// <summary>
    /// Returns a refusal if the lot has used all of its secret keys for shuffling bids in anonymous scoring. Each key
    /// is disclosed after use, so it cannot be used again.
    /// </summary>
    public static Refusal? CheckKeyLeft(Lot lot) =>
        lot.BlindKeys is not null && CountUsedKeys(lot) >= BlindDraw.Keys
            ? EvaluationRefusal.BlindKeysSpent.With("most", BlindDraw.Keys)
            : null;

    /// <summary>
    /// Uses the key to compute the shuffled order in which bids are shown for each criterion. All opened bids are
    /// shuffled first, and those not being scored are removed afterwards. Excluding a bid therefore does not reorder
    /// the others.
    /// </summary>
    public static ImmutableArray<ItemOrder> Of(Lot lot, Digest key, IEnumerable<PartyId> scoredBidders)
    {
        var (counted, seed) = (scoredBidders.ToHashSet(), SeedOf(lot).GetValueOrDefault());
        string[] opened = [.. from verdict in lot.Openings.First().Verdicts?.Verdicts ?? [] where verdict.IsOpened select verdict.Bidder.Value];
        return
        [
            .. from item in ScoreSheetSchema.BlindItems(lot.Terms!)
               select new ItemOrder(item.Id, [.. BlindDraw.Order(key, seed, item.Id, opened).Select(bidder => new PartyId(bidder)).Where(counted.Contains)]),
        ];
    }

    /// <summary>
    /// Returns the anonymised bids that a committee member sees under each scoring criterion. A bid has a different
    /// anonymous code under each criterion, and its files' real digests would let members link those codes. Each digest
    /// is therefore replaced by an opaque id that differs for each criterion and each set of codes.
    /// </summary>
    public static ImmutableArray<ItemBids> BidsOf(Lot lot, ImmutableArray<BlindCode> codes)
    {
        var (evaluation, items) = (lot.Evaluation!, ScoreSheetSchema.BlindItems(lot.Terms!));
        ImmutableArray<ItemName> names = [.. items.Select(ItemName.Of)];
        var parts = codes.Select(code => code.Bidder).Distinct().ToDictionary(bidder => bidder, bidder => EvaluationViews.BlindPartsOf(lot, bidder).ToArray());
        return
        [
            .. from item in codes.GroupBy(code => code.Item!)
               select new ItemBids(item.Key,
               [
                   .. from code in item
                      select new MarkedBid(new PartyId(code.Code), null,
                      [
                          .. from part in parts[code.Bidder]
                             let handle = Sm3.Hmac(evaluation.BlindKeys[^1].AsSpan(), Encoding.UTF8.GetBytes($"handle\n{item.Key}\n{code.Code}"))
                             select new OpenedPart(part.Part, new Digest(handle), IsBlind: true)
                             {
                                 Source = new PartSource(part.Content, item.Key, names, part.Covered)
                             },
                      ]),
               ]),
        ];
    }

    /// <summary>
    /// Counts the keys used so far to shuffle the lot's bids for blind scoring. A partial re-evaluation reuses the
    /// earlier evaluation's keys, so those are counted only once.
    /// </summary>
    private static int CountUsedKeys(Lot lot) =>
        lot.Former.Where(former => former.Order.Scope is null).Sum(former => former.Evaluation?.BlindKeys.Length ?? 0)
        + (lot.Evaluation?.BlindKeys.Length ?? 0);
}
