using Trading.Grains.Shell;
using Trading.Proofs.Records;

namespace Trading.Grains.Tenders;

/// <summary>The reason why a task's command would be refused now, whatever its input.</summary>
/// <param name="Code">The refusal code.</param>
/// <param name="From">
/// The time from which the command will be accepted; null if that depends on someone's action.
/// </param>
public sealed record TaskWait(string Code, string Chinese, string English, DateTimeOffset? From)
{
    /// <summary>Returns the reason why the task must wait, or null.</summary>
    internal static TaskWait? Of(Tender tender, Actor actor, OpenTask task, DateTimeOffset now)
    {
        if (task.Command == "publish_tender")
        {
            return tender.Sources.Values.Select(source => By(SingleSourceRules.CheckPendingStep(source, now))).MaxBy(wait => wait?.From);
        }

        if (task.Lot is not { } id || tender.Notice is not { } notice)
        {
            return null;
        }

        if (LostHistory.Check(tender, TenderCommandDefinition.Find(task.Command)?.Command, now) is { } loss)
        {
            return By(loss);
        }

        var lot = tender.Lots[id];
        return task.Command switch
        {
            "submit_bid" or "confirm_amendment" => Before(notice.Schedule.SaleFrom, TenderRefusal.SaleNotBegun),
            "begin_opening" when TenderOutages.IsDeadlineHeld(tender) => By(TenderRefusal.DeadlineHeld),
            "begin_opening" => Before(task.Due, TenderRefusal.OpeningNotDue) ?? By(UpheldChallengeRules.Check(tender, lot)),
            "confirm_opening" when LostDrawRules.IsUndecided(tender, lot) => By(TenderRefusal.LostDrawUndecided),
            "release_bid" when lot.Opening!.IsWindowOver(actor.Party, now) => By(TenderRefusal.WindowOver),
            "close_window" => Of(tender, actor, new CloseWindow(id), now) is { } wait ? wait with { From = LastWindowEnd(lot, now) } : null,
            "publish_candidates" => By(AwardLifecycle.Check(tender, lot, AwardStep.Publish, now) ?? WinnerConfirmation.Check(tender, lot, actor, now)),
            "form_award_panel" or AwardPanel.Declare or AwardPanel.Seal or AwardPanel.Release =>
                By(AwardLifecycle.Check(tender, lot, AwardStep.Decide, now)),
            "award_lot" => By(AwardLifecycle.Check(tender, lot, AwardStep.Award, now))
                ?? Before(
                    TenderTimeLimitCalculator.FindRulePack(tender).AwardsAfterPublicity
                        ? lot.Award.Published!.Until
                        : null,
                    TenderRefusal.PublicityRunning)
                ?? AfterReport(tender, lot, now),
            _ => null,
        };

        TaskWait? Before(DateTimeOffset? from, Refusal refusal) => now < from ? By(refusal)! with { From = from } : null;
    }

    /// <summary>
    /// Dry-runs the command and returns its refusal as the reason why the task must wait; null if the command would be
    /// accepted.
    /// </summary>
    internal static TaskWait? Of(Tender tender, Actor actor, LotCommand command, DateTimeOffset now) =>
        By((command.Decide(tender, new CommandEnvelope<TenderCommand>(default, actor, now, command)) as Decision<TenderEvent>.Refused)?.Refusal);

    internal static TaskWait? By(Refusal? refusal) => refusal is null ? null : new TaskWait(
        refusal.Code, refusal.Chinese, refusal.English, UtcTime.TryParse(refusal.Facts.GetValueOrDefault("until"), out var until) ? until : null);

    private static TaskWait? AfterReport(Tender tender, Lot lot, DateTimeOffset now) =>
        By(AuthorityReportRules.CheckAward(tender, lot, now)) is { } wait
            ? wait with { From = TenderDeadlines.EarliestAwardTime(tender, lot)?.At }
            : null;

    /// <summary>
    /// Returns the latest end of a decryption window among the bidders that have not yet released their bids for
    /// decryption; null if all those windows have ended.
    /// </summary>
    private static DateTimeOffset? LastWindowEnd(Lot lot, DateTimeOffset now) => lot.BidsInOpening
        .Where(bid => !lot.Opening!.ReleaseOf(bid.Bidder).IsReleased)
        .Select(bid => (DateTimeOffset?)lot.Opening!.WindowEndsFor(bid.Bidder)).Where(end => end > now).Max();
}
