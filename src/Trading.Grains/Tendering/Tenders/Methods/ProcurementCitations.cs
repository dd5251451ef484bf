using Trading.Grains.Shell;

namespace Trading.Grains.Tenders;

/// <summary>
/// Adjusts legal citations for a government procurement tender. Refusals about contracts and suspensions cite the law
/// for works by default, so those articles are replaced with their procurement equivalents.
/// </summary>
internal static class ProcurementCitations
{
    public static string? For(Tender tender, string? article) =>
        Replacement(article) is { } own
        && TenderTimeLimitCalculator.IsKnown(tender)
        && TenderTimeLimitCalculator.FindRulePack(tender).IsProcurement
            ? own
            : article;

    public static Decision<TenderEvent> ApplyTo(Tender tender, Decision<TenderEvent> decision) =>
        decision is Decision<TenderEvent>.Refused { Refusal: var refusal } && ArticleOf(tender, refusal) is var own && own != refusal.Article
            ? refusal with { Article = own } : decision;

    /// <summary>
    /// Returns the legal article that a refusal should cite for this tender. The two refusals about the objection
    /// period cite construction tendering law or government procurement law, whichever governs the tender.
    /// </summary>
    private static string? ArticleOf(Tender tender, Refusal refusal) =>
        refusal.Code is nameof(TenderRefusal.PublicityOver) or nameof(TenderRefusal.ObjectionsRunning)
            ? TenderTimeLimitCalculator.FindRulePack(tender).Article(TenderRefusal.PublicityOver.Article!, TenderRefusal.ObjectionsRunning.Article!)
            : For(tender, refusal.Article);

    private static string? Replacement(string? article)
    {
        if (article == TenderRefusal.Stopped.Article)
        {
            return "政府采购法 第五十七条";
        }

        if (article == TenderRefusal.ContractMalformed.Article)
        {
            return "政府采购法 第四十六条；政府采购法实施条例 第三十三条";
        }

        if (article == TenderRefusal.MandateMissing.Article)
        {
            return "政府采购法 第二十条";
        }

        return null;
    }
}
