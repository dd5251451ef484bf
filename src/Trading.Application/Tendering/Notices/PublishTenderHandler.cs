using Trading.Application.Pipeline;
using Trading.Grains.Plans;
using Trading.Grains.Tenders;

namespace Trading.Application.Tendering.Notices;

/// <summary>Countersigns a notice and looks up the plan that it links to.</summary>
internal sealed class PublishTenderHandler(IGrainFactory grains, NoticeSigner signer)
    : ICommandHandler<PublishTender, PublishTender>
{
    public async Task<PublishTender> Prepare(CommandContext context, PublishTender request, CancellationToken cancellation) =>
        request with
        {
            Policy = signer.Sign(request.Policy),
            Schedule = signer.Sign(request.Schedule),
            Certificates = signer.WithOwnCertificate(request.Certificates),
            Successors = await signer.Successors(context.Tender, cancellation),
            LinkedPlan = request.Documents?.Plan is { } link
                ? PlanFacts.Of(await grains.GetGrain<IPlanGrain>(link.Id.Value).View())
                : null,
        };
}
