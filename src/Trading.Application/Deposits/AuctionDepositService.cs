using System.Collections.Immutable;
using Trading.Application.Pipeline;
using Trading.Client.Messages;
using Trading.Evaluation;
using Trading.Grains.Auctions;
using Trading.Grains.Contracts;
using Trading.Grains.Deposits;
using Trading.Grains.Ledgers;
using Trading.Grains.Shell;

namespace Trading.Application.Deposits;

/// <summary>Keeps an auction's deposit register, ledger and contract in agreement.</summary>
public sealed class AuctionDepositService(
    IGrainFactory grains, CommandSender sender, TimeProvider clock, IDepositSettlement settlement, LotDepositReader lots)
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

    /// <summary>
    /// Returns the amount that the seller is offered to set off: zero unless a bank line or two officers vouch for it.
    /// </summary>
    public async Task<Money> OfferedSetOff(string auction, PartyId buyer) =>
        await CreditableAmountOf(auction, buyer) is { Fen: > 0 } amount
        && await DepositOf(auction, buyer) is { Unconfirmed: null } deposit && deposit.Usable >= amount
        && (await Compare(auction)).CanPay(buyer)
            ? amount
            : Money.Zero;

    /// <summary>Returns the amount and the one deadline of an auction's deposits; null for an unknown auction.</summary>
    public async Task<DepositTerms?> TermsOf(string auction) => await grains.GetGrain<IAuctionGrain>(auction).View() is { } room
        ? new DepositTerms(room.Moments.PayUntil, room.Terms.Deposit, null)
        : null;

    /// <summary>Returns a bidder's payment details, with its standing under the auction's current deadline.</summary>
    public async Task<DepositSlip> SlipOf(string auction, PartyId party)
    {
        var slip = await lots.SlipOf(ILedgerGrain.KeyOf(auction), party);
        return slip.Standing is null ? slip : slip with { Standing = DepositValidityRules.Of(await LedgerOf(auction), party) };
    }

    public async Task<DepositReconciliation> Compare(string auction) => new(
        await GetDepositGrain(auction).All(),
        await GetDepositGrain(auction).ManualRefunds(),
        LedgerView.Of(await LedgerOf(auction)));

    /// <summary>
    /// Returns the ids of an auction ledger's payments that were settled by hand. The result is always empty for the
    /// ledger of a tender lot.
    /// </summary>
    public async Task<ImmutableArray<string>> ManuallySettledPayments(LedgerView ledger) =>
        ledger.Auction is { } auction ? (await Compare(auction)).Settled : [];

    /// <summary>Sends the commands that bring the auction's deposit register up to date. Idempotent.</summary>
    public async Task Reconcile(string auction)
    {
        var now = clock.GetUtcNow();
        foreach (var (_, _, command) in (await Compare(auction)).RegisterCommands(now))
        {
            await sender.Send(auction, Actor.Platform, command);
        }

        await settlement.Run(auction, CancellationToken.None);
        if ((await Compare(auction)).MatchCommand() is { } match)
        {
            await sender.Send(ILedgerGrain.KeyOf(auction), Actor.Platform, match);
        }
    }

    /// <summary>A pause or an amendment may have moved the deadline since the last statement was imported.</summary>
    private async Task<Ledger> LedgerOf(string auction) =>
        await grains.GetGrain<ILedgerGrain>(ILedgerGrain.KeyOf(auction)).Read() is var ledger && ledger.Terms is null
            ? ledger
            : ledger with { Terms = await TermsOf(auction) };

    private IDepositGrain GetDepositGrain(string auction) => grains.GetGrain<IDepositGrain>(auction);
}
