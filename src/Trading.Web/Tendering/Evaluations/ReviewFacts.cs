using System.Collections.Immutable;
using Trading.Grains.Alerts;
using Trading.Grains.Clearings;
using Trading.Grains.Evaluations;
using Trading.Grains.Ledgers;
using Trading.Grains.Shell;
using Trading.Web.Platform.Resources;

namespace Trading.Web.Tendering.Evaluations;

/// <summary>A fact about one or more bids, shown beside a criterion.</summary>
/// <param name="IsFlagged">
/// Whether each member must judge the bid on this criterion individually, instead of passing all bids at once.
/// </param>
internal sealed record ReviewFact(ImmutableArray<PartyId> Bidders, string Text, bool IsFlagged = false, string? Evidence = null);

/// <summary>
/// Collects the facts that the platform shows beside each criterion of the preliminary review. They never decide
/// whether a bid passes.
/// </summary>
internal sealed class ReviewFacts(CommitteeModel page, PageLocalizer texts)
{
    public IEnumerable<ReviewFact> Of(ReviewRow row) => row.Checks.SelectMany(check => check switch
    {
        ReviewCheckKinds.Deposit => Deposits(),
        ReviewCheckKinds.Duration => Durations(row),
        ReviewCheckKinds.Ceiling => Prices(),
        ReviewCheckKinds.LowPrice => page.Room.LowPrices.Select(low => new ReviewFact(low.Bidders, texts["报价异常偏低"], true)),
        ReviewCheckKinds.Correction => page.Room.Corrected.Concat(page.Room.Declined ?? []).Select(Of)
            .Concat(Unchecked(SkippedBidCheckAlerts.IsUncheckedBill)).Append(UnreadFiles()),
        ReviewCheckKinds.Credit => Credit(page.Credit, page, texts),
        ReviewCheckKinds.Bill => Findings(AlertKind.Finding).Concat(Unchecked(one => !IsAboutFiles(one))).Append(UnreadFiles()),
        ReviewCheckKinds.Collusion => Collusion().Concat(Unchecked(IsAboutFiles)),
        ReviewCheckKinds.Consortium => Consortia(),
        ReviewCheckKinds.Declaration => Claims(row.Id),
        ReviewCheckKinds.Search or ReviewCheckKinds.Unsearched => page.Search.FactsOf(row, texts),
        _ => [],
    }).Concat(row.Id == "law.several" ? LetterPrices() : []);

    public static IEnumerable<ReviewFact> Credit(CreditLookUpView? lookUps, TenderPage page, PageLocalizer texts) =>
        (lookUps?.Bidders ?? []).Select(credit => credit.Answer switch
        {
            null => new ReviewFact([credit.Bidder], texts["尚未查询"]),
            { Missing: not null } => new([credit.Bidder], texts["未能查询信用记录，请人工核对"], true),
            var answer when answer.BarredAt(page.Rules.Kind, page.Now) is { } entry =>
                new([credit.Bidder], $"{texts["有限制投标的信息"]} · {entry.Reference}", true),
            _ => new([credit.Bidder], texts["没有限制投标的信息"]),
        });

    private IEnumerable<ReviewFact> Deposits()
    {
        var standings = (page.Deposits?.Standings ?? []).ToDictionary(one => one.Party);
        return page.Terms!.Bond.Fen == 0 ? [] : page.Room.Bids.Select(bid => standings.GetValueOrDefault(bid.Bidder) is { } one
            ? new ReviewFact(
                [bid.Bidder],
                $"{texts[DepositLabels.Of(one.State)]} · {(one.Guarantee is null ? texts["到账 {0} 元", one.Paid] : texts["保函"])}",
                one.State != DepositState.Valid)
            : new ReviewFact([bid.Bidder], texts["尚无银行对账结果"]));
    }

    private IEnumerable<ReviewFact> Durations(ReviewRow requirement)
    {
        var name = ReviewCriteria.DurationField(page.Terms!)?.Name;
        return from row in page.Lot.Opening?.Rows ?? []
               from field in row.Fields
               where field.Name == name
               let isLong = ReviewCriteria.IsTooLong(requirement, field.Value)
               select new ReviewFact([row.Bidder], isLong ? texts["{0}，超过 {1} 天", field.Value, ReviewCriteria.DaysAllowed(requirement)!] : $"{field.Label} {field.Value}", isLong);
    }

