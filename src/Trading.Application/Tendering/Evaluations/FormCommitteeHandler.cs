using Trading.Application.Parties;
using Trading.Application.Pipeline;
using Trading.Application.Platform;
using Trading.Client.Messages;
using Trading.Grains.Clearings;
using Trading.Grains.Draws;
using Trading.Grains.Evaluations;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Primitives;

namespace Trading.Application.Tendering.Evaluations;

/// <summary>
/// Prepares the command that forms an evaluation committee. It creates the committee's session key, and looks up the
/// lot's expert draws and the members' employers.
/// </summary>
internal sealed class FormCommitteeHandler(
    IGrainFactory grains, TimeProvider clock, Entropy entropy, IScoreSheetService evaluations,
    IKeyHolderCertificateValidator certificates, CommitteeFactsReader committee, IAccessHistory access, IBidCheckService bidChecks)
    : ICommandHandler<FormCommitteeRequest, FormCommittee>
{
    public async Task<FormCommittee> Prepare(
        CommandContext context, FormCommitteeRequest request, CancellationToken cancellation)
    {
        var attestation = await certificates.Read(request.AttestationCertificate, Role.Attestation, cancellation);
        var supervisor = await certificates.Read(request.SupervisorCertificate, Role.Supervisor, cancellation);
        var (draws, drawn) = await committee.LoadDrawnExperts(context.Tender, request.Lot, cancellation);
        var members = await committee.Resolve(request.Members, drawn, cancellation);
        var session = await evaluations.BeginSession(context.Tender, request.Lot, attestation, supervisor, clock.GetUtcNow(), cancellation);
        var tender = await grains.GetGrain<ITenderGrain>(context.Key).View();
        var isBlind = tender?.Documents?.Lots.FirstOrDefault(terms => terms.Lot == request.Lot)?.IsBlind == true;
        var readers = isBlind ? await access.ReadersOf(context.Key, request.Lot.Value, cancellation) : [];
        return new FormCommittee(
            request.Lot, members, session, isBlind ? entropy.NewDigest() : null,
            await bidChecks.HasBill(context.Tender, request.Lot, cancellation), [.. drawn.Select(one => one.Certificate)],
            request.Appointed, Grains.Evaluations.Evaluation.LatestEdition, readers.IsEmpty ? null : readers,
            [.. CommitteeDrawQuery.Of([.. draws.Select(DrawRoom.Of).OfType<DrawRoom>()])])
        {
            Ground = request.Ground,
        };
    }
}
