using System.Collections.Immutable;
using Trading.Grains.Hearings;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Grains.Ledgers;

/// <summary>The degree to which a lot's recorded events support a ground for forfeiting a deposit.</summary>
public enum GroundSupport
{
    /// <summary>The lot's recorded events rule out the ground for forfeiture.</summary>
    Excluded,

    /// <summary>The ground for forfeiture may have arisen outside the system, so evidence must be attached.</summary>
    NeedsEvidence,

    /// <summary>The lot's recorded events establish the ground for forfeiture.</summary>
    Shown,
}

/// <summary>
/// A statutory ground for forfeiting one company's deposit. <c>Support</c> says whether the lot's recorded events prove
/// that ground.
/// </summary>
public sealed record CheckedGround(string Id, string Article, GroundSupport Support)
{
    /// <summary>
    /// True if the only recorded support for the forfeiture ground is the tenderee's own statement; otherwise null.
    /// </summary>
    public bool? IsAlleged { get; init; }
}

/// <summary>
/// The grounds for forfeiting a deposit under a lot's procurement method, each checked against one company's recorded
/// conduct.
/// </summary>
/// <param name="IsAwaited">
/// Whether the deposit is held back until the tenderee decides to forfeit or release it.
/// </param>
public sealed record ForfeitureFacts(ImmutableArray<CheckedGround> Grounds, bool IsAwaited)
{
    /// <summary>
    /// True if a hearing is required before the deposit can be forfeited on an unproven ground; otherwise null.
    /// </summary>
    public bool? NeedsHearing { get; init; }

    /// <summary>The last day on which a deposit released today would wait for the supervisor; null if it would not.</summary>
    public DateOnly? HeldUntil { get; init; }

    internal bool? IsUnproven(string ground) => Of(ground) is { Support: GroundSupport.Shown, IsAlleged: null } ? null : true;

    public CheckedGround? Of(string ground) => Grounds.FirstOrDefault(one => one.Id == ground);
}

/// <summary>The tenderee's decision on a deposit.</summary>
/// <param name="Ground">
/// The id of the legal ground for forfeiture; null if the tenderee released the deposit instead.
/// </param>
public sealed record ForfeitureDecision(PartyId Party, string? Ground, string Reason, ImmutableArray<LedgerPaper> Papers, DateTimeOffset At)
{
    /// <summary>The last day on which a released deposit waits for the supervisor; null once approved, or if it never did.</summary>
    public DateOnly? HeldUntil { get; init; }
}

/// <summary>Checks the grounds for forfeiting a deposit (不予退还) against the lot's recorded events.</summary>
public static class ForfeitureRules
{
    /// <summary>
    /// Checks each ground for forfeiting this company's deposit against what happened in the lot. Always returns null
    /// while the bidders' identities are secret.
    /// </summary>
    public static ForfeitureFacts? FactsOf(LotBonds bonds, PartyId party) =>
        bonds is { IsOpened: true, Bonds: { } known } ? FactsOf(bonds, known.FirstOrDefault(one => one.Bidder == party)) : null;

    /// <param name="bond">The company's bid status and conduct in the lot; null if the company did not bid.</param>
    public static ForfeitureFacts FactsOf(LotBonds bonds, LotBond? bond) => new(
        [.. bonds.Grounds.Select(ground => CheckGround(bonds, bond, ground))],
        bond?.AwaitsForfeiture == true)
    {
        NeedsHearing = bond?.NeedsHearing == true ? true : null,

        // The supervisor gets as long as a bidder gets to answer, but the refund must not become late.
        HeldUntil = bond?.AwaitsForfeiture == true && bonds.Today?.AddDays(AllegationRules.AnswerDays) is { } last
            ? new[] { last, bond.ForfeitureDue ?? last }.Min() : null,
    };

    /// <summary>Returns the forfeiture decisions whose ground is ruled out by the lot's recorded events.</summary>
    public static IEnumerable<ForfeitureDecision> FindUnfounded(LotBonds bonds, Ledger ledger) =>
        from decision in ledger.Decisions
        where decision.Ground is not null && bonds.Bonds is not null
        let bond = bonds.IsOpened ? bonds.Bonds!.Value.FirstOrDefault(one => one.Bidder == decision.Party) : null

        // Skip decisions with attached evidence: they passed this check when they were made, and later events do not
        // undo that.
        where decision.Papers.IsEmpty && Support(bonds, bond, decision.Ground!, isBound: true) == GroundSupport.Excluded
        select decision;

    /// <summary>
    /// Checks whether a deposit can be forfeited on the given ground. The check uses the lot's recorded events and not
    /// the payments, so that a refusal does not reveal who paid a deposit.
    /// </summary>
    internal static Refusal? Check(Ledger ledger, PartyId party, string ground, ForfeitureFacts? facts, bool hasEvidence) =>
        facts is null ? LedgerRefusal.BiddersStillSecret : facts.Of(ground) switch
        {
            null => LedgerRefusal.ForfeitureGroundUnknown.With("known", string.Join(", ", facts.Grounds.Select(one => one.Id))),
            { Support: GroundSupport.Excluded } found => LedgerRefusal.ForfeitureAgainstRecord with { Article = found.Article },
            var found when facts.NeedsHearing == true && facts.IsUnproven(ground) == true =>
                LedgerRefusal.ForfeitureNeedsHearing with { Article = found.Article },
            { Support: GroundSupport.NeedsEvidence } found when !hasEvidence => LedgerRefusal.ForfeitureNeedsEvidence with { Article = found.Article },
            var found when ledger.Decisions.Any(one => one.Party == party) => LedgerRefusal.ForfeitureDecided with { Article = found.Article },
            _ => null,
        };

    private static CheckedGround CheckGround(LotBonds bonds, LotBond? bond, ForfeitureGround ground) =>
        Support(bonds, bond, ground.Id, bond?.IsNeeded == true) switch
        {
            not GroundSupport.Excluded when bond!.ProvenGrounds.Contains(ground.Id) => new(ground.Id, ground.Source, GroundSupport.Shown),
            GroundSupport.Shown when bond!.IsAlleged => new(ground.Id, ground.Source, GroundSupport.Shown) { IsAlleged = true },
            var support => new(ground.Id, ground.Source, support),
        };

    private static GroundSupport Support(LotBonds bonds, LotBond? bond, string ground, bool isBound) => (ground, bond?.Conduct) switch
    {
        (_, null or BidConduct.Withdrawn) => GroundSupport.Excluded,
        ("false_papers" or "collusion", _) => GroundSupport.NeedsEvidence,
        ("documents", BidConduct.LeftTalks) when bonds.Grounds is [_] => GroundSupport.NeedsEvidence,
        (_, BidConduct.LeftTalks or BidConduct.Released) => GroundSupport.Excluded,
        ("documents", _) => GroundSupport.NeedsEvidence,
        ("bid_revoked", BidConduct.Revoked or BidConduct.RefusedContract) => GroundSupport.Shown,
        ("bid_revoked", not BidConduct.Signed) when isBound => GroundSupport.NeedsEvidence,
        (DepositRulePack.ContractRefused, BidConduct.RefusedContract) or ("bond_refused", BidConduct.GaveNoBond) => GroundSupport.Shown,
        (DepositRulePack.ContractRefused or "conditions_added" or "bond_refused",
            BidConduct.RefusedContract or BidConduct.GaveNoBond or BidConduct.MadeNoContract) => GroundSupport.NeedsEvidence,
        _ => GroundSupport.Excluded,
    };
}
