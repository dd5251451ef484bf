using Trading.Grains.Law;
using Trading.Grains.Outages;

namespace Trading.Grains.Tenders;

/// <summary>A tender's statutory time limits, for display on pages.</summary>
public static class TenderDeadlines
{
    /// <summary>Returns the end of a time limit under the tender's rule pack; null if it cannot be computed.</summary>
    public static LegalTime? Due(Tender tender, string clock, DateTimeOffset start) =>
        TenderTimeLimitCalculator.IsKnown(tender) ? TenderTimeLimitCalculator.Due(tender, clock, start) : null;

    /// <summary>Returns the rule pack of a registered tender.</summary>
    /// <exception cref="ArgumentException">This release does not include the tender's rule pack.</exception>
    public static RulePack RulePackOf(Tender tender) => TenderTimeLimitCalculator.FindRulePack(tender);

    /// <summary>
    /// Returns the deadline for signing the contract; null while an unanswered objection or a suspension blocks
    /// signing, or if the deadline cannot be computed.
    /// </summary>
    public static LegalTime? ContractDue(Tender tender, Lot lot) =>
        TenderTimeLimitCalculator.IsKnown(tender) && TenderTimeLimitCalculator.ContractTimeLimit(tender, lot) is { } clock ? LegalTime.Of(clock) : null;

    /// <summary>
    /// Returns the deadline for publishing the contract; null if it is unsigned, is already published or need not be.
    /// </summary>
    public static LegalTime? ContractPublicationDue(Tender tender, Lot lot) => ContractSigningRules.PublicationDue(tender, lot);

    /// <summary>
    /// Returns the deadline for filing the contract with the finance department; null if it is unsigned, is already
    /// filed or need not be.
    /// </summary>
    public static LegalTime? ContractFilingDue(Tender tender, Lot lot) => ContractSigningRules.FilingDue(tender, lot);

    /// <summary>Whether the tender's lots need a signed contract before they are archived.</summary>
    public static bool RequiresContract(Tender tender) => ContractSigningRules.IsContractRequired(tender);

    /// <summary>
    /// Returns the earliest time to issue the award notice. For building and municipal works, a waiting period follows
    /// the written report to the authority. Returns null if that report is not yet recorded, or if no waiting period
    /// applies.
    /// </summary>
    public static LegalTime? EarliestAwardTime(Tender tender, Lot lot) =>
        TenderTimeLimitCalculator.IsKnown(tender) && AuthorityReportRules.PrecedesAward(tender, lot) && lot.Award.Report is { } report
        && TenderTimeLimitCalculator.ReportWaitingPeriod(
            tender, BeijingDay.StartOf(report.Day)) is { NotBefore: { } from } check
            ? new LegalTime(from.ToUniversalTime(), check.Article)
            : null;

    /// <summary>Whether the written report must reach the authority before the award notice is issued.</summary>
    public static bool RequiresReportBeforeAward(Tender tender, Lot lot) =>
        TenderTimeLimitCalculator.IsKnown(tender) && AuthorityReportRules.PrecedesAward(tender, lot);

    /// <summary>
    /// Returns the deadline for objecting to a lot's failure; null if the law provides no such objection.
    /// </summary>
    public static LegalTime? FailureObjectionsEnd(Tender tender, DateTimeOffset failed) =>
        TenderTimeLimitCalculator.IsKnown(tender) ? TenderTimeLimitCalculator.FailureObjectionsEnd(tender, failed) : null;

    /// <summary>
    /// Returns the end of a result's notice period as shown to users: a stopped time limit while it waits to be
    /// repeated, and null before the publication.
    /// </summary>
    public static DateTimeOffset? NoticeEnd(Lot lot) =>
        LostObjectionPeriods.IsPaused(lot) ? PausedClock.Origin : lot.Award.Published?.Until;

    /// <summary>
    /// Returns the statutory deadline for objecting to a published result, as shown to users. If the notice period ends
    /// at midnight, the deadline is counted from the day that just ended. In that case objections are still accepted
    /// for one more working day (<see cref="LegalTime.TakenUntil"/>), so that no bidder loses its right to object.
    /// </summary>
    /// <param name="until">The end of the notice period.</param>
    /// <returns>Null if the deadline cannot be computed; objections are then accepted.</returns>
    public static LegalTime? ResultObjectionsEnd(Tender tender, DateTimeOffset until)
    {
        if (TenderTimeLimitCalculator.ResultObjectionsEnd(tender, until.AddTicks(-1)) is not { } stated)
        {
            return null;
        }

        var enforced = TenderTimeLimitCalculator.ResultObjectionsEnd(tender, until) ?? stated;
        var (at, acceptedUntil) = (stated.At < until ? until : stated.At, enforced.TakenUntil ?? enforced.At);
        return stated with { At = at, TakenUntil = acceptedUntil > at ? acceptedUntil : null };
    }
}
