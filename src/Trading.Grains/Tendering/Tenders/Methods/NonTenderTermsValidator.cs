using Trading.Evaluation.PriceMethods;
using Trading.Evaluation.Scoring;
using Trading.Grains.Law;

namespace Trading.Grains.Tenders;

/// <summary>Validates a lot's terms for non-tender procurement methods.</summary>
internal static class NonTenderTermsValidator
{
    /// <summary>
    /// Returns the first field of the terms that the law does not allow, with the article that it violates; null if all
    /// fields are lawful.
    /// </summary>
    public static (string Field, string Article)? ErrorOf(Tender tender, LotTerms terms) => ProcurementMethodDefinition.Of(tender) is var definition && definition.HasTalks
        ? CheckNegotiation(definition, TenderTimeLimitCalculator.FindRulePack(tender), tender.Lots[terms.Lot].Plan, terms) : CheckQuotation(definition, terms);

    private static (string Field, string Article)? CheckNegotiation(ProcurementMethodDefinition definition, RulePack pack, LotPlan lot, LotTerms terms)
    {
        var (bought, isOrdered) = terms.OtherMethod switch
        {
            LowestEvaluatedPrice one when definition.TakesLowestPrice => (one.Price.Policy?.Object, one.TieBreaks is [TieBreak.Lottery]),
            ProcurementComposite one when !definition.TakesLowestPrice =>
                (one.Price.Object, one.Ranking.TieBreaks.Remove(TieBreak.Lottery) is [TieBreak.PriceAscending, TieBreak.TechnicalDescending]),
            _ => ((ProcurementObject?)null, false),
        };
        return bought is null ? ("other_method", definition.Cite(NegotiationCitations.Ranking))
            : !isOrdered ? ("other_method.tie_breaks", definition.Cite(NegotiationCitations.Ranking))
            : PriceWeight(pack, terms.OtherMethod) is { IsKept: false } weight ? ("other_method.price.points", weight.Article)
            // The procurement documents must state a rule for breaking ties. A public draw cannot be used, because it
            // would reveal the unsuccessful suppliers.
            : terms.TieRule is null && !definition.HasSingleSource ? ("tie_rule", "docs/concepts/methods/negotiation.md")
            // In single-source procurement, the price ceiling must not exceed the budget. The use of a single source
            // was justified and approved for that budget, and the limit on additional purchases was based on it too.
            : definition.HasSingleSource && terms.Ceiling > lot.Estimate ? ("ceiling", definition.Cite(NegotiationCitations.Ending))
            : terms.FewOpened != FewOpened.Retender ? ("few_opened", definition.Cite(NegotiationCitations.Ending))
            // A member who negotiates with a supplier cannot score it blind.
            : terms.IsBlind == true ? ("is_blind", definition.Cite(NegotiationCitations.Rounds))
            : terms.Talks?.IsValid() == false ? ("talks.changeable", definition.Cite(NegotiationCitations.Changeable))
            : terms.Talks?.TwoSuffice is not { } ground ? null
            : !Enum.IsDefined(ground) || !pack.HasLimit(RuleIds.Of(ground)) ? ("talks.two_suffice", definition.Cite(NegotiationCitations.Ending))
            // Proceeding with only two suppliers after a failed tender requires an approval. Check for it only after
            // registration, when the server has filled in the failed lot's details. A draft only names that lot.
            : ground == TwoSuffice.PublicServices && bought != ProcurementObject.Services
                || ground == TwoSuffice.AfterTender && (bought == ProcurementObject.Works || lot.Follows is null or { Failures: not null, Approval: null })
                ? ("talks.two_suffice", pack.Limit(RuleIds.Of(ground)).Source)
            : null;
    }

    /// <summary>
    /// Checks that the price score's share of the total points is within the legal range. Returns null if bids are not
    /// scored, or if the rule pack sets no range.
    /// </summary>
    private static LimitCheck? PriceWeight(RulePack pack, EvaluationMethod? method) =>
        method is ProcurementComposite { Price.Object: not ProcurementObject.Works } one
        && (one.Price.Object == ProcurementObject.Goods ? RuleIds.PriceWeightGoods : RuleIds.PriceWeightServices) is var id && pack.HasLimit(id)
            ? pack.Check(id, one.PriceWeight()) : null;

    private static (string Field, string Article)? CheckQuotation(ProcurementMethodDefinition definition, LotTerms terms) =>
        terms.OtherMethod is LowestEvaluatedPrice { Price.Policy.Object: var bought } method
            ? definition.IsForGoodsAlone && bought != ProcurementObject.Goods ? ("object", $"{definition.Measures} 第三条")
                : method.TieBreaks is not [TieBreak.Lottery] ? ("other_method.tie_breaks", $"{definition.Measures} 第四十八条")
                // The procurement documents must say how to choose between equal prices. The law does not say, and a
                // public draw would reveal the unsuccessful suppliers.
                : terms.TieRule is null ? ("tie_rule", "docs/concepts/procedure.md 询价")
                : terms.FewOpened != FewOpened.Retender ? ("few_opened", $"{definition.Measures} 第五十条")
                : null
            : ("other_method", $"{definition.Measures} 第四十八条");
}
