using Trading.Application.Pipeline;
using Trading.Evaluation;
using Trading.Grains.Contracts;
using Trading.Grains.Law;
using Trading.Grains.Ledgers;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Primitives;

namespace Trading.Application.Deposits;

/// <summary>
/// Converts a winner's deposit into a performance bond or a part of the price. The conversion is recorded first in the
/// contract and then in the ledger, with command ids that make a retry safe.
/// </summary>
internal sealed class UseDepositHandler(
    CommandSender sender, LedgerFactsReader ledgerFacts, IConsistentQuery<IContractIndex> contracts,
    ITenderSuspensionPropagator<ContractId> suspensions, AuctionDepositService register)
    : ICommandHandler<UseDeposit, UseDeposit>
{
    public async Task<UseDeposit> Prepare(CommandContext context, UseDeposit request, CancellationToken cancellation)
    {
        var ledger = await ledgerFacts.View(context.Key);

        if (ledger.Auction is null)
        {
            await ledgerFacts.RequireTenderee(context.Key, context.Actor);
        }

        var contract = (await contracts.Read(cancellation))
            .OfSource(ledger.Auction ?? $"{ledger.Tender}")
            .FirstOrDefault(one =>
                one.SignedOn is not null
                && one.Basis.Winner == request.Party
                && (ledger.Auction is null
                    ? one.Basis.Tender == ledger.Tender && one.Basis.Lot == ledger.Lot
                    : one.Basis.Auction == ledger.Auction));
        if (contract is null || (request.As == DepositUse.Price && !contract.Basis.WinnerPays))
        {
            return request with { Contract = null };
        }

        await suspensions.RecordSuspensions(contract.Id, cancellation);
        var amount = ledger.UsableOf(request.Party);
        if (ledger.Auction is { } auction)
        {
            if (context.Actor.Party != contract.Basis.Tenderee)
            {
                throw new RefusedException(ContractRefusal.ContractPartyOther);
            }

            if (await register.DepositOf(auction, request.Party) is { Usable.Fen: 0 })
            {
                amount = Money.Zero;
            }
            else if (request.As == DepositUse.Price && !contract.HasDepositCredit())
            {
                amount = contract.Creditable(amount);
            }
        }

        if (amount > Money.Zero
            && (await RecordInContract(context, contract.Id, request.As, amount)).Refusal is { } refusal)
        {
            throw new RefusedException(refusal);
        }

        return request with { Contract = contract.Id.Value, Amount = ledger.Auction is null ? null : amount };
    }

    private Task<CommandOutcome> RecordInContract(CommandContext context, ContractId contract, DepositUse use, Money amount) => use == DepositUse.Price
        ? sender.Send(contract.Value, Actor.Platform, new CreditDeposit(amount))
        : sender.Send(
            contract.Value, context.Actor,
            new NoteSecurity(SecurityKind.Performance, SecurityForm.Transfer, amount, BeijingDay.Of(context.ReceivedAt), $"投标保证金转入 {context.Key[..8]}"),
            CommandId.Create(Digest.OfUtf8($"{context.Key}\n{contract}\n").ToString()[..32]));
}
