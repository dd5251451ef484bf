using System.Collections.Immutable;
using Microsoft.AspNetCore.Mvc.RazorPages;
using Trading.Application.Frameworks;
using Trading.Application.Parties;
using Trading.Grains.Frameworks;
using Trading.Grains.Shell;
using Trading.Web.Platform.Components;
using Trading.Web.Platform.Identity;

namespace Trading.Web.Frameworks;

/// <summary>The public list of framework agreements (框架协议), with the visitor's own at the top.</summary>
internal sealed class FrameworksModel(
    IFrameworkIndex frameworks,
    UserFrameworksQuery own,
    CurrentUserAccessor visitors,
    IPartyNames names,
    TimeProvider clock) : PageModel
{
    private const int PageLength = 50;

    private readonly Dictionary<PartyId, string> _names = [];

    public ImmutableArray<Framework> Frameworks { get; private set; } = [];

    public FrameworkTaskSummary Own { get; private set; } = FrameworkTaskSummary.None;

    /// <summary>The logged-in user; null for anonymous visitors.</summary>
    public CurrentUser? Visitor { get; private set; }

    public PaginationLinks Pages { get; private set; } = null!;

    public DateTimeOffset Now { get; } = clock.GetUtcNow();

    public string NameOf(PartyId party) => _names.GetValueOrDefault(party, party.Value);

    public async Task OnGetAsync(int number, CancellationToken cancellation)
    {
        var found = frameworks.Page(number, PageLength);
        Pages = new PaginationLinks(page => FormattableString.Invariant($"/frameworks?number={page}"), found.Page, found.Pages);
        (Frameworks, Visitor) = (found.Rows, await visitors.Find());
        Own = Visitor is null ? FrameworkTaskSummary.None : await own.Of(Visitor);
        foreach (var party in Frameworks.Select(one => one.Begun!.Organiser).Distinct())
        {
            _names[party] = await names.NameOf(party, cancellation);
        }
    }
}
