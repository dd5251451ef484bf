using Trading.Application.Pipeline;
using Trading.Grains.Auctions;
using Trading.Grains.Deposits;
using Trading.Grains.Shell;

namespace Trading.Application.Deposits;

/// <summary>
/// Handles the request to count the buyer's deposit towards the price. Checks that the caller is the seller, and fills
/// in the command with the amount that can be credited and whether the money is proven.
/// </summary>
internal sealed class SetOffDepositHandler(IGrainFactory grains, AuctionDepositService register) : ICommandHandler<SetOffDeposit, SetOffDeposit>
{
    public async Task<SetOffDeposit> Prepare(CommandContext context, SetOffDeposit request, CancellationToken cancellation)
    {
        var auction = await grains.GetGrain<IAuctionGrain>(context.Key).View();
        if (auction?.Terms.Seller != context.Actor.Party)
        {
            throw new RefusedException(AuctionRefusal.AuctionPartyOther);
        }

        await register.Reconcile(context.Key);
        return request with
        {
            Amount = auction.Stage == AuctionStage.Confirmed ? await register.CreditableAmountOf(context.Key, request.Party) : null,
            IsUnproven = !(await register.Compare(context.Key)).CanPay(request.Party),
        };
    }
}
