using Trading.Evaluation;
using Trading.Grains.Evaluations;
using Trading.Grains.Shell;

namespace Trading.Grains.Tenders;

/// <summary>Keeps government procurement within its budget (采购预算), which is the lot's registered estimate.</summary>
internal static class BudgetRules
{
    public static Refusal? CheckCeiling(Tender tender, LotTerms terms) => ProcurementMethodDefinition.Of(tender).IsUnpriced ? null
        : Check(tender, tender.Lots[terms.Lot], terms.Ceiling, TenderRefusal.CeilingAboveBudget);

    /// <summary>
    /// Refuses an award at a price above the budget. This can happen because earlier releases allowed a lot to be
    /// published and ranked with a price ceiling above its budget.
    /// </summary>
    public static Refusal? CheckAward(Tender tender, Lot lot, Money price) => Check(tender, lot, price, TenderRefusal.PriceAboveBudget);

    /// <summary>
    /// Refuses a contract price above the budget. Before rules revision 8, the check applied only to lots whose terms
    /// set <c>Pricing</c>, such as a rate or unit prices.
    /// </summary>
    public static Refusal? CheckContract(LotCommandContext act, Money price) =>
        act.Tender.Rules.LimitsEveryContractToBudget || act.Terms.Pricing is not null ? Check(act.Tender, act.Lot, price, TenderRefusal.PriceAboveBudget with
        {
            English = "The contract price exceeds the budget.", Chinese = "合同金额超过采购预算。", Article = "政府采购法 第六条",
        }) : null;

    /// <summary>Returns the highest valid price: the ceiling, or the budget if that is lower (87号令 第六十三条).</summary>
    public static Money CeilingOf(Tender tender, Lot lot) =>
        Exceeds(tender, lot, lot.Terms!.Ceiling) ? PurchaseCeilingOf(lot) : lot.Terms.Ceiling;

    /// <summary>
    /// Returns the highest valid bid price for a government procurement lot. Does not check that the lot is government
    /// procurement.
    /// </summary>
    public static Money PurchaseCeilingOf(Lot lot) =>
        lot.Terms!.Ceiling > lot.Plan.Estimate && EvaluationResultCalculator.RulesOf(lot).RejectsBidsAboveBudget ? lot.Plan.Estimate : lot.Terms.Ceiling;

    private static Refusal? Check(Tender tender, Lot lot, Money amount, Refusal refusal) =>
        tender.Rules.EnforcesBudget && Exceeds(tender, lot, amount) ? refusal.With("lot", lot.Id).With("maximum", lot.Plan.Estimate) : null;

    private static bool Exceeds(Tender tender, Lot lot, Money amount) =>
        amount > lot.Plan.Estimate && TenderTimeLimitCalculator.FindRulePack(tender).IsProcurement;
}
