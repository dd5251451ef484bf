using Trading.Application.Tendering.Drafts;
using Trading.Grains.Drafts;
using Trading.Grains.Journal;
using Trading.Grains.Shell;

namespace Trading.Web.Drafts;

/// <summary>A draft of a change stays signed when it is published: the tender alone says that it is over.</summary>
internal static class DraftedChanges
{
    /// <summary>Whether the schedule that was signed in it is one of the tender's.</summary>
    public static async Task<bool> IsPublished(IGrainFactory grains, IMaskedTail tail, DraftRow row, Actor actor, CancellationToken cancellation) =>
        row is { Kind: DraftKind.Amendment, State: DraftState.Signed, Tender: { } tender }
        && await grains.GetGrain<IDraftGrain>(row.Id.Value).ViewFor(actor) is { Signed: { } signed }
        && (await PublishedTenders.Read(tail, tender, cancellation)).Notice?.Schedules.Any(one => one.Text == signed.Schedule.Text) == true;

    /// <summary>The change of a tender that is being written or waits to be published; null where there is none.</summary>
    public static async Task<DraftRow?> UnderWay(IGrainFactory grains, IMaskedTail tail, IDrafts drafts, TenderId tender, Actor actor, CancellationToken cancellation)
    {
        foreach (var row in drafts.FindFor(actor, tender).Where(row => row is { Kind: DraftKind.Amendment, State: DraftState.Writing or DraftState.Signed }))
        {
            if (!await IsPublished(grains, tail, row, actor, cancellation))
            {
                return row;
            }
        }

        return null;
    }
}
