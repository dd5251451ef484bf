using System.Collections.Immutable;
using Microsoft.AspNetCore.Mvc;
using Microsoft.AspNetCore.Mvc.RazorPages;
using Trading.Application.Parties;
using Trading.Application.Platform.Access;
using Trading.Grains.Draws;
using Trading.Grains.Experts;
using Trading.Grains.Shell;
using Trading.Web.Platform.Identity;

namespace Trading.Web.Experts;

/// <summary>
/// The expert pool page (专家库). Reception staff enter experts, and attestation staff approve them. These two roles and
/// supervisors can view the pool's members, and every access is logged.
/// </summary>
internal sealed class ExpertsModel(
    IGrainFactory grains,
    IExpertDrawIndex draws,
    CurrentUserAccessor visitors,
    AccessLog accessLog,
    TimeProvider clock) : PageModel
{
    private static readonly ImmutableArray<Role> ViewerRoles = [Role.Reception, Role.Attestation, Role.Supervisor];

    public ImmutableArray<string> Pools { get; private set; } = [];

    /// <summary>The region whose expert pool is shown; null if no pool exists yet.</summary>
    public string? Pool { get; private set; }

    public ExpertPage? Found { get; private set; }

    public string? Words { get; private set; }

    public PoolList List { get; private set; }

    /// <summary>The whole pool's appeals that await a decision; empty unless the visitor is a supervisor.</summary>
    public ImmutableArray<PendingExpertAppeal> Appeals { get; private set; } = [];

    /// <summary>
    /// The listed experts, which an attestation officer can approve in one command. Null unless the user is such an
    /// officer and the page lists experts who await approval or review.
    /// </summary>
    public ExpertPage? ToApprove =>
        Visitor.Is(Role.Attestation)
        && List is PoolList.Waiting or PoolList.Due
        && Found is { Total: > 0, Seen: not null } found
            ? found
            : null;

    /// <summary>
    /// Whether no search words or filters are set. If such a search finds nobody, the expert pool is empty.
    /// </summary>
    public bool IsEmpty => Words is null && List == PoolList.All;

    /// <summary>
    /// The current agreements under which the displayed pool lends or borrows experts, each with the name of the
    /// lending pool.
    /// </summary>
    public ImmutableArray<(string Lender, PoolShare Share)> Shares { get; private set; } = [];

    public CurrentUser Visitor { get; private set; } = null!;

    public DateTimeOffset Now { get; private set; }

    /// <summary>The role in which the visitor manages experts: attestation or supervisor; otherwise null.</summary>
    public Role? Acting => Visitor.Is(Role.Attestation) ? Role.Attestation : Visitor.Is(Role.Supervisor) ? Role.Supervisor : null;

    /// <summary>Whether the visitor can select experts in the table and act on them.</summary>
    public bool MayChoose => Acting is not null || Visitor.Is(Role.Reception);

    /// <summary>
    /// The role in which the user can agree to share experts with other regions; null if the user has read-only access.
    /// </summary>
    public Role? Office => Visitor.Is(Role.Attestation) ? Role.Attestation : Visitor.Is(Role.Reception) ? Role.Reception : null;

    /// <summary>
    /// Selects the pool and list from the URL. Razor Pages reserves the route value <c>page</c>, so it is bound explicitly from the
    /// query.
    /// </summary>
    public Task OnGetAsync(string? pool, string? list, [FromQuery] int page = 1) => Find(pool, words: null, list, page);

    /// <summary>Searches by name with POST, to keep names out of URLs, browser history and logs.</summary>
    public Task OnPostAsync(
        [FromForm] string? pool, [FromForm] string? words, [FromForm] string? list, [FromForm] int page = 1) =>
        Find(pool, words, list, page);

    /// <summary>Parses the list filter. A missing or unknown value selects all experts.</summary>
    private static PoolList ListOf(string? word) => Enum.TryParse<PoolList>(word, ignoreCase: true, out var list) && Enum.IsDefined(list) ? list : PoolList.All;

    private async Task Find(string? pool, string? words, string? list, int page)
    {
        (Visitor, Now) = ((await visitors.Find())!, clock.GetUtcNow());
        Pools = [.. draws.Pools];
        Pool = Pools.Contains(pool ?? "") ? pool : Pools.FirstOrDefault();
        Words = string.IsNullOrWhiteSpace(words) ? null : words.Trim();
        if (Pool is null)
        {
            return;
        }

        var role = Visitor.Roles.First(ViewerRoles.Contains);
        await accessLog.Record(HttpContext, Visitor.Person, new AccessEvent.ContentViewed(role, "expert_pool") { At = default });
        List = ListOf(list);
        Found = await grains.GetGrain<IExpertPoolGrain>(Pool).ViewFor(Visitor.As(role), Words, page, List);
        Appeals = await grains.GetGrain<IExpertPoolGrain>(Pool).AppealsFor(Visitor.As(role));
        var shares = await Task.WhenAll(Pools.Select(async one => (Lender: one, Shares: await grains.GetGrain<IExpertPoolGrain>(one).Shares())));
        Shares =
        [
            .. from one in shares
               from share in one.Shares
               where (one.Lender == Pool || share.To == Pool) && !share.IsOver(Now)
               select (one.Lender, share),
        ];
    }
}
