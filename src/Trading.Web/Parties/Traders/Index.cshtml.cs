using System.Collections.Immutable;
using Microsoft.AspNetCore.Mvc;
using Microsoft.AspNetCore.Mvc.RazorPages;
using Trading.Application.Parties;
using Trading.Application.Platform.Access;
using Trading.Grains.Shell;
using Trading.Grains.Traders;
using Trading.Proofs.Certificates;
using Trading.Web.Platform.Identity;
using Trading.Web.Platform.Resources;

namespace Trading.Web.Parties.Traders;

/// <summary>
/// Lists a company's traders, the people authorised to act for it in bids, auctions or contracts. The company can edit
/// the list, and supervisors and auditors can read it.
/// </summary>
internal sealed class TradersModel(
    IGrainFactory grains,
    CurrentUserAccessor visitors,
    UserDirectory people,
    AccessLog log,
    TimeProvider clock,
    PageLocalizer t) : PageModel
{
    public string Company { get; private set; } = "";

    public bool IsOwn { get; private set; }

    public ImmutableArray<TraderView> Traders { get; private set; } = [];

    public async Task<IActionResult> OnGetAsync(string? party, CancellationToken cancellation)
    {
        var visitor = (await visitors.Find())!;
        IsOwn = visitor.Is(Role.Bidder);
        var id = party is null ? visitor.Id : new PartyId(party);
        if ((id != visitor.Id && (IsOwn || !CreditCode.IsValid(party))) || await people.View(id, cancellation) is not { } company)
        {
            return NotFound();
        }

        if (!IsOwn)
        {
            var role = visitor.Is(Role.Supervisor) ? Role.Supervisor : Role.Auditor;
            await log.Record(HttpContext, visitor.Person, new AccessEvent.ContentViewed(role, "traders", Reason: id.Value) { At = default });
        }

        Company = company.NameTold;
        Traders = (await grains.GetGrain<ITraderGrain>(id.Value).View()).ViewAt(clock.GetUtcNow());
        return Page();
    }

    public string Label(TraderScope scope) => scope switch
    {
        TraderScope.Bidding => t["投标事宜"],
        TraderScope.Auctions => t["竞价事宜"],
        _ => t["合同事宜"],
    };
}
