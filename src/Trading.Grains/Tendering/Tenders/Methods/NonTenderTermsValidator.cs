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
    public static (string Field, string Article)? ErrorOf(Tender tender, LotTerms terms) =>
        ProcurementMethodDefinition.Of(tender) is var definition && definition.HasTalks
            ? CheckNegotiation(
                definition, TenderTimeLimitCalculator.FindRulePack(tender), tender.Lots[terms.Lot].Plan, terms)
            : CheckQuotation(definition, terms);

    private static (string Field, string Article)? CheckNegotiation(
        ProcurementMethodDefinition definition, RulePack pack, LotPlan lot, LotTerms terms)
    {
        var (bought, isOrdered) = terms.OtherMethod switch
        {
            LowestEvaluatedPrice one when definition.TakesLowestPrice =>
                (one.Price.Policy?.Object, one.TieBreaks is [TieBreak.Lottery]),
            ProcurementComposite one when !definition.TakesLowestPrice => (
                one.Price.Object,
                one.Ranking.TieBreaks.Remove(TieBreak.Lottery)
                    is [TieBreak.PriceAscending, TieBreak.TechnicalDescending]),
            _ => ((ProcurementObject?)null, false),
        };
        if (bought is null)
        {
            return ("other_method", definition.Cite(NegotiationCitations.Ranking));
        }

        if (!isOrdered)
        {
            return ("other_method.tie_breaks", definition.Cite(NegotiationCitations.Ranking));
        }

        if (PriceWeight(pack, terms.OtherMethod) is { IsKept: false } weight)
        {
            return ("other_method.price.points", weight.Article);
        }

        // The procurement documents must state a rule for breaking ties. A public draw cannot be used, because it
        // would reveal the unsuccessful suppliers.
        if (terms.TieRule is null && !definition.HasSingleSource)
        {
            return ("tie_rule", "docs/concepts/methods/negotiation.md");
        }

        // In single-source procurement, the price ceiling must not exceed the budget. The use of a single source
        // was justified and approved for that budget, and the limit on additional purchases was based on it too.
        if (definition.HasSingleSource && terms.Ceiling > lot.Estimate)
        {
            return ("ceiling", definition.Cite(NegotiationCitations.Ending));
        }

        if (terms.FewOpened != FewOpened.Retender)
        {
            return ("few_opened", definition.Cite(NegotiationCitations.Ending));
        }

        // A member who negotiates with a supplier cannot score it blind.
        if (terms.IsBlind == true)
        {
            return ("is_blind", definition.Cite(NegotiationCitations.Rounds));
        }

        if (terms.Talks?.IsValid() == false)
        {
            return ("talks.changeable", definition.Cite(NegotiationCitations.Changeable));
        }

        if (terms.Talks?.TwoSuffice is not { } ground)
        {
            return null;
        }

        if (!Enum.IsDefined(ground) || !pack.HasLimit(RuleIds.Of(ground)))
        {
            return ("talks.two_suffice", definition.Cite(NegotiationCitations.Ending));
        }

        if (ground == TwoSuffice.PublicServices && bought != ProcurementObject.Services)
        {
            return ("talks.two_suffice", pack.Limit(RuleIds.Of(ground)).Source);
        }

        // Proceeding with only two suppliers after a failed tender requires an approval. Check for it only after
        // registration, when the server has filled in the failed lot's details. A draft only names that lot.
        var lacksApproval = lot.Follows is null or { Failures: not null, Approval: null };
        if (ground == TwoSuffice.AfterTender && (bought == ProcurementObject.Works || lacksApproval))
        {
            return ("talks.two_suffice", pack.Limit(RuleIds.Of(ground)).Source);
        }

        return null;
    }

    /// <summary>
    /// Checks that the price score's share of the total points is within the legal range. Returns null if bids are not
    /// scored, or if the rule pack sets no range.
    /// </summary>
    private static LimitCheck? PriceWeight(RulePack pack, EvaluationMethod? method) =>
        method is ProcurementComposite { Price.Object: not ProcurementObject.Works } one
        && (one.Price.Object == ProcurementObject.Goods ? RuleIds.PriceWeightGoods : RuleIds.PriceWeightServices) is var id && pack.HasLimit(id)
            ? pack.Check(id, one.PriceWeight()) : null;

    private static (string Field, string Article)? CheckQuotation(
        ProcurementMethodDefinition definition, LotTerms terms)
    {
        if (terms.OtherMethod is not LowestEvaluatedPrice { Price.Policy.Object: var bought } method)
        {
            return ("other_method", $"{definition.Measures} 第四十八条");
        }

        if (definition.IsForGoodsAlone && bought != ProcurementObject.Goods)
        {
            return ("object", $"{definition.Measures} 第三条");
        }

        if (method.TieBreaks is not [TieBreak.Lottery])
        {
            return ("other_method.tie_breaks", $"{definition.Measures} 第四十八条");
        }

        // The procurement documents must say how to choose between equal prices. The law does not say, and a
        // public draw would reveal the unsuccessful suppliers.
        if (terms.TieRule is null)
        {
            return ("tie_rule", "docs/concepts/procedure.md 询价");
        }

        if (terms.FewOpened != FewOpened.Retender)
        {
            return ("few_opened", $"{definition.Measures} 第五十条");
        }

        return null;
    }
}
