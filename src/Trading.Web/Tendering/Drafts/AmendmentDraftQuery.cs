using Trading.Application.Tendering.Drafts;
using Trading.Grains.Drafts;
using Trading.Grains.Journal;
using Trading.Grains.Shell;

namespace Trading.Web.Tendering.Drafts;

/// <summary>
/// Determines whether an amendment draft is in progress or published. Publication leaves the draft's state as
/// <c>Signed</c>, so the answer must come from the tender.
/// </summary>
internal static class AmendmentDraftQuery
{
    /// <summary>
    /// Whether an amendment draft has been published. It has if the schedule signed in the draft is among the tender's
    /// published schedules.
    /// </summary>
    public static async Task<bool> IsPublished(IGrainFactory grains, IVisibleEventReader reader, DraftRow row, Actor actor, CancellationToken cancellation) =>
        row is { Kind: DraftKind.Amendment, State: DraftState.Signed, Tender: { } tender }
        && await grains.GetGrain<IDraftGrain>(row.Id.Value).ViewFor(actor) is { Signed: { } signed }
        && (await PublishedTenderReader.Read(reader, tender, cancellation)).Notice?.Schedules.Any(one => one.Text == signed.Schedule.Text) == true;

    /// <summary>Returns the tender's amendment that is being written or awaits publication, if any.</summary>
    public static async Task<DraftRow?> FindInProgress(
        IGrainFactory grains,
        IVisibleEventReader reader,
        IDraftIndex drafts,
        TenderId tender,
        Actor actor,
        CancellationToken cancellation)
    {
        foreach (var row in drafts.FindFor(actor, tender).Where(row => row is { Kind: DraftKind.Amendment, State: DraftState.Writing or DraftState.Signed }))
        {
            if (!await IsPublished(grains, reader, row, actor, cancellation))
            {
                return row;
            }
        }

        return null;
    }
}
