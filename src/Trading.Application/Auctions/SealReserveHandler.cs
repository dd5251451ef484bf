using Trading.Application.Pipeline;
using Trading.Application.Platform;
using Trading.Client.Messages;
using Trading.Grains.Auctions;

namespace Trading.Application.Auctions;

/// <summary>Stores the seller's sealed reserve price.</summary>
internal sealed class SealReserveHandler(CallerUploads uploads) : ICommandHandler<SealPriceRequest, SealReserve>
{
    public async Task<SealReserve> Prepare(CommandContext context, SealPriceRequest request, CancellationToken cancellation)
    {
        var (file, header) = await uploads.StoreSealed(context.Actor, request.File, AuctionRefusal.SealedPriceWrong, cancellation);
        return new SealReserve(new SealedPrice(file, header), request.Certificate ?? "");
    }
}
