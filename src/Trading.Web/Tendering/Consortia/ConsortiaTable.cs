using System.Collections.Immutable;
using Trading.Grains.Tenders;

namespace Trading.Web.Tendering.Consortia;

/// <summary>The consortia shown on a page, and the bids that are invalid under the consortium rules.</summary>
/// <param name="IsPanel">Whether the table is a standalone panel, as opposed to part of a document.</param>
internal sealed record ConsortiaTable(ImmutableArray<ConsortiaTable.Bid> Bids, bool IsPanel = true)
{
    /// <summary>Builds the table from the viewer's view of an opening; empty before the opening.</summary>
    public static ConsortiaTable Of(OpeningView? opening, Func<Grains.Shell.PartyId, string> nameOf) =>
        new(
            [
                .. from row in opening?.Rows ?? []
                    where row.Members is not null || row.Invalid is not null
                    select new Bid(nameOf(row.Bidder), row.Members ?? [], row.Invalid)
            ]);

    /// <summary>Builds the table for the award candidates.</summary>
    public static ConsortiaTable Of(ResultView result, Func<Grains.Shell.PartyId, string> nameOf) =>
        new([.. result.Consortia.Select(one => new Bid(nameOf(one.Bidder), one.Members, null))]);

    /// <summary>
    /// Returns the names of a bid's other consortium members on one line, to be shown beside the bidder's name at the
    /// bid opening.
    /// </summary>
    public static string Beside(OpeningRow? row) => string.Join(' ', (row?.Members ?? []).Skip(1).Where(one => one.HasSigned).Select(one => $"＋ {one.Name}"));

    /// <summary>One bid's row in the consortia table.</summary>
    /// <param name="Members">
    /// The consortium's members; empty if the bid is not from a consortium or its agreement is invalid.
    /// </param>
    internal sealed record Bid(string Bidder, ImmutableArray<ConsortiumMember> Members, InvalidBid? Invalid);
}
