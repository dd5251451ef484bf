using Trading.Grains.Law;
using Trading.Grains.Shell;

namespace Trading.Grains.Plans;

/// <summary>The publication of the plan that a notice links to. All members are null if there is no such plan.</summary>
public sealed record PlanFacts(PartyId? Tenderee = null, DateOnly? PublishedOn = null, PlanKind? Kind = null)
{
    /// <remarks>A withdrawal does not count, because a registered draft can no longer change its link.</remarks>
    public static PlanFacts Of(TenderPlan plan) =>
        plan.Published is { } published ? new(published.By.Party, BeijingDay.Of(published.At), published.Plan.Kind) : new();

    /// <summary>Whether a tender of this tenderee and kind may carry the link.</summary>
    public bool Supports(PlanLink link, PartyId tenderee, bool isProcurement) =>
        Tenderee == tenderee && PublishedOn == link.PublishedOn && (Kind == PlanKind.Procurement) == isProcurement;
}
