using System.Globalization;
using Trading.Grains.Evaluations;
using Trading.Proofs.Records;

namespace Trading.Grains.Records;

/// <summary>
/// Archive checks that compare a negotiation's final offers with the statements that the suppliers signed. They do not
/// rely on the business rules that accepted the offers.
/// </summary>
internal static class NegotiationChecks
{
    /// <summary>
    /// Checks that each opened final offer was sealed before the deadline, was released after it, and matches the
    /// digest that its supplier signed.
    /// </summary>
    public static string OffersMatchCommitments(TenderArchive record)
    {
        if (!Tenders.ProcurementMethodDefinition.Of(record.Tender).HasTalks)
        {
            throw new CheckNotApplicableException("the procurement method has no negotiation");
        }

        record.RequireVisibleBids();
        var (rounds, offers) = (0, 0);
        foreach (var lot in record.Tender.LotsInOrder)
        {
            var negotiation = NegotiationRules.Of(lot);
            rounds += negotiation?.Rounds.Length ?? 0;
            foreach (var offer in negotiation?.Opened?.Offers ?? [])
            {
                var (signed, released) = (
                    negotiation!.Sealed.FirstOrDefault(one => one.Bidder == offer.Bidder),
                    negotiation.Released.FirstOrDefault(one => one.Bidder == offer.Bidder));
                ArchiveAssert.That(
                    signed?.At < negotiation.Called?.Until && released?.At >= negotiation.Called?.Until,
                    () => $"lot {lot.Id}: the final offer of {offer.Bidder} was not sealed before the deadline, "
                        + "or was not kept sealed until the deadline");
                ArchiveAssert.That(
                    LastOfferRecord.Parse(signed!.Statement.Text).Holds(released!.Salt, offer.Price.Fen),
                    () => $"lot {lot.Id}: the final offer of {offer.Bidder} differs from the one that it signed");
                offers++;
            }
        }

        return string.Create(CultureInfo.InvariantCulture, $"{rounds} rounds, {offers} final offers");
    }
}
