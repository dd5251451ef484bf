using Trading.Application.Pipeline;
using Trading.Client.Messages;
using Trading.Grains.Auctions;
using Trading.Grains.Shell;

namespace Trading.Application.Auctions;

/// <summary>
/// Handles a bidder's admission to an auction. Freezes the applicant's deposit first, and releases the deposit if the
/// admission is refused.
/// </summary>
internal sealed class AdmitBidderHandler(IGrainFactory grains, IDepositRegister register)
    : ICommandHandler<AdmitBidderRequest, AdmitBidder>
{
    public async Task<AdmitBidder> Prepare(
        CommandContext context, AdmitBidderRequest request, CancellationToken cancellation)
    {
        var auction = await grains.GetGrain<IAuctionGrain>(context.Key).Dossier();
        if (auction?.Bidders.GetValueOrDefault(request.Number) is not { } bidder)
        {
            return new AdmitBidder(request.Number, null);
        }

        if (bidder.Deposit is { } frozen)
        {
            return new AdmitBidder(request.Number, frozen);
        }

        if (!AuctionRules.Open.Contains(auction.StageAt(context.ReceivedAt)))
        {
            return new AdmitBidder(request.Number, null);
        }

        var deposit = await register.Freeze(auction.Id, bidder.By.Party, auction.Terms!.Deposit, cancellation);
        return new AdmitBidder(request.Number, deposit);
    }

    public async Task<CommandOutcome> Decide(CommandContext context, AdmitBidder command, Func<Task<CommandOutcome>> send)
    {
        var outcome = await send();

        // After a refusal, release the deposit only if the bidder is still not admitted, because another officer may
        // have admitted the bidder in the meantime.
        if (!outcome.IsAccepted && command.Deposit is not null
            && (await grains.GetGrain<IAuctionGrain>(context.Key).Dossier())?.Bidders[command.Number] is { IsAdmitted: false } bidder)
        {
            await register.Free(AuctionId.Create(context.Key), bidder.By.Party, CancellationToken.None);
        }

        return outcome;
    }
}
