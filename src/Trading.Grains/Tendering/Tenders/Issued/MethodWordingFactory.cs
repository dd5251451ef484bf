using Trading.Evaluation.Scoring;
using Trading.Grains.Law;

namespace Trading.Grains.Tenders;

/// <summary>
/// Builds the lot-specific settings, such as the tie rule, that are needed to describe a lot's evaluation method in
/// words.
/// </summary>
public static class MethodWordingFactory
{
    /// <summary>Collects the facts for describing one lot's evaluation method.</summary>
    /// <param name="parameters">The centre's legal settings that the tender was published with.</param>
    /// <param name="result">The result being described; null before there is one.</param>
    public static MethodWording Of(RulePack rules, LotTerms terms, string? parameters, EvaluationResult? result) => new()
    {
        TieRule = terms.TieRule,
        TieDecider = terms.TieDecider switch
        {
            TieDecider.Committee => new(
                "仍然并列的，由评标委员会投票表决，表决情况和理由记入评标报告。",
                "The committee orders any remaining tie by vote, and its report states the votes and reasons."),
            TieDecider.Tenderee => new(
                $"仍然并列的，由{(rules.IsProcurement ? "采购人" : "招标人")}确定先后，理由随结果公开。",
                $"The {(rules.IsProcurement ? "purchaser" : "tenderee")} orders any remaining tie and publishes its reasons."),
            _ => null,
        },
        HasLastOffers = ProcurementMethodDefinition.Of(rules).HasTalks,
        IsSingleSource = ProcurementMethodDefinition.Of(rules).HasSingleSource,
        AlwaysDeductsDomestic = result is { Rules.DeniesPriceDeductions: false } || GovernmentProcurementRulePack.Of(parameters).AlwaysDeductsDomestic,
    };
}
