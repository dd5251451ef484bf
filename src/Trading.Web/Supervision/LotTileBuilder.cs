using Trading.Application.Parties;
using Trading.Application.Platform;
using Trading.Application.Tendering.Evaluations;
using Trading.Application.Tendering.Tasks;
using Trading.Grains.Evaluations;
using Trading.Grains.Law;
using Trading.Grains.Settings;
using Trading.Grains.Shell;
using Trading.Grains.Supervision;
using Trading.Grains.Tenders;
using Trading.Web.Platform.Resources;
using Trading.Web.Tendering.Openings;

namespace Trading.Web.Supervision;

/// <summary>Builds the supervisor's dashboard tiles for openings and evaluations: at most one for each lot.</summary>
internal sealed class LotTileBuilder(
    ISupervisedTenders tenders, IGrainFactory grains, NextStepsQuery nextSteps, AwaitedPeople people, PageLocalizer texts,
    CommitteePresenceTracker presence)
{
    public async Task<IEnumerable<DashboardTile>> Of(CurrentUser visitor, SupervisionView view)
    {
        var (tiles, now, supervisor) = (new List<DashboardTile>(), view.ServerTime, visitor.As(Role.Supervisor));
        var due = view.Openings.Where(one => BeijingDay.Of(one.At) <= BeijingDay.Of(now)).ToLookup(one => one.Tender);
        foreach (var tender in tenders.All.Where(tender => supervisor.Serves(tender.Registration?.Centre)
            && (due.Contains(tender.Id) || tender.Lots.Values.Any(lot => lot.Stage == LotStage.Evaluating))))
        {
            // Query the grain, because the public read model lacks the progress of evaluation committees and of
            // non-public openings.
            var grain = grains.GetGrain<ITenderGrain>(tender.Id.Value);
            var hasPublicOpening = ProcurementMethodDefinition.Of(tender).HasPublicOpening;
            var mine = hasPublicOpening && tender.Outages is null ? null : await grain.ViewFor(supervisor);
            var confidential = hasPublicOpening ? [] : mine?.Openings ?? [];
            var steps = await nextSteps.Of(tender, visitor);
            foreach (var lot in TenderViews.Of(tender)!.Lots)
            {
                var awaited = await people.Of(tender, [.. steps.Where(step => step.Concerns(lot.Id) && !step.IsParallel)]);
                var own = confidential.FirstOrDefault(one => one.Lot == lot.Id);
                var seen = own is null ? lot : lot with { Stage = own.Stage, Opening = own.Opening };
                var pause = mine?.PausedLots?.FirstOrDefault(one => one.Lot == lot.Id)?.Pause;
                if (seen.Stage == LotStage.Evaluating)
                {
                    await presence.Refresh(tender.Id, lot.Id);
                    var room = await grain.EvaluationFor(lot.Id, supervisor);
                    tiles.Add(OfEvaluation(tender, seen, room, awaited, now).During(pause, texts, now));
                }
                else if (due[tender.Id].FirstOrDefault(one => one.Lot == lot.Id) is { } opening)
                {
                    var tile = await OfOpening(tender, seen, opening, awaited, view);
                    var mayBeHeld = seen.Stage <= LotStage.Closed && !StageBadge.IsSuspended(tender, lot.Id, LotStage.Closed);
                    tiles.Add(mayBeHeld && PendingTaskViews.BiddingHold(tender, now) is { } hold
                        ? tile.Awaiting(texts[TaskLabels.Title(hold.Task.Command)], texts[RoleLabels.Of(hold.Role)], hold.Task.Due, now)
                        : tile.During(pause, texts, now));
                }
            }
        }

        return tiles.Where(tile => tile.Pace != TileProgressStatus.Finished || BeijingDay.Of(tile.Since) == BeijingDay.Of(now));
    }

    private static DateTimeOffset? LastStepOf(LotView lot) => lot.Opening?.Feed.Max(entry => (DateTimeOffset?)entry.At);

    private async Task<DashboardTile> OfOpening(Tender tender, LotView lot, OpeningTile tile, string? awaited, SupervisionView view)
    {
        var (now, since, opening) = (view.ServerTime, LastStepOf(lot) ?? tile.At, lot.Opening);
        var until = opening is null ? tile.CountsTo : opening.Phase == OpeningPhase.BidderRelease ? opening.WindowEnds : null;

        // Ignore the "opening_late_minutes" warning when deciding whether the tile is late. An opening that started
        // late keeps that warning, even while it progresses normally.
        var isLate = now - (until ?? since) > DashboardTile.StuckAfter || tile.Undecided > 0
            || view.Warnings.Any(one => one is { Unit: WarningUnit.Minutes, Rule: not "opening_late_minutes" } && one.Evidence == tile.Room);
        var status = OpeningStatusOf(lot.Stage, isUpcoming: now < tile.At, isLate);
        var isFinished = status == TileProgressStatus.Finished;
        var stage = isFinished ? DomainLabels.Of(lot.Stage) : PhaseOf(opening);
        var isSuspended = StageBadge.IsSuspended(tender, lot.Id, lot.Stage == LotStage.Bidding ? tile.Stage : lot.Stage);
        var (kind, address) = isFinished ? (texts["现场已结束"], $"/tenders/{tender.Id}") : (texts["开标"], tile.Room);
        return new DashboardTile(
            $"{tender.Id}/{lot.Id}", kind, $"{tile.TenderName} · {lot.Name}", address,
            texts[isSuspended ? StageBadge.Suspended.Label : stage], awaited, status, since)
        {
            Until = isSuspended ? null : until,
            Trouble = opening is null || isFinished ? null : await TroubleIn(opening),
            Progress = opening?.Phase switch
            {
                OpeningPhase.BidderRelease =>
                    $"{opening.Rows.Count(row => row.State == RowState.Released)} / {opening.Rows.Count(row => row.State != RowState.Sealed)}",
                OpeningPhase.CustodianRelease => $"{opening.Locks.Count(one => one.Released)} / {opening.Quorum}",
                _ => null,
            },
        };
    }

    private static TileProgressStatus OpeningStatusOf(LotStage stage, bool isUpcoming, bool isLate)
    {
        if (stage > LotStage.Opened)
        {
            return TileProgressStatus.Finished;
        }

        if (isUpcoming)
        {
            return TileProgressStatus.Upcoming;
        }

        return isLate ? TileProgressStatus.Late : TileProgressStatus.Running;
    }

    /// <summary>Names the phase. The room's label for the last one, 异议, would suggest that somebody has objected.</summary>
    private static string PhaseOf(OpeningView? opening) => opening?.Phase == OpeningPhase.Objections
        ? "开标记录待确认" : OpeningRoomLabels.Phases[OpeningRoomLabels.PhaseOf(opening)].Name;

    private async Task<(string Title, string Text)?> TroubleIn(OpeningView opening)
    {
        if (opening.Objections.LastOrDefault(one => one.Answer is null) is { } objection)
        {
            return (texts["异议待答复"], objection.Text);
        }

        PartyId[] failed = [.. opening.Rows.Where(row => row.State == RowState.ReleaseBad).Select(row => row.Bidder)];
        return opening.Phase == OpeningPhase.BidderRelease && await people.Bidders(failed) is { } bidders
            ? (texts["解密未成功"], bidders) : null;
    }

    private DashboardTile OfEvaluation(Tender tender, LotView lot, EvaluationView? room, string? awaited, DateTimeOffset now)
    {
        var since = room?.Since ?? LastStepOf(lot) ?? now;
        var isFinished = room?.Stage == EvaluationStage.Completed;
        var isSuspended = StageBadge.IsSuspended(tender, lot.Id, isFinished ? LotStage.Evaluated : LotStage.Evaluating);
        var isStuck = now - since > DashboardTile.EvaluationStuckAfter
            || room?.Seats.Any(seat => seat.HasWithdrawn || now - seat.AwaySince > SeatView.AwayAfter) == true;
        return new DashboardTile(
            $"{tender.Id}/{lot.Id}", texts["评标"], $"{tender.Registration!.Name} · {lot.Name}",
            $"/tenders/{tender.Id}/lots/{lot.Id}/{(room is null ? "room" : "evaluation")}",
            isSuspended ? texts[StageBadge.Suspended.Label] : StageOf(room, now), awaited,
            isFinished ? TileProgressStatus.Finished : isStuck ? TileProgressStatus.Late : TileProgressStatus.Running, since)
        {
            Presence = room?.Seats.Any(seat => seat.Presence is not null) == true
                ? (PresenceOf(room), $"/door?centre={InstalledCentre.IdentifierOf(tender.Registration.Centre)}") : null,
        };
    }

    private string PresenceOf(EvaluationView room)
    {
        int[] missing =
            [.. room.Seats.Where(seat => seat.Presence?.Seating != Seating.Seated).Select(seat => seat.Number)];
        return missing.Length == 0 ? texts["评委均已签到"] : texts["工位上未见 {0} 号评委", string.Join(texts["、"], missing)];
    }

    private string StageOf(EvaluationView? room, DateTimeOffset now) => room?.Stage switch
    {
        null => texts["待评标"],
        EvaluationStage.Completed => texts["评标完成"],
        _ when room.Seats.Any(seat => seat.HasWithdrawn) => texts["回避"],
        _ when room.Clarifications.Any(one => one.Answer is null && now < one.Until) => texts["澄清"],
        EvaluationStage.Recusal => texts["回避"],
        EvaluationStage.Review => texts["初步评审"],
        EvaluationStage.Scoring => texts["评分"],
        EvaluationStage.Signing => texts["签署"],
        EvaluationStage.Talks => texts["谈判"],
        EvaluationStage.LastOffers or EvaluationStage.OfferRelease => texts["最后报价"],
        EvaluationStage.PriceOpening => texts["第二信封开标"],
        _ => texts["汇总"],
    };
}
