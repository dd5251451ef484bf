using System.Globalization;
using Trading.Grains.Evaluations;
using Trading.Grains.Tenders;
using Trading.Proofs.Draws;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Records;

/// <summary>
/// Verifies the shuffled order in which anonymous bids were scored, by recomputing it from the shuffle key and the
/// random seed (sealing.md D.8).
/// </summary>
internal static class BlindBidOrderChecks
{
    /// <summary>
    /// Verifies the shuffled orders in which anonymous bids were scored. Each order derives from a secret key and a
    /// randomly drawn seed. A commitment to the key must have been recorded before the draw. Each revealed key must
    /// match its commitment, be used only once and reproduce the recorded orders. The public archive holds the orders
    /// published with the result. The restricted archive also holds those used to match score sheets to bidders.
    /// </summary>
    public static string VerifyOrders(TenderArchive record)
    {
        var (lots, orders) = (0, 0);
        foreach (var lot in record.Tender.LotsInOrder)
        {
            LotEvent[] events = [.. record.Acts.Select(act => act.Event).OfType<LotEvent>().Where(one => one.Lot == lot.Id)];
            ArchiveAssert.That(
                lot.BlindKeys is not null == (lot is { Terms.IsBlindByItem: true, Opening: not null }),
                () => $"lot {lot.Id}: the hash of the key that shuffles bids must be recorded if, and only if, the lot "
                    + "was opened and uses item-by-item blind scoring");
            if (lot.BlindKeys is not { } keys)
            {
                ArchiveAssert.That(
                    events.OfType<CandidatesPublished>().All(one => one.Result.BlindOrders is null),
                    () => $"lot {lot.Id}: the order of bids for blind scoring was published, but the hash of the key "
                        + "that shuffled them was not recorded in advance");
                continue;
            }

            ArchiveAssert.That(
                events.SkipWhile(one => one is not OpeningBegan).FirstOrDefault(one =>
                    one is BlindKeyCommitted or DrawCommitted or DrawRevealed) is BlindKeyCommitted,
                () => $"lot {lot.Id}: the hash of the key that shuffles bids for blind scoring was not recorded in "
                    + "time (before the random draw at the bid opening)");
            if (lot.Openings.First().OrderDraw is { Result: { } drawn } draw)
            {
                LotDrawChecks.RepeatDraw(lot, draw, drawn.Seed);
            }

            foreach (var kept in events.OfType<BlindKeyKept>())
            {
                CheckKeyCommitment(record, lot, keys.Commitment, new ShownKey(BlindDraw.Keys - 1, kept.Last));
            }

            BlindOrder[] opened = [.. events.OfType<BidsUnblinded>().Select(one => BlindOrder.Of(one.Key ?? throw MissingKeyError(lot), one.Codes))];
            BlindOrder[] published = [.. events.OfType<CandidatesPublished>().SelectMany(one => PublishedWith(lot, one.Result))];
            CheckOrdersMatchKeys(record, lot, keys.Commitment, opened);
            CheckOrdersMatchKeys(record, lot, keys.Commitment, published);
            (lots, orders) = (lots + 1, orders + opened.Concat(published).DistinctBy(order => order.Key).Sum(order => order.Items.Length));
        }

        return orders > 0 ? string.Create(CultureInfo.InvariantCulture, $"{orders} blind orders reproduced")
            : throw new CheckNotApplicableException(
                lots > 0
                    ? "the evaluation has no result, so the key that shuffles bids for blind scoring was not revealed"
                    : "no lot used blind scoring with the bids shuffled separately for each scoring item");
    }

    private static IEnumerable<BlindOrder> PublishedWith(Lot lot, EvaluationResult result)
    {
        var orders = result.BlindOrders is { IsEmpty: false } shown ? shown : throw MissingKeyError(lot);
        var scoredBidders = result.Marks.Select(mark => mark.Bidder).ToHashSet(StringComparer.Ordinal);
        ArchiveAssert.That(
            orders.SelectMany(order => order.Items).All(item => scoredBidders.IsSubsetOf(item.Bidders.Select(bidder => bidder.Value))),
            () => $"lot {lot.Id}: a scored bid is missing from the shuffled list of bids for blind scoring");
        return orders;
    }

    private static void CheckOrdersMatchKeys(TenderArchive record, Lot lot, Digest commitment, BlindOrder[] orders)
    {
        ArchiveAssert.That(
            orders.Zip(orders.Skip(1)).All(pair => pair.First.Key.Number < pair.Second.Key.Number),
            () => $"lot {lot.Id}: a key that shuffles bids for blind scoring was reused or used out of sequence");
        foreach (var order in orders)
        {
            CheckKeyCommitment(record, lot, commitment, order.Key);
            ArchiveAssert.That(
                BlindBidOrdering.SeedOf(lot) is not null,
                () => $"lot {lot.Id}: no random seed was drawn to shuffle the bids for blind scoring");
            var recomputed = BlindBidOrdering.Of(lot, order.Key.Value, order.Items.SelectMany(item => item.Bidders));
            ArchiveAssert.That(
                recomputed.Select(item => item.Item).SequenceEqual(order.Items.Select(item => item.Item)),
                () => $"lot {lot.Id}: the scoring items for which bids were shuffled differ from the items that "
                    + "require blind scoring");
            foreach (var (drawn, recorded) in recomputed.Zip(order.Items))
            {
                ArchiveAssert.That(
                    drawn.Bidders.SequenceEqual(recorded.Bidders),
                    () => $"lot {lot.Id}, item {drawn.Item}: the recorded order of bids for blind scoring differs from "
                        + "the order recomputed from the archived random values");
            }
        }
    }

    private static void CheckKeyCommitment(TenderArchive record, Lot lot, Digest commitment, ShownKey key) => ArchiveAssert.That(
        key.Number is >= 0 and < BlindDraw.Keys && BlindDraw.Commitment(key.Value, key.Number, record.Tender.Id.Value, lot.Id.Value) == commitment,
        () => $"lot {lot.Id}: the key that shuffles bids for blind scoring does not match the hash recorded for it in "
            + "advance");

    private static CheckFailedException MissingKeyError(Lot lot) => new(
        $"lot {lot.Id}: the key that shuffles bids for blind scoring was not revealed");
}
