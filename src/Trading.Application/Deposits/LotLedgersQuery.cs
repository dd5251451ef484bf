using System.Collections.Immutable;
using Trading.Application.Platform;
using Trading.Evaluation;
using Trading.Grains.Ledgers;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Application.Deposits;

/// <summary>The next pending step of a lot's deposit ledger.</summary>
internal enum LedgerPendingStep
{
    Nothing,
    Account,
    Deadline,
    Statement,
    Unmatched,
    Release,
    Refunds,
}

/// <summary>A lot with its deposit ledger, shown as one row of the finance department's list of lots.</summary>
/// <param name="Due">The last day for pending refunds; null if no refund period is running.</param>
internal sealed record LotLedger(
    TenderId Tender,
    string TenderName,
    LotId Lot,
    string LotName,
    LotBonds Bonds,
    LedgerView Ledger,
    LedgerPendingStep Waits,
    DateOnly? Due)
{
    /// <summary>
    /// The trading centre that holds the deposits; null for the installation's first (default) centre.
    /// </summary>
    public CentreId? Centre { get; init; }

    /// <summary>
    /// Whether all refundable money belongs to bidders whose refund period has not begun, so that one batch can later
    /// refund them together with the winner.
    /// </summary>
    public bool MayDeferRefunds { get; init; }

    public string Address => $"/tenders/{Tender}/lots/{Lot}/ledger";

    public Money Open => Ledger.Balances[BookAccount.Held] + Ledger.Balances[BookAccount.Unmatched] + Ledger.Balances[BookAccount.Refunding];
}

/// <summary>Lists the lots that require a deposit.</summary>
internal sealed class LotLedgersQuery(IGrainFactory grains, IRunningTenders running, ILedgerIndex ledgers) : IPageQuery
{
    public const int PageSize = 10;

    /// <summary>
    /// Returns the running lots, and the closed lots whose deposits are not yet settled, most urgent first.
    /// </summary>
    public async Task<ImmutableArray<LotLedger>> Active()
    {
        var found = await Read(running.All.SelectMany(tender => tender.Lots.Select(lot => (tender.Id, lot))).Union(LotsOf(ledgers.Active)));
        return [.. found.OrderBy(one => one.Waits == LedgerPendingStep.Nothing).ThenBy(one => one.Due ?? DateOnly.MaxValue).ThenBy(one => one.Bonds.Deadline)];
    }

    /// <summary>
    /// Returns one page of the deposit ledgers of the given centres' lots. Only settled lots are paged. All active lots
    /// are listed at the top of page 1.
    /// </summary>
    public async Task<Paged<LotLedger>> Page(IReadOnlyCollection<CentreId?> centres, int page)
    {
        var active = (await Active()).RemoveAll(one => !centres.Contains(one.Centre));
        var settled = ledgers.Settled(centres, page, PageSize);
        var rows = (settled.Page == 1 ? active : []).UnionBy(await Read(LotsOf(settled.Rows)), one => one.Address);
        return new([.. rows], active.Length + settled.Total, settled.Page, settled.Pages);
    }

    private static IEnumerable<(TenderId, LotId)> LotsOf(IEnumerable<LedgerIndexEntry> listed) =>
        listed.Where(one => one is { Tender: not null, Lot: not null }).Select(one => (one.Tender!.Value, one.Lot!.Value));

    /// <summary>Returns those of the given lots that require a deposit.</summary>
    public async Task<ImmutableArray<LotLedger>> Read(IEnumerable<(TenderId, LotId)> lots)
    {
        var found = ImmutableArray.CreateBuilder<LotLedger>();
        foreach (var (tender, lot) in lots)
        {
            var grain = grains.GetGrain<ITenderGrain>(tender.Value);
            if (await grain.BondsOf(lot) is not { Needed.Fen: > 0 } bonds || await grain.View() is not { } view)
            {
                continue;
            }

            var ledger = await grains.GetGrain<ILedgerGrain>(ILedgerGrain.KeyOf(tender, lot)).View();
            var (waits, due) = PendingStepOf(bonds, ledger);
            found.Add(new LotLedger(tender, view.Name, lot, view.Lots.First(one => one.Id == lot).Name, bonds, ledger, waits, due)
            {
                Centre = view.Centre, MayDeferRefunds = waits == LedgerPendingStep.Refunds && MayDeferRefunds(bonds, ledger),
            });
        }

        return found.ToImmutable();
    }

    /// <summary>Whether the ledger has an incoming payment with no matching party, or an unexplained outgoing one.</summary>
    public static bool HasUnmatched(LedgerView ledger) =>
        ledger.Payments.Any(payment => payment is { Party: null, Stage: PaymentStage.Held, Reason: null }) || ledger.Others.Any(line => line.Explained is null);

    public static (LedgerPendingStep Waits, DateOnly? Due) PendingStepOf(LotBonds bonds, LedgerView ledger)
    {
        var payers = LotDeposits.ByPayer(bonds, ledger);
        var free = Refundable(payers, ledger);
        var dues = free.Select(payment => payers?.FirstOrDefault(bond => bond.Bidder == payment.Party)?.Due)
            .OfType<DateOnly>().ToList();
        return (FirstPendingStep(bonds, ledger, hasRefundable: free.Count > 0), dues.Count > 0 ? dues.Min() : null);
    }

    private static LedgerPendingStep FirstPendingStep(LotBonds bonds, LedgerView ledger, bool hasRefundable)
    {
        if (ledger.Account is null)
        {
            return LedgerPendingStep.Account;
        }

        if (!bonds.HasBiddingClosed)
        {
            return LedgerPendingStep.Deadline;
        }

        if (ledger.Terms is null)
        {
            return LedgerPendingStep.Statement;
        }

        if (HasUnmatched(ledger))
        {
            return LedgerPendingStep.Unmatched;
        }

        if (ledger.Batches.Any(batch => batch.Stage == BatchStage.Prepared))
        {
            return LedgerPendingStep.Release;
        }

        return hasRefundable ? LedgerPendingStep.Refunds : LedgerPendingStep.Nothing;
    }

    private static bool MayDeferRefunds(LotBonds bonds, LedgerView ledger)
    {
        var payers = LotDeposits.ByPayer(bonds, ledger) ?? [];
        return bonds.Awaited.Contains(BondOwners.Winner) && Refundable(payers, ledger).All(payment =>
            payers.FirstOrDefault(bond => bond.Bidder == payment.Party) is { Due: null, Article: null });
    }

    private static List<Payment> Refundable(ImmutableArray<LotBond>? payers, LedgerView ledger) =>
    [
        .. ledger.Payments.Where(payment => payment is { Stage: PaymentStage.Held, IsSpent: false } && payers is { } known
            && (payment.IsInterest || known.FirstOrDefault(bond => bond.Bidder == payment.Party) is not { IsNeeded: true })),
    ];
}
