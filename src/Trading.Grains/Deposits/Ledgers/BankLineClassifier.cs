using System.Collections.Immutable;
using Trading.Evaluation;
using Trading.Evaluation.Statements;
using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Grains.Shell;

namespace Trading.Grains.Ledgers;

/// <summary>
/// Classifies statement lines as payments, interest, paid or returned refunds, or unexplained debits.
/// </summary>
internal static class BankLineClassifier
{
    private static readonly string[] InterestWords = ["结息", "利息", "计息"];
    private static readonly string[] ReturnWords = ["退汇", "退回", "退票"];

    /// <summary>Returns a line's id. Debits get a prefix, because a transfer and its fee may share a serial.</summary>
    public static string IdOf(StatementLine line) => line.Amount < Money.Zero ? "-" + line.Serial : line.Serial;

    public static IEnumerable<(StatementLine Line, LineOwner? Owner)> WithOwners(IEnumerable<StatementLine> lines, IEnumerable<LineOwner> owners) =>
        lines.GroupJoin(owners, line => line.Serial, owner => owner.Serial, (line, found) => (line, found.FirstOrDefault()));

    /// <summary>
    /// Returns the events that book the statement lines. Each line is classified after the previous lines have been
    /// applied, because one statement may show a refund being paid and then returned.
    /// </summary>
    public static ImmutableArray<LedgerEvent> Book(
        Ledger ledger, LedgerEvent first, IEnumerable<(StatementLine Line, LineOwner? Owner)> lines, CommandEnvelope<LedgerCommand> act)
    {
        List<LedgerEvent> events = [first];
        foreach (var (line, owner) in lines)
        {
            ledger = events[^1].Evolve(ledger);
            events.Add(Classify(ledger, line, owner, act));
        }

        return [.. events];
    }

    /// <summary>
    /// Whether a statement line matches the account and amount of an approved refund, either as the outgoing payment or
    /// as its return by the bank.
    /// </summary>
    public static bool FitsRefund(Ledger ledger, StatementLine line)
    {
        var isReturn = RefundReference.Find(line.Text) is not null || ReturnWords.Any(word => line.Text.Contains(word, StringComparison.Ordinal));
        return Find(ledger, line.Text, Fits, _ => true) is not null;

        bool Fits(RefundBatch batch, int position, Refund refund) => refund.To.Number == line.Other.Number
            && (refund.Total == -line.Amount ? !batch.Paid.Contains(position) : isReturn && refund.Total == line.Amount && !batch.Back.Contains(position));
    }

    private static LedgerEvent Classify(Ledger ledger, StatementLine line, LineOwner? owner, CommandEnvelope<LedgerCommand> act)
    {
        if (line.Amount < Money.Zero)
        {
            return FindPaidRefund(ledger, line) is var (batch, position)
                ? new RefundPaid(batch, position, IdOf(line), line.At, line.Other) { At = act.ReceivedAt, By = act.Actor }
                : new MoneyLeft(IdOf(line), -line.Amount, line.At, line.Other, line.Text) { At = act.ReceivedAt, By = act.Actor };
        }

        if (owner is null && FindReturnedRefund(ledger, line) is var (of, at))
        {
            return new RefundCameBack(of, at, line.Serial, line.At, line.Other, line.Text) { At = act.ReceivedAt, By = act.Actor };
        }

        return owner is null && line.Other.Number.Length == 0 && InterestWords.Any(word => line.Text.Contains(word, StringComparison.Ordinal))
            ? new InterestCredited(line.Serial, line.Amount, line.At, line.Other, line.Text) { At = act.ReceivedAt, By = act.Actor }
            : new PaymentReceived(line.Serial, line.Amount, line.At, line.Other, line.Text, owner?.Party, owner?.Payer ?? PayerStanding.Own)
            {
                At = act.ReceivedAt, By = act.Actor, IsAccountUnchecked = owner?.IsAccountUnchecked == true,
            };
    }

    /// <summary>
    /// Finds the approved refund that a debit on the bank statement pays. Matches by the refund's reference, or else by
    /// the payee's account and the amount.
    /// </summary>
    private static (int Batch, int Place)? FindPaidRefund(Ledger ledger, StatementLine line) => Find(
        ledger,
        line.Text,
        (batch, position, refund) => !batch.Paid.Contains(position) && refund.Total == -line.Amount,
        refund => refund.To.Number == line.Other.Number);

    /// <summary>
    /// Matches an incoming bank transfer to a paid refund that has bounced. Uses the refund reference, or else the
    /// amount together with remarks that indicate a returned transfer.
    /// </summary>
    private static (int Batch, int Place)? FindReturnedRefund(Ledger ledger, StatementLine line) => Find(
        ledger, line.Text, (batch, position, refund) => batch.Paid.Contains(position) && !batch.Back.Contains(position) && refund.Total == line.Amount,
        refund =>
            ReturnWords.Any(word => line.Text.Contains(word, StringComparison.Ordinal))
            && (line.Other.Number.Length == 0 || line.Other.Number == refund.To.Number));

