using Trading.Application.Pipeline;
using Trading.Application.Platform;
using Trading.Grains.Duties;
using Trading.Grains.Settings;

namespace Trading.Application.Parties;

/// <summary>Resolves the centre whose rights-and-duties notices change.</summary>
internal sealed class ReviseDutiesHandler(InstalledCentres centres) : ICommandHandler<ReviseDuties, ReviseDuties>
{
    public Task<ReviseDuties> Prepare(CommandContext context, ReviseDuties request, CancellationToken cancellation) =>
        Task.FromResult(request with { Centre = centres.Resolve(request.Centre, context.Actor) });
}
