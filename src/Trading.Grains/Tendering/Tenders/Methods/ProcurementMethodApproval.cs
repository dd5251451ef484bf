using Trading.Evaluation.PriceMethods;
using Trading.Evaluation.Scoring;
using Trading.Grains.Law;
using Trading.Grains.Shell;

namespace Trading.Grains.Tenders;

/// <summary>
/// Checks the approval of a procurement method (批准采购方式). A non-tender method needs approval at or above the open
/// tendering threshold, and after a failed tender.
/// </summary>
internal static class ProcurementMethodApproval
{
    /// <summary>
    /// Refuses to register a procurement that follows a failed tender and switches to a non-tender method without
    /// approval.
    /// </summary>
    public static Refusal? CheckFollowUpTender(RulePack pack, IEnumerable<LotPlan> lots) => !pack.Method.MayFollowFailedTender() ? null
        : lots.FirstOrDefault(plan =>
            plan.Follows
                is { Was: ProcurementMethod.OpenTender or ProcurementMethod.InvitedTender, Approval: null } follows
            && follows.Was != pack.Method) is { } lot
            ? (TenderRefusal.MethodNotApproved with { Article = pack.Article("工程建设项目施工招标投标办法 第三十八条", "政府采购法 第三十七条") }).With("lot", lot.Id) : null;

    /// <summary>
    /// Refuses a notice that uses a non-tender method without approval for goods or services at or above the open
    /// tendering threshold. Single-source procurement is not checked here, because its approval is recorded separately.
    /// </summary>
    public static Refusal? CheckNotice(Tender tender, LotTerms terms)
    {
        if (terms.MethodApproval is { } number)
        {
            if (SuspensionRules.IsValidNoticeNumber(number))
            {
                return null;
            }

            return TenderRefusal.TermsMalformed.With("lot", terms.Lot).With("field", "method_approval");
        }

        if (!tender.Rules.ChecksMethodApproval)
        {
            return null;
        }

        var reachesThresholdUnapproved =
            tender.Lots[terms.Lot].Plan is { ReachesThreshold: true, Follows: null or { Approval: null } };
        if (!reachesThresholdUnapproved)
        {
            return null;
        }

        var pack = TenderTimeLimitCalculator.FindRulePack(tender);
        var methodNeedsApproval = pack.IsProcurement
            && pack.Method.MayFollowFailedTender()
            && !ProcurementMethodDefinition.Of(pack).HasSingleSource;
        if (!methodNeedsApproval)
        {
            return null;
        }

        var isWorks = terms.OtherMethod is LowestEvaluatedPrice { Price.Policy.Object: ProcurementObject.Works }
            or ProcurementComposite { Price.Object: ProcurementObject.Works };
        return isWorks ? null : TenderRefusal.MethodNotApproved.With("lot", terms.Lot);
    }
}
