using System.Collections.Immutable;
using Trading.Application.Parties;
using Trading.Application.Platform;
using Trading.Grains.Frameworks;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Application.Frameworks;

/// <summary>A user's task and the role that it belongs to.</summary>
internal sealed record UserFrameworkTask(Role Role, FrameworkTask Task);

/// <summary>An agreement in which a user is involved, with the user's pending tasks.</summary>
internal sealed record UserFrameworkAgreement(Framework Framework, ImmutableArray<UserFrameworkTask> Duties);

/// <summary>A user's pending tasks across framework agreements.</summary>
/// <param name="ToBegin">The user's tenders that ended with shortlists and have no agreement yet.</param>
internal sealed record FrameworkTaskSummary(ImmutableArray<UserFrameworkAgreement> Frameworks, ImmutableArray<TenderView> ToBegin)
{
    public static readonly FrameworkTaskSummary None = new([], []);

    public bool IsEmpty => Frameworks.IsEmpty && ToBegin.IsEmpty;

    public int Count => Frameworks.Sum(one => one.Duties.Length) + ToBegin.Length;
}

/// <summary>Finds the framework agreements in which a user is involved.</summary>
internal sealed class UserFrameworksQuery(IFrameworkIndex frameworks, IGrainFactory grains, ILawProvider law, TimeProvider clock)
    : IPageQuery
{
    /// <summary>The roles that can be involved in an agreement.</summary>
    public static readonly ImmutableArray<Role> Roles = [Role.Tenderee, Role.Agency, Role.Bidder, Role.Supervisor, Role.Auditor];

    /// <summary>Returns the actions available to a user under one agreement, in all of the user's roles.</summary>
    public ImmutableArray<UserFrameworkTask> TasksOf(CurrentUser visitor, Framework framework) =>
    [
        .. from role in Roles
           where visitor.Is(role)
           from task in FrameworkTask.Of(framework, visitor.As(role), law.InForce.Calendar, clock.GetUtcNow())
           select new UserFrameworkTask(role, task),
    ];

    /// <summary>
    /// Returns the user's framework agreements, those with pending tasks first. An agreement whose final summary of
    /// results has been published is included only if it still has tasks.
    /// </summary>
    public async Task<FrameworkTaskSummary> Of(CurrentUser visitor)
    {
        var own = from framework in frameworks.Active
                  let duties = TasksOf(visitor, framework)
                      .Where(one => one.Task.IsDuty)
                      .OrderBy(one => one.Task.Due ?? DateTimeOffset.MaxValue)
                      .ToImmutableArray()
                  where !duties.IsEmpty || (framework.Summary is null && IsInvolved(visitor, framework))
                  orderby duties.IsEmpty
                  select new UserFrameworkAgreement(framework, duties);
        var ended = ImmutableArray.CreateBuilder<TenderView>();
        foreach (var tender in visitor.Is(Role.Tenderee) || visitor.Is(Role.Agency) ? frameworks.Shortlisted : [])
        {
            if (await grains.GetGrain<ITenderGrain>(tender.Value).View() is { } view
                && IsOrganiser(visitor, view.Tenderee, view.Agency)
                && !AdmittedSupplierReader.Of(view).Lots.IsEmpty)
            {
                ended.Add(view);
            }
        }

        return new FrameworkTaskSummary([.. own], ended.ToImmutable());
    }

    public static bool IsOrganiser(CurrentUser visitor, PartyId organiser, PartyId? agency) =>
        (visitor.Is(Role.Tenderee) && visitor.Id == organiser) || (visitor.Is(Role.Agency) && visitor.Id == agency);

    /// <summary>
    /// Whether the user is the framework agreement's organiser, a supplier or a purchaser. A purchaser named in the
    /// terms counts as soon as the agreement begins. The agreement then appears on its dashboard, which serves as the
    /// notification of the admitted suppliers (第110号令 30).
    /// </summary>
    private static bool IsInvolved(CurrentUser visitor, Framework framework) =>
        IsOrganiser(visitor, framework.Begun!.Organiser, framework.Begun.Admission?.Agency)
        || (visitor.Is(Role.Bidder) && framework.Suppliers.GetValueOrDefault(visitor.Id) is { Gone: null })
        || (visitor.Is(Role.Tenderee) && framework.IsPurchaser(visitor.As(Role.Tenderee)));
}
