using System.Collections.Immutable;
using Trading.Evaluation;
using Trading.Grains.Law;
using Trading.Grains.Shell;

namespace Trading.Grains.Ledgers;

/// <summary>
/// Whether a deposit meets the tender's requirements. Every value except <c>Valid</c> and <c>Undecided</c> is a reason
/// why the deposit is invalid.
/// </summary>
public enum DepositState
{
    /// <summary>The deposit meets the requirements (有效).</summary>
    Valid,

    /// <summary>
    /// The bank must confirm the time of arrival (待银行确认时刻), because the statement does not show whether it was before
    /// the deadline.
    /// </summary>
    Undecided,

    /// <summary>No deposit was paid (未缴纳).</summary>
    NotPaid,

    /// <summary>Less than the required amount was paid (金额不足).</summary>
    Short,

    /// <summary>The payment arrived after the deadline (逾期到账).</summary>
    Late,

    /// <summary>The payer is not the bidder (付款人与投标人不一致).</summary>
    PayerOther,

    /// <summary>The payment did not come from the bidder's basic bank account (非基本账户转出).</summary>
    NotBasicAccount,

    /// <summary>No money was paid, and the guarantee is invalid (保函无效).</summary>
    GuaranteeWrong,
}

/// <summary>A bidder's deposit and its validity.</summary>
/// <param name="Paid">The total received, valid or not.</param>
/// <param name="Guarantee">A guarantee given instead of or as well as money, or null.</param>
public sealed record DepositStanding(PartyId Party, DepositState State, Money Paid, FoundGuarantee? Guarantee = null)
{
    /// <summary>
    /// True if the deposit is valid only by a payment that nobody has compared with the bidder's basic account
    /// (基本账户). This is no fault, so <see cref="State"/> stays <c>Valid</c>.
    /// </summary>
    public bool? IsAccountUnchecked { get; init; }

    /// <summary>
    /// True if one officer's entry made the deposit invalid, or gave it another bidder's payment, and a second officer
    /// has not checked that yet.
    /// </summary>
    public bool? IsUnconfirmed { get; init; }
}

/// <summary>
/// Bidders whose deposits came from the same bank account, a sign of collusion (招标投标法实施条例 第四十条（六）). The evaluation
/// committee decides what follows from it.
/// </summary>
/// <param name="Name">
/// The account holder's name. Empty if the account paid guarantee premiums rather than deposits, a case that the legal
/// rule on shared accounts does not cover.
/// </param>
public sealed record SharedPayer(string Account, string Name, ImmutableArray<PartyId> Parties);

/// <summary>
/// Determines whether a bidder's deposit is valid. Transfers credited before the deadline from the bidder's own account
/// must add up to the required amount. If they do not, the result gives the reason, considering on-time payments before
/// late ones.
/// </summary>
public static class DepositValidityRules
{
    public static DepositStanding Of(Ledger ledger, PartyId party)
    {
        var guarantee = ledger.GuaranteeOf(ledger.MembersWith(party)[0]);
        var money = OfTransfers(ledger, party);
        var state = CombinedState(money.State, guarantee);
        var isUnconfirmed = ledger.EntriesToCheck.Any(entry => entry.Affects(ledger, party));
        return money with
        {
            Guarantee = ledger.GuaranteeOf(party),
            IsAccountUnchecked = guarantee is { Fault: null } ? null : money.IsAccountUnchecked,
            IsUnconfirmed = isUnconfirmed ? true : null,
            State = state,
        };
    }

    internal static DepositState StateOf(Ledger ledger, PartyId party) =>
        CombinedState(OfTransfers(ledger, party).State, ledger.GuaranteeOf(ledger.MembersWith(party)[0]));

    private static DepositState CombinedState(DepositState transfers, FoundGuarantee? guarantee)
    {
        if (guarantee is null || transfers == DepositState.Valid)
        {
            return transfers;
        }

        if (guarantee.Fault is null)
        {
            return DepositState.Valid;
        }

        return transfers == DepositState.NotPaid ? DepositState.GuaranteeWrong : transfers;
    }

