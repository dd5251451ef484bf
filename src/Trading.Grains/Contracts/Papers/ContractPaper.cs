using System.Collections.Immutable;
using System.Text.Json;
using Trading.Evaluation;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;

namespace Trading.Grains.Contracts;

/// <summary>
/// 合同文书: a jointly signed contract document. Each type defines its required content and signatories.
/// </summary>
/// <param name="Text">The agreement or findings, in paragraphs.</param>
public abstract record ContractPaper(string Text, ImmutableArray<ContractFile> Files)
{
    /// <summary>The document type, as written in the statement that each signatory signs.</summary>
    internal abstract ContractPaperKind Kind { get; }

    /// <summary>Returns the digest of the canonical JSON, which each signatory signs.</summary>
    public Digest ToDigest() => Digest.Of(CanonicalJson.Write(JsonSerializer.SerializeToElement(this, GrainJson.Options)));

    /// <summary>Returns the signatories; by default both parties.</summary>
    internal virtual ImmutableArray<PaperSigner> SignersOf(Contract contract, RuleSwitches rules) =>
        [new PaperSigner(contract.Basis.Tenderee, null, null), new PaperSigner(contract.Basis.Winner, null, null)];

    /// <summary>
    /// Runs the checks specific to this type of contract document. Returns a refusal, or null if they pass.
    /// </summary>
    internal abstract Refusal? Check(Contract contract, CommandEnvelope<ContractCommand> act);

    /// <summary>
    /// Validates the text and attachments, then runs the checks specific to the document type. Returns a refusal, or
    /// null if the document is valid.
    /// </summary>
    internal Refusal? Validate(Contract contract, CommandEnvelope<ContractCommand> act) =>
        !ContractRules.IsText(Text) ? ContractRefusal.ContractPaperMalformed.With("field", "text")
        : !ContractRules.AreFiles(Files) ? ContractRefusal.ContractPaperMalformed.With("field", "files")
        : Check(contract, act);
}

/// <summary>A party or person who must sign a contract document.</summary>
/// <param name="Certificate">The digest of the signer's certificate; null if any user of the party may sign.</param>
/// <param name="Name">The signer's display name, or null.</param>
public sealed record PaperSigner(PartyId Party, Digest? Certificate, string? Name)
{
    internal bool Is(Actor actor) => actor.Party == Party && (Certificate is not { } certificate || actor.Is(certificate));
}

/// <summary>A document and its signatures.</summary>
/// <param name="Signers">The required signatories, in order.</param>
/// <param name="Signatures">The signatures so far.</param>
/// <param name="SignedAt">The time signing was completed, or null.</param>
public sealed record SignedPaper(
    int Number, ContractPaper Paper, ImmutableArray<PaperSigner> Signers, ImmutableArray<PaperSigned> Signatures,
    DateTimeOffset DraftedAt, DateTimeOffset? SignedAt,
    bool IsWithdrawn)
{
    public bool IsOpen => SignedAt is null && !IsWithdrawn;

    /// <summary>The signatories that have not signed yet.</summary>
    internal IEnumerable<PaperSigner> Awaited => !IsOpen ? [] : Signers.Where(signer => !Signatures.Any(one => signer.Is(one.By)));
}

/// <summary>The sale contract (出让合同, 产权交易合同) that follows an auction's confirmation.</summary>
/// <param name="Instalments">The instalments in date order. Their amounts must add up to the price.</param>
public sealed record SalePaper(string Text, ImmutableArray<ContractFile> Files, ImmutableArray<Instalment> Instalments) : ContractPaper(Text, Files)
{
    /// <summary>The longest lease, paid monthly.</summary>
    private const int MaxInstalments = 240;

    internal override ContractPaperKind Kind => ContractPaperKind.Contract;

