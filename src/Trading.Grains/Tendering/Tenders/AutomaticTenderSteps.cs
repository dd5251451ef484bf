using System.Collections.Immutable;
using Trading.Grains.Evaluations;
using Trading.Grains.Outages;

namespace Trading.Grains.Tenders;

/// <summary>The commands that the system sends to a tender at a set time, or once everybody has acted.</summary>
internal static class AutomaticTenderSteps
{
    public static IEnumerable<(DateTimeOffset Due, TenderCommand Command)> Of(Tender tender)
    {
        foreach (var stop in tender.Stops)
        {
            if (stop is { Lifted: null, Ordered.Ends: { } ends })
            {
                yield return (ends, new LiftStop(stop.Ordered.Number, null));
            }
        }

        var restoreUntil = tender.LostPeriods.Max(one => one.RestoreUntil);
        foreach (var lot in tender.Lots.Values)
        {
            if (lot.Stage == LotStage.Bidding)
            {
                yield return (
                    ServiceOutage.Later(tender.Notice!.Schedule.Deadline, restoreUntil), new CloseBidding(lot.Id));
            }
            else if (lot is { Stage: LotStage.BidderRelease, Opening: { } opening } && !IsLeftToHost(opening))
            {
                yield return (ServiceOutage.Later(opening.WindowEnds, restoreUntil), new CloseWindow(lot.Id));
            }
        }
    }

    public static ImmutableArray<KeyedStep> KeyedOf(Tender tender, DateTimeOffset now) =>
    [
        .. from lot in tender.Lots.Values
           let revealsSheets = lot is { Stage: LotStage.Evaluating, Evaluation.Stage: EvaluationStage.Scoring }
           where (revealsSheets || lot.Stage == LotStage.CustodianRelease) && PendingTasks.IsAutomaticStepDue(tender, lot, now)
           select new KeyedStep(lot.Id, revealsSheets),
    ];

    /// <summary>After a decision on a failed decryption, the host may reset the window instead of closing it.</summary>
    private static bool IsLeftToHost(Opening opening) => opening.IsSuspended || opening.Releases.Values.Any(
        release => release.Decided is not null || release.WindowEnds is not null);
}
