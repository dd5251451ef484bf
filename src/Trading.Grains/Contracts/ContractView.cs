using System.Collections.Immutable;
using Trading.Evaluation;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;

namespace Trading.Grains.Contracts;

/// <summary>The full view of a contract, shown to its parties and to supervisors.</summary>
/// <param name="Price">The contract price, including supplementary agreements.</param>
/// <param name="Total">The final settlement amount, or the contract price if there is no settlement yet.</param>
public sealed record ContractView(
    ContractId Id, ContractBasis Basis, DateOnly? SignedOn, Money Price, Money Total, ImmutableArray<PaperView> Papers, ImmutableArray<Security> Securities,
    ImmutableArray<PayableView> Payables, PayerStated? Payer, FirmStated? Firm, CertificateIssued? Certificate, ContractEnded? Ended)
{
    public ImmutableArray<Delivery> Deliveries { get; init; } = [];

    /// <summary>The effective daily interest rate for late payment (每日逾期利率), or null.</summary>
    public Rational? LateRate { get; init; }

    /// <summary>
    /// Whether the agreed interest rate for late payment is too low, so that the legal minimum applies instead.
    /// </summary>
    public bool IsLateRateLow { get; init; }

    /// <summary>The suspensions of performance now in force.</summary>
    public ImmutableArray<ContractHold> Holds { get; init; } = [];

    /// <summary>The authority's latest decision on the contract, if any.</summary>
    public ContractDecided? Decided { get; init; }

    /// <summary>The decisions that the caller can now make on the contract as its supervisory authority.</summary>
    public ImmutableArray<ContractOutcome> Outcomes { get; init; } = [];

    /// <summary>The caller's next actions.</summary>
    public ImmutableArray<ContractTask> Tasks { get; init; } = [];

    internal static ContractView Of(Contract contract, WorkingCalendar calendar, DateTimeOffset now) => new(
        contract.Id, contract.Basis, contract.SignedOn, contract.Price, contract.Total,
        [
            .. contract.Papers.Select(one => new PaperView(
                one.Number, one.Paper.Kind, one.Paper, one.Paper.ToDigest(), one.Signers,
                [.. one.Signatures.Select(signed => signed.By)], one.DraftedAt, one.SignedAt, one.IsWithdrawn))
        ],
        contract.Securities,
        [.. contract.Payables.Select(one => one.Due(contract, calendar) is var due
            ? new PayableView(one, due?.Day, due?.Article, one.LateInterest(contract, calendar, BeijingDay.Of(now)))
            {
                InvoiceDue = one.InvoiceDue(contract, calendar)?.Day,
            } : null!)],
        contract.Payer, contract.Firm, contract.Certificate, contract.Ended)
        {
            Deliveries = contract.Deliveries,
            Holds = contract.Holds,
            Decided = contract.Decided,
            LateRate = contract.LateRate,
            IsLateRateLow = contract.IsLateRateLow,
        };
}

/// <param name="Sm3">The SM3 digest of the document, which each signatory signs.</param>
/// <param name="Signed">The signers so far.</param>
public sealed record PaperView(
    int Number, ContractPaperKind Kind, ContractPaper Paper, Digest Sm3, ImmutableArray<PaperSigner> Signers,
    ImmutableArray<Actor> Signed, DateTimeOffset DraftedAt,
    DateTimeOffset? SignedAt, bool IsWithdrawn);

/// <param name="Due">The payment due date; null if neither the law nor the contract sets one.</param>
/// <param name="Article">The legal provision that sets the due date; null if the contract sets the date.</param>
/// <param name="LateInterest">
/// The late-payment interest accrued up to the payment date, or up to today if unpaid.
/// </param>
public sealed record PayableView(Payable Payable, DateOnly? Due, string? Article, Money LateInterest)
{
    /// <summary>
    /// The date by which the purchaser should normally pay the invoice; null without an invoice and outside government
    /// procurement.
    /// </summary>
    public DateOnly? InvoiceDue { get; init; }
}

/// <summary>
/// The public view of a contract: its status, its price and, for a public service, the acceptance results.
/// </summary>
public sealed record PublicContract(
    ContractId Id,
    ContractBasis Basis,
    DateOnly? SignedOn,
    Money Price,
    ImmutableArray<PublicAcceptance> Acceptances,
    DateTimeOffset? Ended,
    bool IsTerminated,
    DateTimeOffset? Certificate)
{
    /// <summary>The published arrears owed to small and medium firms (拖欠中小企业款项).</summary>
    public ImmutableArray<PublicArrears> Arrears { get; init; } = [];

    /// <summary>
    /// The current suspensions of the contract's performance. Those ordered by a ruling are left out, because they may
    /// be confidential.
    /// </summary>
    public ImmutableArray<ContractHold> Holds { get; init; } = [];

    /// <summary>The decision that cancelled or terminated the contract, if any.</summary>
    public ContractDecision? EndedBy { get; init; }

    /// <summary>The published notices of contract changes (合同变更公告).</summary>
    public ImmutableArray<ContractChange> Changes { get; init; } = [];

    public static PublicContract Of(Contract contract) => new(
        contract.Id, contract.Basis, contract.SignedOn, contract.Price,
        [.. contract.InForce<AcceptancePaper>().Where(one => ((AcceptancePaper)one.Paper).Users is not null)
            .Select(one =>
                (AcceptancePaper)one.Paper is var paper
                    ? new PublicAcceptance(one.SignedAt!.Value, paper.IsPassed, paper.Text, paper.Users!, paper.Items)
                    : null!)],
        contract.Ended?.At, contract.Ended?.IsTerminated == true, contract.Certificate?.At)
        {
            Holds = contract.Holds.RemoveAll(hold => !hold.IsPublic),
            EndedBy = contract.Decided is { Outcome: not ContractOutcome.Stands } decided
                ? new(decided.Outcome, decided.Decision, decided.Reason) : null,
            Changes = [.. contract.Changes.Select(one => new ContractChange(one.Day, one.Amount, one.Clauses, one.Files, one.At))],
            Arrears = [.. contract.Arrears.Select(one => new PublicArrears(one.Year, one.Amount, one.At))],
        };
}

/// <summary>The authority's decision on a contract, with its number.</summary>
public sealed record ContractDecision(ContractOutcome Outcome, string Decision, string Reason);

/// <summary>
/// The public notice of a supplementary agreement to a contract: the day it was signed, the change in price and the
/// changed clauses.
/// </summary>
public sealed record ContractChange(DateOnly Day, Money Amount, string Clauses, ImmutableArray<ContractFile> Files, DateTimeOffset PublishedAt);

/// <summary>The amount overdue to a small or medium firm (拖欠中小企业款项) at the end of a year.</summary>
public sealed record PublicArrears(int Year, Money Amount, DateTimeOffset At);

/// <summary>
/// The notice of an acceptance result (验收结果公告), which must be published for a public service (政府采购法实施条例 第四十五条).
/// </summary>
public sealed record PublicAcceptance(DateTimeOffset At, bool IsPassed, string Text, string Users, ImmutableArray<AcceptedItem> Items);
