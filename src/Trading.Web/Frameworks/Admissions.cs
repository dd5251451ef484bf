using Trading.Grains.Frameworks;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Web.Frameworks;

/// <summary>What a tender says of those whom it admits to a closed agreement.</summary>
internal static class Admissions
{
    public static Admission Of(TenderView tender, LotId? only = null) => new(tender.Id, tender.Tenderee, tender.Agency, []);

    public static FrameworkTerms WithItemsOf(TenderView tender, FrameworkTerms terms) => terms;

    public static Trading.Evaluation.Money? CeilingOf(TenderView tender, LotId lot) => null;

    public static bool IsStopped(TenderView tender) => false;
}
