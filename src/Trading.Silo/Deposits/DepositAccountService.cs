using System.Collections.Concurrent;
using System.Collections.Immutable;
using Trading.Evaluation.Statements;
using Trading.Grains.Auctions;
using Trading.Grains.Ledgers;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Primitives;

namespace Trading.Silo.Deposits;

/// <inheritdoc />
internal sealed class DepositAccountService(
    IGrainFactory grains, ICommandSequencer sequencer, IConsistentQuery<LedgerProjection> ledgerQuery, PayerDirectory payers,
    IConsistentQuery<IAuctionIndex> auctionQuery, TimeProvider clock)
    : IDepositAccountService
{
    private readonly ConcurrentDictionary<string, SemaphoreSlim> _accountLocks = [];

    public async Task<IEnumerable<string>> LedgersOf(string account) => Active(account, await ledgerQuery.Read(), await auctionQuery.Read());

    public async Task<bool> Settle(string account, CancellationToken cancellation)
    {
        if (!(await ledgerQuery.Read(cancellation)).IsShared(account))
        {
            return false;
        }

        // Lock the shared bank account, because no statement line may be booked while deposit ledgers are being linked
        // to the account.
        var accountLock = _accountLocks.GetOrAdd(account, _ => new SemaphoreSlim(1));
        await accountLock.WaitAsync(cancellation);
        try
        {
            var ledgers = await ledgerQuery.Read(cancellation);
            await CreateBooking(account, ledgers, await auctionQuery.Read(cancellation)).Run(ledgers.LedgersToJoin(account));
            return true;
        }
        finally
        {
            accountLock.Release();
        }
    }

    public async Task Import(string account, string ledger, DepositTerms terms, CancellationToken cancellation)
    {
        await Settle(account, cancellation);
        await CreateBooking(account, await ledgerQuery.Read(cancellation), await auctionQuery.Read(cancellation)).Import(ledger, terms);
        await ledgerQuery.Read(cancellation);
    }

    public async Task<ImmutableArray<LineOwner>> OwnersOf(string ledger, DepositTerms terms, BankStatement statement)
    {
        var routes = BankLineRouter.Route(statement.Lines, [await grains.GetGrain<ILedgerGrain>(ledger).Read()], await payers.Companies());
        return await payers.Owners(statement.Lines.Zip(routes, (line, route) => (line, route.Party)), terms);
    }

    public async Task<ImmutableArray<StatementLine>> Unmatched(string account) =>
        await Read(account) is var state && state.Unmatched(null).IsEmpty ? [] : state.Unmatched(await BiddingSince(account));

    public async Task<bool> IsSealed(string claimant, Digest file) => claimant.Split('-', 2) switch
    {
        [IDepositAccountGrain.Kind, var account] => await BiddingSince(account)
            <= ((await Read(account)).Files.FirstOrDefault(one => one.File == file)?.At ?? clock.GetUtcNow().AddDays(-SharedDepositAccount.OverlapDays)),
        [ILedgerGrain.Kind, var key] => await grains.GetGrain<ILedgerGrain>(key).Read() is { Sharing: { } shared } ledger
            && ledger.Files.Contains(file) && await BiddingSince(IDepositAccountGrain.KeyOf(ledger.Account!)) <= shared.At,
        _ => false,
    };

    /// <summary>
    /// Among this bank account's deposit ledgers whose lots can still take bids, returns when the oldest ledger was
    /// created; null if there is none.
    /// </summary>
    private async Task<DateTimeOffset?> BiddingSince(string account)
    {
        var ledgers = await ledgerQuery.Read();
        foreach (var listed in ledgers.Active.Where(one => one.Account == account).OrderBy(one => one.OpenedAt))
        {
            if (listed is { Tender: { } tender, Lot: { } lot }
                && await grains.GetGrain<ITenderGrain>(tender.Value).BondsOf(lot) is { HasBiddingClosed: false })
            {
                return listed.OpenedAt;
            }
        }

        return null;
    }

    private Task<SharedDepositAccount> Read(string account) => grains.GetGrain<IDepositAccountGrain>(account).Read();

    /// <summary>
    /// Returns the keys of the ledgers in use for a bank account. The ledgers of running auctions are looked up
    /// separately. While such a ledger is empty, it counts as settled and so is missing from the list of active
    /// ledgers.
    /// </summary>
    private static IEnumerable<string> Active(string account, LedgerProjection ledgers, IAuctionIndex auctions) =>
        auctions.Recent.Where(room => room.Outcome is null)
            .Select(room => ledgers.Find(ILedgerGrain.KeyOf(room.Id.Value))).OfType<LedgerIndexEntry>()
            .Union(ledgers.Active).Where(one => one.Account == account).Select(one => one.Key);

    private GrainAccountBooking CreateBooking(string account, LedgerProjection ledgers, IAuctionIndex auctions) =>
        new(account, grains, sequencer, ledgers.FindByTag, payers, () => Active(account, ledgers, auctions));
}
