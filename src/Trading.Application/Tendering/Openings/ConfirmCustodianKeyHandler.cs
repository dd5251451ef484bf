using Trading.Application.Parties;
using Trading.Application.Pipeline;
using Trading.Client.Messages;
using Trading.Grains.Tenders;

namespace Trading.Application.Tendering.Openings;

/// <summary>
/// Prepares the command that confirms a custodian's new key. It attaches the proof that the new key replaces the old
/// one.
/// </summary>
internal sealed class ConfirmCustodianKeyHandler(IGrainFactory grains, UserDirectory users)
    : ICommandHandler<ConfirmCustodianKeyRequest, ConfirmCustodianKey>
{
    public async Task<ConfirmCustodianKey> Prepare(
        CommandContext context, ConfirmCustodianKeyRequest request, CancellationToken cancellation)
    {
        var waiting = (await CustodianKeySuccessionQuery.Of(grains, users, context.Tender, cancellation))
            .FirstOrDefault(one => one.Number == request.Custodian);
        return new(request.Custodian, request.Signature, request.Certificate, waiting?.Succession, waiting?.Certificate, waiting?.Earlier)
        {
            Successors = waiting?.Successors,
        };
    }
}
