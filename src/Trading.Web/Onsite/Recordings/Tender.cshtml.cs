using System.Collections.Immutable;
using Microsoft.AspNetCore.Mvc;
using Microsoft.AspNetCore.Mvc.RazorPages;
using Trading.Application.Onsite.Recordings;
using Trading.Grains.Recordings;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Web.Platform.Components;
using Trading.Web.Platform.Identity;

namespace Trading.Web.Onsite.Recordings;

/// <summary>Shows a tender's recording segments, gaps and playback history, and lets key holders request playback.</summary>
internal sealed class TenderRecordingsModel(CurrentUserAccessor visitors, IRecordingQuery recordings, IGrainFactory grains, TimeProvider time) : PageModel
{
    /// <summary>
    /// The number of the recording track whose segments are listed, starting at 1. Defaults to the first track that has
    /// segments.
    /// </summary>
    [BindProperty(SupportsGet = true)]
    public int? Track { get; set; }

    /// <summary>The recorded tender; null for a booking without a tender.</summary>
    public TenderView? View { get; private set; }

    public DateTimeOffset Now => time.GetUtcNow();

    public RecordingList List { get; private set; } = null!;

    public ImmutableArray<Playback> Playbacks { get; private set; } = [];

    /// <summary>
    /// The user's position among the recordings' key-share holders, starting at 1; 0 if the user holds no key share or
    /// nothing has been recorded.
    /// </summary>
    public int Keeper { get; private set; }

    /// <summary>The user's latest active playback request.</summary>
    public Playback? Asked { get; private set; }

    /// <summary>The user's latest active playback request that a second key-share holder has approved.</summary>
    public Playback? Allowed { get; private set; }

    /// <summary>
    /// The requests to play back recordings that other key holders made and that this user can approve.
    /// </summary>
    public ImmutableArray<Playback> ToJoin { get; private set; } = [];

    public async Task<IActionResult> OnGetAsync(string tender)
    {
        TenderId id;
        try
        {
            id = TenderId.Create(tender);
        }
        catch (FormatException)
        {
            return NotFound();
        }

        var (visitor, state) = ((await visitors.Find())!, await grains.GetGrain<IRecordingsGrain>(id.Value).Whole());
        View = await grains.GetGrain<ITenderGrain>(id.Value).View();
        if ((View is null && state.Takes.IsEmpty) || !RecordingApi.MayRead(visitor, state.Takes.IsEmpty ? View!.Centre : state.Centre))
        {
            return NotFound();
        }

        (List, Playbacks) = (await recordings.Of(id), state.Playbacks);
        Track = Track >= 1 && Track <= List.Tracks.Length
            ? Track
            : List.Tracks.Index()
                .Where(one => !one.Item.Pieces.IsEmpty)
                .Select(one => (int?)one.Index + 1)
                .FirstOrDefault();
        var holders = state.Takes.IsEmpty ? null : (await grains.GetGrain<IKeepersGrain>(IKeepersGrain.Key).Book()).Of(state.Centre);
        Keeper = RecordingKeyTasks.KeyHolderNumberOf(visitor, holders);
        if (Keeper > 0)
        {
            var running = Playbacks.Where(one => one.IsActive(holders!, time.GetUtcNow())).ToLookup(one => one.Keeper == Keeper);
            (Asked, Allowed) = (running[true].LastOrDefault(), running[true].LastOrDefault(one => one.AllowedBy is not null));
            ToJoin = [.. running[false].Where(one => one.AllowedBy is null)];
        }

        if (Allowed is not null)
        {
            SecurityHeaders.AllowMediaPlayback(Response);
        }

        return Page();
    }
}