    /// <summary>
    /// Checks that the first instalment meets the statutory minimum, and that the first and last instalments fall
    /// within their deadlines.
    /// </summary>
    internal override Refusal? Check(Contract contract, CommandEnvelope<ContractCommand> act)
    {
        var (law, calendar) = (contract.Basis.Law, ContractRules.Calendar(act));
        var isSignedOrProposed = contract.SignedOn is not null
            || contract.Papers.Any(one => one is { IsOpen: true, Paper: SalePaper });
        if (isSignedOrProposed)
        {
            return ContractRefusal.PaperNotAsked;
        }

        // In a reverse auction the winner is paid on delivery, so there are no instalments.
        if (!contract.Basis.WinnerPays)
        {
            return Files.IsEmpty || !Instalments.IsDefaultOrEmpty
                ? ContractRefusal.ContractPaperMalformed.With("field", "instalments")
                : null;
        }

        if (Files.IsEmpty || !HasValidInstalments(act.ReceivedAt))
        {
            return ContractRefusal.ContractPaperMalformed.With("field", "instalments");
        }

        var late = FindMissedDeadline(ContractRuleIds.FirstInstalment, Instalments[0].Day)
            ?? FindMissedDeadline(ContractRuleIds.LastInstalment, Instalments[^1].Day);
        if (Money.Sum(Instalments.Select(one => one.Amount)) != contract.Basis.Price)
        {
            return ContractRefusal.InstalmentsWrong.With("price", contract.Basis.Price);
        }

        if (late is not null)
        {
            return (ContractRefusal.InstalmentsWrong with { Article = late.Article })
                .With("until", late.LastDay?.ToString("O"));
        }

        if (law.Limit(ContractRuleIds.FirstInstalment) is { } minimum
            && !minimum.Allows(new Rational(Instalments[0].Amount.Fen, contract.Basis.Price.Fen)))
        {
            return (ContractRefusal.InstalmentTooSmall with { Article = minimum.Source })
                .With("least", minimum.AtLeast);
        }

        return null;

        ClockCheck? FindMissedDeadline(string ruleId, DateOnly day) =>
            law.DueWhere(ruleId, act.ReceivedAt, calendar) is { LastDay: { } last } due && day > last ? due : null;
    }

    private bool HasValidInstalments(DateTimeOffset now)
    {
        if (Instalments.IsDefaultOrEmpty || Instalments.Length > MaxInstalments)
        {
            return false;
        }

        if (Instalments.Any(one => one is null || one.Amount <= Money.Zero))
        {
            return false;
        }

        var days = Instalments.Select(one => one.Day);
        var areInDateOrder = days.SequenceEqual(days.Order());
        return areInDateOrder && Instalments[0].Day >= BeijingDay.Of(now);
    }
}

/// <summary>The seller's offer of a sale contract, which stands even if the buyer withdraws the document.</summary>
/// <param name="Paper">The document's number.</param>
public sealed record SaleOffer(int Paper, DateTimeOffset At);

/// <summary>An instalment of a sale price.</summary>
public sealed record Instalment(DateOnly Day, Money Amount);

/// <summary>A supplementary agreement (补充协议) to a contract.</summary>
/// <param name="Amount">The change in price; negative for a reduction.</param>
public sealed record SupplementPaper(string Text, ImmutableArray<ContractFile> Files, Money Amount) : ContractPaper(Text, Files)
{
    internal override ContractPaperKind Kind => ContractPaperKind.Supplement;

    /// <summary>
    /// In government procurement, total increases are capped at a share of the original price (政府采购法 第四十九条).
    /// </summary>
    internal override Refusal? Check(Contract contract, CommandEnvelope<ContractCommand> act)
    {
        if (contract.SignedOn is null || contract.Price + Amount <= Money.Zero)
        {
            return contract.SignedOn is null ? ContractRefusal.PaperNotAsked : ContractRefusal.ContractPaperMalformed.With("field", "amount");
        }

        var added = Money.Sum(contract.Papers.Where(one => !one.IsWithdrawn)
            .Select(one => one.Paper)
            .OfType<SupplementPaper>()
            .Select(one => one.Amount)
            .Where(one => one > Money.Zero));
        if (Amount <= Money.Zero || contract.Basis.Law.Limit(ContractRuleIds.Supplements) is not { AtMost: { } share } limit)
        {
            return null;
        }

        var left = new Money((long)(share * contract.Basis.Price.Fen).Floor()) - added;
        if (Amount > left)
        {
            return (ContractRefusal.SupplementsTooHigh with { Article = limit.Source })
                .With("most", left > Money.Zero ? left : Money.Zero);
        }

        return Files.IsEmpty && ExceedsBudget(contract)
            ? ContractRefusal.ContractAboveBudget.With("maximum", contract.Basis.Budget) : null;
    }

    /// <summary>
    /// Both parties gain from exceeding the budget, and an attachment proves no approval. The authority therefore signs
    /// too, if the tender documents name one.
    /// </summary>
    internal override ImmutableArray<PaperSigner> SignersOf(Contract contract, RuleSwitches rules) =>
        rules.AuthoritySignsAboveBudget && ExceedsBudget(contract) && contract.Basis.Authority is { } authority
            ? base.SignersOf(contract, rules).Add(new PaperSigner(authority, null, null)) : base.SignersOf(contract, rules);

    /// <summary>Whether this increase takes the price above the budget, with the increases that await signatures.</summary>
    private bool ExceedsBudget(Contract contract)
    {
        var unsigned = contract.Papers.Where(one => one.IsOpen).Select(one => one.Paper).OfType<SupplementPaper>()
            .Select(one => one.Amount).Where(one => one > Money.Zero);
        return Amount > Money.Zero && contract.Price + Money.Sum(unsigned) + Amount > contract.Basis.Budget;
    }
}

