using System.Collections.Immutable;
using Trading.Evaluation;
using Trading.Evaluation.Clearing;
using Trading.Grains.Alerts;
using Trading.Grains.Clearings;
using Trading.Grains.Evaluations;
using Trading.Grains.Ledgers;
using Trading.Grains.Shell;
using Trading.Web.Platform.Resources;

namespace Trading.Web.Tendering.Evaluations;

/// <summary>A fact about one or more bids, shown beside a criterion.</summary>
/// <param name="IsFlagged">
/// Whether each member must judge the bid on this criterion individually, and give a reason for a pass.
/// </param>
internal sealed record ReviewFact(ImmutableArray<PartyId> Bidders, string Text, bool IsFlagged = false, string? Evidence = null)
{
    /// <summary>The cell of the priced bill that the fact is about.</summary>
    public string? Cell { get; init; }
}

/// <summary>
/// Collects the facts that the platform shows beside each criterion of the preliminary review. They never decide
/// whether a bid passes.
/// </summary>
internal sealed class ReviewFacts(CommitteeModel page, PageLocalizer texts)
{
    private string UnreadFileList => $"{page.LotAddress}/clearing?unread=1";

    private HashSet<PartyId> Overdue => field ??= [.. page.OverdueCorrections.Select(bid => bid.Bidder)];

    /// <summary>The bids whose price changes, unless the documents reject inconsistent bids instead.</summary>
    private IEnumerable<CorrectedBid> Corrections => page.Room.Corrected.Where(bid => bid.Answer is not null);

    public IEnumerable<ReviewFact> Of(ReviewRow row) => row.Checks.SelectMany(check => check switch
    {
        ReviewCheckKinds.Deposit => Deposits(),
        ReviewCheckKinds.Duration => Durations(row),
        ReviewCheckKinds.Ceiling => Prices().Concat(CorrectedPrices()),
        ReviewCheckKinds.LowPrice => page.Room.LowPrices.Select(low => new ReviewFact(low.Bidders, texts["报价异常偏低"], true)),
        ReviewCheckKinds.Correction => page.Room.Corrected.Concat(page.Room.Declined ?? []).Select(Of)
            .Concat(Unchecked(SkippedBidCheckAlerts.IsUncheckedBill)).Append(UnreadFiles()).Concat(LeftToRead(check)),
        ReviewCheckKinds.Credit => Credit(page.Credit, page.Room.Matrix!, page, texts),
        ReviewCheckKinds.Bill => Findings(AlertKind.Finding)
            .Concat(Unchecked(one => !IsAboutFiles(one))).Append(UnreadFiles()).Concat(LeftToRead(check)).Append(UnreadConditions()),
        ReviewCheckKinds.Collusion => Collusion().Concat(Unchecked(IsAboutFiles)).Append(UncomparedPrices()).Concat(LeftToRead(check)),
        ReviewCheckKinds.Consortium => Consortia(),
        ReviewCheckKinds.Declaration => Claims(row.Id),
        _ => [],
    }).Concat(row.Id == "law.several" ? LetterPrices() : []).Concat(PendingBidCheck(row));

    public static IEnumerable<ReviewFact> Credit(CreditLookUpView? lookUps, ReviewMatrix matrix, TenderPage page, PageLocalizer texts)
    {
        var answers = (lookUps?.Bidders ?? []).ToLookup(one => one.Bidder, one => one.Answer);
        return matrix.Bidders.Select(bidder => answers[bidder].FirstOrDefault() switch
        {
            null => new ReviewFact([bidder], texts["尚未查询"]),
            { Missing: not null } => new([bidder], texts["未能查询信用记录，请人工核对"], true),
            var answer when answer.BarredAt(page.Rules.Kind, page.Now) is { } entry =>
                new([bidder], $"{texts["有限制投标的信息"]} · {entry.Reference}", true),
            _ => new([bidder], texts["没有限制投标的信息"]),
        });
    }

    public static bool IsAboutFiles(EvaluationFinding gap) => gap.Id.Split(' ') is [_, "files" or "unread", ..];

