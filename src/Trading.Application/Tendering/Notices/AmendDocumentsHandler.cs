using Trading.Application.Pipeline;
using Trading.Grains.Tenders;

namespace Trading.Application.Tendering.Notices;

/// <summary>Countersigns an amendment.</summary>
internal sealed class AmendDocumentsHandler(NoticeSigner signer) : ICommandHandler<AmendDocuments, AmendDocuments>
{
    public async Task<AmendDocuments> Prepare(CommandContext context, AmendDocuments request, CancellationToken cancellation) =>
        request with
        {
            Schedule = signer.Sign(request.Schedule),
            Certificates = signer.WithOwnCertificate(request.Certificates),
            Successors = await signer.Successors(context.Tender, cancellation),
        };
}
