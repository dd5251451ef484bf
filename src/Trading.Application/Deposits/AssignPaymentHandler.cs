using Trading.Application.Pipeline;
using Trading.Grains.Ledgers;
using Trading.Grains.Parties;
using Trading.Grains.Shell;

namespace Trading.Application.Deposits;

/// <summary>Checks that the named payer is registered.</summary>
internal sealed class AssignPaymentHandler(IGrainFactory grains) : ICommandHandler<AssignPayment, AssignPayment>
{
    public async Task<AssignPayment> Prepare(CommandContext context, AssignPayment request, CancellationToken cancellation) =>
        request.Party is { } party && await grains.GetGrain<IPartyGrain>(party.Value).View() is null
            ? throw new RefusedException(LedgerRefusal.OwnerUnknown)
            : request;
}
