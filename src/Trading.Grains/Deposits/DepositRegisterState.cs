using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Trading.Evaluation;
using Trading.Grains.Ledgers;
using Trading.Grains.Shell;

namespace Trading.Grains.Deposits;

/// <summary>
/// Finance's register of one auction's deposits (保证金登记). Frozen or forfeited money is never refunded.
/// </summary>
public sealed record DepositRegisterState(string Key)
{
    /// <summary>Deposits by payer.</summary>
    public ImmutableDictionary<PartyId, Deposit> Deposits { get; init; } = ImmutableDictionary<PartyId, Deposit>.Empty;

    /// <summary>Each entry as it was before its last replacement or change; null if there was none.</summary>
    public ImmutableDictionary<PartyId, Deposit>? Replaced { get; init; }

    /// <summary>Remembers a refunded entry, or one that an officer is changing, for <see cref="DepositStruckOut"/>.</summary>
    internal DepositRegisterState Remember(PartyId party, Actor? officer) =>
        Deposits.GetValueOrDefault(party) is { AwaitsConfirmation: false } entry && (officer is not null || entry.Returned is not null)
            ? this with { Replaced = (Replaced ?? ImmutableDictionary<PartyId, Deposit>.Empty).SetItem(party, entry) }
            : this;

    /// <summary>Applies a change to a deposit, if it exists.</summary>
    internal DepositRegisterState With(PartyId party, Func<Deposit, Deposit> change) =>
        Deposits.TryGetValue(party, out var deposit) ? this with { Deposits = Deposits.SetItem(party, change(deposit)) } : this;
}

/// <summary>The state of an auction deposit.</summary>
public enum DepositStatus
{
    /// <summary>Held by the centre (在管), and neither frozen nor settled.</summary>
    Held,

    /// <summary>Frozen for the auction (已冻结).</summary>
    Frozen,

    /// <summary>Refunded to the payer (已退还).</summary>
    Refunded,

    /// <summary>Set off against the price (已抵作价款), or turned into a performance bond.</summary>
    SetOff,

    /// <summary>Forfeited (不予退还), so it is not refunded.</summary>
    Forfeited,
}

/// <summary>
/// The authoritative record of one auction deposit. The auction, its ledger and its contract all take the deposit's
/// state from this record.
/// </summary>
/// <param name="Reference">The bank's reference of the payment.</param>
public sealed record Deposit(PartyId Party, Money Amount, string Reference, DateTimeOffset EnteredAt)
{
    /// <summary>Whether the deposit is frozen for an auction, which prevents a refund.</summary>
    public bool IsFrozen { get; init; }

    /// <summary>Whether the deposit is forfeited (不予退还), because its owner is in default.</summary>
    public bool IsForfeited { get; init; }

    /// <summary>The bank reference of the refund; null until the deposit is refunded.</summary>
    public string? Returned { get; init; }

    /// <summary>
    /// The time at which the money reached the bank account; null if only the time of recording is known.
    /// </summary>
    public DateTimeOffset? ArrivedAt { get; init; }

    /// <summary>
    /// The last valid day of the bank guarantee given as the deposit; null if the deposit was paid in money.
    /// </summary>
    public DateOnly? GuaranteeUntil { get; init; }

    /// <summary>
    /// The amount of the deposit that was applied to the purchase price or forfeited; null if neither happened. The
    /// rest of the deposit remains refundable.
    /// </summary>
    public Money? Taken { get; init; }

    /// <summary>
    /// The bank reference of the transfer that paid the amount in <c>Taken</c> to the seller or the treasury; null
    /// until that transfer is made.
    /// </summary>
    public string? PaidOut { get; init; }

    /// <summary>True if the transfer to the seller or treasury was recorded outside the ledger.</summary>
    public bool? IsPaidOutManually { get; init; }

    /// <summary>
    /// True if it was the deposit ledger that started applying this deposit to the purchase price. The ledger has then
    /// already credited the amount to the contract.
    /// </summary>
    public bool? IsSetOffInLedger { get; init; }

