using System.Collections.Immutable;
using Trading.Application.Pipeline;
using Trading.Evaluation;
using Trading.Grains.Auctions;
using Trading.Grains.Contracts;
using Trading.Grains.Deposits;
using Trading.Grains.Ledgers;
using Trading.Grains.Shell;

namespace Trading.Application.Deposits;

/// <summary>Keeps an auction's deposit register, ledger and contract in agreement.</summary>
public sealed class AuctionDepositService(IGrainFactory grains, CommandSender sender, TimeProvider clock, IDepositSettlement settlement)
{
    public async Task<Money?> RequiredAmountOf(string auction) => (await grains.GetGrain<IAuctionGrain>(auction).View())?.Terms.Deposit;

    public async Task<Deposit?> DepositOf(string auction, PartyId party) => (await GetDepositGrain(auction).All()).FirstOrDefault(one => one.Party == party);

    /// <summary>
    /// Returns how much of a party's deposit can now be credited to the sale contract; zero unless the party is the
    /// buyer.
    /// </summary>
    public async Task<Money> CreditableAmountOf(string auction, PartyId party) =>
        await grains.GetGrain<IContractGrain>(auction).Read() is { } contract && contract.Basis.Winner == party && await RequiredAmountOf(auction) is { } needed
            ? contract.Creditable(needed) : Money.Zero;

    public async Task<DepositReconciliation> Compare(string auction) => new(
        await GetDepositGrain(auction).All(),
        await GetDepositGrain(auction).ManualRefunds(),
        await grains.GetGrain<ILedgerGrain>(ILedgerGrain.KeyOf(auction)).View());

    /// <summary>
    /// Returns the ids of an auction ledger's payments that were settled by hand. The result is always empty for the
    /// ledger of a tender lot.
    /// </summary>
    public async Task<ImmutableArray<string>> ManuallySettledPayments(LedgerView ledger) =>
        ledger.Auction is { } auction ? (await Compare(auction)).Settled : [];

    /// <summary>
    /// Sends the commands that bring the auction's deposit register up to date. Received payments and refunds are
    /// recorded only if the caller is a finance officer. Idempotent.
    /// </summary>
    public async Task Reconcile(string auction, Actor caller)
    {
        var now = clock.GetUtcNow();
        foreach (var (party, role, command) in (await Compare(auction)).RegisterCommands(now).Where(one => one.By == Role.Platform || one.By == caller.Role))
        {
            var id = CommandId.Create($"{ManualRefund.LedgerCommandPrefix(command.GetType(), party)}{now.ToUnixTimeMilliseconds()}");
            await sender.Send(auction, role == Role.Platform ? Actor.Platform : caller, command, id);
        }

        await settlement.Run(auction, CancellationToken.None);
        await MatchManualPayments(auction);
    }

    /// <summary>Books the ledger's debits that pay deposits which finance settled by hand. Idempotent.</summary>
    public async Task MatchManualPayments(string auction)
    {
        if ((await Compare(auction)).MatchCommand() is { } command)
        {
            await sender.Send(ILedgerGrain.KeyOf(auction), Actor.Platform, command);
        }
    }

    private IDepositGrain GetDepositGrain(string auction) => grains.GetGrain<IDepositGrain>(auction);
}
