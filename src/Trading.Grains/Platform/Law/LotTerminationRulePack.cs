using System.Collections.Immutable;

namespace Trading.Grains.Law;

/// <summary>
/// An event that must have occurred before the tenderee can cite a given reason for terminating a lot.
/// </summary>
public enum TerminationPrecondition
{
    /// <summary>An objection was upheld.</summary>
    UpheldObjection,

    /// <summary>A winner was passed over after the award.</summary>
    PassedOverWinner,
}

/// <summary>
/// A legal reason for which a tenderee may terminate a lot (终止招标). Only the reasons listed in the rule pack are
/// allowed.
/// </summary>
/// <param name="Source">The article of law that allows termination for this reason.</param>
/// <param name="Needs">The precondition; null if the tenderee's declaration is sufficient.</param>
public sealed record LotTerminationGround(string Id, string Source, string Zh, string En, TerminationPrecondition? Needs = null);

/// <summary>A permitted next step after a lot has failed.</summary>
/// <param name="Failures">The minimum number of consecutive failures.</param>
/// <param name="Source">The article of law that permits the step.</param>
public sealed record FailedLotNextStep(string Id, int Failures, string Source, string Zh, string En);

/// <summary>The legal rules on terminated and failed lots, for one kind of transaction.</summary>
public sealed record LotTerminationRulePack(
    string Name,
    int Revision,
    TransactionKind Kind,
    ImmutableArray<LotTerminationGround> Grounds,
    ImmutableArray<FailedLotNextStep> Steps)
{
    /// <summary>The packs that come with this release, all revisions.</summary>
    public static ImmutableArray<LotTerminationRulePack> All { get; } = [.. LawJson.ReadAll("endings").Select(LawJson.Read<LotTerminationRulePack>)];

    public static LotTerminationRulePack For(TransactionKind kind) => All.Where(pack => pack.Kind == kind).MaxBy(pack => pack.Revision)!;

    /// <summary>Returns the termination ground with this id, or null if the rule pack has none.</summary>
    public LotTerminationGround? FindGround(string? id) => Grounds.FirstOrDefault(ground => ground.Id == id);

    /// <summary>Returns what may be done next with a lot whose tendering has failed this many times in a row.</summary>
    public ImmutableArray<FailedLotNextStep> NextStepsAfter(int failures) => [.. Steps.Where(step => step.Failures <= failures)];
}
