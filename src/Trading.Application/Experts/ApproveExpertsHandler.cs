using Trading.Application.Pipeline;
using Trading.Application.Platform;
using Trading.Grains.Experts;

namespace Trading.Application.Experts;

/// <summary>Holds the experts' credit check.</summary>
internal sealed class ApproveExpertsHandler(CallerUploads uploads) : ICommandHandler<ApproveExperts, ApproveExperts>
{
    public async Task<ApproveExperts> Prepare(CommandContext context, ApproveExperts request, CancellationToken cancellation)
    {
        await uploads.Hold(context.Actor, "evidence", request.Credit, cancellation);
        return request;
    }
}
