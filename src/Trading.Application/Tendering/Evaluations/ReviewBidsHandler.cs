using Trading.Application.Pipeline;
using Trading.Grains.Collusion;
using Trading.Grains.Evaluations;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Application.Tendering.Evaluations;

/// <summary>Adds the flags from outside the tender to a review matrix.</summary>
internal sealed class ReviewBidsHandler(IGrainFactory grains, IConsistentQuery<IOpenedLots> lotQuery, ReviewFlagReader flags)
    : ICommandHandler<ReviewBids, ReviewBids>
{
    public async Task<ReviewBids> Prepare(CommandContext context, ReviewBids request, CancellationToken cancellation)
    {
        var tender = grains.GetGrain<ITenderGrain>(context.Key);
        if (!request.HasMatrix() || await tender.EvaluationFor(request.Lot, context.Actor) is not { Matrix: not null } room)
        {
            return request with { Flags = null };
        }

        // A lot under review has been opened, so a missing row means that its signs are not computed yet.
        var lot = (await lotQuery.Read(cancellation)).Find(context.Tender, request.Lot)
            ?? throw new ReadModelBehindException("opened-lots");
        return request with { Flags = await flags.Read(context.Tender, room, lot.Signs) };
    }
}
