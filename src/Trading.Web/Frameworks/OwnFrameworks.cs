using System.Collections.Immutable;
using Trading.Application.Frameworks;
using Trading.Grains.Frameworks;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Web.Identity;

namespace Trading.Web.Frameworks;

/// <summary>A task, and in which role it is the person's.</summary>
internal sealed record OwnTask(Role Role, FrameworkTask Task);

/// <summary>An agreement in which one person has a part, and what waits there for it.</summary>
internal sealed record OwnFramework(Framework Framework, ImmutableArray<OwnTask> Duties);

/// <summary>What framework agreements want of one person.</summary>
/// <param name="ToBegin">Its tenders that have ended with shortlists, and have no agreement yet.</param>
internal sealed record FrameworkDuties(ImmutableArray<OwnFramework> Frameworks, ImmutableArray<TenderView> ToBegin)
{
    public static readonly FrameworkDuties None = new([], []);

    public bool IsEmpty => Frameworks.IsEmpty && ToBegin.IsEmpty;

    public int Count => Frameworks.Sum(one => one.Duties.Length) + ToBegin.Length;
}

/// <summary>The framework agreements in which one person has a part.</summary>
internal sealed class OwnFrameworks(IFrameworks frameworks, IGrainFactory grains, ILawBook law, TimeProvider clock)
{
    /// <summary>Everything that is open to a person under one agreement, in each of its roles.</summary>
    public ImmutableArray<OwnTask> TasksOf(Visitor visitor, Framework framework) =>
    [
        .. from role in FrameworkApi.Roles
           where visitor.Is(role)
           from task in FrameworkTask.Of(framework, visitor.As(role), law.InForce.Calendar, clock.GetUtcNow())
           select new OwnTask(role, task),
    ];

    /// <summary>Those in which something waits first; summarised ones only then.</summary>
    public async Task<FrameworkDuties> Of(Visitor visitor)
    {
        var own = from framework in frameworks.Active
                  let duties = TasksOf(visitor, framework).Where(one => one.Task.IsDuty).OrderBy(one => one.Task.Due ?? DateTimeOffset.MaxValue).ToImmutableArray()
                  where !duties.IsEmpty || (framework.Summary is null && HasPart(visitor, framework))
                  orderby duties.IsEmpty
                  select new OwnFramework(framework, duties);
        var ended = ImmutableArray.CreateBuilder<TenderView>();
        foreach (var tender in visitor.Is(Role.Tenderee) || visitor.Is(Role.Agency) ? frameworks.Shortlisted : [])
        {
            if (await grains.GetGrain<ITenderGrain>(tender.Value).View() is { } view && IsOrganiser(visitor, view.Tenderee, view.Agency) && !Admissions.Of(view).Lots.IsEmpty)
            {
                ended.Add(view);
            }
        }

        return new FrameworkDuties([.. own], ended.ToImmutable());
    }

    public static bool IsOrganiser(Visitor visitor, PartyId organiser, PartyId? agency) =>
        (visitor.Is(Role.Tenderee) && visitor.Id == organiser) || (visitor.Is(Role.Agency) && visitor.Id == agency);

    /// <summary>A purchaser that the terms name has it on its desk from the start: that is how it is told of the entrants (第110号令 30).</summary>
    private static bool HasPart(Visitor visitor, Framework framework) =>
        IsOrganiser(visitor, framework.Begun!.Organiser, framework.Begun.Admission?.Agency)
        || (visitor.Is(Role.Bidder) && framework.Suppliers.GetValueOrDefault(visitor.Id) is { Gone: null })
        || (visitor.Is(Role.Tenderee) && framework.IsPurchaser(visitor.As(Role.Tenderee)));
}
