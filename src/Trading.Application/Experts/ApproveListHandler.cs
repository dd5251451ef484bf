using Trading.Application.Pipeline;
using Trading.Application.Platform;
using Trading.Grains.Experts;

namespace Trading.Application.Experts;

/// <summary>Holds the credit check of an imported list.</summary>
internal sealed class ApproveListHandler(CallerUploads uploads) : ICommandHandler<ApproveList, ApproveList>
{
    public async Task<ApproveList> Prepare(CommandContext context, ApproveList request, CancellationToken cancellation)
    {
        await uploads.Hold(context.Actor, "evidence", request.Credit, cancellation);
        return request;
    }
}
