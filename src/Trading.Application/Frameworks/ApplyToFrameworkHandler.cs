using Trading.Application.Pipeline;
using Trading.Application.Platform;
using Trading.Grains.Frameworks;

namespace Trading.Application.Frameworks;

/// <summary>Holds a supplier's application.</summary>
internal sealed class ApplyToFrameworkHandler(CallerUploads uploads)
    : ICommandHandler<ApplyToFramework, ApplyToFramework>
{
    public async Task<ApplyToFramework> Prepare(
        CommandContext context, ApplyToFramework request, CancellationToken cancellation)
    {
        await uploads.Hold(context.Actor, "papers", request.Papers, cancellation);
        return request;
    }
}
