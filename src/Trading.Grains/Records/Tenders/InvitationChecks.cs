using System.Globalization;
using Trading.Grains.Tenders;

namespace Trading.Grains.Records;

/// <summary>Checks invitations and shortlists.</summary>
internal static class InvitationChecks
{
    /// <summary>
    /// Checks that the drawn order of invitees follows from the parties' revealed secrets, and that every bidder
    /// visible in the archive was invited.
    /// </summary>
    public static string OnlyInviteesBid(TenderArchive record)
    {
        var lots = record.Tender.LotsInOrder.Where(lot => InvitationRules.IsNeeded(record.Tender, lot)).ToArray();
        foreach (var lot in lots)
        {
            if (lot.Invitation.Draw is { Result: { } drawn } draw)
            {
                var order = LotDrawChecks.RepeatDraw(lot, draw, drawn.Seed).Select(place => int.Parse(place, CultureInfo.InvariantCulture));
                ArchiveAssert.That(
                    order.SequenceEqual(drawn.Order),
                    () => $"lot {lot.Id}: the recorded order of the candidates for invitation to bid differs from the "
                        + "order drawn");
            }

            foreach (var bid in record.Acts.Select(act => act.Event).OfType<BidSubmitted>().Where(bid => bid.Lot == lot.Id))
            {
                ArchiveAssert.That(
                    InvitationRules.MayBid(record.Tender, lot, bid.By),
                    () => $"lot {lot.Id}: {bid.Bidder} submitted a bid without being invited");
            }
        }

        return lots.Length == 0
            ? throw new CheckNotApplicableException("no lot was restricted to invited bidders")
            : string.Join(", ", lots.Select(lot => lot.Invitation.Listed is null
                ? $"lot {lot.Id}: never opened, so its list of invitees is withheld"
                : string.Create(CultureInfo.InvariantCulture, $"lot {lot.Id}: {lot.Invitation.Invited().Count()} invited")));
    }

    /// <summary>
    /// Describes the shortlists that this archive discloses. A separate check replays the archive's commands to verify
    /// that the shortlists follow the rules.
    /// </summary>
    public static string DescribeShortlists(TenderArchive record)
    {
        var lots = record.Tender.LotsInOrder.Where(lot => lot.Award.Notified is not null).ToArray();
        if (lots.Length == 0)
        {
            throw new CheckNotApplicableException("no lot ended with a shortlist of suppliers");
        }

        record.RequireVisibleBids();
        return string.Join(", ", lots.Select(lot => lot.Award.Shortlist is { } shortlist
            ? string.Create(CultureInfo.InvariantCulture, $"lot {lot.Id}: {shortlist.Parties.Length} shortlisted")
            : throw new CheckFailedException(
                $"lot {lot.Id}: bidders were notified of the results, but the archive has no shortlist of suppliers")));
    }
}
