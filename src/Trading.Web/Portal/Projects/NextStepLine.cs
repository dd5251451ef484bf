using System.Collections.Immutable;
using Trading.Application.Platform;
using Trading.Application.Tendering.Tasks;
using Trading.Grains.Shell;
using Trading.Web.Platform.Resources;
using Trading.Web.Portal.Departments;

namespace Trading.Web.Portal.Projects;

/// <summary>One line of "who acts next": a step with all the roles that must take it, and the lots that wait for it.</summary>
/// <param name="Owners">Empty if the reader may not know who acts.</param>
/// <param name="Lots">Empty if the step concerns the whole tender.</param>
internal sealed record NextStepLine(NextStep Step, ImmutableArray<Role> Owners, ImmutableArray<LotId> Lots)
{
    public static ImmutableArray<NextStepLine> Of(IEnumerable<NextStep> steps) =>
    [
        .. from step in steps
           group step by (step.Lot, step.Title, step.Due, step.IsReady) into ofLot
           let owners = ofLot.Select(one => one.Owner).Where(role => role != Role.Public).Distinct().ToImmutableArray()
           group (Step: ofLot.First(), Owners: owners) by (ofLot.Key with { Lot = null }, string.Join(' ', owners)) into same
           select new NextStepLine(same.First().Step, same.First().Owners, [.. same.Select(one => one.Step.Lot).OfType<LotId>()]),
    ];

    /// <summary>Returns the step's time; null if it has none. An earliest time is never overdue.</summary>
    public DueTime? TimeAt(DateTimeOffset now) => Step.Due is { } at
        ? new(at, Step.IsReady ? DueTime.UrgencyOf(at, now) : Urgency.None, now) { IsEarliest = !Step.IsReady }
        : null;

    public string? BasisIn(PageLocalizer texts) => Step.Article is { } article ? LegalCitationFormatter.Of(texts.Article(article)) : null;

    public string OwnersIn(PageLocalizer texts) => string.Join(texts["、"], Owners.Select(role => texts[RoleLabels.Of(role)]));
}