    /// <summary>
    /// Finds the refund that a bank statement line refers to. It matches by the refund reference in the line's text or,
    /// if there is none, by <c>matchesWithoutReference</c>. Returns null unless exactly one refund matches.
    /// </summary>
    private static (int Batch, int Place)? Find(
        Ledger ledger,
        string text,
        Func<RefundBatch, int, Refund, bool> fits,
        Func<Refund, bool> matchesWithoutReference)
    {
        var open = (from batch in ledger.Batches
                    where batch.Stage == BatchStage.Released
                    from refund in batch.Refunds.Index()
                    where fits(batch, refund.Index + 1, refund.Item)
                    select (Reference: new RefundReference(batch.Number, refund.Index + 1), Refund: refund.Item)).ToList();
        var found = RefundReference.Find(text) is { } reference
            ? open.Where(one => one.Reference == reference).ToList()
            : open.Where(one => matchesWithoutReference(one.Refund)).Take(2).ToList();
        return found is [var only] ? (only.Reference.Batch, only.Reference.Place) : null;
    }
}

/// <summary>A deposit payment arrived in the account (保证金到账).</summary>
/// <param name="Payment">The bank's serial number, which serves as the payment id.</param>
/// <param name="Party">The payment code's owner; null without a valid code.</param>
[Title("保证金到账", "Payment booked")]
[Visible(Visibility.Restricted)]
public sealed record PaymentReceived(
    string Payment,
    Money Amount,
    BankTime Credited,
    BankAccount From,
    string Text,
    PartyId? Party,
    PayerStanding Payer) : LedgerEvent
{
    /// <summary>
    /// True if a basic account (基本账户) is required and the bidder had registered none. Null in the events of earlier
    /// releases, which did not record whether they compared the account.
    /// </summary>
    public bool? IsAccountUnchecked { get; init; }

    internal override Ledger Evolve(Ledger ledger)
    {
        var wasAcceptedAsOwn = Party is not null && Payer == PayerStanding.Own;
        var isUnchecked = IsAccountUnchecked ?? (wasAcceptedAsOwn && DepositValidityRules.NeedsBasicAccount(ledger.Terms));
        var payment = new Payment(Payment, Amount, Credited, From, Text)
        {
            Party = Party, Payer = Payer, IsAccountUnchecked = isUnchecked ? true : null,
        };
        return (ledger with { Payments = ledger.Payments.SetItem(Payment, payment) }).Post(At, BookAccount.Bank, payment.Place, Amount, Payment);
    }
}

/// <summary>The bank credited interest to the account (银行结息).</summary>
[Title("银行结息", "Interest credited")]
[Visible(Visibility.Restricted)]
public sealed record InterestCredited(string Line, Money Amount, BankTime Credited, BankAccount From, string Text) : LedgerEvent
{
    internal override Ledger Evolve(Ledger ledger) =>
        (ledger with { Others = ledger.Others.SetItem(Line, new OtherLine(Line, Amount, Credited, From, Text, "利息")) })
            .Post(At, BookAccount.Bank, BookAccount.Interest, Amount, Line);
}

/// <summary>A debit that matches no refund was booked, and awaits an explanation (待查支出).</summary>
[Title("账户有待查支出", "Unexplained outgoing payment found")]
[Visible(Visibility.Restricted)]
public sealed record MoneyLeft(string Line, Money Amount, BankTime Paid, BankAccount To, string Text) : LedgerEvent
{
    internal override Ledger Evolve(Ledger ledger) =>
        (ledger with { Others = ledger.Others.SetItem(Line, new OtherLine(Line, -Amount, Paid, To, Text, null)) })
            .Post(At, BookAccount.Unexplained, BookAccount.Bank, Amount, Line);
}

/// <summary>The bank statement shows that a refund was paid (退款已到账).</summary>
/// <param name="Place">The refund's position in its batch, starting at 1.</param>
[Title("保证金已退还", "Refund paid")]
[Visible(Visibility.Restricted)]
public sealed record RefundPaid(int Batch, int Place, string Line, BankTime Paid, BankAccount To) : LedgerEvent
{
    internal override Ledger Evolve(Ledger ledger)
    {
        if (RefundBatch.Find(ledger, Batch, Place) is not { } refund)
        {
            return ledger;
        }

        var paid = ledger with
        {
            Others = ledger.Others.SetItem(
                Line, new OtherLine(Line, -refund.Total, Paid, To, "", new RefundReference(Batch, Place).ToString()))
        };
        return paid.With(Batch, batch => batch with { Paid = batch.Paid.Add(Place) })
            .With(refund.Payment, payment => payment with { Stage = PaymentStage.Refunded })
            .Post(At, BookAccount.Refunding, BookAccount.Bank, refund.Total, Line);
    }
}

/// <summary>The bank sent a refund transfer back (退汇), so the money is in the deposit account again.</summary>
[Title("退款被退回", "Refund returned by the bank")]
[Visible(Visibility.Restricted)]
public sealed record RefundCameBack(int Batch, int Place, string Line, BankTime Credited, BankAccount From, string Text) : LedgerEvent
{
    internal override Ledger Evolve(Ledger ledger)
    {
        if (RefundBatch.Find(ledger, Batch, Place) is not { } refund || !ledger.Payments.TryGetValue(refund.Payment, out var payment))
        {
            return ledger;
        }

        var back = ledger with
        {
            Others = ledger.Others.SetItem(
                Line,
                new OtherLine(Line, refund.Total, Credited, From, Text, new RefundReference(Batch, Place).ToString()))
        };
        return back.With(Batch, batch => batch with { Back = batch.Back.Add(Place) })
            .With(refund.Payment, one => one with { Stage = PaymentStage.Held, CameBack = Text })
            .Post(At, BookAccount.Bank, payment.Place, refund.Principal, Line)
            .Post(At, BookAccount.Bank, BookAccount.Interest, refund.Interest, Line);
    }
}
