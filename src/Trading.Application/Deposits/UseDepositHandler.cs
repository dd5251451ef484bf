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
/// Turns a winner's deposit into a performance bond or a part of the price. The contract records it before the ledger,
/// under ids that make a repetition harmless.
/// </summary>
internal sealed class UseDepositHandler(
    CommandSender sender, LedgerFacts ledgerFacts, IConsistentQuery<IContracts> contracts,
    IStoppedWithTender<ContractId> suspensions)
    : ICommandHandler<UseDeposit, UseDeposit>
{
    public async Task<UseDeposit> Prepare(CommandContext context, UseDeposit request, CancellationToken cancellation)
    {
        var ledger = await ledgerFacts.View(context.Key);

        // For an auction, the contract checks that the caller is the seller.
        if (ledger.Auction is null)
        {
            await ledgerFacts.RequireTenderee(context.Key, context.Actor);
        }

        var contract = (await contracts.Read(cancellation)).OfSource(ledger.Auction ?? $"{ledger.Tender}").FirstOrDefault(one =>
            one.SignedOn is not null && one.Basis.Winner == request.Party
            && (ledger.Auction is null ? one.Basis.Tender == ledger.Tender && one.Basis.Lot == ledger.Lot : one.Basis.Auction == ledger.Auction));
        if (contract is null || (request.As == DepositUse.Price && !contract.Basis.WinnerPays))
        {
            return request with { Contract = null };
        }

        await suspensions.NoteStops(contract.Id, cancellation);
        foreach (var entry in Entries(context, contract, request.As, ledger.UsableOf(request.Party)))
        {
            var id = CommandId.Create(Digest.OfUtf8($"{ledger.Key}\n{contract.Id}\n{(entry as NotePayment)?.Number}").ToString()[..32]);
            if ((await sender.Send(contract.Id.Value, context.Actor, entry, id)).Refusal is { } refusal)
            {
                throw new RefusedException(refusal);
            }
        }

        return request with { Contract = contract.Id.Value };
    }

    private static IEnumerable<ContractCommand> Entries(CommandContext context, Contract contract, DepositUse use, Money left)
    {
        var (today, reference) = (BeijingDay.Of(context.ReceivedAt), $"投标保证金转入 {context.Key[..8]}");
        if (use == DepositUse.PerformanceBond && left > Money.Zero)
        {
            yield return new NoteSecurity(SecurityKind.Performance, SecurityForm.Transfer, left, today, reference);
            yield break;
        }

        foreach (var payable in contract.Payables)
        {
            var part = payable.Open < left ? payable.Open : left;
            if (part > Money.Zero)
            {
                yield return new NotePayment(payable.Number, part, today, reference);
                left -= part;
            }
        }
    }
}
