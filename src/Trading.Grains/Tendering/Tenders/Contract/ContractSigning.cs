using System.Collections.Immutable;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Proofs.Records;

namespace Trading.Grains.Tenders;

/// <summary>
/// The state of contract signing (合同签订): an awarded lot's latest contract draft, its signatures and its publication.
/// </summary>
public sealed record ContractSigning
{
    /// <summary>The current draft. A new draft replaces it and voids its signatures.</summary>
    public required ContractDrafted Draft { get; init; }

    /// <summary>The signatures on this draft: at most one each from the tenderee and the winner.</summary>
    public ImmutableArray<ContractSigned> Signatures { get; init; } = [];

    /// <summary>Whether the winner signed this or an earlier draft.</summary>
    public bool HasWinnerSigned { get; init; }

    /// <summary>The contract's public notice (合同公告); null until it is published.</summary>
    public ContractPublished? Published { get; init; }

    /// <summary>
    /// Whether both parties signed online. A paper contract has only a date (<see cref="ContractNoted"/>).
    /// </summary>
    public bool IsSigned => Signatures.Any(one => one.IsComplete);
}

/// <summary>Checks and deadlines shared by the contract commands.</summary>
internal static class ContractSigningRules
{
    /// <summary>Whether archiving requires the contract. Tenders registered before that rule are exempt.</summary>
    public static bool IsContractRequired(Tender tender) => tender.RulesAtRegistration.ArchivesAfterContract;

    /// <summary>
    /// Whether a signed contract is on file: signed online by both parties, or on paper with its date recorded and its
    /// text uploaded.
    /// </summary>
    public static bool IsOnFile(Lot lot) => lot.Award is { Contract: not null, Signing: not null };

    /// <summary>
    /// Returns the statement that the tenderee and the winner sign; null if no draft awaits signatures.
    /// </summary>
    public static ContractRecord? StatementToSign(Tender tender, Lot lot, DateTimeOffset time) =>
        lot.Award is not { Contract: null, Signing.Draft: { } draft } ? null
            : new ContractRecord(tender.Id.Value, lot.Id.Value, draft.Number, draft.Terms.Price.Fen, CanonicalJson.DigestOf(draft.Terms), time);

    /// <summary>Returns the roles that have yet to sign.</summary>
    public static IEnumerable<Role> PendingSigners(Lot lot) => lot.Award is not { Contract: null, Signing: { } signing } ? []
        : new[] { Role.Tenderee, Role.Bidder }.Where(role => signing.Signatures.All(one => one.By.Role != role));

    /// <summary>
    /// Returns the deadline for publishing the contract; null if publication is not required, before signing, or if it
    /// cannot be computed.
    /// </summary>
    public static LegalTime? PublicationDue(Tender tender, Lot lot) =>
        lot.Award.Signing is { Published: null } ? DueSinceSigned(tender, lot, ContractRuleIds.Publication) : null;

    /// <summary>
    /// Returns the deadline for filing the contract with the finance department; null if it is unsigned, is already
    /// filed or need not be.
    /// </summary>
    public static LegalTime? FilingDue(Tender tender, Lot lot) => lot.Award.Filing is null ? DueSinceSigned(tender, lot, ContractRuleIds.Filing) : null;

    /// <summary>Whether the law asks for the contract's publication (政府采购法实施条例 第五十条).</summary>
    public static bool RequiresPublication(Tender tender) =>
        ContractPack.For(TenderTimeLimitCalculator.FindRulePack(tender).Kind).HasClock(ContractRuleIds.Publication);

    private static LegalTime? DueSinceSigned(Tender tender, Lot lot, string clock) =>
        lot is { Stage: LotStage.Awarded, Award.Contract: { } signed } && TenderTimeLimitCalculator.IsKnown(tender)
        && ContractPack.For(TenderTimeLimitCalculator.FindRulePack(tender).Kind).DueWhere(clock, BeijingDay.StartOf(signed.Day), tender.Law.Calendar) is { } due
            ? LegalTime.Of(due) : null;
}
