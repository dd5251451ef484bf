using Trading.Evaluation.Scoring;
using Trading.Grains.Law;

namespace Trading.Grains.Tenders;

/// <summary>
/// Rules for authorising the evaluation committee to choose the winner (授权评标委员会直接确定中标人, 招标投标法 第四十条), so that the first
/// candidate in the signed report wins. The authorisation is part of the tender documents, so it is fixed before
/// anybody knows the bids.
/// </summary>
public static class AwardDelegation
{
    /// <summary>
    /// Whether the new tender documents grant or withdraw the committee's authority to choose the winner. Only the
    /// tenderee itself may sign such a change.
    /// </summary>
    /// <param name="published">
    /// The currently published tender documents; null if the notice is not published yet.
    /// </param>
    public static bool Changes(TenderDocuments? published, TenderDocuments documents) =>
        !LotsOf(published).ToHashSet().SetEquals(LotsOf(documents));

    /// <summary>
    /// Whether the winner about to be published was chosen by the committee, because the purchaser delegated that
    /// choice. False once a winner has been passed over, because the purchaser then chooses the next one itself
    /// (政府采购法实施条例 第四十九条).
    /// </summary>
    internal static bool HasChosen(Lot lot) => lot is { Terms.IsAwardDelegated: true, Award: { Published: null, PassedOver.IsEmpty: true } };

    internal static string ArticleOf(Tender tender) =>
        TenderTimeLimitCalculator.FindRulePack(tender) is var pack
        && pack.Method is ProcurementMethod.OpenTender or ProcurementMethod.InvitedTender
            ? pack.Article("招标投标法 第四十条", "政府采购货物和服务招标投标管理办法 第四十六条")
            : ProcurementMethodDefinition.Of(tender).Measures ?? "招标投标法 第四十条";

    internal static MethodSentence Describe(LotTerms terms) => terms.Evaluation.Transaction.IsProcurement()
        ? new("采购人授权评审委员会（小组）直接确定中标（成交）供应商：评审报告中排名第一的即为中标（成交）供应商，不再另行确认。",
            "The purchaser authorises the committee to determine the winner: the first candidate of its report wins without a further confirmation.")
        : new("招标人授权评标委员会直接确定中标人：评标报告中排名第一的即为中标人，公示期满后发出中标通知书。",
            "The tenderee authorises the committee to determine the winner: the first candidate of its report is awarded the lot after the public notice period.");

    private static IEnumerable<Shell.LotId> LotsOf(TenderDocuments? documents) =>
        documents is not { Lots.IsDefault: false } ? [] : documents.Lots.Where(terms => terms?.IsAwardDelegated == true).Select(terms => terms.Lot);
}
