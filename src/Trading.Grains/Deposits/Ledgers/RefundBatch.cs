using System.Collections.Immutable;
using System.Globalization;
using System.Text.Json.Serialization;
using System.Text.RegularExpressions;
using Trading.Evaluation;
using Trading.Evaluation.Statements;
using Trading.Grains.Shell;

namespace Trading.Grains.Ledgers;

/// <summary>A refund batch's status.</summary>
public enum BatchStage
{
    /// <summary>Awaiting review by a second finance officer (待复核).</summary>
    Prepared,

    /// <summary>Approved and released to the bank (已放行).</summary>
    Released,

    /// <summary>The batch was withdrawn (已撤回).</summary>
    Dropped,
}

/// <summary>Refunds that go to the bank in one file: one person prepares it, another one releases it.</summary>
/// <param name="Number">The batch number, starting at 1.</param>
/// <param name="Day">The payment date, until which interest accrues.</param>
public sealed record RefundBatch(int Number, DateOnly Day, Actor By, DateTimeOffset At, ImmutableArray<Refund> Refunds)
{
    public BatchStage Stage { get; init; }

    /// <summary>The approver, or null.</summary>
    public Actor? ReleasedBy { get; init; }

    /// <summary>
    /// The refunds that a bank statement shows as paid, identified by their 1-based position in the batch.
    /// </summary>
    public ImmutableSortedSet<int> Paid { get; init; } = [];

    /// <summary>The positions in this batch of the refunds that bounced (the bank sent the money back).</summary>
    public ImmutableSortedSet<int> Back { get; init; } = [];

    [JsonIgnore]
    public Money Total => Money.Sum(Refunds.Select(refund => refund.Total));

    /// <summary>Returns the refund at a position, from 1, or null.</summary>
    internal static Refund? Find(Ledger ledger, int batch, int place) =>
        batch >= 1
        && batch <= ledger.Batches.Length
        && ledger.Batches[batch - 1].Refunds is var refunds
        && place >= 1
        && place <= refunds.Length
            ? refunds[place - 1]
            : null;

}

/// <summary>The refund of one payment.</summary>
/// <param name="Payment">The original payment's bank serial.</param>
/// <param name="To">
/// The account that receives the refund. It is the account that paid, unless a reason is given for using another.
/// </param>
/// <param name="Interest">The interest refunded.</param>
/// <param name="Computed">
/// The interest calculated by the formula, if it differs from the bank's figure; otherwise null.
/// </param>
/// <param name="Reason">The reason for a different account or interest, or null.</param>
public sealed record Refund(string Payment, BankAccount To, Money Principal, Money Interest, Money? Computed = null, string? Reason = null)
{
    [JsonIgnore]
    public Money Total => Principal + Interest;
}

/// <summary>
/// 退款编号: a refund's batch and position, included in the transfer so that it appears on the bank statement.
/// </summary>
public readonly partial record struct RefundReference(int Batch, int Place)
{
    public override string ToString() => string.Create(CultureInfo.InvariantCulture, $"TBJ{Batch:0000}-{Place:000}");

    /// <summary>
    /// Finds a refund reference, such as <c>TBJ0001-002</c>, in a text. Returns null if there is none.
    /// </summary>
    public static RefundReference? Find(string text) => ReferencePattern().Match(text) is { Success: true } match
        ? new RefundReference(
            int.Parse(match.Groups[1].ValueSpan, CultureInfo.InvariantCulture),
            int.Parse(match.Groups[2].ValueSpan, CultureInfo.InvariantCulture))
        : null;

    /// <summary>
    /// Returns the refund reference to put on the bank transfer. If the account is shared, the reference ends with a
    /// short tag that identifies the ledger.
    /// </summary>
    public string For(LedgerView ledger) => ledger.IsAccountShared ? $"{this}-L{TagOf(ledger.Key)}" : ToString();

    public static string TagOf(string ledger) => ledger[..Math.Min(8, ledger.Length)].ToUpperInvariant();

    /// <summary>
    /// Extracts the tag that identifies a ledger from a refund reference in the text; null if there is none.
    /// </summary>
    public static string? TagIn(string text) => ReferencePattern().Match(text).Groups[3] is { Success: true } tag ? tag.Value.ToUpperInvariant() : null;

    [GeneratedRegex(@"TBJ\s?([0-9]{4})\s?-?\s?([0-9]{3})(?:\s?-?\s?L([0-9A-F]{8}))?", RegexOptions.IgnoreCase)]
    private static partial Regex ReferencePattern();
}
