using System.Collections.Immutable;
using Trading.Application.Pipeline;
using Trading.Evaluation;
using Trading.Grains.Auctions;
using Trading.Grains.Deposits;
using Trading.Grains.Ledgers;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Application.Deposits;

/// <summary>
/// Keeps the register of an auction's deposits by its ledger: what the bank credited in full is entered, and what finance sends back is returned. The register
/// decides what is frozen, as it does where deposits are typed.
/// </summary>
public sealed class AuctionRegister(IGrainFactory grains, CommandSender sender, TimeProvider clock, ManualRefundQuery manualRefunds)
{
    public async Task<Money?> NeededFor(string auction) => (await grains.GetGrain<IAuctionGrain>(auction).View())?.Terms.Deposit;

    /// <summary>Whose money the auction still holds.</summary>
    public async Task<ImmutableArray<LotBond>> BondsOf(string auction) =>
        [.. (await Book(auction).All()).Select(one => new LotBond(one.Party, IsNeeded: one is { Returned: null } and ({ IsFrozen: true } or { IsForfeited: true }), IsWithdrawn: true, Due: null))];

    /// <summary>Enters and returns what the ledger says, in the name of who acted there. Done again it changes nothing.</summary>
    public async Task Follow(LedgerView ledger, Actor by)
    {
        var (auction, known) = (ledger.Auction!, (await Book(ledger.Auction!).All()).ToDictionary(one => one.Party));
        var payments = ledger.Payments.ExceptBy(await manualRefunds.PaymentsOf(ledger), payment => payment.Id).ToList();
        foreach (var standing in ledger.Standings)
        {
            var held = payments.Where(payment => payment.Party == standing.Party && payment is { Stage: PaymentStage.Held, IsSpent: false, IsInterest: false }).ToList();
            var (sum, isThere) = (Money.Sum(held.Select(payment => payment.Amount)), known.GetValueOrDefault(standing.Party) is { Returned: null });
            if (!isThere && standing.State == DepositState.Valid && sum >= ledger.Terms!.Needed)
            {
                await Send(auction, standing.Party, by, new EnterDeposit(standing.Party, sum, Reference(held.Select(payment => payment.Id))));
            }
            else if (isThere && held.Count == 0 && (known[standing.Party].IsBookedIn(ledger) || payments.Exists(one => one.Party == standing.Party)))
            {
                // What was set off against the price is frozen for nothing any more.
                if (known[standing.Party].IsFrozen && ledger.Payments.Any(payment => payment.Party == standing.Party && payment.Used is not null))
                {
                    await Send(auction, standing.Party, Actor.Platform, new FreeDeposit(standing.Party));
                }

                await Send(auction, standing.Party, by, new ReturnDeposit(standing.Party, Reference(
                    ledger.Payments.Where(payment => payment.Party == standing.Party).Select(payment => payment.Used is null ? payment.Id : $"{payment.Id} 用于合同 {payment.Used.Contract}"))));
            }
        }
    }

    private IDepositGrain Book(string auction) => grains.GetGrain<IDepositGrain>(auction);

    private async Task Send(string auction, PartyId party, Actor by, DepositCommand command)
    {
        var id = CommandId.Create($"{ManualRefund.LedgerCommandPrefix(command.GetType(), party)}{clock.GetUtcNow().ToUnixTimeMilliseconds()}");
        await sender.Send(auction, by, command, id);
    }

    /// <summary>The register takes a hundred characters.</summary>
    private static string Reference(IEnumerable<string> serials) => string.Join(' ', serials) is { Length: <= 100 } whole ? whole : serials.First();
}
