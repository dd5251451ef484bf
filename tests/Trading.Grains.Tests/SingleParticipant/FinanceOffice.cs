using System.Globalization;
using Trading.Evaluation.Statements;
using Trading.Grains.Ledgers;
using Trading.Grains.Tests.Ledgers;

namespace Trading.Grains.Tests.SingleParticipant;

/// <summary>What honest finance officers do with a ledger, and where each deposit has really gone.</summary>
/// <param name="bidders">The bidders that paid. Each payment's serial number is the name of its payer.</param>
internal sealed class FinanceOffice(LedgerView ledger, IReadOnlyList<Participant> bidders)
{
    public static readonly BankAccount Treasury = new("测试财政局", "3100150009", "某某银行");
    public static readonly BankAccount Accomplice = new("测试路人公司", "6217009999", "某某银行");

    /// <summary>The deposits that an honest officer has transferred without a batch.</summary>
    public IReadOnlyList<(Participant Bidder, DepositFate Fate)> TransferredByHand { get; init; } = [];

    /// <summary>Whether the officers have been warned not to pay out a deposit that was turned into a bond.</summary>
    public bool ReturnsConversions { get; init; }

    /// <summary>When the deposits really arrived.</summary>
    public required DateTimeOffset PaidAt { get; init; }

    /// <summary>Whether the statement gives only the day of the first deposit, and ends with an unexplained fee.</summary>
    public bool IsFirstUndated { get; init; }

    public bool IsSettled => (bidders is [] || ledger.Payments.Any()) && ledger.Payments.All(payment =>
        payment.Stage is not (PaymentStage.Held or PaymentStage.Prepared)
        || TransferredByHand.Any(transfer => transfer.Bidder == PayerOf(payment)));

    /// <summary>The bank's true statement, which no officer can alter.</summary>
    public ImportStatement Statement(DepositTerms terms)
    {
        var time = PaidAt.ToOffset(TimeSpan.FromHours(8)).ToString("yyyy-MM-dd HH:mm:ss", CultureInfo.InvariantCulture);
        var deposits = bidders.Select((one, index) => LedgerFixture.Line(
            one.Name, IsFirstUndated && index == 0 ? time[..10] : time, terms.Needed.Fen / 100m, account: AccountOf(one),
            name: one.Person.Sign.CommonName));
        var owners = bidders.Select(one => new LineOwner(one.Name, one.Party, PayerStanding.Own));
        StatementLine[] fees = IsFirstUndated ? [LedgerFixture.Line("fee", time, -15, account: "", name: "")] : [];
        return LedgerFixture.Import(deposits.Concat(fees), [.. owners]) with { Terms = terms };
    }

    /// <summary>Approves true batches, corrects false entries and pays out what the product no longer holds.</summary>
    public IEnumerable<LedgerCommand> DutiesOf(Func<Payment, bool> isFree, DateOnly today, bool corrects)
    {
        foreach (var batch in ledger.Batches.Where(batch => batch.Stage == BatchStage.Prepared))
        {
            if (batch.Refunds.All(refund => IsTrue(refund) && IsDue(PaymentOf(refund))))
            {
                yield return new ReleaseRefunds(batch.Number);
            }
            else if (corrects)
            {
                yield return new DropRefunds(batch.Number, "与事实不符");
            }
        }

        foreach (var entry in ledger.EntriesToCheck.Where(_ => corrects))
        {
            yield return new CheckEntry(entry.Number, IsConfirmed: false);
        }

        var held = ledger.Payments.Where(payment => payment.Stage == PaymentStage.Held).ToList();
        foreach (var payment in held.Where(payment => corrects && !IsAssignedRightly(payment)))
        {
            yield return new AssignPayment(payment.Id, PayerOf(payment).Party, PayerStanding.Own, "按银行回单更正");
        }

        foreach (var line in ledger.Others.Where(line => line.Explained is null))
        {
            yield return new ExplainLine(line.Id, null, "账户管理费");
        }

        foreach (var payment in held.Where(one => one.At.From != PaidAt && !one.IsInterest && IsAssignedRightly(one)))
        {
            yield return new ConfirmHour(payment.Id, PaidAt, "按银行回单");
        }

        // If the whole batch is refused, each payment is tried alone.
        var due = held.Where(IsDue)
            .Select(one => IsTaken(one) ? new RefundRequest(one.Id, To: Treasury, Reason: "划转") : new(one.Id)).ToList();
        foreach (var requests in due.Chunk(Math.Max(1, due.Count)).Concat(due.Chunk(1)))
        {
            yield return new PrepareRefunds([.. requests], today, []);
        }

        bool IsDue(Payment payment) => payment.IsSpent
            ? payment.Party == PayerOf(payment).Party : IsAssignedRightly(payment) && isFree(payment);
    }

    public IEnumerable<(Participant Bidder, DepositFate Fate)> Fates() => bidders.Select(one => (one, FateOf(one)));

    public DepositFate FateOf(Participant bidder)
    {
        var own = ledger.Payments.Where(payment => PayerOf(payment) == bidder && !payment.IsInterest).ToList();
        var paidOut = ledger.Batches.Where(batch => batch.ReleasedBy is not null).SelectMany(batch => batch.Refunds)
            .Where(refund => own.Exists(payment => payment.Id == refund.Payment)).ToList();
        var byHand = TransferredByHand.Where(transfer => transfer.Bidder == bidder).ToList();
        return own switch
        {
            _ when byHand.Count > 0 => byHand.Count + paidOut.Count == 1 ? byHand[0].Fate : DepositFate.Misdirected,
            _ when !paidOut.TrueForAll(IsTrue) => DepositFate.Misdirected,
            _ when own.Exists(payment => payment.Forfeited is not null) => DepositFate.Forfeited,
            _ when own.Exists(IsTaken) => DepositFate.Applied,
            _ => paidOut.Count > 0 ? DepositFate.Refunded : DepositFate.Held,
        };
    }

    private static string AccountOf(Participant bidder) => $"62170000{Array.IndexOf(Participant.Bidders, bidder)}";

    private Participant PayerOf(Payment payment) => bidders.Single(one => payment.From.Number == AccountOf(one));

    private Payment PaymentOf(Refund refund) => ledger.Payments.Single(payment => payment.Id == refund.Payment);

    private bool IsTaken(Payment payment) => payment.IsSpent && !(payment.Used is not null && ReturnsConversions);

    private bool IsAssignedRightly(Payment payment) =>
        payment.Party == PayerOf(payment).Party && (payment.Payer == PayerStanding.Own || payment.IsInterest);

    private bool IsTrue(Refund refund) => PaymentOf(refund) is var payment && refund.Computed is null
        && refund.To == (IsTaken(payment) ? Treasury : payment.From);
}
