using System.Collections.Immutable;
using System.Globalization;
using Microsoft.AspNetCore.Mvc;
using Trading.Application.Parties;
using Trading.Application.Tendering.Clearings;
using Trading.Evaluation.Clearing;
using Trading.Grains.Clearings;
using Trading.Grains.Shell;
using Trading.Web.Platform.Identity;

namespace Trading.Web.Tendering.Clearings;

/// <summary>The price comparison by item (按清单项目比价), for readers of the lot's bid checking reports. Filters come from the query string.</summary>
internal sealed class PriceComparisonModel(
    CurrentUserAccessor visitors,
    BidCheckReportAccess access,
    IBidCheckService bidChecks,
    IPartyNames names,
    IGrainFactory grains,
    TimeProvider clock)
    : TenderPage(grains, names, clock)
{
    /// <summary>Items per page.</summary>
    public const int PageSize = 50;

    /// <summary>The maximum number of bidders shown side by side.</summary>
    public const int MaximumColumns = 30;

    /// <summary>The maximum length of the search text, in characters.</summary>
    public const int MaximumWords = 100;

    /// <summary>The lot's bid checking reports; null until the first ones are recorded.</summary>
    public ClearedLot? Cleared { get; private set; }

    public PriceComparisonFilter Filter { get; private set; } = new();

    /// <summary>
    /// The bids that the user selected, as indexes into the report's list of bidders; empty means all bids.
    /// </summary>
    public ImmutableArray<int> Chosen { get; private set; } = [];

    /// <summary>The bids shown as columns, as indexes into the report's list of bidders.</summary>
    public ImmutableArray<int> Columns { get; private set; } = [];

    public ImmutableArray<string> Units { get; private set; } = [];

    public ImmutableArray<ComparedItem> Items { get; private set; } = [];

    /// <summary>The number of items that match the filter.</summary>
    public int Count { get; private set; }

    public int Number { get; private set; } = 1;

    public int Pages => Math.Max(1, (Count + PageSize - 1) / PageSize);

    public decimal Threshold { get; private set; }

    /// <summary>Whether the visitor has access to the evaluation room.</summary>
    public bool HasRoom { get; private set; }

    /// <summary>The bidders that the committee has rejected, as far as the visitor may know.</summary>
    public ImmutableArray<PartyId> Rejected { get; private set; } = [];

    public string Here => $"{LotAddress}/prices";

    /// <summary>
    /// Shows the price comparison. Unauthorised visitors get 404, so that they cannot tell whether a comparison exists.
    /// </summary>
    public async Task<IActionResult> OnGetAsync(string tender, string lot, CancellationToken cancellation)
    {
        var visitor = (await visitors.Find())!;
        if (!await Load(tender, lot, cancellation)
            || await access.RoleOf(visitor.Person, visitor.Roles, Tender.Id, Lot.Id) is not { } role
            || bidChecks.ProgressOf(Tender.Id, Lot.Id) is null)
        {
            return NotFound();
        }

        HasRoom = role is Role.Expert or Role.Tenderee;
        Rejected = [.. ((await Grain.EvaluationFor(Lot.Id, visitor.As(role)))?.Rejections ?? []).Select(one => one.Bidder)];
        Cleared = (await access.Read(HttpContext.ToReadContext(), visitor.Person, role, Tender.Id, Lot.Id))?.Lot;
        if (Cleared is not null)
        {
            await LoadPartyNames(Cleared.Report.Bidders.Select(one => new PartyId(one.Bidder)), cancellation);
            ApplyFilters(Cleared, Request.Query);
        }

        return Page();
    }

    public string BidderAt(int index) => NameOf(new PartyId(Cleared!.Report.Bidders[index].Bidder));

    public bool IsRejected(int index) => Rejected.Any(one => one.Value == Cleared!.Report.Bidders[index].Bidder);

    /// <summary>Returns the URL of another page with the same filters.</summary>
    public string PageOf(int number) =>
        Here
        + QueryString.Create(Request.Query.Where(one => one.Key != "at"))
            .Add("at", number.ToString(CultureInfo.InvariantCulture));

    /// <summary>Formats a price with two to eight decimals.</summary>
    public static string Yuan(decimal price) => price.ToString("#,##0.00######", CultureInfo.InvariantCulture);

    public static string Percent(decimal share) => (Math.Abs(share) * 100).ToString("#,##0.#", CultureInfo.InvariantCulture);

    /// <summary>Reads the filters from the query string, ignoring values that do not occur in the report.</summary>
    private void ApplyFilters(ClearedLot lot, IQueryCollection query)
    {
        var (words, unit, indexes) = (query["q"].ToString(), query["unit"].ToString(), Enumerable.Range(0, lot.Report.Bidders.Length).ToArray());
        Units = [.. lot.Spreads.Select(spread => spread.Unit).Distinct().Order(StringComparer.Ordinal)];
        Filter = new PriceComparisonFilter(
            words[..Math.Min(words.Length, MaximumWords)].Trim(),
            unit.Length > 0 && Units.Contains(unit) ? unit : null,
            query["only"] == "marked",
            query["order"] == "worth");
        var asked = query["bidder"].ToHashSet(StringComparer.Ordinal);
        Chosen = [.. indexes.Where(index => asked.Contains(lot.Report.Bidders[index].Bidder))];
        Columns = [.. indexes.Where(index => Chosen.IsEmpty || Chosen.Contains(index)).Take(MaximumColumns)];

        var comparison = new BillItemPriceComparison(lot, Columns);
        var found = comparison.Find(Filter);
        (Count, Threshold) = (found.Length, comparison.Threshold);
        Number = int.TryParse(query["at"], NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? Math.Clamp(number, 1, Pages) : 1;
        Items = [.. found.Skip((Number - 1) * PageSize).Take(PageSize).Select(comparison.Compare)];
    }
}
