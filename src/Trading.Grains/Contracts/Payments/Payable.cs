using System.Collections.Immutable;
using Trading.Evaluation;
using Trading.Grains.Law;

namespace Trading.Grains.Contracts;

/// <summary>The event that starts a payment period (保障中小企业款项支付条例 第九条、第十条).</summary>
public enum PaymentGround
{
    /// <summary>The period starts on delivery (交付).</summary>
    Delivery,

    /// <summary>The period starts on successful acceptance (验收合格), if the contract pays after acceptance.</summary>
    Acceptance,

    /// <summary>
    /// The period starts when the agreed time for acceptance expires (约定的验收期限届满), so a delayed acceptance does not
    /// postpone payment.
    /// </summary>
    AcceptanceOverdue,

    /// <summary>
    /// If a contract is settled at intervals, the time limit for each payment starts when both parties confirm the
    /// amount (双方确认结算金额).
    /// </summary>
    Settlement,

    /// <summary>An instalment (分期付款) of a sale contract.</summary>
    Instalment,
}

/// <summary>An amount payable (应付款) under a contract.</summary>
/// <param name="Since">The start of the payment period, or an instalment's due date.</param>
public sealed record Payable(int Number, Money Amount, PaymentGround Ground, DateOnly Since, string Text, ImmutableArray<PaymentNoted> Payments)
{
    /// <summary>The invoice for this amount; null until the payer has received it.</summary>
    public InvoiceNoted? Invoice { get; init; }

    public Money Paid => Money.Sum(Payments.Select(one => one.Amount));

    public Money Open => Amount - Paid;

    /// <summary>The payments that the payer itself recorded, in order of their numbers, which start at 1.</summary>
    public ImmutableArray<PaymentClaim> Claims { get; init; } = [];

    /// <summary>The claims that await an answer or a ruling and do not count as paid meanwhile.</summary>
    internal IEnumerable<PaymentClaim> PendingClaims => Claims.Where(claim => claim.IsUndecided && !claim.IsCounted);

    internal Money Claimed => Money.Sum(PendingClaims.Select(claim => claim.Payment.Amount));

    internal PaymentClaim? FindClaim(int number) => Claims.FirstOrDefault(claim => claim.Number == number);

    internal Payable AddClaim(PaymentNoted payment, bool isCounted) =>
        this with { Claims = Claims.Add(new(Claims.Length + 1, payment, ClaimStatus.Unanswered, isCounted)) };

    internal Payable UpdateClaim(PaymentClaim claim) => this with { Claims = Claims.SetItem(claim.Number - 1, claim) };

    /// <summary>
    /// Returns the due date and its legal basis; null if neither law nor contract sets one. If a public body pays a
    /// small or medium firm, the agreed period is capped at the statutory maximum.
    /// </summary>
    public (DateOnly Day, string? Article)? Due(Contract contract, WorkingCalendar calendar)
    {
        if (contract.IsCancelled)
        {
            return null;
        }

        if (Ground == PaymentGround.Instalment)
        {
            return (Since, null);
        }

        var (law, agreed) = (contract.Basis.Law, contract.Payer?.Days is { } days ? Since.AddDays(days) : (DateOnly?)null);
        var ruleId = contract.Firm is not { IsSmall: true } ? null : contract.Payer?.Kind switch
        {
            PayerKind.PublicBody => agreed is null ? ContractRuleIds.PaymentByBody : ContractRuleIds.PaymentByBodyAgreed,
            PayerKind.LargeCompany when agreed is null => ContractRuleIds.PaymentByCompany,
            _ => null,
        };
        return ruleId is not null
            && law.DueWhere(ruleId, BeijingDay.StartOf(Since), calendar) is { LastDay: { } last } due
            && !(agreed < last)
            ? (last, due.Article)
            : agreed is { } day ? (day, null) : null;
    }

    /// <summary>
    /// Returns the date by which the purchaser should normally pay the invoice. Interest and arrears are based on
    /// <see cref="Due"/> instead.
    /// </summary>
    internal (DateOnly Day, string? Article)? InvoiceDue(Contract contract, WorkingCalendar calendar) =>
        Invoice is not null && !contract.IsCancelled
        && contract.Basis.Law.DueWhere(ContractRuleIds.PaymentOfInvoice, BeijingDay.StartOf(Invoice.Day), calendar) is { LastDay: { } last } due
            ? (last, due.Article) : null;

    /// <summary>
    /// Returns the total late-payment interest (逾期利息), or zero if neither contract nor law sets a rate. Interest runs
    /// from the day after the due date until each part payment, and until today for the unpaid balance. Each part is
    /// rounded half up to the fen.
    /// </summary>
    public Money LateInterest(Contract contract, WorkingCalendar calendar, DateOnly today)
    {
        return contract.LateRate is not { } daily || Due(contract, calendar) is not { Day: var due } ? Money.Zero
            : Money.Sum(Payments.Select(one => Of(one.Amount, due, one.Day, daily)).Append(Of(Open, due, today, daily)));
    }

    /// <summary>Returns the interest on one late amount.</summary>
    internal static Money Of(Money amount, DateOnly due, DateOnly paid, Rational daily) =>
        paid <= due || amount <= Money.Zero ? Money.Zero : new Money((long)(daily * (paid.DayNumber - due.DayNumber) * amount.Fen).HalfUp(0).Floor());
}
