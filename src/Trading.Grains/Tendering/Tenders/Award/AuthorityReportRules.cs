using Trading.Grains.Law;
using Trading.Grains.Shell;

namespace Trading.Grains.Tenders;

/// <summary>
/// Rules for the written report (书面报告) to the authority (招标投标法 第四十七条), which is recorded by date. For building and
/// municipal works, the award notice must wait for the report and the authority's review period
/// (房屋建筑和市政基础设施工程施工招标投标管理办法 第四十五条).
/// </summary>
internal static class AuthorityReportRules
{
    /// <summary>Whether the written report must be sent to the authority before the award notice is issued.</summary>
    public static bool PrecedesAward(Tender tender, Lot lot) =>
        lot.Plan.Category == LotCategory.Buildings
        && TenderTimeLimitCalculator.ReportWaitingPeriod(tender, default) is not null;

    /// <summary>
    /// Refuses the award notice if the authority must first review the tenderee's written report, and that review
    /// period has not ended. Otherwise returns null.
    /// </summary>
    public static Refusal? CheckAward(Tender tender, Lot lot, DateTimeOffset at)
    {
        if (!PrecedesAward(tender, lot))
        {
            return null;
        }

        if (lot.Award.Report is not { } report)
        {
            return TenderRefusal.ReportFirst;
        }

        var waitingPeriod = TenderTimeLimitCalculator.ReportWaitingPeriod(tender, BeijingDay.StartOf(report.Day));
        var hasEnded = waitingPeriod is { IsKept: true, NotBefore: { } from } && at >= from;
        return hasEnded ? null : TenderRefusal.ReportFirst.With("reported", report.Day);
    }
}
