using System.Collections.Immutable;
using Trading.Application.Parties;
using Trading.Application.Platform;
using Trading.Grains.Agencies;
using Trading.Grains.Selections;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Application.Agencies.Selections;

/// <summary>Finds a user's pending tasks in running selections. Entering a selection is voluntary and is not a task.</summary>
internal sealed class SelectionTasksQuery(IGrainFactory grains, ISelectionIndex selections) : IPageQuery
{
    public async Task<ImmutableArray<SelectionActionForm>> Of(CurrentUser visitor)
    {
        var found = ImmutableArray.CreateBuilder<SelectionActionForm>();
        foreach (var room in selections.Current.Where(room => !room.IsOver))
        {
            found.AddRange((await SelectionActionForm.Of(visitor, grains.GetGrain<ISelectionGrain>(room.Id.Value)))
                .Where(form => form.Command == "enter_selection" ? form.Actions.HasEntered
                    : !form.IsOptional || IsSelected(form) || form.EndsStall));
        }

        return found.ToImmutable();
    }

    /// <summary>Returns the roles that have a required task. The agency role stands for the selected agency.</summary>
    public async Task<Role[]> AwaitedRoles(SelectionRoom room, DateTimeOffset now)
    {
        var officials = TaskOwners.OfSession(room.Centre, room.Authority, room.Owner);
        var owners = room.Selected is { } selected ? officials.Append(new Actor(selected.Party, default, Role.Agency)) : officials;
        var forms = await SelectionActionForm.Of(owners, grains.GetGrain<ISelectionGrain>(room.Id.Value));
        return [.. forms.Where(form => form.IsRequiredAt(now)).Select(form => form.Role).Distinct()];
    }

    /// <summary>Counts the agency applications awaiting review, by region; empty unless the visitor works in reception.</summary>
    public async Task<ImmutableArray<(string Pool, int Count)>> CountPendingApplications(CurrentUser visitor)
    {
        var found = ImmutableArray.CreateBuilder<(string, int)>();
        foreach (var pool in visitor.Is(Role.Reception) ? selections.Pools : [])
        {
            if ((await grains.GetGrain<IAgencyPoolGrain>(pool).View()).Members.Values.Count(member => member.Applied is not null) is > 0 and var count)
            {
                found.Add((pool, count));
            }
        }

        return found.ToImmutable();
    }

    /// <summary>
    /// Whether this is the form with which a newly selected agency can decline, and declining is its first available
    /// action. Declining is optional. The form is still listed as a task, so that the agency learns of its selection
    /// before there is a contract to confirm.
    /// </summary>
    private static bool IsSelected(SelectionActionForm form) =>
        form.Actions.Commands.FirstOrDefault() == "decline_selection" && form.Command == "decline_selection";
}
