using Trading.Evaluation.PriceMethods;
using Trading.Evaluation.Scoring;
using Trading.Grains.Law;
using Trading.Grains.Shell;

namespace Trading.Grains.Tenders;

/// <summary>批准采购方式: another way than the open tender needs an approval from its threshold on, and after a tender that failed.</summary>
internal static class MethodApproval
{
    /// <summary>Since this revision of the rules a notice names it.</summary>
    private const int Rules = 5;

    /// <summary>The refusal of a registration that follows a failed tender by a method which nobody approved.</summary>
    public static Refusal? CheckFollowing(RulePack pack, IEnumerable<LotPlan> lots) => !pack.Method.IsOtherWay() ? null
        : lots.FirstOrDefault(plan => plan.Follows is { Was: ProcurementMethod.OpenTender or ProcurementMethod.InvitedTender, Approval: null } follows && follows.Was != pack.Method) is { } lot
            ? (TenderRefusal.MethodNotApproved with { Article = pack.Article("工程建设项目施工招标投标办法 第三十八条", "政府采购法 第三十七条") }).With("lot", lot.Id) : null;

    /// <summary>The refusal of a notice for goods or services from the threshold on; a single source has its approval recorded by itself.</summary>
    public static Refusal? CheckNotice(Tender tender, LotTerms terms) =>
        terms.MethodApproval is { } number ? StopRules.IsNumber(number) ? null : TenderRefusal.TermsMalformed.With("lot", terms.Lot).With("field", "method_approval")
        : tender.Law.Rules >= Rules && tender.Lots[terms.Lot].Plan is { ReachesThreshold: true, Follows: null or { Approval: null } }
            && TenderLaw.Pack(tender) is { IsProcurement: true } pack && pack.Method.IsOtherWay() && !MethodPlan.Of(pack).HasSingleSource
            && terms.OtherMethod is not (LowestEvaluatedPrice { Price.Policy.Object: ProcurementObject.Works } or ProcurementComposite { Price.Object: ProcurementObject.Works })
            ? TenderRefusal.MethodNotApproved.With("lot", terms.Lot) : null;
}
