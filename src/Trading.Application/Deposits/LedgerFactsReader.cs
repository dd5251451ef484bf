using System.Collections.Immutable;
using Trading.Application.Platform;
using Trading.Grains.Ledgers;
using Trading.Grains.Schedules;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Application.Deposits;

/// <summary>Loads the facts that a ledger needs from its lot, its auction and its bank account.</summary>
public sealed class LedgerFactsReader(
    IGrainFactory grains, CallerUploads uploads, TimeProvider clock, LotDepositReader lotDeposits, IDepositAccountService accounts,
    AuctionDepositService auctionDeposits, IEnumerable<ITimerHandler> timers)
{
    public Task<LedgerView> View(string key) => lotDeposits.Ledger(key).View();

    public async Task<LotBonds> Bonds(TenderId tender, LotId lot) =>
        await lotDeposits.BondsOf(tender, lot) ?? throw new RefusedException(ApiRefusals.NotFound);

    /// <summary>
    /// Returns the lot's deposit data if the caller is its tenderee or agency, and refuses other callers.
    /// </summary>
    public async Task<LotBonds> RequireTenderee(string key, Actor caller) =>
        await View(key) is { Tender: { } tender, Lot: { } lot } && await Bonds(tender, lot) is var bonds && bonds.Sides.Contains(caller.Party)
            ? bonds
            : throw new RefusedException(LedgerRefusal.LedgerOfOthers);

    /// <summary>
    /// Keeps uploaded evidence files from expiring. The ledger's rules refuse a command with too many files.
    /// </summary>
    internal Task HoldEvidence(Actor caller, ImmutableArray<LedgerPaper> files, CancellationToken cancellation) =>
        uploads.HoldAll(caller, "papers", files.IsDefault ? [] : files.Take(LedgerPaper.Limit).Select(one => one.File), cancellation);

    internal async Task<ImmutableArray<BidderDuty>> Duties(LedgerView ledger) => ledger switch
    {
        { Tender: { } tender, Lot: { } lot } => LotDeposits.DutiesOf(await Bonds(tender, lot), ledger),
        { Auction: { } auction } => (await auctionDeposits.Compare(auction)).Duties(),
        _ => [],
    };

    /// <summary>
    /// If the ledger shares its bank account with other ledgers, finishes posting the account's pending entries and
    /// returns the account's grain key. Otherwise returns null.
    /// </summary>
    internal async Task<string?> SharedAccountOf(LedgerView ledger, Actor caller, CancellationToken cancellation)
    {
        if (ledger.Account is null)
        {
            return null;
        }

        caller.RequireCentre(ledger.Centre);
        var account = IDepositAccountGrain.KeyOf(ledger.Account);
        return await accounts.Settle(account, cancellation) ? account : null;
    }

    /// <summary>
    /// Returns the payments that are booked both in this ledger and in another ledger of the same bank account, where
    /// the other ledger takes priority. Returns null if there are none.
    /// </summary>
    internal async Task<ImmutableArray<ContestedPayment>?> FindContestedPayments(LedgerView ledger, Actor caller, CancellationToken cancellation)
    {
        if (await SharedAccountOf(ledger, caller, cancellation) is not { } account)
        {
            return null;
        }

        var found = ImmutableArray.CreateBuilder<ContestedPayment>();
        foreach (var booking in (await grains.GetGrain<IDepositAccountGrain>(account).Read()).DoubleBookings)
        {
            if (booking.OtherThan(ledger.Key) is { } key && await View(key) is var other && booking.Blocks(ledger, other))
            {
                found.Add(new ContestedPayment(booking.Payment, other.Auction ?? $"{other.Tender} {other.Lot}"));
            }
        }

        return found.Count == 0 ? null : found.ToImmutable();
    }

    /// <summary>
    /// Returns the ledger's deposit terms. Refuses until bidding has closed, because a bank statement reveals the
    /// bidders.
    /// </summary>
    internal async Task<DepositTerms> TermsAfterClosing(LedgerView ledger) => ledger switch
    {
        { Account: null } => throw new RefusedException(LedgerRefusal.LedgerNotOpen),
        { Tender: { } tender, Lot: { } lot } => await TermsAfterClosing(tender, lot),
        { Auction: { } auction } when await auctionDeposits.TermsOf(auction) is { } terms => terms,
        _ => throw new RefusedException(ApiRefusals.NotFound),
    };

    /// <summary>
    /// Returns a lot's bonds, or null if it has none. Runs the deadline's timer first if it is overdue, because only
    /// the timer can tell a closing from an outage's hold.
    /// </summary>
    public async Task<LotBonds?> CurrentBonds(TenderId tender, LotId lot)
    {
        var bonds = await lotDeposits.BondsOf(tender, lot);
        if (bonds is null || bonds.HasBiddingClosed || clock.GetUtcNow() < bonds.Deadline)
        {
            return bonds;
        }

        await timers.Single(timer => timer.Kind == TenderGrain.Kind).OnTimer(tender.Value);
        return await lotDeposits.BondsOf(tender, lot);
    }

    private async Task<DepositTerms> TermsAfterClosing(TenderId tender, LotId lot)
    {
        var bonds = await CurrentBonds(tender, lot) ?? throw new RefusedException(ApiRefusals.NotFound);
        return LotDeposits.CheckBiddingClosed(bonds) is { } early
            ? throw new RefusedException(early)
            : new DepositTerms(bonds.Deadline, bonds.Needed, bonds.Kind);
    }
}
