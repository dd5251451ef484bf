using System.Collections.Frozen;
using System.Collections.Immutable;
using System.Globalization;
using Microsoft.AspNetCore.Mvc;
using Trading.Application.Parties;
using Trading.Application.Tendering.Clearings;
using Trading.Evaluation;
using Trading.Evaluation.Bills;
using Trading.Evaluation.Clearing;
using Trading.Evaluation.Similarity;
using Trading.Grains.Clearings;
using Trading.Grains.Shell;
using Trading.Web.Platform.Components;
using Trading.Web.Platform.Identity;

namespace Trading.Web.Tendering.Clearings;

/// <summary>Shows a lot's bid checking (清标) findings by bidder, filtered by the query string.</summary>
internal sealed class BidCheckModel(
    CurrentUserAccessor visitors, BidCheckReportAccess access, IBidCheckService bidChecks, IPartyNames names, IGrainFactory grains, TimeProvider clock)
    : TenderPage(grains, names, clock)
{
    /// <summary>Findings or items per page.</summary>
    private const int PageSize = 50;

    private static readonly FrozenSet<string?> FaultCodes = [.. Enum.GetValues<BillFaultKind>().Select(EvaluationJson.EnumName)];

    private ImmutableArray<ClearedBid> _bills = [];
    private Role _role;

    public BidCheckProgress Progress { get; private set; } = null!;

    /// <summary>The lot's bid checking reports; null until the first ones are recorded.</summary>
    public ClearedLot? Cleared { get; private set; }

    /// <summary>The rules that produced findings, with a count for each bidder.</summary>
    public ClearingMatrix Matrix { get; private set; } = null!;

    public FindingFilter Filter { get; private set; } = new();

    public ImmutableArray<LotFinding> Findings { get; private set; } = [];

    public ImmutableArray<Signal> Signals { get; private set; } = [];

    public ImmutableArray<PriceSpread> Spreads { get; private set; } = [];

    public int FindingCount { get; private set; }

    public int Number { get; private set; } = 1;

    public int Items { get; private set; } = 1;

    /// <summary>
    /// Returns the name of the file within a bid that was read as its priced bill of quantities; null if an entire bid
    /// part was read as the bill, or if the bid has no bill.
    /// </summary>
    public string? BillOf(string bidder) => _bills.FirstOrDefault(one => one.Bidder.Value == bidder)?.Bill is { } bill && bill.Contains('.') ? bill : null;

    /// <summary>
    /// Returns the URL that opens a finding's cell in the viewer; null if it has no cell, and for auditors, who read
    /// bids in the archive.
    /// </summary>
    public string? ViewerOf(string bidder, Finding finding)
    {
        var bill = _bills.FirstOrDefault(one => one.Bidder.Value == bidder)?.Bill;
        if (_role == Role.Auditor || bill is null || finding.Cell?.Split('!') is not [_, .., [>= 'A' and <= 'Z', ..]])
        {
            return null;
        }

        return $"{LotAddress}/viewer{QueryString.Create("bid", bidder).Add("file", bill).Add("cell", finding.Cell)}";
    }

    /// <summary>Returns the item that a finding concerns. A reading fault has its code there, which its text explains.</summary>
    public static string? ItemOf(Finding finding) =>
        finding.Rule is "R1" or "R2" && FaultCodes.Contains(finding.Subject) ? null : finding.Subject;

    public string Here => $"{LotAddress}/clearing";

    public bool HasMoreFindings => Number * PageSize < FindingCount;

    public bool HasMoreItems => Items * ItemsPerPage < Cleared!.Spreads.Length;

    /// <summary>
    /// The number of bill items per page. A lot with many bids shows fewer items, because each item's chart then has
    /// many prices.
    /// </summary>
    private int ItemsPerPage => Cleared!.Bids.Length > ListPage.Size ? 10 : PageSize;

    /// <summary>
    /// Shows the lot's bid checking findings. Unauthorised visitors get 404, so that they cannot tell whether a report
    /// exists.
    /// </summary>
    public async Task<IActionResult> OnGetAsync(
        string tender, string lot, string? part, string? bidder, string? rule, string? severity, [FromQuery] string? page, string? items)
    {
        var visitor = (await visitors.Find())!;
        if (!await Load(tender, lot, HttpContext.RequestAborted)
            || await access.RoleOf(visitor.Person, visitor.Roles, Tender.Id, Lot.Id) is not { } role
            || bidChecks.ProgressOf(Tender.Id, Lot.Id) is not { } progress)
        {
            return NotFound();
        }

        (Progress, _role) = (progress, role);
        if (part == "progress")
        {
            return Partial("_Progress", this);
        }

        var read = await access.Read(HttpContext.ToReadContext(), visitor.Person, role, Tender.Id, Lot.Id);
        (Cleared, _bills) = (read?.Lot, read?.Recorded.Bids ?? []);
        if (Cleared is not null)
        {
            (Number, Items) = (ParsePageNumber(page), ParsePageNumber(items));
            await LoadPartyNames(Cleared.Report.Bidders.Select(one => new PartyId(one.Bidder)), HttpContext.RequestAborted);
            ApplyFilters(Cleared, bidder, rule, severity);
        }

        return Page();
    }

    /// <summary>Returns this page's URL with different filters. A null argument removes its filter.</summary>
    public string UrlWith(string? bidder, string? rule, Severity? severity, int page = 1, int items = 1)
    {
        var query = new QueryString();
        void Add(string name, string? value) => query = string.IsNullOrEmpty(value) ? query : query.Add(name, value);
        Add("bidder", bidder);
        Add(ListPage.Bids, Request.Query[ListPage.Bids]);
        Add("rule", rule);
        Add("severity", severity?.ToString().ToLowerInvariant());
        Add("page", page > 1 ? page.ToString(CultureInfo.InvariantCulture) : null);
        Add("items", items > 1 ? items.ToString(CultureInfo.InvariantCulture) : null);
        return Here + query;
    }

    private void ApplyFilters(ClearedLot lot, string? bidder, string? rule, string? severity)
    {
        var matrix = ClearingMatrix.Of(lot, ClearingPack.Works2026);
        var triggeredRules = Enumerable.Range(0, matrix.Rules.Length).Where(i => matrix.Rows.Any(row => row.Cells[i] != default)).ToArray();
        Matrix = new ClearingMatrix(
            [.. triggeredRules.Select(i => matrix.Rules[i])],
            [.. matrix.Rows.Select(row => row with { Cells = [.. triggeredRules.Select(i => row.Cells[i])] })]);

        // Ignore filter values that do not occur in the report.
        Filter = new FindingFilter(
            lot.Report.Bidders.Any(one => one.Bidder == bidder) ? bidder : null,
            rule is not null && matrix.Rules.Contains(rule) ? rule : null,
            severity switch { "red" => Severity.Red, "yellow" => Severity.Yellow, _ => null });
        var findings = Filter.Of(lot.Findings()).OrderByDescending(one => one.Finding.Severity).ToArray();
        FindingCount = findings.Length;
        Findings = [.. findings.Skip((Number - 1) * PageSize).Take(PageSize)];
        Signals = [.. Filter.Of(lot.Report.Signals)];
        Spreads = [.. lot.Spreads.Skip((Items - 1) * ItemsPerPage).Take(ItemsPerPage)];
    }

    private static int ParsePageNumber(string? text) =>
        int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number) && number is > 0 and < 100_000 ? number : 1;
}
