using System.Collections.Immutable;
using Trading.Application.Parties;
using Trading.Grains.Auctions;
using Trading.Grains.Deposits;
using Trading.Grains.Ledgers;

namespace Trading.Web.Deposits;

internal enum AuctionDepositState
{
    ToReturn,
    Short,
    Arrived,
    Frozen,
    Forfeited,
    SetOff,
    Returned,
}

/// <summary>A deposit with the payer's name.</summary>
/// <param name="IsUnreconciled">Whether it is money that no bank line shows.</param>
internal sealed record AuctionDepositLine(Deposit Deposit, string Name, AuctionDepositState State, bool IsUnreconciled);

/// <summary>
/// An auction's deposits, as shown to the finance department. Applicants who have not paid are left out, because only
/// reception staff may know who has applied.
/// </summary>
/// <param name="HasAccount">
/// Whether the auction's ledger has a bank account that receives the deposits. If not, finance must set
/// one.
/// </param>
/// <param name="Unmatched">The number of ledger payments not yet matched to a party.</param>
internal sealed record AuctionDepositSummary(AuctionRoom Room, bool HasAccount, int Unmatched, ImmutableArray<AuctionDepositLine> Lines)
{
    /// <summary>The id of the duty to refund deposits, which is the same in every rule pack.</summary>
    private const string RefundDutyId = "deposits";

    /// <summary>Whether bidders can still be admitted, so that more deposits may arrive.</summary>
    public bool TakesMoney => AcceptsDeposits(Room);

    /// <summary>Whether the finance department has pending work on this auction's deposits.</summary>
    public bool Waits =>
        Unmatched > 0
        || Lines.Any(line =>
            line.State is AuctionDepositState.ToReturn or AuctionDepositState.Short
            || line.Deposit is { AwaitsPayout: true } or { AwaitsConfirmation: true, Taken: null });

    /// <summary>Whether the auction is over and every deposit has been forfeited, set off or refunded.</summary>
    public bool IsSettled => Room.Outcome is not null && !Waits && Lines.All(line => line.State >= AuctionDepositState.Forfeited);

    /// <summary>The deadline for refunding unsuccessful bidders; null before the result.</summary>
    public DateTimeOffset? Due => Room.Outcome?.Duties.FirstOrDefault(duty => duty.Id == RefundDutyId)?.Until;

    public static async Task<AuctionDepositSummary> Of(AuctionRoom room, IGrainFactory grains, IPartyNames names, CancellationToken cancellation)
    {
        var ledger = await grains.GetGrain<ILedgerGrain>(ILedgerGrain.KeyOf(room.Id.Value)).View();
        var lines = new List<AuctionDepositLine>();
        var deposits = await grains.GetGrain<IDepositGrain>(room.Id.Value).All();
        var compared = new DepositReconciliation(deposits, [], ledger);
        foreach (var deposit in deposits)
        {
            var name = await names.NameOf(deposit.Party, cancellation);
            lines.Add(new AuctionDepositLine(deposit, name, StateOf(deposit, room), compared.LacksBankLine(deposit)));
        }

        return new AuctionDepositSummary(
            room, ledger.Account is not null, ledger.Payments.Count(payment => payment is { Party: null, Stage: PaymentStage.Held, Reason: null }),
            [.. lines.OrderBy(line => line.State)]);
    }

    /// <summary>Returns the state's label as a resource key.</summary>
    public static string LabelOf(AuctionDepositState state) => state switch
    {
        AuctionDepositState.ToReturn => "待退还",
        AuctionDepositState.Short => "金额不足",
        AuctionDepositState.Arrived => "已到账，待确认资格",
        AuctionDepositState.Frozen => "已冻结",
        AuctionDepositState.Forfeited => "不予退还",
        AuctionDepositState.SetOff => "已抵作价款",
        _ => "已退还",
    };

    /// <summary>Sums cash deposits in yuan. Returns a decimal, because the sum can exceed the limit for a single amount.</summary>
    public decimal Sum(params AuctionDepositState[] states) => Lines.Where(line => line.Deposit.GuaranteeUntil is null && states.Contains(line.State))
        .Sum(line => (line.State == AuctionDepositState.ToReturn ? line.Deposit.Refundable : line.Deposit.Amount).Fen / 100m);

    public static bool AcceptsDeposits(AuctionRoom room) => room.Stage is AuctionStage.Announced or AuctionStage.Listing || room.PausedAt < room.Moments.Quiet;

    private static AuctionDepositState StateOf(Deposit deposit, AuctionRoom room)
    {
        if (deposit is { Taken: not null, Refundable.Fen: > 0 })
        {
            return AuctionDepositState.ToReturn;
        }

        if (deposit.Status == DepositStatus.Refunded)
        {
            return AuctionDepositState.Returned;
        }

        if (deposit.Status == DepositStatus.SetOff)
        {
            return AuctionDepositState.SetOff;
        }

        if (deposit.IsForfeited)
        {
            return AuctionDepositState.Forfeited;
        }

        if (deposit.IsFrozen)
        {
            return AuctionDepositState.Frozen;
        }

        if (!AcceptsDeposits(room))
        {
            return AuctionDepositState.ToReturn;
        }

        if (deposit.Amount < room.Terms.Deposit)
        {
            return AuctionDepositState.Short;
        }

        return AuctionDepositState.Arrived;
    }
}