    /// <summary>
    /// The finance officer on whose word alone the entry rests; null once a bank line or a second officer confirms it.
    /// </summary>
    public Actor? Unconfirmed { get; init; }

    /// <summary>When the deposit was first frozen or set off although it was unconfirmed; null if it never was.</summary>
    public DateTimeOffset? UsedUnconfirmedAt { get; init; }

    /// <summary>When one officer last recorded a transfer of this money outside the ledger; null if none did.</summary>
    public DateTimeOffset? PaidByHandAt { get; init; }

    /// <summary>Whether the entry is unconfirmed and has not been returned.</summary>
    [JsonIgnore]
    public bool AwaitsConfirmation => Unconfirmed is not null && Returned is null;

    /// <summary>
    /// The deposit's status. Earlier releases recorded a deposit that was counted towards the price as a refund whose
    /// reference names the contract. Such a refund is therefore reported as <c>SetOff</c>.
    /// </summary>
    [JsonIgnore]
    public DepositStatus Status
    {
        get
        {
            if (IsForfeited)
            {
                return DepositStatus.Forfeited;
            }

            var isSetOff = Taken is not null || Returned?.Contains(" 用于合同 ", StringComparison.Ordinal) == true;
            if (isSetOff)
            {
                return DepositStatus.SetOff;
            }

            if (Returned is not null)
            {
                return DepositStatus.Refunded;
            }

            if (IsFrozen)
            {
                return DepositStatus.Frozen;
            }

            return DepositStatus.Held;
        }
    }

    /// <summary>The amount that can be refunded to the payer now.</summary>
    [JsonIgnore]
    public Money Refundable => Returned is not null || Status == DepositStatus.Frozen ? Money.Zero : Amount - (Taken ?? Money.Zero);

    /// <summary>The money that can still be set off against the price.</summary>
    [JsonIgnore]
    public Money Usable => Status is DepositStatus.Held or DepositStatus.Frozen && GuaranteeUntil is null ? Amount : Money.Zero;

    [JsonIgnore]
    public bool AwaitsPayout => Taken is not null && PaidOut is null;

    /// <summary>
    /// Whether a ledger payment is part of this deposit. If the payer is known, it must be the deposit's party.
    /// Otherwise <c>Reference</c> must list the bank serial number of the payment, or of the payment it was split from.
    /// </summary>
    public bool Includes(Payment payment) => !payment.IsInterest && GuaranteeUntil is null && (payment.Party is { } payer ? payer == Party
        : ReferencesPayment(payment)
            || (payment.IsSpent
                && payment.Id.LastIndexOf('/') is > 0 and var cut
                && ReferencesPayment(payment with { Id = payment.Id[..cut] })));

    /// <summary>
    /// Whether this deposit appears in the auction's ledger: one of the bank serial numbers in <c>Reference</c> matches
    /// a payment from this party.
    /// </summary>
    public bool IsBookedIn(LedgerView ledger) => ledger.Payments.Any(payment => payment.Party == Party && ReferencesPayment(payment));

    /// <summary>Whether this person, with the current or an earlier key, made the unconfirmed entry.</summary>
    public bool RestsOn(Actor officer) =>
        Unconfirmed is { } by && (officer.Is(by.Certificate) || by.Is(officer.Certificate));

    internal Deposit UsedAt(DateTimeOffset at) =>
        Unconfirmed is null ? this : this with { UsedUnconfirmedAt = UsedUnconfirmedAt ?? at };

    internal Deposit PaidBy(DepositEvent transfer) =>
        transfer.IsByHand == true && GuaranteeUntil is null ? this with { PaidByHandAt = transfer.At } : this;

    /// <summary>
    /// Whether the deposit's reference, a space-separated list of bank serial numbers, includes this payment.
    /// </summary>
    internal bool ReferencesPayment(Payment payment) => $" {Reference} ".Contains($" {payment.Id} ", StringComparison.Ordinal);
}
