using Trading.Application.Pipeline;
using Trading.Client.Messages;
using Trading.Grains.Evaluations;
using Trading.Grains.Openings;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Application.Tendering.Openings;

/// <summary>Takes one share of a session key after a restart, and resumes the work that waited for it.</summary>
internal sealed class ReopenSessionHandler(IGrainFactory grains, IOpeningDesk openings, IEvaluationDesk evaluations)
    : ICommandHandler<ReopenSessionRequest, ReopenSession>
{
    public bool UsesSessionKey => true;

    public bool HasReceipt => false;

    public async Task<ReopenSession> Prepare(
        CommandContext context, ReopenSessionRequest request, CancellationToken cancellation)
    {
        await (await SessionOwner.Committee(grains.GetGrain<ITenderGrain>(context.Key), request.Lot) is null
            ? openings.Reopen(context.Tender, request.Lot, context.Actor.Role, request.Half, cancellation)
            : evaluations.Reopen(context.Tender, request.Lot, context.Actor.Role, request.Half, cancellation));
        return new ReopenSession(request.Lot);
    }

    public Task Complete(CommandContext context, ReopenSessionRequest request, Answer answer)
    {
        evaluations.Look(context.Tender, request.Lot);
        openings.OpenWhenReady(context.Tender, request.Lot);
        return Task.CompletedTask;
    }
}
