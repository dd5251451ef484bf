using System.Collections.Immutable;
using Trading.Application.Platform;
using Trading.Application.Tendering.Tasks;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Web.Platform.Resources;
using Trading.Web.Portal.Departments;

namespace Trading.Web.Portal.Projects;

/// <summary>One line of "who acts next": a step with all the roles that must take it, and the lots that wait for it.</summary>
/// <param name="Owners">Empty if the reader may not know who acts.</param>
/// <param name="Lots">Empty if the step concerns the whole tender.</param>
internal sealed record NextStepLine(NextStep Step, ImmutableArray<Role> Owners, ImmutableArray<LotId> Lots)
{
    /// <summary>The numbers of the custodians who must take the step.</summary>
    public ImmutableArray<int> Custodians { get; init; } = [];

    public static ImmutableArray<NextStepLine> Of(IEnumerable<NextStep> steps) =>
    [
        .. from step in steps
           group step by (step.Lot, step.Title, step.Due, step.IsReady) into ofLot
           let owners = ofLot.Select(one => one.Owner).Where(role => role != Role.Public).Distinct().ToImmutableArray()
           let custodians = ofLot.Select(one => one.Custodian).OfType<int>().ToImmutableArray()
           group (Step: ofLot.First(), Owners: owners, Custodians: custodians)
           by (ofLot.Key with { Lot = null }, string.Join(' ', owners), string.Join(' ', custodians)) into same
           select new NextStepLine(same.First().Step, same.First().Owners, [.. same.Select(one => one.Step.Lot).OfType<LotId>()])
           {
               Custodians = same.First().Custodians,
           },
    ];

    /// <summary>Returns the step's time; null if it has none. An earliest time is never overdue.</summary>
    public DueTime? TimeAt(DateTimeOffset now) => Step.Due is { } at
        ? new(at, Step.IsReady ? DueTime.UrgencyOf(at, now) : Urgency.None, now) { IsEarliest = !Step.IsReady }
        : null;

    public string? BasisIn(PageLocalizer texts) => Step.Article is { } article ? LegalCitationFormatter.Of(texts.Article(article)) : null;

    public IEnumerable<string> CustodiansIn(TenderView tender) =>
        tender.Custodians.Where(one => Custodians.Contains(one.Number)).Select(one => one.Name);

    public string TextIn(PageLocalizer texts) => Owners.IsEmpty ? texts[Step.Title] : $"{OwnersIn(texts)} · {texts[Step.Title]}";

    public string OwnersIn(PageLocalizer texts) => string.Join(texts["、"], Owners.Select(role => texts[RoleLabels.Of(role)]));
}