    private IEnumerable<ReviewFact> Prices() =>
        from bid in page.Room.Bids
        where bid.Price is not null
        let isAbove = page.Ceiling.Fen > 0 && bid.Price!.Value.Fen > page.Ceiling.Fen
        select new ReviewFact([bid.Bidder], isAbove ? texts["{0} 元，超过最高限价", bid.Price!] : $"{bid.Price} {texts["元"]}", isAbove);

    private ReviewFact Of(CorrectedBid bid) =>
        bid.IsConfirmed == false ? new([bid.Bidder], $"{bid.Read} → {bid.Price} · {texts["不予修正，以开标报价为准"]}", true)
        : bid.Answer == CorrectionAnswer.Accepted ? new([bid.Bidder], texts["已确认修正为 {0} 元", bid.Price])
        : new([bid.Bidder], texts["未确认修正为 {0} 元", bid.Price], true);

    private IEnumerable<ReviewFact> Findings(AlertKind kind) =>
        from finding in page.Room.Findings.Select(one => one.Finding)
        where EvaluationFinding.KindOf(finding.Id) == kind
        select new ReviewFact(finding.Bidders, texts.IsEnglish ? finding.English : finding.Chinese, finding.Weight == FindingWeight.Grave);

    private IEnumerable<ReviewFact> LetterPrices() =>
        from finding in page.Room.Findings.Select(one => one.Finding)
        where finding.Id.Split(' ') is ["clearing", "F17", _] or ["clearing", "R1", _, "letter"]
        select new ReviewFact(finding.Bidders, texts.IsEnglish ? finding.English : finding.Chinese, IsFlagged: true);

    private IEnumerable<ReviewFact> Unchecked(Func<EvaluationFinding, bool> isRelevant) =>
        from alert in page.Room.Findings
        let gap = alert.Finding
        where alert.Kind == AlertKind.Unchecked && isRelevant(gap)
        select new ReviewFact(gap.Bidders, $"{texts["未能检查"]} · {(texts.IsEnglish ? gap.English : gap.Chinese)}", SkippedBidCheckAlerts.IsUncheckedBill(gap));

    private static bool IsAboutFiles(EvaluationFinding gap) => gap.Id.Split(' ') is [_, "files" or "unread", ..];

    /// <summary>
    /// Flags the bids that contain files that no automatic check could read. A committee member can pass all bids on a
    /// criterion in one action, and that action skips the flagged bids.
    /// </summary>
    private ReviewFact UnreadFiles() => new(
        page.BiddersWithUnreadFiles, texts["有文件超出解析限额，请人工查看；这不是否决投标的理由"], true, $"{page.LotAddress}/clearing?unread=1");

    /// <summary>
    /// Returns the statutory signs of collusion, then the similarity findings that are not already among them.
    /// </summary>
    private IEnumerable<ReviewFact> Collusion()
    {
        var signs = page.Signs.Select(sign => new ReviewFact(
            [.. sign.Bidders.Select(one => one.Bidder)], sign.Alert.IsUnverified ? $"{sign.Fact} · {texts["未核查"]}" : sign.Fact, true, sign.Evidence)).ToArray();
        var others = Findings(AlertKind.Indicator).Where(found => !signs.Any(sign =>
            sign.Text.Contains(found.Text, StringComparison.Ordinal) && !found.Bidders.Except(sign.Bidders).Any()));
        return signs.Concat(others).Select(fact => fact with { Text = $"{fact.Text} · {texts.ListBidders(fact.Bidders.Select(page.BidderOf))}" });
    }

    private IEnumerable<ReviewFact> Claims(string denial) =>
        from row in page.Lot.Opening?.Rows ?? []
        from field in row.Fields
        where denial == $"law.deny_{field.Name}"
        let shown = DeclarationChoices.Show(page.Terms, field)
        select new ReviewFact([row.Bidder], $"{texts[field.Value == "0" ? "未申报扣除" : "已申报扣除"]} · {shown.Label}：{shown.Value}");

    private IEnumerable<ReviewFact> Consortia() =>
        from row in page.Lot.Opening?.Rows ?? []
        where row.Members is not null
        let isUnsigned = row.Members!.Value.Any(member => !member.HasSigned)
        select new ReviewFact([row.Bidder], texts[isUnsigned ? "成员未签" : "联合体"], isUnsigned);
}
