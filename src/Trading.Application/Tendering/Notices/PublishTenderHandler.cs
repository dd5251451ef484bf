using Trading.Application.Deposits;
using Trading.Application.Pipeline;
using Trading.Grains.Openings;
using Trading.Grains.Plans;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Application.Tendering.Notices;

/// <summary>
/// Countersigns a tender notice for the centre, and looks up the previously published tender plan that it links to.
/// After publication, opens the lots' deposit ledgers.
/// </summary>
internal sealed class PublishTenderHandler(
    IGrainFactory grains, NoticeSigner signer, IOpeningReadiness readiness, LedgerOpener ledgers)
    : ICommandHandler<PublishTender, PublishTender>
{
    public async Task<PublishTender> Prepare(CommandContext context, PublishTender request, CancellationToken cancellation)
    {
        await readiness.CheckNotice(request);
        return request with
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

    public Task Complete(CommandContext context, PublishTender request, CommandOutcome answer) =>
        answer.IsAccepted ? ledgers.Open(context.Tender) : Task.CompletedTask;
}
