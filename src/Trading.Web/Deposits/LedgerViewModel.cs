using System.Collections.Immutable;
using Trading.Evaluation;
using Trading.Evaluation.Statements;
using Trading.Grains.Law;
using Trading.Grains.Ledgers;
using Trading.Grains.Settings;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Web.Deposits;

/// <summary>The view model of a lot's or an auction's ledger.</summary>
/// <param name="Deadline">The deposits' deadline. A lot's payments are hidden until then.</param>
/// <param name="Bonds">The bidders' bonds and whether each is still needed; null until the opening begins.</param>
/// <param name="Own">
/// The digest of the current user's certificate. The page uses it to avoid offering officers the release of a refund
/// batch that they prepared themselves.
/// </param>
internal sealed record LedgerViewModel(
    LedgerView Ledger,
    Money Needed,
    DateTimeOffset? Deadline,
    ImmutableArray<LotBond>? Bonds,
    DateTimeOffset Now,
    bool MayAct,
    Proofs.Primitives.Digest? Own,
    Func<PartyId, string> NameOf)
{
    /// <summary>
    /// The id of the tender, which the form for opening a new ledger submits; null for an auction's ledger.
    /// </summary>
    public TenderId? Tender { get; init; }

    public LotId? Lot { get; init; }

    public string? Auction { get; init; }

    /// <summary>The centre's configured deposit account, if any.</summary>
    public CentreBankAccount? Proposed { get; init; }

    /// <summary>The ids of the payments that finance has refunded outside the ledger.</summary>
    public ImmutableArray<string> RefundedManually { get; init; } = [];

    /// <summary>
    /// Each auction bidder's deposit and whether it must still be held, according to the auction's deposit register.
    /// Empty for a lot's ledger.
    /// </summary>
    public ImmutableArray<BidderDuty> Duties { get; init; } = [];

    /// <summary>Whether bidding can still go on or reopen, so that no statement may be imported.</summary>
    public bool IsBidding { get; init; }

    /// <summary>Whether the auction still admits bidders, so that any payment may yet become a deposit.</summary>
    public bool AdmitsBidders { get; init; }

    public DateOnly Today => BeijingDay.Of(Now);

    /// <summary>Payments that can be paid out: those no longer needed, and forfeited ones owed to the tenderee.</summary>
    public IEnumerable<Payment> Free => Ledger.Payments.Where(payment => payment is { Stage: PaymentStage.Held } && !RefundedManually.Contains(payment.Id)
        && !AdmitsBidders && Ledger.EntriesToCheck.All(entry => entry.Before?.Id != payment.Id)
        && (payment.IsSpent || payment.IsInterest || (Bonds is { } known && known.FirstOrDefault(bond => bond.Bidder == payment.Party) is not { IsNeeded: true }
            && !Duties.Any(duty => duty.IsNeeded && duty.Covers(payment)))));

    /// <summary>Payments for which the bank statement does not show whether they arrived before the deadline.</summary>
    public IEnumerable<Payment> Undecided => Ledger.Payments.Where(payment => payment is { Party: not null, Stage: PaymentStage.Held }
        && Ledger.Standings.Any(one => one.Party == payment.Party && one.State == DepositState.Undecided)
        && payment.At.From < Deadline
        && payment.At.Until > Deadline);

    /// <summary>
    /// Returns the bid bond of the party that made a payment, including its refund deadline. Returns null if the party
    /// did not bid, or if the payment has been forfeited or otherwise used.
    /// </summary>
    public LotBond? BondOf(Payment payment) => payment.IsSpent ? null : Bonds?.FirstOrDefault(bond => bond.Bidder == payment.Party);

    /// <summary>
    /// The registered basic bank accounts (基本账户) of parties whose refunds bounced. A bounced refund can be sent to this
    /// account instead.
    /// </summary>
    public IReadOnlyDictionary<PartyId, BankAccount> BasicAccounts { get; init; } = ImmutableDictionary<PartyId, BankAccount>.Empty;

    /// <summary>Converts a bank serial number for use in an HTML id.</summary>
    public static string IdOf(string serial) => string.Concat(serial.Select(letter => char.IsAsciiLetterOrDigit(letter) ? letter : '_'));
}
