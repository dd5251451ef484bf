using System.Collections.Immutable;
using Microsoft.AspNetCore.Mvc;
using Microsoft.AspNetCore.Mvc.RazorPages;
using Trading.Application.Parties;
using Trading.Grains.Agencies;
using Trading.Grains.Law;
using Trading.Grains.Selections;
using Trading.Grains.Shell;
using Trading.Web.Agencies.Selections;
using Trading.Web.Platform.Components;
using Trading.Web.Platform.Identity;
using Trading.Web.Platform.Resources;

namespace Trading.Web.Agencies;

/// <summary>Shows an agency's services, credit history and past engagements. Authorised users adjust its credit here.</summary>
internal sealed class AgencyModel(
    IGrainFactory grains, ISelectionIndex selections, CurrentUserAccessor visitors, TimeProvider clock,
    PageLocalizer t) : PageModel
{
    public string Pool { get; private set; } = "";

    public AgencyMember Member { get; private set; } = null!;

    public DateTimeOffset Now { get; private set; }

    /// <summary>The forms available to the visitor.</summary>
    public ImmutableArray<CommandForm> Acts { get; private set; } = [];

    public async Task<IActionResult> OnGetAsync(string pool, string party)
    {
        if (!selections.Pools.Contains(pool) || (await grains.GetGrain<IAgencyPoolGrain>(pool).View()).Members.GetValueOrDefault(party) is not { } member)
        {
            return NotFound();
        }

        (Pool, Member, Now) = (pool, member, clock.GetUtcNow());
        if (await visitors.Find() is { } visitor)
        {
            Acts = [.. FormsOf(visitor)];
        }

        return Page();
    }

    /// <summary>
    /// Returns the agency's orders that await a score from the given role, newest first. The role is the centre's
    /// attestation office or the supervisor. An order is included only after the project owner has rated it.
    /// </summary>
    public IEnumerable<AgencyOrder> OrdersToScore(Role office) =>
        Member.Orders.Where(order =>
            order.Rating is not null && order.ScoreOf(office) is null && IsScored(order.Service)).Reverse();

    private bool IsScored(string service) => AgencyMarketRulePack.Current.FindService(service)?.ScoringBanArticle(Now) is null;

    private AgencyForms As(Role role) =>
        new(t, Pool, role, Member.Party, (Member.Agency ?? Member.Applied)?.Name ?? Member.Party.Value);

    private IEnumerable<(int, string)> Assessments(bool isAppealed) => Member.Assessments
        .Where(one => isAppealed ? one.IsAppealOpen : one.Appeal is null)
        .Select(one => (one.Number, $"{t["扣 {0} 分", one.Points]} · {t[SelectionLabels.OfCause(one.Reason)]}"));

    private IEnumerable<CommandForm> FormsOf(CurrentUser visitor)
    {
        if (visitor.Is(Role.Supervisor) && Member.Assessments.Any(one => one.IsAppealOpen))
        {
            yield return As(Role.Supervisor).Decide(Assessments(isAppealed: true));
        }

        if (visitor.Id == Member.Party && Member.Assessments.Any(one => one.Appeal is null))
        {
            yield return As(visitor.Is(Role.Agency) ? Role.Agency : Role.Bidder).Appeal(Assessments(isAppealed: false));
        }

        if (new[] { Role.Attestation, Role.Supervisor }.Where(visitor.Is).ToList() is [var role, ..])
        {
            if (OrdersToScore(role).Any())
            {
                yield return As(role).Score(OrdersToScore(role).Select(order =>
                    (order.Selection.Value, $"{order.Selection} · {SelectionLabels.ServiceOf(order.Service, t)}")));
            }

            if (Member.Agency?.Offers.All(offer => IsScored(offer.Service)) != false)
            {
                yield return As(role).Assess();
            }

            if (Member.Removed is null)
            {
                yield return As(role).Suspend();
                yield return As(role).Remove();
            }
        }
    }
}