/// <summary>验收书: an itemised acceptance report, signed by every member (政府采购法 第四十一条).</summary>
/// <param name="IsPassed">Whether the acceptance inspection passed overall.</param>
/// <param name="Users">
/// Feedback from the users of a public service (服务对象的意见); null for other contracts. If set, the acceptance result is
/// published (政府采购法实施条例 第四十五条).
/// </param>
public sealed record AcceptancePaper(
    string Text,
    ImmutableArray<ContractFile> Files,
    ImmutableArray<AcceptedItem> Items,
    ImmutableArray<PaperSigner> Members,
    bool IsPassed,
    string? Users = null)
    : ContractPaper(Text, Files)
{
    private const int MaxItems = 500;

    private const int MaxMembers = 30;

    internal override ContractPaperKind Kind => ContractPaperKind.Acceptance;

    internal override ImmutableArray<PaperSigner> SignersOf(Contract contract, RuleSwitches rules) => Members;

    internal override Refusal? Check(Contract contract, CommandEnvelope<ContractCommand> act)
    {
        if (contract.SignedOn is null)
        {
            return ContractRefusal.PaperNotAsked;
        }

        if (Items.IsDefaultOrEmpty
            || Items.Length > MaxItems
            || Items.Any(one =>
                one is null
                || !ContractRules.IsLine(one.Name)
                || !ContractRules.IsLine(one.Required)
                || !ContractRules.IsLine(one.Found)))
        {
            return ContractRefusal.ContractPaperMalformed.With("field", "items");
        }

        if (Members.IsDefaultOrEmpty || Members.Length > MaxMembers)
        {
            return ContractRefusal.ContractPaperMalformed.With("field", "members");
        }

        // Members are identified by certificate, so that nobody can sign for another.
        if (Members.Any(one => one?.Certificate is null || !ContractRules.IsLine(one.Name))
            || Members.DistinctBy(one => one.Certificate).Count() != Members.Length)
        {
            return ContractRefusal.ContractPaperMalformed.With("field", "members");
        }

        var lacksTenderee = Members.All(one => one.Party != contract.Basis.Tenderee);
        if (lacksTenderee)
        {
            return ContractRefusal.ContractPaperMalformed.With("field", "members");
        }

        if (Users is not null && !ContractRules.IsText(Users))
        {
            return ContractRefusal.ContractPaperMalformed.With("field", "users");
        }

        if (IsPassed && Items.Any(one => !one.IsConforming))
        {
            return ContractRefusal.AcceptanceContradicts;
        }

        return null;
    }
}

/// <summary>An inspected item.</summary>
public sealed record AcceptedItem(string Name, string Required, string Found, bool IsConforming);

/// <summary>A settlement statement (结算书) with the final contract amount, on which retentions are based.</summary>
public sealed record SettlementPaper(string Text, ImmutableArray<ContractFile> Files, Money Amount) : ContractPaper(Text, Files)
{
    internal override ContractPaperKind Kind => ContractPaperKind.Settlement;

    internal override Refusal? Check(Contract contract, CommandEnvelope<ContractCommand> act)
    {
        if (contract.SignedOn is null)
        {
            return ContractRefusal.PaperNotAsked;
        }

        if (Amount <= Money.Zero)
        {
            return ContractRefusal.ContractPaperMalformed.With("field", "amount");
        }

        if (Amount > contract.Basis.Budget && Amount > contract.Price)
        {
            return ContractRefusal.ContractAboveBudget.With("maximum", contract.Basis.Budget);
        }

        return null;
    }
}

/// <summary>A handover certificate (交接书) for land, an asset or works.</summary>
public sealed record HandOverPaper(string Text, ImmutableArray<ContractFile> Files, DateOnly Day) : ContractPaper(Text, Files)
{
    internal override ContractPaperKind Kind => ContractPaperKind.HandOver;

    internal override Refusal? Check(Contract contract, CommandEnvelope<ContractCommand> act) =>
        contract.SignedOn is null ? ContractRefusal.PaperNotAsked
        : !ContractRules.IsBetweenSigningAndToday(contract, Day, act.ReceivedAt) ? ContractRefusal.ContractPaperMalformed.With("field", "day") : null;
}

/// <summary>
/// A termination agreement (终止协议), by which both parties end the contract early. Amounts owed remain payable.
/// </summary>
public sealed record TerminationPaper(string Text, ImmutableArray<ContractFile> Files) : ContractPaper(Text, Files)
{
    internal override ContractPaperKind Kind => ContractPaperKind.Termination;

    internal override Refusal? Check(Contract contract, CommandEnvelope<ContractCommand> act) =>
        contract.SignedOn is null ? ContractRefusal.PaperNotAsked : null;
}
