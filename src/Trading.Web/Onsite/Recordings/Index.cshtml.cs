using System.Collections.Immutable;
using Microsoft.AspNetCore.Mvc;
using Microsoft.AspNetCore.Mvc.RazorPages;
using Trading.Application.Onsite.Recordings;
using Trading.Application.Parties;
using Trading.Application.Platform.Access;
using Trading.Grains.Parties;
using Trading.Grains.Recordings;
using Trading.Grains.Settings;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Web.Platform.Components;
using Trading.Web.Platform.Identity;

namespace Trading.Web.Onsite.Recordings;

/// <summary>
/// The recordings overview page (录音录像). It shows who holds the key shares for a centre's recordings, the storage
/// status, the camera files not yet imported and the most recently recorded tenders.
/// </summary>
internal sealed class RecordingsModel(
    CurrentUserAccessor visitors,
    IRecordingService desk,
    KeyShareHolderCandidateQuery candidates,
    ICompanyTrackRecords parties,
    InstalledCentres centres,
    IGrainFactory grains) : PageModel
{
    /// <summary>The number of rows in each list.</summary>
    public const int Rows = 50;

    /// <summary>
    /// The maximum number of tenders whose recording keys are re-encrypted for a new key-share holder in one click.
    /// </summary>
    private const int RenewalBatchSize = 2_000;

    public static RoleAccessRule Readers { get; } = RoleAccessRule.Of([.. RecordingApi.Readers.Roles, Role.SystemAdministrator, Role.SecurityAdministrator]);

    /// <summary>The selected centre's URL key; empty for the user's first centre.</summary>
    [BindProperty(SupportsGet = true)]
    public string? Centre { get; set; }

    public IRecordingService Desk => desk;

    public ImmutableArray<InstalledCentre> Own { get; private set; } = [];

    public InstalledCentre Shown { get; private set; } = null!;

    public RecordingKeyShareHolders? Keepers { get; private set; }

    /// <summary>
    /// For each key-share holder, the time until which that person is eligible; null if the person has left the post.
    /// </summary>
    public List<DateTimeOffset?> Ends { get; } = [];

    /// <summary>The candidates for each key holder position; empty if the user cannot appoint them.</summary>
    public List<ImmutableArray<KeyShareHolderCandidate>> Candidates { get; } = [];

    /// <summary>
    /// The user's position among the recordings' key-share holders, starting at 1; 0 if the user holds no key share.
    /// </summary>
    public int Keeper { get; private set; }

    /// <summary>
    /// The tenders for which the user must perform the next step in re-encrypting the recording keys for a new
    /// key-share holder.
    /// </summary>
    public ImmutableArray<TenderId> ToRenew { get; private set; } = [];

    /// <summary>
    /// The number of tenders with recordings that one of the three current key-share holders has no share for. The
    /// other two can still decrypt them, but only together.
    /// </summary>
    public int Unrenewed { get; private set; }

    /// <summary>The number of tenders with recordings that the current key holders cannot decrypt.</summary>
    public int Closed { get; private set; }

    /// <summary>
    /// The tenders that have recordings, latest first; null for administrators, who may not list them.
    /// </summary>
    public List<(TenderRecordingSummary Recorded, string? Name)>? Latest { get; private set; }

    public PaginationLinks? Links { get; private set; }

    public ImmutableArray<UnimportedCameraFile> Waiting { get; private set; } = [];

    public ImmutableArray<DiscardedCameraFiles> Discards { get; private set; } = [];

    public async Task<IActionResult> OnGetAsync(int number, CancellationToken cancellation)
    {
        var visitor = (await visitors.Find())!;
        Own = [.. centres.All.Where(centre => Readers.Roles.Any(role => visitor.Is(role) && visitor.As(role).Serves(centre.Id)))];
        if (Own.FirstOrDefault(centre => string.IsNullOrEmpty(Centre) || centre.Word == Centre) is not { } shown)
        {
            return NotFound();
        }

        var register = await grains.GetGrain<IKeepersGrain>(IKeepersGrain.Key).Book();
        TenderRecordingSummary[] tenders = register.Of(shown.Id) is { } current ? [.. desk.AwaitingKeyShareHolders(shown.Id, current.Keys)] : [];
        (Shown, Keepers) = (shown, register.Of(shown.Id));
        Waiting = [.. desk.Waiting.Where(file => file.Centre == shown.Id)];
        Discards = [.. register.Discards.Where(one => one.Centre == shown.Id).Reverse().Take(Rows)];
        await LoadKeyHolders(visitor, tenders, cancellation);
        if (RecordingApi.MayRead(visitor, shown.Id))
        {
            Latest = [];
            var found = desk.Latest(shown.Id, number, Rows);
            Links = new PaginationLinks(page => $"/recordings?centre={shown.Word}&number={page}#recorded", found.Page, found.Pages);
            foreach (var one in found.Rows)
            {
                Latest.Add((one, (await grains.GetGrain<ITenderGrain>(one.Tender.Value).View())?.Name));
            }
        }

        return Page();
    }

    private async Task LoadKeyHolders(CurrentUser visitor, TenderRecordingSummary[] tenders, CancellationToken cancellation)
    {
        foreach (var number in Enumerable.Range(1, RecordingKeyShareHolders.Roles.Length))
        {
            Ends.Add(Keepers is null ? null : await candidates.EligibleUntil(Keepers, number, cancellation));
            if (visitor.Is(Role.SecurityAdministrator))
            {
                Candidates.Add(await candidates.For(parties, Shown.Id, number, cancellation));
            }
        }

        if (Keepers is { Keys: var currentKeys })
        {
            int[] fewest =
            [
                .. tenders.Select(one => one.Takes.Keys.Select(keys => keys.SharedWith(currentKeys).Length)
                    .DefaultIfEmpty(RecordingKeyShareHolders.Roles.Length)
                    .Min())
            ];
            (Unrenewed, Closed) = (
                fewest.Count(count => count == RecordingKeyShareHolders.Needed),
                fewest.Count(count => count < RecordingKeyShareHolders.Needed));
            Keeper = RecordingKeyTasks.KeyHolderNumberOf(visitor, Keepers);
            ToRenew = [.. RecordingKeyTasks.Renewals(tenders, Keepers, Keeper).Take(RenewalBatchSize)];
        }
    }
}
