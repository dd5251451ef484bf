using Trading.Application.Pipeline;
using Trading.Application.Platform;
using Trading.Grains.Auctions;

namespace Trading.Application.Auctions;

/// <summary>Holds an applicant's files. The rules refuse more than the limit.</summary>
internal sealed class ApplyToBidHandler(CallerUploads uploads) : ICommandHandler<ApplyToBid, ApplyToBid>
{
    public async Task<ApplyToBid> Prepare(CommandContext context, ApplyToBid request, CancellationToken cancellation)
    {
        await uploads.HoldAll(context.Actor, "paper", (request.Papers ?? []).Take(AuctionBidder.MaxPapers), cancellation);
        return request;
    }
}
