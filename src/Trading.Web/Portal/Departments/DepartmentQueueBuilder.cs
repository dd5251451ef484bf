using System.Collections.Immutable;
using Trading.Application.Parties;
using Trading.Application.Tendering.Tasks;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Supervision;
using Trading.Grains.Tenders;
using Trading.Web.Platform.Resources;
using Trading.Web.Portal.Projects;

namespace Trading.Web.Portal.Departments;

/// <summary>
/// Builds the work queue of the reception, organisation and attestation departments. Each row shows a lot's stage, when
/// the stage began, and the steps that the lot is waiting for.
/// </summary>
internal sealed class DepartmentQueueBuilder(ISupervisedTenders tenders, NextStepsQuery nextSteps, TimeProvider clock)
{
    /// <summary>Returns a row for each lot of the running tenders.</summary>
    /// <param name="user">The reader, who sees only its own centres' tenders. Null gives all tenders' public steps.</param>
    public async Task<ImmutableArray<QueueRow>> Rows(CurrentUser? user = null)
    {
        var rows = ImmutableArray.CreateBuilder<QueueRow>();
        foreach (var tender in tenders.All.Where(one => one.Registration is { } registration && user?.Serves(registration.Centre) != false))
        {
            rows.AddRange(RowsOf(tender, await nextSteps.Of(tender, user), clock.GetUtcNow()));
        }

        return rows.ToImmutable();
    }

    private static IEnumerable<QueueRow> RowsOf(Tender tender, ImmutableArray<NextStep> steps, DateTimeOffset now)
    {
        var warnings = TenderWarnings.Of(tender, now);
        var kind = TenderDeadlines.RulePackOf(tender).Kind;
        return
            from lot in tender.LotsInOrder
            where lot.Stage != LotStage.RecordClosed
            let stage = TenderViews.StageAt(tender, lot, now)
            let lines = NextStepLine.Of(steps.Where(step => step.Concerns(lot.Id)))
            let first = lines.Where(line => line.Step.Due is not null).OrderBy(line => !line.Step.IsReady).ThenBy(line => line.Step.Due).FirstOrDefault()
            select new QueueRow(
                kind, tender.Id, tender.Registration!.Name, lot.Id, lot.Plan.Name, stage, tender.Desk, SinceOf(tender, lot, stage),
                lines, first?.TimeAt(now), [.. warnings.Where(warning => warning.Lot == lot.Id)])
            {
                Centre = tender.Registration!.Centre,
                MostUrgent = first,
                IsSuspended = StageBadge.IsSuspended(tender, lot.Id, stage),
            };
    }

    /// <summary>Returns the time at which the lot entered its stage, according to public events.</summary>
    private static DateTimeOffset? SinceOf(Tender tender, Lot lot, LotStage stage) => stage switch
    {
        LotStage.Registered => tender.Registration!.At,
        LotStage.Bidding => tender.Notice?.Schedule.Issued,
        LotStage.Closed => tender.Notice?.Schedule.Deadline,
        LotStage.BidderRelease => lot.Opening?.Begun.At,
        LotStage.WindowShutting => lot.Opening?.Closed?.At,
        LotStage.CustodianRelease => lot.Opening?.Shut?.At,
        LotStage.Opened => lot.Opening?.Verdicts?.At,
        LotStage.Evaluating => lot.Opening?.Confirmations.LastOrDefault()?.At,
        LotStage.CandidatesPublished => lot.Award.Published?.At,
        LotStage.Awarded => lot.Award.Awarded?.At,
        LotStage.Shortlisted => lot.Award.Notified?.At,
        _ => null,
    };
}

/// <summary>A lot's pending steps with their earliest time limit.</summary>
/// <param name="Kind">The transaction kind, which selects the terminology.</param>
/// <param name="Since">When the lot came to this stage.</param>
/// <param name="Steps">Empty if the lot waits for nothing that the reader may know.</param>
internal sealed record QueueRow(
    TransactionKind Kind, TenderId Tender, string TenderName, LotId Lot, string LotName, LotStage Stage, Role Desk, DateTimeOffset? Since,
    ImmutableArray<NextStepLine> Steps, DueTime? Due, ImmutableArray<SupervisionWarning> Warnings)
{
    /// <summary>The tender's centre; null for the first centre.</summary>
    public CentreId? Centre { get; init; }

    /// <summary>The step that is due first; null if none has a time.</summary>
    public NextStepLine? MostUrgent { get; init; }

    public bool IsSuspended { get; init; }

    public StageBadge Badge => StageBadge.Of(Stage, IsSuspended);

    public Urgency Urgency => Due?.Urgency ?? Urgency.None;
}