    /// <summary>Whether the law requires the deposit to come from the bidder's basic account (基本账户).</summary>
    public static bool NeedsBasicAccount(DepositTerms? terms) =>
        terms?.Kind is { } kind && DepositRulePack.For(kind).BasicAccount is not null;

    internal static DepositStanding OfTransfers(Ledger ledger, PartyId party)
    {
        var members = ledger.MembersWith(party);
        var payments = members.SelectMany(ledger.PaymentsOf).Where(payment => payment is { Stage: not PaymentStage.Reversed, IsInterest: false }).ToList();
        var terms = ledger.Terms;
        if (terms is null || payments.Count == 0)
        {
            return new DepositStanding(party, terms is { Needed.Fen: 0 } ? DepositState.Valid : DepositState.NotPaid, Money.Zero);
        }

        // In government procurement, any consortium member may pay the deposit (政府采购非招标采购方式管理办法 第十四条). For construction
        // works, either the consortium's leader or all its members must pay (工程建设项目施工招标投标办法 第四十五条).
        var acceptsPartnerPayments = terms.Kind?.IsProcurement() == true || members.All(member => payments.Exists(one => one.Party == member));
        var byReason = payments.ToLookup(
            payment => acceptsPartnerPayments || payment.Party == members[0] ? ClassifyPayment(payment, terms.Deadline) : DepositState.PayerOther);
        var verified = Money.Sum(
            byReason[DepositState.Valid].Where(one => one.IsAccountUnchecked != true).Select(one => one.Amount));
        var reached = Money.Zero;
        foreach (var state in (ReadOnlySpan<DepositState>)
        [
            DepositState.Valid, DepositState.Undecided, DepositState.NotBasicAccount, DepositState.PayerOther,
            DepositState.Late
        ])
        {
            reached += Money.Sum(byReason[state].Select(payment => payment.Amount));
            if (reached >= terms.Needed && (state == DepositState.Valid || byReason[state].Any()))
            {
                return new DepositStanding(party, state, Money.Sum(payments.Select(payment => payment.Amount)))
                {
                    IsAccountUnchecked = state == DepositState.Valid && verified < terms.Needed ? true : null,
                };
            }
        }

        return new DepositStanding(party, DepositState.Short, reached);
    }

    /// <summary>Accounts that paid for more than one party.</summary>
    public static ImmutableArray<SharedPayer> FindSharedPayers(Ledger ledger) =>
    [
        .. from payment in ledger.Payments.Values
           where payment is { Party: not null, From.Number.Length: > 0 }
           group payment by payment.From.Number into same
           let parties = same.Select(payment => ledger.MembersWith(payment.Party!.Value)[0])
               .Distinct()
               .OrderBy(party => party.Value, StringComparer.Ordinal)
               .ToImmutableArray()
           where parties.Length > 1
           orderby same.Key
           select new SharedPayer(same.Key, same.First().From.Name, parties),
        .. from guarantee in ledger.Guarantees ?? []
           where guarantee.PremiumAccount is not null
           group guarantee.Bidder by guarantee.PremiumAccount into same
           where same.Distinct().Count() > 1
           orderby same.Key
           select new SharedPayer(same.Key, "", [.. same.Distinct().OrderBy(party => party.Value, StringComparer.Ordinal)]),
    ];

    /// <summary>
    /// Classifies a deposit payment by its payer and the bank's booking time. The booking must be before the deadline,
    /// to the second. The result is <c>Undecided</c> if the bank's time is too imprecise to tell, for example a date
    /// alone.
    /// </summary>
    private static DepositState ClassifyPayment(Payment payment, DateTimeOffset? deadline)
    {
        if (payment.At.From >= deadline)
        {
            return DepositState.Late;
        }

        if (payment.Payer == PayerStanding.Other)
        {
            return DepositState.PayerOther;
        }

        if (payment.Payer == PayerStanding.NotBasic)
        {
            return DepositState.NotBasicAccount;
        }

        if (payment.At.Until > deadline)
        {
            return DepositState.Undecided;
        }

        return DepositState.Valid;
    }
}
