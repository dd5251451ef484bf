using Trading.Application.Parties;
using Trading.Application.Tendering.Tasks;
using Trading.Grains.Law;
using Trading.Grains.Openings;
using Trading.Grains.Rounds;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Primitives;
using Trading.Web.Platform.Components;
using Trading.Web.Platform.Resources;
using Trading.Web.Tendering;
using Trading.Web.Tendering.Openings;
using Trading.Web.Tendering.Tasks;

namespace Trading.Web.Portal.Today;

/// <summary>Lists an official's openings that are held today, or that still have a task for them.</summary>
internal sealed class TodayOpeningsQuery(
    IGrainFactory grains, IRunningTenders running, DashboardTaskBuilder tasks, IBidOpeningService openings,
    IPartyNames names, PageLocalizer texts)
{
    private const int MaxBidsShown = 20;

    public async Task<IReadOnlyList<TodayRow>> Of(
        CurrentUser visitor, DateTimeOffset now, CancellationToken cancellation)
    {
        var (rows, today) = (new List<TodayRow>(), BeijingDay.Of(now));
        var official = visitor with { Roles = visitor.Roles.Remove(Role.Bidder) };
        foreach (var one in running.All)
        {
            var tender = await grains.GetGrain<ITenderGrain>(one.Id.Value).View();
            if (tender?.Schedule is not { } schedule || !TakesPart(official, tender))
            {
                continue;
            }

            var open = await tasks.Of(official, tender.Id, tender.Name, IsInOpening, cancellation);
            foreach (var lot in tender.Lots)
            {
                var at = lot.SecondOpening ?? lot.Opening?.Began ?? lot.NewOpening ?? schedule.Opening;
                DashboardTask[] own = [.. open.Where(task => task.Task.Lot == lot.Id && IsOwn(task, official))];
                if (own.Length == 0 && BeijingDay.Of(at) != today)
                {
                    continue;
                }

                var stage = TenderPage.StageOf(tender, lot, now);
                var (room, subject) = ($"/tenders/{tender.Id}/lots/{lot.Id}/room", $"{tender.Name} · {lot.Name}");
                var bids = own.FirstOrDefault(task => task.Command == "confirm_opening")?.Opening?.Rows ?? [];
                var readOut = bids.Take(MaxBidsShown)
                    .Select(async row => (await names.NameOf(row.Bidder, cancellation), row));
                rows.Add(new(room, subject, DomainLabels.Of(stage), DomainLabels.ClassOf(stage), at)
                {
                    Cards = [.. own.Select(CardOf)],
                    ReadOut = [.. await Task.WhenAll(readOut)],
                    MoreBids = Math.Max(0, bids.Length - MaxBidsShown),
                    Waiting = await WaitingOf(official, tender, lot, now, cancellation),
                });
            }
        }

        return rows;
    }

    private static bool IsInOpening(OpenTask task) => TaskLabels.Find(task.Command)?.IsInOpening == true;

    private static bool IsAwaited(OpeningRow row) =>
        row.State is RowState.Waiting or RowState.Fetched or RowState.ReleaseBad;

    private static bool TakesPart(CurrentUser visitor, TenderView tender) =>
        visitor.Roles.Intersect(TodayModel.Roles).Any(role => role == Role.Custodian
            ? tender.Custodians.Any(custodian => custodian.Party == visitor.Id)
            : TenderAccessRules.Includes(tender, visitor.As(role)));

    /// <summary>Only the person who joined a draw for a side can continue it.</summary>
    private static bool IsOwn(DashboardTask task, CurrentUser visitor) =>
        task.DrawStep?.Own.By is not { } joined || visitor.As(task.Role).Is(joined.Certificate);

    private TodayCard CardOf(DashboardTask task)
    {
        // A second restart loses a share that was already submitted, so its card must be offered again.
        var start = task.Form == TaskInputKind.Reopen ? $"{Digest.OfUtf8(openings.ReopeningCertificate)}" : "";
        var awaitsBidders = task.Command == "close_window" && task.Opening?.Rows.Any(IsAwaited) == true;
        var (isRoutine, warning) = (RoutineTasks.IsRoutine(task), awaitsBidders ? null : RoutineTasks.WarningOf(task));
        var fingerprint = $"{OpeningParticipantPanel.FingerprintOf(task)} {task.Scope} {isRoutine} {warning} {start}";
        return new(task.Key, fingerprint, task.Labels.Title)
        {
            Task = task, IsRoutine = isRoutine, Warning = warning,
            IsDue = task.Wait is null && !task.IsOptional && !awaitsBidders,
        };
    }

    private async Task<WaitingStatusMessage?> WaitingOf(
        CurrentUser visitor, TenderView tender, LotView lot, DateTimeOffset now, CancellationToken cancellation)
    {
        if (lot is not { Stage: <= LotStage.Opened, Failure: null, Opening: { } opening })
        {
            return null;
        }

        if (await grains.GetGrain<ITenderGrain>(tender.Id.Value).DrawOf(lot.Id) is { } draw)
        {
            var side = visitor.Roles.FirstOrDefault(DrawParties.Roles.Contains);
            return WaitingStatusMessage.OfDraw(draw.Parties, draw.OthersMayActAt, side, texts);
        }

        var late = new Dictionary<PartyId, string>();
        foreach (var row in opening.Rows.Where(IsAwaited).Take(OpeningWaitMessages.NamesShown))
        {
            late[row.Bidder] = await names.NameOf(row.Bidder, cancellation);
        }

        return OpeningWaitMessages.DuringOpening(
            opening, party => late.GetValueOrDefault(party, party.Value), now, texts);
    }
}
