using Trading.Grains.Law;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;

namespace Trading.Grains.Tenders;

/// <summary>
/// Recognises minor amendments, which cannot affect the preparation of bids and so need no notice period (招标投标法实施条例
/// 第二十一条; 政府采购货物和服务招标投标管理办法 第二十七条). Only the kinds of change that this class lists are minor. A change to a file never
/// is.
/// </summary>
internal static class MinorAmendments
{
    /// <summary>
    /// Whether the amendment is minor: it only corrects names, references, contacts, the opening's place or times other
    /// than the deadline, or it is a short postponement. An amendment that changes no field is not minor, because its
    /// real content may be in the free-text explanation, which the rules cannot judge.
    /// </summary>
    public static bool IsMinor(Tender tender, TenderDocuments documents, ScheduleRecord schedule, string explanation) =>
        tender.Rules.HasMinorAmendments && KeepsTerms(tender, documents) && schedule.ReleaseWindowMinutes >= tender.Notice!.Schedule.ReleaseWindowMinutes
        && !AmendmentImpact.CallsForNewBids(explanation)
        && (schedule.Deadline > tender.Notice.Schedule.Deadline ? IsShortPostponement(tender, schedule)
            : FactsOf(tender.Registration!, tender.Notice.Documents, tender.Notice.Schedule)
                != FactsOf(tender.Registration!.CorrectedBy(documents), documents, schedule));

    /// <summary>
    /// Whether the amended documents place the same requirements on bidders as the documents in force.
    /// </summary>
    public static bool KeepsTerms(Tender tender, TenderDocuments documents) =>
        tender is { Registration: { } registered, Notice: { } notice }
        && KeepsTerms(new(registered.Name, registered.Approval, registered.StateControlled, registered.Lots), notice.Documents, documents);

    /// <inheritdoc cref="KeepsTerms(Tender, TenderDocuments)"/>
    /// <param name="project">The project's details as last corrected.</param>
    public static bool KeepsTerms(ProjectCorrection project, TenderDocuments published, TenderDocuments amended) =>
        DigestOfTerms(project, published) == DigestOfTerms(amended.Correction ?? project, amended);

    /// <summary>
    /// Whether the new deadline is closer than the statutory notice period for an amendment. A longer postponement does
    /// not count as minor, because it leaves enough time to announce a substantive change too. The period runs from
    /// when the schedule is signed, because the signed notice must already say whether the amendment is minor. False
    /// while a suspension or outage holds the deadline, as those have their own rules.
    /// </summary>
    private static bool IsShortPostponement(Tender tender, ScheduleRecord schedule) =>
        tender.Rules.ShortPostponementIsMinor && !SuspensionRules.IsDeadlineSuspended(tender) && !TenderOutages.IsDeadlineHeld(tender)
        && TenderTimeLimitCalculator.FindRulePack(tender).Check(
            RuleIds.Clarification,
            schedule.Issued,
            schedule.Deadline,
            tender.Law.Calendar).Outcome == ClockOutcome.TooEarly;

    private static (Digest, DateTimeOffset, int, string) FactsOf(
        TenderRegistered registered, TenderDocuments documents, ScheduleRecord schedule) => (
        FairReview.DigestOf(documents with { Correction = new(registered.Name, registered.Approval, registered.StateControlled, registered.Lots) }),
        schedule.SaleTo, schedule.ReleaseWindowMinutes, schedule.Place);

    private static Digest DigestOfTerms(ProjectCorrection project, TenderDocuments documents) => Notice.DigestOf(documents with
    {
        Correction = new("", "", project.StateControlled, [.. project.Lots.Select(plan => plan with { Name = "" })]),
        Lots = [.. documents.Lots.Select(terms => terms with { MethodApproval = null })],
        Particulars = (documents.Particulars ?? new()) with { Tenderee = null, Agency = null, AgencyLeader = null, ProjectCode = null },
        Authority = null,
        FairReview = null,
    });
}
