using System.Collections.Immutable;
using Trading.Evaluation;
using Trading.Evaluation.Statements;
using Trading.Grains.Acts;
using Trading.Grains.Documents;
using Trading.Grains.Journal;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Ledgers;

/// <summary>
/// 保函索赔: the tenderee or its agency claims an unexpired guarantee, on the same grounds as for a forfeiture.
/// </summary>
/// <param name="Amount">The amount claimed, which must not exceed the guaranteed amount.</param>
/// <param name="PayTo">The account to pay into.</param>
/// <param name="Papers">One or more documents for the guarantor.</param>
/// <param name="Kind">This value is ignored, because the lot determines which law applies.</param>
[Act("保函索赔", "Claims a bidder's guarantee, on a ground that the law names.", IsFinal = true)]
[By(Role.Tenderee, Role.Agency)]
public sealed record ClaimGuarantee(
    PartyId Party,
    string Ground,
    string Reason,
    Money Amount,
    BankAccount PayTo,
    ImmutableArray<LedgerPaper> Papers,
    TransactionKind? Kind = null) : LedgerCommand
{
    /// <summary>
    /// The forfeiture grounds, checked against the lot's history for this company. Set by the server.
    /// </summary>
    public ForfeitureFacts? Facts { get; init; }

    internal override bool NeedsAccount => false;

    internal override Decision<LedgerEvent> Decide(Ledger ledger, CommandEnvelope<LedgerCommand> act)
    {
        if (ForfeitureRules.Check(ledger, Party, Ground, Facts, hasEvidence: true) is { } refusal)
        {
            return refusal;
        }

        if (ledger.GuaranteeOf(Party) is not { Fault: null } letter)
        {
            return LedgerRefusal.GuaranteeUnknown;
        }

        if (act.ReceivedAt >= letter.Until)
        {
            return LedgerRefusal.GuaranteeOver.With("until", UtcText.Of(letter.Until!.Value));
        }

        var hasOpenOrPaidClaim = ledger.Claims
            .Any(claim => claim.File == letter.File && claim.Answer is not { Paid.Fen: 0 });
        if (hasOpenOrPaidClaim)
        {
            return LedgerRefusal.GuaranteeClaimedAlready;
        }

        if (!LedgerRules.IsReason(Reason))
        {
            return LedgerRefusal.LedgerReasonMissing;
        }

        if (Amount <= Money.Zero || Amount > letter.Amount)
        {
            return LedgerRefusal.ClaimTooHigh.With("most", letter.Amount);
        }

        if (!PayTo.IsWhole)
        {
            return LedgerRefusal.AccountMalformed;
        }

        if (!LedgerPaper.AreValid(Papers))
        {
            return LedgerRefusal.LedgerPapersMissing;
        }

        return new GuaranteeClaimed(
            ledger.Claims.Length + 1, Party, letter.File, letter.Number!, Amount, PayTo, Ground,
            Facts!.Of(Ground)!.Article, Reason.Trim(), Papers)
            { IsUnproven = Facts.IsUnproven(Ground), At = act.ReceivedAt, By = act.Actor };
    }
}

/// <summary>A claim was made on a bidder's guarantee (保函索赔).</summary>
/// <param name="Number">The claim number, from 1.</param>
/// <param name="Letter">The guarantee's number.</param>
[Title("保函索赔", "Guarantee claimed")]
[Visible(Visibility.Restricted)]
public sealed record GuaranteeClaimed(
    int Number,
    PartyId Party,
    Digest File,
    string Letter,
    Money Amount,
    BankAccount PayTo,
    string Ground,
    string Article,
    string Reason,
    ImmutableArray<LedgerPaper> Papers)
    : LedgerEvent, IReferencesDocuments
{
    /// <summary>True if the claim is supported only by the tenderee's own statement; otherwise null.</summary>
    public bool? IsUnproven { get; init; }

    public IEnumerable<Digest> ReferencedDocuments() => Papers.Select(paper => paper.File);

    internal override Ledger Evolve(Ledger ledger) =>
        ledger.CountUnproven(IsUnproven) with
        {
            Claims = ledger.Claims.Add(new GuaranteeClaim(
                Number, Party, File, Letter, Amount, PayTo, Article, Reason, Papers, At, null))
        };
}

/// <summary>A claim on a bidder's guarantee, and the guarantor's reply.</summary>
/// <param name="Answer">The guarantor's reply; null until the guarantor has answered.</param>
public sealed record GuaranteeClaim(
    int Number, PartyId Party, Digest File, string Letter, Money Amount, BankAccount PayTo, string Article,
    string Reason, ImmutableArray<LedgerPaper> Papers, DateTimeOffset At,
    GuarantorAnswer? Answer);

/// <summary>The guarantor's reply.</summary>
/// <param name="Paid">The amount that the guarantor paid; zero if the claim was refused.</param>
public sealed record GuarantorAnswer(Money Paid, DateOnly Day, string Reason, ImmutableArray<LedgerPaper> Papers);

/// <summary>
/// The beneficiary records the guarantor's answer to a claim (登记出函机构的答复): a full or partial payment, or a refusal.
/// </summary>
/// <param name="Paid">
/// The amount that the guarantor paid. Zero means that the claim was refused, in which case another claim may be made.
/// </param>
/// <param name="Day">The date of payment or reply.</param>
/// <param name="Reason">The reply, or the bank reference.</param>
[Act("登记出函机构的答复", "Records what the guarantor answered to a claim: what it paid, or why it did not.")]
[By(Role.Tenderee, Role.Agency)]
public sealed record AnswerClaim(int Number, Money Paid, DateOnly Day, string Reason, ImmutableArray<LedgerPaper> Papers) : LedgerCommand
{
    internal override bool NeedsAccount => false;

    internal override Decision<LedgerEvent> Decide(Ledger ledger, CommandEnvelope<LedgerCommand> act)
    {
        if (ledger.Claims.FirstOrDefault(claim => claim.Number == Number && claim.Answer is null) is not { } open)
        {
            return LedgerRefusal.ClaimUnknown;
        }

        if (Paid < Money.Zero || Paid > open.Amount)
        {
            return LedgerRefusal.ClaimTooHigh.With("most", open.Amount);
        }

        if (Day < BeijingDay.Of(open.At) || Day > BeijingDay.Of(act.ReceivedAt))
        {
            return LedgerRefusal.AnswerDayImpossible;
        }

        if (!LedgerRules.IsReason(Reason))
        {
            return LedgerRefusal.LedgerReasonMissing;
        }

        if (!LedgerPaper.AreValid(Papers))
        {
            return LedgerRefusal.LedgerPapersMissing;
        }

        return new ClaimAnswered(Number, Paid, Day, Reason.Trim(), Papers) { At = act.ReceivedAt, By = act.Actor };
    }
}

/// <summary>The guarantor's answer to a claim was recorded (出函机构的答复).</summary>
[Title("登记出函机构的答复", "Guarantor's answer recorded")]
[Visible(Visibility.Restricted)]
public sealed record ClaimAnswered(int Number, Money Paid, DateOnly Day, string Reason, ImmutableArray<LedgerPaper> Papers) : LedgerEvent, IReferencesDocuments
{
    public IEnumerable<Digest> ReferencedDocuments() => Papers.Select(paper => paper.File);

    internal override Ledger Evolve(Ledger ledger) => ledger with
    {
        Claims = [.. ledger.Claims.Select(claim => claim.Number == Number ? claim with { Answer = new GuarantorAnswer(Paid, Day, Reason, Papers) } : claim)],
    };
}
