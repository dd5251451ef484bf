using Microsoft.AspNetCore.Mvc;
using Microsoft.AspNetCore.Mvc.RazorPages;
using Trading.Application.Deposits;
using Trading.Client.Messages;
using Trading.Grains.Auctions;
using Trading.Web.Platform.Identity;

namespace Trading.Web.Deposits;

/// <summary>Shows an auction bidder the account and payment code for its deposit (竞买保证金).</summary>
internal sealed class AuctionDepositModel(IGrainFactory grains, CurrentUserAccessor visitors, AuctionDepositService deposits) : PageModel
{
    public AuctionRoom Room { get; private set; } = null!;

    public DepositSlip Slip { get; private set; } = null!;

    public async Task<IActionResult> OnGetAsync(string auction)
    {
        if (!AuctionDepositPageHelpers.IsId(auction) || await grains.GetGrain<IAuctionGrain>(auction).View() is not { } room)
        {
            return NotFound();
        }

        (Room, Slip) = (room, await deposits.SlipOf(auction, (await visitors.Find())!.Id));
        return Page();
    }
}
