using System.Collections.Immutable;
using Trading.Grains.Tenders;

namespace Trading.Web.Consortia;

/// <summary>The consortia that a page shows, and the bids that are invalid by their law.</summary>
/// <param name="IsPanel">Whether it stands by itself, and not within a sheet.</param>
internal sealed record ConsortiaTable(ImmutableArray<ConsortiaTable.Bid> Bids, bool IsPanel = true)
{
    /// <summary>Of an opening as the viewer may see it; nothing before there is one.</summary>
    public static ConsortiaTable Of(OpeningView? opening, Func<Grains.Shell.PartyId, string> nameOf) =>
        new([.. from row in opening?.Rows ?? [] where row.Members is not null || row.Invalid is not null select new Bid(nameOf(row.Bidder), row.Members ?? [], row.Invalid)]);

    /// <summary>Of the candidates.</summary>
    public static ConsortiaTable Of(ResultView result, Func<Grains.Shell.PartyId, string> nameOf) => new([.. result.Consortia.Select(one => new Bid(nameOf(one.Bidder), one.Members, null))]);

    /// <summary>The others of a bid in one line, for the room's board.</summary>
    public static string Beside(OpeningRow? row) => string.Join(' ', (row?.Members ?? []).Skip(1).Where(one => one.HasSigned).Select(one => $"＋ {one.Name}"));

    /// <param name="Members">None of a bid that is no consortium's, or whose agreement is none.</param>
    internal sealed record Bid(string Bidder, ImmutableArray<ConsortiumMember> Members, InvalidBid? Invalid);
}
