using Trading.Application.Parties;
using Trading.Application.Tendering.Tasks;
using Trading.Grains.Law;
using Trading.Grains.Openings;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Primitives;
using Trading.Web.Platform.Components;
using Trading.Web.Platform.Resources;
using Trading.Web.Portal.Projects;
using Trading.Web.Tendering;
using Trading.Web.Tendering.Openings;
using Trading.Web.Tendering.Tasks;

namespace Trading.Web.Portal.Today;

/// <summary>Lists an official's openings that are held today, or that still have a task for them.</summary>
internal sealed class TodayOpeningsQuery(
    IGrainFactory grains, ISupervisedTenders running, DashboardTaskBuilder tasks, NextStepsQuery nextSteps,
    IBidOpeningService openings, IPartyNames names, PageLocalizer texts)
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
            IReadOnlyList<NextStep>? steps = null;
            foreach (var lot in tender.Lots)
            {
                var at = lot.SecondOpening ?? lot.Opening?.Began ?? lot.NewOpening ?? schedule.Opening;
                DashboardTask[] own = [.. open.Where(task => task.Task.Lot == lot.Id && IsOwn(task, official))];
                if (own.Length == 0 && BeijingDay.Of(at) != today)
                {
                    continue;
                }

                steps ??= await nextSteps.Of(one, official, withParallel: false);
                var next = NextStepLine.Of(steps.Where(step => step.Concerns(lot.Id)))
                    .Select(async line => new TodayStep(
                        line, await AwaitedIn(line, tender, lot, cancellation),
                        IsDoneInInbox(line, official) ? $"/desk#matter-{tender.Id}" : null));
                var stage = TenderPage.StageOf(tender, lot, now);
                var (room, subject) = ($"/tenders/{tender.Id}/lots/{lot.Id}/room", $"{tender.Name} · {lot.Name}");
                var bids = own.FirstOrDefault(task => task.Command == "confirm_opening")?.Opening?.Rows ?? [];
                var readOut = bids.Take(MaxBidsShown)
                    .Select(async row => (await names.NameOf(row.Bidder, cancellation), row));
                var (label, badge) = StageBadge.Of(tender, lot.Id, stage);
                rows.Add(new(room, subject, label, badge, at)
                {
                    Cards = [.. own.Select(CardOf)],
                    ReadOut = [.. await Task.WhenAll(readOut)],
                    MoreBids = Math.Max(0, bids.Length - MaxBidsShown),
                    Next = [.. await Task.WhenAll(next)],
                    Kind = tender.Rules.Kind,
                });
            }
        }

        return rows;
    }

    private static bool IsInOpening(OpenTask task) => TaskLabels.Find(task.Command)?.IsInOpening == true;

    private static bool IsDoneInInbox(NextStepLine line, CurrentUser visitor) =>
        line.Step.IsReady && line.Owners.Any(visitor.Is) && TaskLabels.Find(line.Step.Command) is { IsInOpening: false };

    private static bool IsAwaited(OpeningRow row) =>
        row.State is RowState.Waiting or RowState.Fetched or RowState.ReleaseBad;

    private static bool TakesPart(CurrentUser visitor, TenderView tender) =>
        visitor.Roles.Intersect(TodayModel.Roles).Any(role => role switch
        {
            Role.Custodian => tender.Custodians.Any(custodian => custodian.Party == visitor.Id),
            Role.Supervisor when TenderAuthorities.Of(tender)?.Contains(visitor.Id) == false => false,
            _ => TenderAccessRules.Includes(tender, visitor.As(role)),
        });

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

    /// <summary>Names the custodians or the first bidders that a step waits for.</summary>
    private async Task<string> AwaitedIn(NextStepLine line, TenderView tender, LotView lot, CancellationToken cancellation)
    {
        var concernsSilentBidders = lot.Stage == LotStage.BidderRelease
            && (line.Owners.Contains(Role.Bidder) || TaskLabels.Find(line.Step.Command)?.Form == TaskInputKind.Failure);
        OpeningRow[] silent = concernsSilentBidders ? [.. (lot.Opening?.Rows ?? []).Where(IsAwaited)] : [];
        var bidders = await Task.WhenAll(
            silent.Take(OpeningWaitMessages.NamesShown).Select(row => names.NameOf(row.Bidder, cancellation).AsTask()));
        return WaitingStatusMessage.Join(line.CustodiansIn(tender).Concat(bidders), texts) + (silent.Length > bidders.Length ? "…" : "");
    }
}
