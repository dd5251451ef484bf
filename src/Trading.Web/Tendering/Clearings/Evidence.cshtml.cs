using System.Collections.Immutable;
using System.Globalization;
using Microsoft.AspNetCore.Http.Extensions;
using Microsoft.AspNetCore.Mvc;
using Trading.Application.Parties;
using Trading.Application.Platform.Access;
using Trading.Application.Supervision;
using Trading.Application.Tendering.Clearings;
using Trading.Evaluation.Clearing;
using Trading.Evaluation.Papers;
using Trading.Evaluation.Similarity;
using Trading.Grains.Cards;
using Trading.Grains.Collusion;
using Trading.Grains.Shell;
using Trading.Web.Platform.Identity;
using Trading.Web.Platform.Resources;

namespace Trading.Web.Tendering.Clearings;

/// <summary>Shows the evidence of collusion found in a lot, and compares the bids of two implicated bidders.</summary>
internal sealed class CollusionEvidenceModel(
    CurrentUserAccessor visitors, BidCheckReportAccess access, IOpenedLotIndex lots, IBidComparisonService comparisons,
    IAlertService alertService, AccessLog accessLog,
    IPartyNames names, IGrainFactory grains, TimeProvider clock) : TenderPage(grains, names, clock)
{
    private static readonly TimeSpan PageTimeout = TimeSpan.FromSeconds(15);

    public Actor Viewer { get; private set; } = null!;

    public bool IsOfficial => Viewer.Role is Role.Supervisor or Role.Auditor;

    public ImmutableArray<CollusionSignWithAlert> Signs { get; private set; } = [];

    /// <summary>The lot's bid checking reports; null until the bids are checked.</summary>
    public ClearedLot? Cleared { get; private set; }

    public ImmutableArray<Signal> Signals => Cleared?.Report.Signals ?? [];

    public IEnumerable<IncompleteCheck> Incomplete => Cleared is null ? [] : IncompleteCheck.Of(Cleared, Signs);

    /// <summary>The bidders involved in any evidence of collusion. The page can compare only their bids.</summary>
    public ImmutableArray<PartyId> Named { get; private set; } = [];

    /// <summary>The two bidders being compared; empty if the collusion findings name fewer than two bidders.</summary>
    public ImmutableArray<PartyId> Pair { get; private set; } = [];

    /// <summary>The comparison of the two bids; null during blind scoring or while the comparison is running.</summary>
    public BidComparison? Comparison { get; private set; }

    public bool IsComparing { get; private set; }

    public PriceRatioPlot? Prices { get; private set; }

    public string Here => CollusionIndicatorInbox.EvidenceOf(Tender.Id, Lot.Id, Pair);

    public static string PlaceOf(ComparedFile file, int? page, PageLocalizer texts) => page is not { } number ? ""
        : file.HasPages ? texts["第 {0} 页", number] : texts["第 {0} 段", number];

    /// <summary>
    /// Returns the URL that opens a page or passage of a bid file in the document viewer; null for auditors, who read
    /// bids in the archive.
    /// </summary>
    public string? ViewerOf(PartyId bidder, ComparedFile file, int? page, string? text = null)
    {
        var query = new QueryBuilder { { "bid", bidder.Value }, { "file", $"{file.Part.Content}-{file.Paper.Number}" } };
        if (file.HasPages && page is { } number)
        {
            query.Add("page", number.ToString(CultureInfo.InvariantCulture));
        }
        else if (text is not null)
        {
            query.Add("search", SearchedText.Cut(text, 0, 12));
        }

        return Viewer.Role == Role.Auditor ? null : $"{LotAddress}/viewer{query}";
    }

    public async Task<IActionResult> OnGetAsync(string tender, string lot) =>
        await LoadEvidence(tender, lot, "evidence", PageTimeout) ? Page() : NotFound();

    public async Task<IActionResult> OnGetPictureAsync(string tender, string lot, string? hash, bool right) =>
        await LoadEvidence(tender, lot, "evidence", Timeout.InfiniteTimeSpan)
        && (right ? Comparison?.Right : Comparison?.Left)?.Pictures.FirstOrDefault(one => one.Picture.Hash == hash)
            is { Picture: { Format: { } format } picture }
            ? File(picture.Preview.ToArray(), $"image/{format}") : NotFound();

    public async Task<IActionResult> OnGetExportAsync(string tender, string lot) =>
        await LoadEvidence(tender, lot, "evidence_export", Timeout.InfiniteTimeSpan) && IsOfficial && !Pair.IsEmpty
            ? File(CollusionEvidenceExport.Write(this), "application/zip", $"evidence-{Tender.Id}-{Lot.Id}.zip") : NotFound();

    private async Task<bool> LoadEvidence(string tender, string lot, string purpose, TimeSpan timeout)
    {
        var (visitor, cancellation) = ((await visitors.Find())!, HttpContext.RequestAborted);
        if (!await Load(tender, lot, cancellation)
            || await access.RoleOf(visitor.Person, visitor.Roles, Tender.Id, Lot.Id) is not { } role
            || lots.Find(Tender.Id, Lot.Id) is not { } opened)
        {
            return false;
        }

        await accessLog.Record(
            HttpContext, visitor.Person, new AccessEvent.ContentViewed(role, purpose, Tender.Id.Value, Lot.Id.Value) { At = default });
        Viewer = visitor.As(role);
        Signs = [.. (await CollusionSignWithAlert.Of(opened, alertService, cancellation)).Where(one => IsOfficial || !one.IsClosed)];
        Cleared = (await access.Read(HttpContext.ToReadContext(), visitor.Person, role, Tender.Id, Lot.Id))?.Lot;
        Named = [.. Signs.SelectMany(one => one.Sign.Bidders).Union(Signals.SelectMany(one => one.Bidders, (_, id) => new PartyId(id)))];
        await LoadPartyNames(opened.Bids.Select(bid => bid.Bidder), cancellation);
        if (Named.Length > 1)
        {
            var asked = Request.Query["bidders"].ToString().Split(',').Join(Named, id => id, party => party.Value, (_, party) => party);
            Pair = [.. asked.Union(Named).Take(2)];
            await Compare(timeout, cancellation);
        }

        return true;
    }

    private async Task Compare(TimeSpan timeout, CancellationToken cancellation)
    {
        var order = Cleared?.Report.Bidders.Select(one => new PartyId(one.Bidder)).ToList() ?? [];
        Prices = Pair.All(order.Contains) ? new PriceRatioPlot(Cleared!.Spreads, order.IndexOf(Pair[0]), order.IndexOf(Pair[1])) : null;
        var pictures = Signals.Where(one => one is { Rule: "S12", Case: not "camera" } && Pair.All(id => one.Bidders.Contains(id.Value)))
            .SelectMany(one => one.Evidence);
        try
        {
            Comparison = await comparisons.Compare(Tender.Id, Lot.Id, Pair[0], Pair[1], [.. pictures], cancellation)
                .WaitAsync(timeout, cancellation);
        }
        catch (TimeoutException)
        {
            IsComparing = true;
        }
    }
}
