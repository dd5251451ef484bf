using Trading.Application.Pipeline;
using Trading.Application.Platform;
using Trading.Grains.Ledgers;

namespace Trading.Application.Deposits;

/// <summary>Holds the bank's encrypted statement.</summary>
internal sealed class HandInBoxHandler(CallerUploads uploads) : ICommandHandler<HandInBox, HandInBox>
{
    public async Task<HandInBox> Prepare(CommandContext context, HandInBox request, CancellationToken cancellation)
    {
        await uploads.Hold(context.Actor, "box", request.Box, cancellation);
        return request;
    }
}
