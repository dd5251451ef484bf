using System.Collections.Immutable;
using Microsoft.AspNetCore.Mvc;
using Microsoft.AspNetCore.Mvc.RazorPages;
using Trading.Application.Parties;
using Trading.Application.Platform;
using Trading.Application.Platform.Access;
using Trading.Evaluation.Tables;
using Trading.Grains.Auctions;
using Trading.Grains.Deposits;
using Trading.Grains.Ledgers;
using Trading.Grains.Settings;
using Trading.Grains.Shell;
using Trading.Web.Platform.Components;
using Trading.Web.Platform.Identity;

namespace Trading.Web.Deposits;

/// <summary>Lists the deposits of all auctions (竞买保证金), with pending work first and settled auctions last.</summary>
internal sealed class AuctionDepositsModel(
    IAuctionIndex auctions, IHeldDepositIndex held, ILedgerIndex ledgers, InstalledCentres centres, IGrainFactory grains,
    IPartyNames names, CurrentUserAccessor visitors, AccessLog access, TimeProvider clock) : PageModel
{
    private const int PageSize = 20;

    public PortalFilter Filter { get; private set; } = null!;

    /// <summary>
    /// The auctions that match the search or export. Without a search, the auctions that are still running or still
    /// hold deposits.
    /// </summary>
    public ImmutableArray<AuctionDepositSummary> Found { get; private set; } = [];

    public List<AuctionDepositSummary> OfPage { get; } = [];

    public int Pages { get; private set; }

    public int Shown { get; private set; }

    public DateTimeOffset Now { get; private set; }

    public async Task OnGetAsync(CancellationToken cancellation)
    {
        var finance = await Authorize();
        await Load(finance, Filter.Words is null ? Unsettled() : auctions.All, cancellation);
        var loaded = Found.ToDictionary(one => one.Room.Id);
        var served = Filter.Words is null ? centres.All.Select(one => one.Id).Where(finance.Serves) : [];
        var page = auctions.FinishedWithDeposits(served, except: Filter.Words is null ? loaded.Keys : [])
            .Prepend([.. Found.Select(one => one.Room)]).Page(Filter.Page, PageSize);
        (Shown, Pages) = (page.Page, page.Pages);
        foreach (var room in page.Rows)
        {
            OfPage.Add(loaded.GetValueOrDefault(room.Id) ?? await AuctionDepositSummary.Of(room, grains, names, cancellation));
        }
    }

    /// <summary>Exports the search results, one deposit per row.</summary>
    public async Task<IActionResult> OnGetTableAsync(CancellationToken cancellation)
    {
        await Load(await Authorize(), auctions.All, cancellation);
        IReadOnlyList<object?>[] rows =
        [
            .. from summary in Found
               from line in summary.Lines
               select new object?[]
               {
                   summary.Room.Id.Value, summary.Room.Terms.Asset.Name, line.Name, line.Deposit.Party.Value,
                   line.Deposit.Amount, BeijingTime.Second(line.Deposit.EnteredAt),
                   line.Deposit.Reference, AuctionDepositSummary.LabelOf(line.State), line.Deposit.Returned,
               },
        ];
        return File(
            new TableFile("竞买保证金", ["竞价编号", "标的", "付款单位", "统一社会信用代码", "金额（元）", "登记时间", "银行流水号", "状态", "退款流水号"], rows).ToWorkbook(),
            TableFile.WorkbookMedia, "auction-deposits.xlsx");
    }

    /// <summary>
    /// Reads the filter from the query string and logs the access. Returns the current user's identity in the finance
    /// role.
    /// </summary>
    private async Task<Actor> Authorize()
    {
        var visitor = (await visitors.Find())!;
        (Filter, Now) = (PortalFilter.Read(Request.Query), clock.GetUtcNow());
        await access.Record(HttpContext, visitor.Person, new AccessEvent.ContentViewed(Role.Finance, "ledger", null, null, default) { At = default });
        return visitor.As(Role.Finance);
    }

    private IEnumerable<AuctionRoom> Unsettled() => held.Auctions.Union(ledgers.Active.Select(one => one.Auction).OfType<string>())
        .Select(id => auctions.Find(AuctionId.Create(id))?.Shown.Room).OfType<AuctionRoom>()
        .UnionBy(auctions.Recent.Where(room => room.Outcome is null), room => room.Id).OrderByDescending(room => room.AnnouncedAt);

    private async Task Load(Actor finance, IEnumerable<AuctionRoom> rooms, CancellationToken cancellation)
    {
        var found = new List<AuctionDepositSummary>();
        foreach (var room in rooms.Where(room => room.Terms.Deposit.Fen > 0 && finance.Serves(room.Centre)))
        {
            var summary = await AuctionDepositSummary.Of(room, grains, names, cancellation);
            if (MatchesFilter(room.Terms.Asset.Name, room.Id.Value))
            {
                found.Add(summary);
            }
            else if (summary.Lines.RemoveAll(line => !MatchesFilter(line.Name, line.Deposit.Party.Value)) is { IsEmpty: false } lines)
            {
                found.Add(summary with { Lines = lines });
            }
        }

        Found =
        [
            .. found.OrderBy(one => !one.Waits)
                .ThenBy(one => one.IsSettled)
                .ThenBy(one => one.IsSettled ? DateTimeOffset.MaxValue : one.Due ?? one.Room.Moments.PayUntil)
        ];
    }

    private bool MatchesFilter(string name, string code) =>
        Filter.Words is not { } words || name.Contains(words, StringComparison.OrdinalIgnoreCase) || code.Contains(words, StringComparison.OrdinalIgnoreCase);
}
