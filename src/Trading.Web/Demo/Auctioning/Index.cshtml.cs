using Microsoft.AspNetCore.Mvc;
using Microsoft.AspNetCore.Mvc.Filters;
using Microsoft.AspNetCore.Mvc.RazorPages;
using Trading.Application.Parties;
using Trading.Demo.Auctioning;
using Trading.Demo.Practice;
using Trading.Grains.Auctions;
using Trading.Grains.Shell;
using Trading.Web.Platform.Components;
using Trading.Web.Platform.Identity;

namespace Trading.Web.Demo.Auctioning;

/// <summary>
/// Guides a new user through a practice auction, with a test bank and a button that advances the clock. Returns 404 outside a demo.
/// </summary>
internal sealed class PracticeAuctionModel(
    CurrentUserAccessor visitors,
    IServiceProvider services,
    IGrainFactory grains,
    TimeProvider clock,
    IHostApplicationLifetime lifetime) : PageModel
{
    private const string Address = "/demo/auction";

    /// <summary>The runner of practice auctions; null while the demo scenario is running.</summary>
    public PracticeAuctionRunner? Practice { get; private set; }

    /// <summary>The latest practice auction; null before the first.</summary>
    public Auction? Auction { get; private set; }

    public AuctionStage Stage { get; private set; }

    /// <summary>The signed-in user if that user has the bidder role; otherwise null.</summary>
    public CurrentUser? Buyer { get; private set; }

    /// <summary>The visitor's bidder entry in the practice auction; null until the visitor applies.</summary>
    public AuctionBidder? Own => Buyer is null ? null : Auction?.BidderOf(Buyer.Id);

    public bool HasPaid { get; private set; }

    public override async Task OnPageHandlerExecutionAsync(PageHandlerExecutingContext context, PageHandlerExecutionDelegate next)
    {
        if (services.GetService<PracticeCoordinator>() is not { } coordinator)
        {
            context.Result = NotFound();
            return;
        }

        Response.Headers.CacheControl = PageAccessFilter.NeverStored;
        Practice = coordinator.Auctions;
        Buyer = await visitors.Find() is { } visitor && visitor.Is(Role.Bidder) ? visitor : null;
        await next();
    }

    public async Task OnGetAsync()
    {
        if (Practice?.Sale is { } sale)
        {
            Auction = await sale.LoadAuction();
            Stage = Auction.StageAt(clock.GetUtcNow());
            HasPaid = Buyer is not null && (Own?.IsAdmitted == true || await sale.HasPaid(Buyer.Id));
        }
    }

    public async Task<IActionResult> OnPostBeginAsync()
    {
        if (Practice is not null)
        {
            await Practice.Begin(grains, lifetime.ApplicationStopping);
        }

        return LocalRedirect(Address);
    }

    public async Task<IActionResult> OnPostPayAsync()
    {
        if (Practice is not null && Buyer is not null)
        {
            await Practice.Pay(Buyer.Id, Buyer.Party.Name);
        }

        return LocalRedirect(Address);
    }

    /// <summary>Ends the listing period and redirects to the room, where bidders have one minute to say whether they will continue.</summary>
    public async Task<IActionResult> OnPostAskAsync()
    {
        if (Practice?.Sale is not { } sale || Buyer is null)
        {
            return LocalRedirect(Address);
        }

        await Practice.EndListing(Buyer.Id);
        return LocalRedirect(Practice.Failure is null ? $"/auctions/{sale.Id}" : Address);
    }
}
