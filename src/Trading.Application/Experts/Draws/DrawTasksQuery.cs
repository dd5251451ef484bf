using System.Collections.Immutable;
using Trading.Application.Platform;
using Trading.Grains.Draws;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Application.Experts.Draws;

/// <summary>Finds a user's pending tasks, in one role, in the given running draws.</summary>
internal sealed class DrawTasksQuery(IGrainFactory grains, IExpertDrawIndex draws, TimeProvider clock) : IPageQuery
{
    /// <summary>
    /// Returns the call list of each current draw for which the user is the notifier, who phones the drawn experts.
    /// </summary>
    public async Task<ImmutableArray<DrawCalls>> CallsOf(Actor actor, IEnumerable<DrawRoom> rooms)
    {
        var found = ImmutableArray.CreateBuilder<DrawCalls>();
        foreach (var room in actor.Role == Role.Notifier ? rooms.Where(room => room.Calls is not null && room.Terms.Meeting > clock.GetUtcNow()) : [])
        {
            if (await grains.GetGrain<IDrawGrain>(room.Id.Value).CallsFor(actor) is { } calls
                && !await HasCommittee(room))
            {
                found.Add(calls);
            }
        }

        return found.ToImmutable();
    }

    /// <summary>
    /// Whether this is the lot's first draw and its committee has been formed, so that no expert is left to call.
    /// </summary>
    private async Task<bool> HasCommittee(DrawRoom room) => room is { Stage: DrawStage.Unsealed, Terms.After.IsDefaultOrEmpty: true }
        && await grains.GetGrain<ITenderGrain>(room.Terms.Tender.Value).EvaluationDossier(room.Terms.Lot) is not null;

    /// <summary>
    /// Returns the draws that have run out of reserve experts, for which the officer must open a supplementary draw.
    /// </summary>
    public ImmutableArray<DrawRoom> FindNeedingSupplement(Actor actor, IEnumerable<DrawRoom> rooms) =>
        actor.Role == Role.Organisation ? [.. rooms.Where(room => actor.Serves(room.Centre) && SupplementaryDrawQuery.IsDue(draws, room))] : [];

    public async Task<ImmutableArray<DrawActionForm>> Of(Actor actor, IEnumerable<DrawRoom> rooms)
    {
        var found = ImmutableArray.CreateBuilder<DrawActionForm>();
        foreach (var room in rooms.Where(room => room.Stage is not (DrawStage.Void or DrawStage.Unsealed)))
        {
            found.AddRange((await DrawActionForm.Of([actor], grains.GetGrain<IDrawGrain>(room.Id.Value)) ?? []).Where(card => !card.IsOptional));
        }

        return found.ToImmutable();
    }
}
