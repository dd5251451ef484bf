using System.Collections.Immutable;
using System.Globalization;
using Microsoft.AspNetCore.Mvc;
using Microsoft.AspNetCore.Mvc.RazorPages;
using Trading.Application.Platform.Access;
using Trading.Application.Supervision;
using Trading.Grains.Cards;
using Trading.Grains.Collusion;
using Trading.Grains.Settings;
using Trading.Grains.Shell;
using Trading.Web.Platform.Identity;
using Trading.Web.Platform.Resources;
using Trading.Web.Tendering.Clearings;

namespace Trading.Web.Supervision.History;

/// <summary>A warning sign, collusion indicator or suspected violation in an earlier lot.</summary>
/// <param name="Others">The other bidders that the finding names.</param>
internal sealed record PastFinding(OpenedLot Lot, string Title, ImmutableArray<PartyId> Others, string Outcome, string Address);

/// <summary>The history of a company, tenderee or expert across tenders. It states facts and raises no alert.</summary>
internal sealed class HistoryModel(
    CurrentUserAccessor visitors,
    IOpenedLotIndex lots,
    IAlertService alertService,
    InstalledCentres centres,
    AccessLog accessLog,
    PageLocalizer texts,
    TimeProvider clock)
    : PageModel
{
    public const int PageSize = 20;

    public PartyId Party { get; private set; }

    public LotParticipantRole Role { get; private set; }

    /// <summary>
    /// The party's roles in past lots, each with the number of lots. Empty if it has no history; the remaining
    /// properties are then unset.
    /// </summary>
    public ImmutableArray<(LotParticipantRole Role, int Lots)> Roles { get; private set; } = [];

    public Paged<OpenedLot> Lots { get; private set; } = null!;

    /// <summary>The party's recent lots, on which the page's statistics, counterparts and findings are based.</summary>
    public ImmutableArray<OpenedLot> Recent { get; private set; } = [];

    public BiddingHistoryStatistics Own { get; private set; } = null!;

    public BiddingHistoryStatistics Market { get; private set; } = null!;

    public ImmutableArray<CoBidder> Counterparts { get; private set; } = [];

    public ImmutableArray<PastFinding> Findings { get; private set; } = [];

    public bool IsCompany => Role == LotParticipantRole.Bidder;

    public static string AddressOf(PartyId party, LotParticipantRole role = LotParticipantRole.Bidder) =>
        $"/supervision/history/{party}?view={role.ToString().ToLowerInvariant()}";

    public static string Percent(decimal? fraction, bool signed = false) =>
        fraction?.ToString(signed ? "+0.0%;-0.0%;0.0%" : "0.0%", CultureInfo.InvariantCulture) ?? "—";

    public async Task<IActionResult> OnGetAsync(string party, LotParticipantRole? view, int number, CancellationToken cancellation)
    {
        try
        {
            Party = PartyId.Create(party);
        }
        catch (FormatException)
        {
            return NotFound();
        }

        var visitor = (await visitors.Find())!;
        var scope = HistoryScope.Of(visitor, centres);
        Roles = scope.RolesOf(Party, lots);
        if (Roles.IsEmpty)
        {
            return Page();
        }

        await accessLog.Record(
            HttpContext, visitor.Person, new AccessEvent.ContentViewed(scope.Reader.Role, "history", Reason: party) { At = default });
        Role = Roles.FirstOrDefault(one => one.Role == view, Roles[0]).Role;
        Lots = lots.Of(Party, Role, scope.Centres, number, PageSize);
        Recent = lots.Of(Party, Role, scope.Centres, 1, BiddingHistoryStatistics.Window).Rows;
        var usualKind = Recent.CountBy(lot => lot.Kind).OrderByDescending(kind => kind.Value).FirstOrDefault().Key;
        Own = BiddingHistoryStatistics.Of(Recent, IsCompany ? Party : null);
        Market = BiddingHistoryStatistics.Of(lots.LatestOfKind(usualKind, scope.Centres, BiddingHistoryStatistics.Window));
        Counterparts = CoBidder.Of(Party, Recent);
        foreach (var tender in Recent.GroupBy(lot => lot.Tender))
        {
            var raised = await alertService.Of(tender.Key, cancellation);
            Findings = [.. Findings, .. tender.SelectMany(lot => CollusionFindingsIn(lot, raised)), .. AlertFindingsIn([.. tender], raised, scope.Reader)];
        }

        return Page();
    }

    /// <summary>
    /// Returns a lot's signs of collusion, followed by the similarity indicators that name the party. A company's
    /// history includes only the signs that name it, while a tenderee's or expert's includes all of the lot's signs.
    /// </summary>
    private IEnumerable<PastFinding> CollusionFindingsIn(OpenedLot lot, ImmutableArray<Card> raised)
    {
        var signs =
            from sign in lot.Signs
            let one = new CollusionSignWithAlert(sign, raised.FirstOrDefault(card => card.Id == sign.Card))
            where (!IsCompany || sign.Bidders.Contains(Party)) && one.Card?.HasLeft(clock.GetUtcNow()) != true
            select Finding(sign.FactIn(texts), sign.Bidders, one.State.In(texts));
        var indicators =
            from indicator in lot.Indicators
            where indicator.Bidders.Contains(Party)
            group indicator by string.Join(' ', indicator.Bidders) into same
            let checks = string.Join(texts["、"], same.Select(one => texts.CheckName(one.Rule)).Distinct())
            select Finding(checks, same.First().Bidders, texts["仅供参考"]);
        return signs.Concat(indicators);

        PastFinding Finding(string title, ImmutableArray<PartyId> bidders, string outcome) => new(
            lot, title, bidders.Remove(Party), outcome, CollusionIndicatorInbox.EvidenceOf(lot.Tender, lot.Lot, bidders.OrderBy(one => one != Party)));
    }

    /// <summary>
    /// Returns the alerts about this party that the reader may see. Only the authority may learn which expert an alert
    /// is about.
    /// </summary>
    private IEnumerable<PastFinding> AlertFindingsIn(OpenedLot[] tender, ImmutableArray<Card> raised, Actor reader) =>
        from card in raised
        where card.Concerned.Contains(Party) && card.IsOpenTo(reader, clock.GetUtcNow())
            && (card.Row.About != Grains.Law.CardSide.Expert || card.IsAuthority(reader))
        let lot = tender.FirstOrDefault(one => card.Finding.Lot is null || one.Lot == card.Finding.Lot)
        where lot is not null && lot.Signs.All(sign => sign.Card != card.Id)
        select new PastFinding(
            lot, texts.IsEnglish ? card.Row.En : card.Row.Zh, card.Concerned.Remove(Party), SupervisionLabels.StateOf(card, texts),
            $"/cards/{card.Id}");
}
