using System.Globalization;
using System.Text;
using Microsoft.AspNetCore.Mvc;
using Microsoft.AspNetCore.Mvc.RazorPages;
using Trading.Application.Auctions;
using Trading.Application.Parties;
using Trading.Grains.Auctions;
using Trading.Grains.Journal;
using Trading.Grains.Shell;
using Trading.Web.Platform.Components;
using Trading.Web.Platform.Identity;

namespace Trading.Web.Tendering.Bidder;

/// <summary>A printable list of the visitor's accepted offers in one auction, with their prices and signed receipts (报价回执).</summary>
internal sealed class OfferReceiptsModel(
    IAuctionIndex auctions,
    IGrainFactory grains,
    CurrentUserAccessor visitors,
    IJournal journal,
    OfferReceiptQuery receipts) : PageModel
{
    private const int PageSize = 100;

    public AuctionRoom Room { get; private set; } = null!;

    public CurrentUser Visitor { get; private set; } = null!;

    /// <summary>The visitor's offers on this page; null if the visitor made none.</summary>
    public OwnAuctionOffers? Own { get; private set; }

    public int Pages { get; private set; }

    public int Shown { get; private set; }

    public async Task<IActionResult> OnGetAsync(string auction)
    {
        if (Find(auction) is not { } shown)
        {
            return NotFound();
        }

        (Room, Visitor) = (shown.Room, (await visitors.Find())!);
        if (await OwnAuctionOffers.ForAuction(shown, grains, Visitor) is { Offers.IsEmpty: false } own)
        {
            Pages = (own.Offers.Length + PageSize - 1) / PageSize;
            Shown = Math.Clamp(PortalFilter.Read(Request.Query).Page, 1, Pages);
            Own = own with { Offers = [.. own.Offers.Skip((Shown - 1) * PageSize).Take(PageSize)] };
        }

        return Page();
    }

    /// <summary>Returns the receipt for the visitor's offer at the given position in the offer history.</summary>
    public async Task<IActionResult> OnGetFileAsync(string auction, long height, CancellationToken cancellation)
    {
        if (Find(auction) is not { } shown || await OwnAuctionOffers.ForAuction(shown, grains, (await visitors.Find())!) is not { } own
            || own.Offers.FirstOrDefault(one => one.Height == height) is not { } offer)
        {
            return NotFound();
        }

        var (stream, type) = (StreamId.Of(AuctionGrain.Kind, auction), GrainJson.NameOf(typeof(OfferAccepted)));
        var restored = GrainJson.NameOf(typeof(OfferRestored));
        var recorded = await journal.Read(stream, cancellation: cancellation)
            .Where(one => one.Type == type || (one.Type == restored && IsLeading(one)))
            .ElementAtAsync((int)shown.Room.AcceptedBefore(height), cancellation);
        if (await receipts.Of(shown.Room.Id, recorded) is not { } receipt)
        {
            return NotFound();
        }

        return File(
            Encoding.UTF8.GetBytes(receipt), "text/plain; charset=utf-8",
            string.Create(CultureInfo.InvariantCulture, $"{auction}-{offer.Price.Fen / 100m:0.00}-{height}.receipt.txt"));
    }

    private static bool IsLeading(RecordedEvent restored) =>
        EventCodec<AuctionEvent>.Instance.Decode(restored) is OfferRestored { Leads: true };

    private PublishedAuctionView? Find(string auction)
    {
        try
        {
            return auctions.Find(AuctionId.Create(auction))?.Shown;
        }
        catch (FormatException)
        {
            return null;
        }
    }
}
