using System.Collections.Immutable;
using Trading.Grains.Law;
using Trading.Grains.Tenders;

namespace Trading.Grains.Complaints;

/// <summary>A statutory time limit that is currently running in a complaint case.</summary>
/// <param name="Clock">The time limit's id in the rule pack.</param>
/// <param name="Due">The deadline; <see cref="LegalTime.TakenUntil"/> is later if there is a grace period.</param>
public sealed record ComplaintClock(string Clock, LegalTime Due);

/// <summary>
/// Statutory time limits of complaints (<c>Law/complaints</c>). The start day and legally excluded days do not count.
/// </summary>
public static class ComplaintTimeLimits
{
    /// <summary>
    /// Returns the deadline for filing a complaint. For construction tenders, it is ten days from when the complainant
    /// learned of the matter. The days from an objection to its answer, or to the answer's due date if unanswered, do
    /// not count (实施条例 第六十条). For government procurement, it is fifteen working days from the answer's due date, even
    /// if the answer came early. After a late answer, filing is tolerated for fifteen working days from that answer
    /// (政府采购法 第五十五条).
    /// </summary>
    /// <returns>The deadline, or null if it cannot be computed, in which case no complaint counts as late.</returns>
    public static ClockCheck? Filing(ComplaintMatter matter, WorkingCalendar calendar)
    {
        var pack = ComplaintRulePack.For(matter.Kind);
        if (pack.FromAnswer)
        {
            if (matter.AnswerDue is not { } due)
            {
                return null;
            }

            var last = pack.Due(ComplaintTimeLimitIds.Complaint, BeijingDay.StartOf(due), calendar);
            return matter.AnsweredAt is { } late
                && BeijingDay.Of(late) > due
                && pack.Due(ComplaintTimeLimitIds.Complaint, late, calendar) is { Tolerated: { } tolerated }
                ? last with { Tolerated = tolerated } : last;
        }

        var answered = matter.AnsweredAt is { } at ? BeijingDay.Of(at) : matter.AnswerDue;
        return matter.KnownAt is not { } known ? null : pack.Due(
            ComplaintTimeLimitIds.Complaint,
            known,
            calendar,
            matter.ObjectedAt is { } objected && answered is { } end
                ? [new ClockPause(BeijingDay.Of(objected), end)]
                : []);
    }

    /// <summary>Returns the filing deadline for display; null if it cannot be computed.</summary>
    public static LegalTime? FilingEndsAt(ComplaintMatter matter, WorkingCalendar calendar) =>
        Filing(matter, calendar) is { } check ? LegalTime.Of(check) : null;

    /// <summary>Returns the running time limits, earliest first.</summary>
    public static ImmutableArray<ComplaintClock> Running(Complaint complaint, WorkingCalendar calendar)
    {
        if (complaint is not { Matter: { } matter, Received: { } received })
        {
            return [];
        }

        var pack = ComplaintRulePack.For(matter.Kind);
        ClockCheck? Of(string timeLimitId, DateTimeOffset? from, params IReadOnlyCollection<ClockPause> pauses) =>
            from is { } start && pack.HasTimeLimit(timeLimitId) ? pack.Due(timeLimitId, start, calendar, pauses) : null;
        var (correction, corrected) = (complaint.Correction, complaint.CorrectedAt);
        var stage = complaint.Stage;
        ClockCheck?[] timeLimits =
        [
            stage == ComplaintStage.Reviewing ? Of(ComplaintTimeLimitIds.Intake, corrected ?? received) : null,
            stage == ComplaintStage.Investigating && complaint.Heard.IsEmpty
                ? Of(ComplaintTimeLimitIds.Copies, received, pack.CorrectionPauses(correction?.At, corrected))
                : null,
            stage is ComplaintStage.Investigating or ComplaintStage.Examining && complaint.Heard.Any(one => one.StatedAt is null)
                ? Of(ComplaintTimeLimitIds.Reply, complaint.Heard.Where(one => one.StatedAt is null).Min(one => one.AskedAt)) : null,
            stage is ComplaintStage.Reviewing or ComplaintStage.Investigating ? Decision(complaint, calendar) : null,
            stage is ComplaintStage.Decided or ComplaintStage.Published && complaint.Reviews.IsEmpty
                ? Of(ComplaintTimeLimitIds.Review, complaint.Served is { } served ? BeijingDay.StartOf(served.Day) : null) : null,
        ];
        return
        [
            .. timeLimits.OfType<ClockCheck>().Select(check => (check.Clock.Id, Due: LegalTime.Of(check))).Where(one => one.Due is not null)
                .Select(one => new ComplaintClock(one.Id, one.Due!)).OrderBy(one => one.Due.At),
        ];
    }

    /// <summary>
    /// Returns the deadline for deciding a complaint. Days spent on tests and expert appraisals are not counted. In
    /// government procurement, neither are the days spent waiting for the complaint to be corrected.
    /// </summary>
    public static ClockCheck? Decision(Complaint complaint, WorkingCalendar calendar)
    {
        if (complaint is not { Matter: { } matter, Received: { } received })
        {
            return null;
        }

        var pack = ComplaintRulePack.For(matter.Kind);
        return pack.Due(
            ComplaintTimeLimitIds.Decision, received, calendar,
            [
                .. pack.CorrectionPauses(complaint.Correction?.At, complaint.CorrectedAt),
                .. from one in complaint.Examinations
                    where one.EndedAt is not null
                    select new ClockPause(BeijingDay.Of(one.Begun.At), BeijingDay.Of(one.EndedAt!.Value)),
            ]);
    }
}
