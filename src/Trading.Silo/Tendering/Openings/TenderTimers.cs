using System.Security.Cryptography;
using Trading.Grains.Evaluations;
using Trading.Grains.Journal;
using Trading.Grains.Openings;
using Trading.Grains.Schedules;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Records;
using Trading.Silo.Schedules;

namespace Trading.Silo.Tendering.Openings;

/// <summary>
/// Sends the system commands that close bidding at a tender's deadline and close the windows in which bidders release
/// their decryption secrets. The domain rules check each command's receive time against the deadline. Commands received
/// before the deadline are processed first.
/// </summary>
internal sealed class TenderTimers(
    IGrainFactory grains, ICommandSequencer sequencer, IBidOpeningService openings, IScoreSheetService evaluations, FollowUpTimers timers,
    TimeProvider time) : ITimerPlan, ITimerHandler
{
    private const string Deadline = "deadline";

    public string Kind => TenderGrain.Kind;

    public string StreamKind => Kind;

    public IEnumerable<Type> EventTypes =>
    [
        typeof(TenderRegistered), typeof(TenderPublished), typeof(DocumentsAmended), typeof(OpeningBegan), typeof(WindowExtended),
        typeof(FailureDecided), typeof(WindowClosed), typeof(StopOrdered), typeof(StopLifted), typeof(RecordClosed),
        typeof(TenderInterrupted), typeof(DeadlineKept), typeof(SessionReopened), typeof(OpeningResumed),
        typeof(TenderResumptionAnnounced), typeof(LostPeriodDecided),
    ];

    public IEnumerable<PlannedTimer> Of(RecordedEvent @event) =>
        Of(@event.Stream.KeyOf(Kind)!, EventCodec<TenderEvent>.Instance.Decode(@event));

    public async Task OnTimer(string key, CancellationToken cancellation = default)
    {
        var grain = grains.GetGrain<ITenderGrain>(key);
        if (await grain.View() is not { Schedule: { } schedule } view)
        {
            return;
        }

        // Wait for commands received before the deadline, so that queueing cannot make them late (decision 0002).
        var isPastDeadline = schedule.Deadline <= time.GetUtcNow();
        if (isPastDeadline)
        {
            await sequencer.WaitForOutstanding(StreamId.Of(TenderGrain.Kind, key).Value, schedule.Deadline, cancellation);
        }

        if (view.LostPeriods?.Max(one => one.RestoreUntil) is { } restoreUntil && restoreUntil > time.GetUtcNow())
        {
            await timers.Add(Kind, key, restoreUntil, cancellation);
        }

        foreach (var stop in view.Stops.Where(stop => stop.LiftedAt is null && stop.Ends <= time.GetUtcNow()))
        {
            await Send(grain, key, $"lift-{stop.Number}", new LiftStop(stop.Number, null));
        }

        foreach (var lot in view.Lots)
        {
            // The public view hides some of a lot's state, so a command sent below may not be due. That is harmless:
            // the domain rules refuse it and nothing changes.
            if (await grain.Dossier(lot.Id) is not { } dossier)
            {
                if (isPastDeadline && view.IsDeadlineHeld != true)
                {
                    await Send(grain, key, $"close-{lot.Id}", new CloseBidding(lot.Id));
                }
            }
            else if (dossier is { SuspendedAt: not null, Stage: < LotStage.Opened })
            {
                if (openings.HasKey(view.Id, lot.Id))
                {
                    await Send(grain, key, RandomNumberGenerator.GetHexString(32), new ResumeOpening(lot.Id));
                }
            }
            else if (dossier is { Stage: LotStage.BidderRelease, WindowEnds: { } ends } && ends > time.GetUtcNow())
            {
                await timers.Add(Kind, key, ends, cancellation);
            }
            else if (dossier.Stage == LotStage.BidderRelease)
            {
                // The time for bidders to submit their decryption secrets is up, so close that window. The timer never
                // closes it early. Only the opening's host may do so, once all bidders have submitted their secrets.
                await Send(grain, key, $"window-{lot.Id}{(dossier.Opens == OpeningStage.Second ? "-second" : "")}", new CloseWindow(lot.Id));
            }
            else if (dossier.Stage == LotStage.CustodianRelease)
            {
                openings.OpenWhenReady(view.Id, lot.Id);
            }
            else if (dossier.Stage == LotStage.Evaluating)
            {
                // Resume revealing the score sheets, in case all had been submitted but a suspension of the tender
                // blocked the reveal.
                evaluations.CheckProgress(view.Id, lot.Id);
            }
        }
    }

    private static IEnumerable<PlannedTimer> Of(string key, TenderEvent @event) => @event switch
    {
        // Give each lot a placeholder timer, 100 years ahead, that marks it as unfinished until the lot is closed.
        // Removing the last placeholder cancels all the tender's timers, so that rebuilding timers from the journal
        // does not activate closed tenders' grains.
        TenderRegistered e => e.Lots.Select(lot => At(key, lot.Id.Value, e.At.AddYears(100)) with { IsOpenWork = true }),
        RecordClosed e => [At(key, e.Lot.Value, null) with { IsOpenWork = true }],
        TenderPublished e => [At(key, Deadline, ScheduleRecord.Parse(e.Schedule.Text).Deadline)],
        DocumentsAmended e => [At(key, Deadline, ScheduleRecord.Parse(e.Schedule.Text).Deadline)],
        OpeningBegan e => [At(key, WindowTimerName(e.Lot), e.WindowEnds)],
        WindowExtended e => [At(key, WindowTimerName(e.Lot), e.WindowEnds)],
        FailureDecided { WindowEnds: { } ends } e => [At(key, WindowTimerName(e.Lot), ends)],
        WindowClosed e => [At(key, WindowTimerName(e.Lot), null)],
        TenderInterrupted or DeadlineKept or SessionReopened or OpeningResumed or TenderResumptionAnnounced or LostPeriodDecided =>
            [At(key, "outage", @event.At)],
        StopOrdered { Ends: { } ends } e => [At(key, SuspensionTimerName(e.Number), ends)],
        // When a suspension is lifted, retry the commands that were refused during it. Also move the timer of each bid
        // decryption window that the suspension postponed.
        StopLifted e =>
        [
            At(key, SuspensionTimerName(e.Stop), e.At),
            .. e.Moved.Where(moved => moved.Clock == StoppedClock.Window)
                .Select(moved => At(key, WindowTimerName(moved.Lot), moved.At))
        ],
        _ => [],
    };

    private static string SuspensionTimerName(int number) => $"stop-{number}";

    private static string WindowTimerName(LotId lot) => $"window-{lot}";

    private static PlannedTimer At(string key, string name, DateTimeOffset? at) => new(TenderGrain.Kind, key, name, at);

    private async Task Send(ITenderGrain grain, string key, string id, TenderCommand command)
    {
        using var ticket = sequencer.IssueTicket(StreamId.Of(TenderGrain.Kind, key).Value);
        await grain.SendStep(ticket, id, command);
    }
}
