namespace Trading.Grains.Law;

/// <summary>The rules for the fair competition review (公平竞争审查) of tender documents, from <c>Law/fairness</c>.</summary>
/// <param name="Rules">
/// The first revision of the business rules (<see cref="LawInForce.CurrentRules"/>) in which the fair competition
/// review is required.
/// </param>
/// <param name="AskedFrom">
/// The date from which publication requires a statement on the review; earlier publications are unaffected.
/// </param>
/// <param name="Review">
/// The regulation that a tender draft names by default as the basis of its fair competition review.
/// </param>
/// <param name="Source">The legal article that requires the review.</param>
public sealed record FairCompetitionRulePack(string Name, int Revision, int Rules, DateOnly AskedFrom, string Review, string Source, string Zh, string En)
{
    /// <summary>The pack that comes with this release.</summary>
    public static FairCompetitionRulePack Current { get; } =
        LawJson.ReadAll("fairness").Select(LawJson.Read<FairCompetitionRulePack>).MaxBy(pack => pack.Revision)!;

    /// <summary>
    /// Whether tender documents published on the given day must state how their fair competition review was done.
    /// </summary>
    public bool IsReviewRequired(TransactionKind kind, DateOnly day, int rules) =>
        !kind.IsProcurement() && new RuleSwitches(rules).Includes(Rules) && day >= AskedFrom;
}
