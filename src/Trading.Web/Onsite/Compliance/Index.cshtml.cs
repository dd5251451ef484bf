using System.Collections.Immutable;
using Microsoft.AspNetCore.Mvc.RazorPages;
using Trading.Grains.Cards;
using Trading.Grains.Compliance;
using Trading.Grains.Shell;
using Trading.Web.Platform.Identity;

namespace Trading.Web.Onsite.Compliance;

/// <summary>
/// The compliance page (现场管理履职情况). It lists the articles of two regulations, Orders 43 and 44 of the National
/// Development and Reform Commission. Each article is shown with the evidence that the centre complies with it
/// (docs/operations/onsite.md).
/// </summary>
internal sealed class OnsiteComplianceModel(
    CurrentUserAccessor visitors,
    IEventCountQuery eventCounts,
    IAlertService alerts,
    IConfiguration settings,
    TimeProvider clock) : PageModel
{
    private static readonly Role[] RestrictedCountReaders = [Role.Attestation, Role.Supervisor, Role.Auditor];

    public ImmutableArray<(NdrcRegulation Order, ImmutableArray<ArticleEvidence> Proofs)> Orders { get; private set; } = [];

    public DateTimeOffset Now { get; private set; }

    public bool IsInForce => alerts.Pack.IsInForceAt(Now);

    public async Task OnGetAsync(CancellationToken cancellation)
    {
        Now = clock.GetUtcNow();
        var actors = await visitors.Find() is { } visitor ? RestrictedCountReaders.Where(visitor.Is).Select(visitor.As).ToArray() : [];
        var visibleAlerts = actors.Length == 0 ? null : (await alerts.VisibleTo(actors, cancellation)).ToArray();
        var counts = WithVisibleAlerts(await eventCounts.Read(cancellation), visibleAlerts ?? []);
        Orders =
        [
            .. new[] { NdrcOrder43Articles.Whole, NdrcOrder44Articles.Whole }.Select(order => (order, order.Articles.Select(article => ArticleEvidence.Of(
                article, counts,
                alerts.Pack.Rows.Where(row => order == NdrcOrder43Articles.Whole && row.Article == article.Number),
                visibleAlerts, settings)).ToImmutableArray())),
        ];
    }

    /// <summary>
    /// Recounts the alert events, including only alerts that the user may open. Otherwise a count could reveal that a
    /// committee member has written to the supervisory authority.
    /// </summary>
    private static EventCounts WithVisibleAlerts(EventCounts counts, Card[] visibleAlerts) => counts with
    {
        Restricted = counts.Restricted.ExceptBy(GrainJson.MembersOf(typeof(CardEvent)).Select(GrainJson.NameOf), one => one.Key)
            .Concat(visibleAlerts.SelectMany(card => card.History).GroupBy(happened => GrainJson.NameOf(happened.GetType()))
                .Select(alike => KeyValuePair.Create(alike.Key, new EventCount(alike.Count(), alike.Max(happened => happened.At)))))
            .ToDictionary(),
    };
}
