using System.Collections.Immutable;
using Microsoft.AspNetCore.Mvc;
using Microsoft.AspNetCore.Mvc.RazorPages;
using Trading.Grains.Agencies;
using Trading.Grains.Law;
using Trading.Grains.Selections;
using Trading.Grains.Shell;
using Trading.Web.Platform.Identity;

namespace Trading.Web.Agencies;

/// <summary>
/// The public agency directory (中介机构库), with each agency's services, credit score and ratings. The centre's reception
/// staff also review agencies' applications on this page.
/// </summary>
internal sealed class AgenciesModel(IGrainFactory grains, ISelectionIndex selections, CurrentUserAccessor visitors, TimeProvider clock) : PageModel
{
    private const int PageSize = 50;

    public ImmutableArray<string> Pools { get; private set; } = [];

    /// <summary>The region whose agency pool is shown, or null if no pool exists yet.</summary>
    public string? Pool { get; private set; }

    /// <summary>The service filter; null for all.</summary>
    public string? Service { get; private set; }

    public string? Words { get; private set; }

    /// <summary>Whether to list removed agencies (已清退的机构) instead of current members. Their history stays public.</summary>
    public bool Removed { get; private set; }

    /// <summary>The listed agencies, highest credit score first.</summary>
    public ImmutableArray<AgencyMember> Members { get; private set; } = [];

    /// <summary>
    /// The agency applications that await review, or null if the user does not have the reception role.
    /// </summary>
    public ImmutableArray<AgencyMember>? Applications { get; private set; }

    public int Total { get; private set; }

    public int Shown { get; private set; }

    public bool MayApply { get; private set; }

    public DateTimeOffset Now { get; private set; }

    public int Pages => Math.Max(1, (Total + PageSize - 1) / PageSize);

    public string PageAddress(int page) => "/agencies" + QueryString.Create(new Dictionary<string, string?>
    {
        ["pool"] = Pool, ["service"] = Service, ["words"] = Words, ["removed"] = Removed ? "true" : null,
        ["page"] = page.ToString(System.Globalization.CultureInfo.InvariantCulture),
    });

    public async Task OnGetAsync(string? pool, string? service, string? words, bool removed = false, [FromQuery] int page = 1)
    {
        (Now, Pools) = (clock.GetUtcNow(), [.. selections.Pools]);
        Pool = Pools.Contains(pool ?? "") ? pool : Pools.FirstOrDefault();
        (Service, Words) = (AgencyMarketRulePack.Current.FindService(service)?.Id, string.IsNullOrWhiteSpace(words) ? null : words.Trim());
        Removed = removed;
        var visitor = await visitors.Find();
        MayApply = visitor?.Is(Role.Bidder) == true || visitor?.Is(Role.Agency) == true;
        var all = Pool is null ? [] : (await grains.GetGrain<IAgencyPoolGrain>(Pool).View()).Members.Values.ToList();
        Applications = visitor?.Is(Role.Reception) == true ? [.. all.Where(member => member.Applied is not null)] : null;
        var found = all.Where(member => member.Agency is { } agency && member.Removed is not null == Removed
            && (Service is null || agency.Offers.Any(offer => offer.Service == Service))
            && (Words is null
                || agency.Name.Contains(Words, StringComparison.Ordinal)
                || member.Party.Value.StartsWith(Words, StringComparison.OrdinalIgnoreCase)))
            .OrderByDescending(member => member.Credit(Now))
            .ThenByDescending(member => member.Quality(Now))
            .ThenBy(member => member.Party.Value, StringComparer.Ordinal)
            .ToList();
        Total = found.Count;
        Shown = Math.Clamp(page, 1, Pages);
        Members = [.. found.Skip((Shown - 1) * PageSize).Take(PageSize)];
    }
}
