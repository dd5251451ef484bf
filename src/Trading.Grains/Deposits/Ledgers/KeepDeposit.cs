using System.Collections.Immutable;
using Trading.Evaluation;
using Trading.Grains.Acts;
using Trading.Grains.Documents;
using Trading.Grains.Journal;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Ledgers;

/// <summary>
/// 投标保证金不予退还: the tenderee or its agency forfeits a deposit on a statutory ground. Any overpayment is still
/// refunded.
/// </summary>
/// <param name="Ground">
/// The id of the statutory ground for forfeiture, as defined in the <c>Law/deposits</c> rule pack.
/// </param>
/// <param name="Reason">A description of the facts that justify the forfeiture.</param>
[Act("投标保证金不予退还", "Forfeits a bidder's deposit on a statutory ground.", IsFinal = true)]
[By(Role.Tenderee, Role.Agency)]
public sealed record KeepDeposit(PartyId Party, string Ground, string Reason) : LedgerCommand
{
    /// <summary>
    /// Supporting evidence, such as the bidder's letter. Required unless the lot's recorded events already establish
    /// the ground for forfeiture.
    /// </summary>
    public ImmutableArray<LedgerPaper>? Papers { get; init; }

    /// <summary>
    /// The result of checking each ground for forfeiture against what the lot's history records about this company. Set
    /// by the server.
    /// </summary>
    public ForfeitureFacts? Facts { get; init; }

    internal override Decision<LedgerEvent> Decide(Ledger ledger, CommandEnvelope<LedgerCommand> act)
    {
        var papers = Papers is { IsDefaultOrEmpty: false } ? Papers : null;
        if (ForfeitureRules.Check(ledger, Party, Ground, Facts, hasEvidence: papers is not null) is { } refusal)
        {
            return refusal;
        }

        var held = ledger.HeldFor(Party).ToList();
        if (held.Count == 0 || ledger.Terms is not { } terms)
        {
            return LedgerRefusal.NothingToKeep;
        }

        var hasOpenOrPaidClaim = ledger.Claims
            .Any(claim => claim.Party == Party && claim.Answer is not { Paid.Fen: 0 });
        if (hasOpenOrPaidClaim)
        {
            return LedgerRefusal.GuaranteeClaimedAlready;
        }

        if (!LedgerRules.IsReason(Reason))
        {
            return LedgerRefusal.LedgerReasonMissing;
        }

        if (papers is not null && !LedgerPaper.AreValid(papers))
        {
            return LedgerRefusal.LedgerPapersMissing;
        }

        return new DepositKept(
            Party, Ground, Facts!.Of(Ground)!.Article, Reason.Trim(), KeptPart.Of(held, terms.Needed))
        {
            At = act.ReceivedAt, By = act.Actor, Papers = papers, IsUnproven = Facts.IsUnproven(Ground),
        };
    }
}

/// <summary>The part of a payment that was forfeited or applied to the contract.</summary>
public sealed record KeptPart(string Payment, Money Amount)
{
    /// <summary>
    /// Splits an amount across the payments in order, using up each payment before the next. Stops when the amount is
    /// covered or no payments remain.
    /// </summary>
    internal static ImmutableArray<KeptPart> Of(IEnumerable<Payment> payments, Money sum)
    {
        var (left, parts) = (sum, ImmutableArray.CreateBuilder<KeptPart>());
        foreach (var payment in payments.TakeWhile(_ => left > Money.Zero))
        {
            var part = payment.Amount < left ? payment.Amount : left;
            parts.Add(new KeptPart(payment.Id, part));
            left -= part;
        }

        return parts.ToImmutable();
    }
}

/// <summary>A bid deposit was forfeited (投标保证金不予退还) under the cited legal article.</summary>
[Title("投标保证金不予退还", "Bid deposit forfeited")]
[Visible(Visibility.Restricted)]
public sealed record DepositKept(PartyId Party, string Ground, string Article, string Reason, ImmutableArray<KeptPart> Parts)
    : LedgerEvent, IReferencesDocuments
{
    /// <summary>The evidence; null if none was attached.</summary>
    public ImmutableArray<LedgerPaper>? Papers { get; init; }

    /// <summary>True if the forfeiture rests on the tenderee's statement alone; otherwise null.</summary>
    public bool? IsUnproven { get; init; }

    public IEnumerable<Digest> ReferencedDocuments() => (Papers ?? []).Select(paper => paper.File);

    internal override Ledger Evolve(Ledger ledger) => ledger.CountUnproven(IsUnproven)
        .Take(At, Parts, "kept", payment => payment with { Forfeited = Article, Reason = Reason })
        .With(new ForfeitureDecision(Party, Ground, Reason, Papers ?? [], At));
}
