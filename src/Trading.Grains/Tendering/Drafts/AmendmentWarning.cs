using Trading.Grains.Law;
using Trading.Grains.Tenders;

namespace Trading.Grains.Drafts;

/// <summary>
/// A warning for the signers of an amendment about a change that needs their attention but does not cause a refusal.
/// </summary>
/// <param name="Field">A field of the drafting step concerned; empty if it concerns the whole amendment.</param>
/// <param name="Article">The legal basis, if any.</param>
public sealed record AmendmentWarning(string Field, string Chinese, string English, string? Article = null)
{
    /// <summary>Compares the amended documents with those in force. The result never depends on whether anyone has bid.</summary>
    public static IEnumerable<AmendmentWarning> Of(Tender tender, TenderDocuments amended, DateTimeOffset now)
    {
        if (tender.Notice is not { } notice)
        {
            yield break;
        }

        // A change to the qualifications or purchased items gives a warning rather than a refusal, because only a
        // person can distinguish a corrected clerical error from a change of substance.
        if (UnamendableFact.FixesSubject(TenderTimeLimitCalculator.FindRulePack(tender)) && ChangesSubject(notice.Documents, amended))
        {
            yield return new(
                "qualifications",
                "本次修改改动了资格条件或者采购标的（名称、单位、数量、增减）。两者依法不得改变，只能更正笔误。"
                + "签名即声明这些改动只是更正笔误；否则请勿签名，由采购人终止本项目后重新采购。",
                "This amendment alters the qualifications or the items (names, units, quantities, additions or removals). "
                + "The law allows only correcting clerical errors in them. By signing, you declare that these are such corrections. "
                + "Otherwise do not sign: the purchaser must terminate and tender again.",
                UnamendableFact.SubjectArticle);
        }

        if (AmendmentImpact.NewBids(tender, amended, now) is { } lots)
        {
            yield return new(
                "",
                $"本次修改涉及标段 {string.Join('、', lots)} 的限价、保证金或者否决条款。发布之后，此前已经递交的投标文件须重新递交，不能只作确认。",
                $"This amendment affects the ceiling, deposit or grounds for rejection of lot {string.Join(", ", lots)}. "
                + "Once it is published, any earlier bids must be submitted again; confirming them is not enough.");
        }
    }

    private static bool ChangesSubject(TenderDocuments before, TenderDocuments after) =>
        before.Particulars?.Qualifications != after.Particulars?.Qualifications
        || before.Lots.Any(old => after.Lots.Any(one =>
            one.Lot == old.Lot && !(HasSameItems(old, one) && QualificationsOf(old).SetEquals(QualificationsOf(one)))));

    private static bool HasSameItems(LotTerms before, LotTerms after) =>
        (before.Items ?? []).Select(item => (item.Name, item.Unit, item.Quantity))
            .SequenceEqual((after.Items ?? []).Select(item => (item.Name, item.Unit, item.Quantity)));

    private static HashSet<string> QualificationsOf(LotTerms terms) =>
        [.. (terms.Review ?? []).Where(ground => ground.Kind == GroundKind.Qualification).Select(ground => ground.Zh)];
}
