using System.Collections.Immutable;
using Microsoft.AspNetCore.Mvc;
using Microsoft.AspNetCore.Mvc.RazorPages;
using Trading.Application.Agencies.Selections;
using Trading.Application.Auctions;
using Trading.Application.Parties;
using Trading.Application.Platform.Inboxes;
using Trading.Application.Tendering.Tasks;
using Trading.Grains.Alerts;
using Trading.Grains.Auctions;
using Trading.Grains.Contracts;
using Trading.Grains.Draws;
using Trading.Grains.Law;
using Trading.Grains.Outages;
using Trading.Grains.Selections;
using Trading.Grains.Shell;
using Trading.Grains.Supervision;
using Trading.Grains.Tenders;
using Trading.Web.Platform.Identity;
using Trading.Web.Platform.Resources;

namespace Trading.Web.Supervision;

/// <summary>The supervisor's live dashboard. Its script reloads the live section on changes; without script, refreshing the page works.</summary>
internal sealed class SupervisionModel(
    SupervisionDashboardBuilder dashboardBuilder, CurrentUserAccessor visitors, Inbox inbox, IExpertDrawIndex draws,
    IAuctionIndex auctions, OfferRefusalTracker refused, IClockOffsetMonitor clocks, ISelectionIndex selections,
    EvaluationWarningMonitor evaluations, UnlawfulAttemptsQuery unlawfulAttempts, IContractIndex contracts,
    ILawProvider law, AlertListBuilder alerts, LotTileBuilder lotTiles,
    IPausedProcedures paused, ISupervisedTenders tenders, NextStepsQuery nextSteps, AwaitedPeople people,
    AuctionInbox auctionTasks, SelectionTasksQuery selectionTasks, PageLocalizer texts) : PageModel
{
    public SupervisionView View { get; private set; } = null!;

    /// <summary>The inbox items that this supervisor must act on now.</summary>
    public ImmutableArray<InboxItem> Tasks { get; private set; } = [];

    /// <summary>The tiles of today's sessions: first those with a bidder in difficulty, then late ones.</summary>
    public ImmutableArray<DashboardTile> Wall { get; private set; } = [];

    public ImmutableArray<Alert> Alerts { get; private set; } = [];

    /// <summary>The kind of alert to list; null for all.</summary>
    [BindProperty(SupportsGet = true)]
    public AlertKind? Kind { get; set; }

    public async Task<IActionResult> OnGetAsync(string? part)
    {
        var visitor = (await visitors.Find())!;
        View = dashboardBuilder.Build(
            await evaluations.FindEvaluationWarnings(),
            unlawfulAttempts.CountByTender(),
            await evaluations.FindDepositWarnings(),
            visitor);
        var items = await inbox.Of(visitor, HttpContext.RequestAborted);
        Tasks = [.. items.Where(item => item is { Role: Role.Supervisor, IsOptional: false, Wait: null })];
        AuctionTile[] sales = [.. AuctionTile.Of(auctions, refused, clocks.Last, View.ServerTime).Where(tile => visitor.Serves(tile.Room.Centre))];
        var warned = ContractTile.Of(contracts, visitor.Serves, law.InForce.Calendar, View.ServerTime);
        Alerts = await alerts.Of(visitor.As(Role.Supervisor), View, sales, warned, HttpContext.RequestAborted);
        Wall = await BuildTiles(visitor, sales);
        return part == "live" ? Partial("_Live", this) : Page();
    }

    private async Task<ImmutableArray<DashboardTile>> BuildTiles(CurrentUser visitor, AuctionTile[] sales)
    {
        var rooms = new RoomTileBuilder(texts, View.ServerTime);
        var pauses = (await paused.Read(HttpContext.RequestAborted)).Where(one => one.ResumesAt is null)
            .ToDictionary(one => one.Path(), one => one.Pause);
        DashboardTile[] tiles =
        [
            .. await lotTiles.Of(visitor, View),
            .. await DrawTiles(visitor, rooms),
            .. await Task.WhenAll(sales.Select(async sale => rooms.Of(sale, await auctionTasks.AwaitedRoles(sale.Room.Id)))),
            .. await Task.WhenAll(selections.Current.Where(room => !room.IsOver && visitor.Serves(room.Centre))
                .Select(async room => rooms.Of(room, await selectionTasks.AwaitedRoles(room, View.ServerTime)))),
        ];

        // Sort the dashboard tiles whose status is Running by key instead of by time. Otherwise a live update could
        // move a tile just as the user clicks it.
        return
        [
            .. tiles.Select(tile => tile.During(pauses.GetValueOrDefault(tile.Address), texts, View.ServerTime))
                .OrderBy(tile => tile.Trouble is null)
                .ThenBy(tile => tile.Pace)
                .ThenBy(tile => tile.Pace == TileProgressStatus.Running ? default : tile.Since)
                .ThenBy(tile => tile.Key, StringComparer.Ordinal),
        ];
    }

    private async Task<List<DashboardTile>> DrawTiles(CurrentUser visitor, RoomTileBuilder rooms)
    {
        var (tiles, running) = (new List<DashboardTile>(), tenders.All.ToDictionary(tender => tender.Id));
        foreach (var room in draws.Current.Where(room => visitor.Serves(room.Centre) && room.Terms.Meeting > View.ServerTime.AddDays(-1)))
        {
            var tender = running.GetValueOrDefault(room.Terms.Tender);
            var awaited = tender is null || room.Stage > DrawStage.Sealed ? null
                : await people.Of(tender, [.. (await nextSteps.Of(tender, visitor)).Where(step => step.Part == room.Id.Value)]);
            tiles.Add(rooms.Of(room, tender?.Registration?.Name ?? room.Terms.Tender.Value, awaited));
        }

        return tiles;
    }
}
