using Trading.Evaluation.PriceMethods;
using Trading.Evaluation.Scoring;

namespace Trading.Grains.Tenders;

/// <summary>Validates a lot's terms against the additional rules of government procurement.</summary>
internal static class ProcurementTermsValidator
{
    private const string Measures = "政府采购货物和服务招标投标管理办法 ";

    /// <summary>
    /// Returns the first field of the terms that the law does not allow, with the article that it violates; null if all
    /// fields are lawful.
    /// </summary>
    public static (string Field, string Article)? ErrorOf(LotTerms terms)
    {
        // Only two methods are allowed. One is comprehensive scoring (综合评分法), which scores each price against the
        // lowest price (低价优先法). The other is lowest evaluated price (最低评标价法), in which only procurement policy may
        // adjust a price. Construction works are refused, because they are tendered under another law.
        if (terms.OtherMethod is not (ProcurementComposite { Price.Object: not ProcurementObject.Works }
            or LowestEvaluatedPrice { Price.Policy.Object: not ProcurementObject.Works }))
        {
            return ("other_method", Measures + (terms.OtherMethod is LowestEvaluatedPrice ? "第五十四条" : "第五十五条"));
        }

        // Bids with equal prices share a rank (投标报价相同的并列), so the method may list no tie-breaker except a draw.
        if (terms.OtherMethod is LowestEvaluatedPrice { TieBreaks: not [TieBreak.Lottery] })
        {
            return ("other_method.tie_breaks", Measures + "第五十六条");
        }

        if (terms.FewOpened != FewOpened.Retender)
        {
            return ("few_opened", "政府采购法 第三十六条");
        }

        return null;
    }
}
