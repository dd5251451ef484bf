using Trading.Application.Pipeline;
using Trading.Grains.Deposits;

namespace Trading.Application.Deposits;

/// <summary>
/// Handles the payout of an auction deposit. It looks up whether the deposit is booked in the ledger and adds the
/// answer to the command.
/// </summary>
internal sealed class PayOutDepositHandler(AuctionDepositService register) : ICommandHandler<PayOutDeposit, PayOutDeposit>
{
    public async Task<PayOutDeposit> Prepare(CommandContext context, PayOutDeposit request, CancellationToken cancellation)
    {
        await register.Reconcile(context.Key);
        return request with { IsInLedger = (await register.Compare(context.Key)).IsInLedger(request.Party) };
    }
}
