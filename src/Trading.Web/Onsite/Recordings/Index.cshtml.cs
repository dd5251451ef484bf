using System.Collections.Immutable;
using Microsoft.AspNetCore.Mvc;
using Microsoft.AspNetCore.Mvc.RazorPages;
using Trading.Application.Onsite.Recordings;
using Trading.Grains.Parties;
using Trading.Grains.Recordings;
using Trading.Grains.Settings;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Web.Api;
using Trading.Web.Identity;

namespace Trading.Web.Recordings;

/// <summary>录音录像: a centre's keepers, its store, the cameras' files that wait, and the tenders that were recorded last.</summary>
internal sealed class RecordingsModel(Visitors visitors, IRecordingDesk desk, KeeperCandidates candidates, ICredit parties, InstalledCentres centres, IGrainFactory grains) : PageModel
{
    /// <summary>Rows of each list.</summary>
    public const int Rows = 50;

    /// <summary>Tenders that one press of a renewal takes.</summary>
    private const int RenewedAtOnce = 2_000;

    public static Access Readers { get; } = Access.Of([.. RecordingApi.Readers.Roles, Role.SystemAdministrator, Role.SecurityAdministrator]);

    /// <summary>By its word; empty for the first of this person's.</summary>
    [BindProperty(SupportsGet = true)]
    public string? Centre { get; set; }

    public IRecordingDesk Desk => desk;

    public ImmutableArray<InstalledCentre> Own { get; private set; } = [];

    public InstalledCentre Shown { get; private set; } = null!;

    public RecordingKeepers? Keepers { get; private set; }

    /// <summary>Until when each can be one; null for one who is gone.</summary>
    public List<DateTimeOffset?> Ends { get; } = [];

    /// <summary>Who can be each keeper; none where the visitor appoints nobody.</summary>
    public List<ImmutableArray<KeeperCandidate>> Candidates { get; } = [];

    /// <summary>The visitor's number as a keeper; 0 where it is none.</summary>
    public int Keeper { get; private set; }

    /// <summary>Tenders whose envelopes wait for a step of the visitor.</summary>
    public ImmutableArray<TenderId> ToRenew { get; private set; } = [];

    /// <summary>Tenders with takes that only two of the keepers open.</summary>
    public int Unrenewed { get; private set; }

    /// <summary>Tenders with takes that no two of them open.</summary>
    public int Closed { get; private set; }

    /// <summary>The latest first; null for administrators, who read no tender's list.</summary>
    public List<(RecordedTender Recorded, string? Name)>? Latest { get; private set; }

    public ImmutableArray<WaitingFile> Waiting { get; private set; } = [];

    public ImmutableArray<DiscardedFiles> Discards { get; private set; } = [];

    public static IEnumerable<TenderId> Renewals(IEnumerable<RecordedTender> tenders, RecordingKeepers keepers, int keeper)
    {
        var now = keepers.Keys;
        return tenders.Where(one => one.Takes.Keys.Any(keys => keys != now) && RenewalStep.Of(one.Takes.Keys, one.Offer, now, keeper) is not null).Select(one => one.Tender);
    }

    public async Task<IActionResult> OnGetAsync(CancellationToken cancellation)
    {
        var visitor = (await visitors.Find())!;
        Own = [.. centres.All.Where(centre => Readers.Roles.Any(role => visitor.Is(role) && visitor.As(role).Serves(centre.Id)))];
        if (Own.FirstOrDefault(centre => string.IsNullOrEmpty(Centre) || centre.Word == Centre) is not { } shown)
        {
            return NotFound();
        }

        var book = await grains.GetGrain<IKeepersGrain>(IKeepersGrain.Key).Book();
        RecordedTender[] tenders = book.Of(shown.Id) is { } current ? [.. desk.AwaitingKeepers(shown.Id, current.Keys)] : [];
        (Shown, Keepers) = (shown, book.Of(shown.Id));
        Waiting = [.. desk.Waiting.Where(file => file.Centre == shown.Id)];
        Discards = [.. book.Discards.Where(one => one.Centre == shown.Id).Reverse().Take(Rows)];
        await ShowKeepers(visitor, tenders, cancellation);
        if (RecordingApi.Reads(visitor, shown.Id))
        {
            Latest = [];
            foreach (var one in desk.Latest(shown.Id, Rows))
            {
                Latest.Add((one, (await grains.GetGrain<ITenderGrain>(one.Tender.Value).View())?.Name));
            }
        }

        return Page();
    }

    private async Task ShowKeepers(Visitor visitor, RecordedTender[] tenders, CancellationToken cancellation)
    {
        foreach (var number in Enumerable.Range(1, RecordingKeepers.Roles.Length))
        {
            Ends.Add(Keepers is null ? null : await candidates.EndOf(Keepers, number, cancellation));
            if (visitor.Is(Role.SecurityAdministrator))
            {
                Candidates.Add(await candidates.For(parties, Shown.Id, number, cancellation));
            }
        }

        if (Keepers is { Keys: var now })
        {
            int[] fewest = [.. tenders.Select(one => one.Takes.Keys.Select(keys => keys.SharedWith(now).Length).DefaultIfEmpty(RecordingKeepers.Roles.Length).Min())];
            (Unrenewed, Closed) = (fewest.Count(count => count == RecordingKeepers.Needed), fewest.Count(count => count < RecordingKeepers.Needed));
            Keeper = RecordingApi.KeeperOf(visitor, Keepers);
            ToRenew = [.. Renewals(tenders, Keepers, Keeper).Take(RenewedAtOnce)];
        }
    }
}