    /// <summary>A doubt about the bid letter also counts as an unchecked bill, but the unit prices were compared.</summary>
    public static bool LeavesPricesUncompared(EvaluationFinding gap) =>
        SkippedBidCheckAlerts.IsUncheckedBill(gap) && gap.Id.Split(' ') is not [.., "letter" or "letter_wording"];

    /// <summary>Whether the unread files are from a blind lot, where they may belong to any bid.</summary>
    public static bool HidesOwner(EvaluationFinding gap) => gap.Bidders.IsEmpty && gap.Id.Split(' ') is [_, "files", ..];

    /// <summary>Returns the alerts about what bid checking could not examine.</summary>
    public static IEnumerable<EvaluationFinding> GapsIn(EvaluationView room) =>
        room.Findings.Where(one => one.Kind == AlertKind.Unchecked).Select(one => one.Finding);

    private IEnumerable<ReviewFact> PendingBidCheck(ReviewRow row) =>
        page.Room.AwaitsClearing
        && row.Checks.Any(check => check is ReviewCheckKinds.Bill or ReviewCheckKinds.Correction or ReviewCheckKinds.Collusion)
            ? [new ReviewFact(page.Room.Matrix!.Bidders, texts["清标还没有结果"])]
            : [];

    private IEnumerable<ReviewFact> Deposits()
    {
        var standings = (page.Deposits?.Standings ?? []).ToDictionary(one => one.Party);
        return page.Terms!.Bond.Fen == 0 ? [] : page.Room.Bids.Select(bid => standings.GetValueOrDefault(bid.Bidder) is { } one
            ? new ReviewFact(
                [bid.Bidder],
                $"{texts[DepositLabels.Of(one)]} · {(one.Guarantee is null ? texts["到账 {0} 元", one.Paid] : texts["保函"])}",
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
               select new ReviewFact(
                   [row.Bidder],
                   isLong
                       ? texts["{0}，超过 {1} 天", field.Value, ReviewCriteria.DaysAllowed(requirement)!]
                       : $"{field.Label} {field.Value} · {texts["据开标一览表，未核对投标函"]}",
                   isLong);
    }

    private IEnumerable<ReviewFact> Prices() =>
        from bid in page.Room.Bids.ExceptBy(Corrections.Select(one => one.Bidder), one => one.Bidder)
        where bid.Price is not null
        let isAbove = IsAboveCeiling(bid.Price!.Value)
        select new ReviewFact([bid.Bidder], isAbove ? texts["{0} 元，超过最高限价", bid.Price!] : $"{bid.Price} {texts["元"]}", isAbove);

    private IEnumerable<ReviewFact> CorrectedPrices() =>
        from bid in Corrections
        let isAbove = IsAboveCeiling(bid.Price)
        let price = isAbove ? texts["{0} 元，超过最高限价", bid.Price] : $"{bid.Price} {texts["元"]}"
        let origin = bid.Answer == CorrectionAnswer.Accepted
            ? texts["已修正，开标时为 {0} 元", bid.Read] : texts["修正尚未经投标人确认，开标时为 {0} 元", bid.Read]
        select new ReviewFact([bid.Bidder], $"{price} · {origin}", isAbove);

    private bool IsAboveCeiling(Money price) => page.Ceiling.Fen > 0 && price > page.Ceiling;

    private ReviewFact Of(CorrectedBid bid)
    {
        var (text, isFlagged) = bid switch
        {
            { IsConfirmed: false } => ($"{bid.Read} → {bid.Price} · {texts["不予修正，以开标报价为准"]}", true),
            { Answer: CorrectionAnswer.Accepted } => (texts["已确认修正为 {0} 元", bid.Price], false),
            { IsConfirmed: true, Answer: CorrectionAnswer.Refused } => (texts["投标人不接受"], true),
            { IsConfirmed: true } when Overdue.Contains(bid.Bidder) => ($"{bid.Read} → {bid.Price} · {texts["没有在限期内答复"]}", true),
            { IsConfirmed: true } => (texts["已审定修正为 {0} 元；投标人不确认的，投标被否决", bid.Price], false),
            _ => (texts["拟修正为 {0} 元；组长审定之后，不必为此写明理由", bid.Price], true),
        };
        return new([bid.Bidder], text, isFlagged) { Cell = bid.Stated.Cells?.FirstOrDefault() };
    }

    private IEnumerable<ReviewFact> Findings(AlertKind kind) =>
        from alert in page.Room.Findings
        let finding = alert.Finding
        where alert.Kind == kind
        let answer = kind == AlertKind.Finding ? alert.Answer : null
        let isFlagged = finding.Weight == FindingWeight.Grave && answer is null
        let text = BidCheckFindings.TextOf(finding, texts.IsEnglish)
        let english = answer is null ? text : $"{text} The committee has answered this."
        select new ReviewFact(finding.Bidders, texts.IsEnglish ? english : text + answer, isFlagged)
        {
            Cell = BidCheckFindings.PlaceOf(finding)?.Cell,
        };

    private IEnumerable<ReviewFact> LetterPrices() =>
        from finding in page.Room.Findings.Select(one => one.Finding)
        where finding.Id.Split(' ') is ["clearing", "F17", _] or ["clearing", "R1", _, "letter"]
        select new ReviewFact(finding.Bidders, BidCheckFindings.TextOf(finding, texts.IsEnglish), IsFlagged: true);

    private IEnumerable<ReviewFact> Unchecked(Func<EvaluationFinding, bool> isRelevant) =>
        from gap in GapsIn(page.Room).Where(isRelevant)
        let text = $"{texts["未能检查"]} · {BidCheckFindings.TextOf(gap, texts.IsEnglish)}"
        let list = IsAboutFiles(gap) ? UnreadFileList : null
        select HidesOwner(gap)
            ? new ReviewFact(page.Room.Matrix!.Bidders, $"{text} {texts["本标段实行暗标评审，这些文件可能属于任何一家。"]}", Evidence: list)
            : new ReviewFact(gap.Bidders, text, SkippedBidCheckAlerts.IsUncheckedBill(gap), list);

    private ReviewFact UnreadConditions() => new(
        page.Room.Matrix!.Bidders, texts["请查阅附录、批注、图片和其他文件有无附加条件，并核对投标函的工期、质量与开标一览表是否一致。"]);

    /// <summary>These are no sign of a fault, so a pass needs its own verdict but no reason.</summary>
    private IEnumerable<ReviewFact> LeftToRead(string kind) =>
        from skipped in page.Unexamined.LeftBy(kind)
        where !SkippedBidCheckAlerts.HasOwnAlert(skipped.Key)
        select new ReviewFact([.. skipped], $"{texts["未能检查"]} · {TextOf(skipped.Key)}");

    /// <summary>The recorded texts about the letter do not tell a member where to look.</summary>
    private string TextOf(SkippedCheck check) => check.Reason switch
    {
        "own_letter" => texts["有一份投标函不是投标页面生成的，可能在商务文件等其他文件中。只比对了报价所在的一段，其余文字请人工阅读。"],
        "no_letter" => texts["投标函可能缺失，或者是扫描件，其报价未与开标一览表比对。请人工核对。"],
        _ => texts.IsEnglish ? check.En : check.Zh,
    };

    /// <summary>The bill's own rows carry the flag, so that a member gives the reason for one gap only there.</summary>
    private ReviewFact UncomparedPrices() => new(
        [.. GapsIn(page.Room).Where(LeavesPricesUncompared).SelectMany(gap => gap.Bidders).Distinct()],
        $"{texts["未能检查"]} · {texts["清单没有全部检查，单价可能没有参加雷同比对。"]}");

    /// <summary>
    /// Flags the bids that contain files that no automatic check could read. A committee member can pass all bids on a
    /// criterion in one action, and that action skips the flagged bids.
    /// </summary>
    private ReviewFact UnreadFiles() => new(
        page.BiddersWithUnreadFiles, texts["有文件超出解析限额，请人工查看；这不是否决投标的理由"], true, UnreadFileList);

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
