using System.Collections.Immutable;
using Trading.Evaluation;
using Trading.Evaluation.Clearing;
using Trading.Evaluation.PriceMethods;
using Trading.Evaluation.Scoring;
using Trading.Grains.Clearings;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Records;

namespace Trading.Grains.Evaluations;

/// <summary>
/// Arithmetic correction (算术修正) of bids with inconsistent prices. Bid checking finds them, the documents decide
/// which figure prevails, and the bidder is asked to confirm it. A confirmed price is scored; otherwise the bid is
/// rejected (政府采购货物和服务招标投标管理办法 第五十九条, 评标委员会和评标方法暂行规定 第十九条、第二十二条).
/// </summary>
internal static class PriceCorrectionRules
{
    /// <summary>The ground for rejecting a bid if the bidder does not accept its corrected price.</summary>
    public const string Ground = "law.correction";

    /// <summary>Returns the proposed corrections that the committee has not declined.</summary>
    public static ImmutableArray<CorrectedBid> Of(Tender tender, Lot lot) => Proposed(tender, lot).RemoveAll(bid => bid.IsConfirmed == false);

    /// <summary>
    /// Returns the proposed price corrections, in the order in which the bids were opened. There are none if the
    /// committee works under rules older than edition 3, or negotiates final offers. There are also none if the lot has
    /// special pricing, such as a rate instead of a plain amount.
    /// </summary>
    public static ImmutableArray<CorrectedBid> Proposed(Tender tender, Lot lot) =>
        lot.Evaluation is not { Rules.CorrectsPrices: true, Talks: null } evaluation || lot.Terms!.Pricing is not null
            ? []
            :
            [
                .. from bid in EvaluatedBidSelector.BeforeReview(tender, lot)
                   let stated = PriceRecalculationRules.Of(lot, bid.Bidder)
                       ?? (lot.Cleared?.Contradictory ?? []).Concat(lot.KeptCorrections)
                           .FirstOrDefault(one => one.Bidder == bid.Bidder.Value)?.Stated
                   where stated is not null
                   let method = lot.Terms!.Evaluation
                   let corrected = stated.Correct(bid.Price, method.Corrections)

                   // If the columns of the bill of quantities were mapped again, the bids must be rechecked. Until that is
                   // done, keep only the price corrections that bidders have already accepted.
                   where !BillColumnMappingRules.IsPending(lot) || AnswerOf(lot, bid.Bidder, corrected.Price) == CorrectionAnswer.Accepted
                   select new CorrectedBid(
                       bid.Bidder, bid.Price, corrected.Price, corrected.Steps, stated,
                       method.Mismatch == Mismatch.Reject ? null : AnswerOf(lot, bid.Bidder, corrected.Price))
                   {
                       IsConfirmed = evaluation.Decisions.LastOrDefault(made => made.Bidder == bid.Bidder && made.Price == corrected.Price)?.IsConfirmed,
                   },
            ];

    /// <summary>
    /// Returns the corrected bids whose bidders the chair must still ask to confirm the new price. Bids rejected on
    /// other grounds are left out.
    /// </summary>
    public static IEnumerable<CorrectedBid> Unasked(Tender tender, Lot lot)
    {
        var rejected = lot.Evaluation!.Seats.All(seat => seat.Reviewed is not null) ? PreliminaryReviewRules.RejectionsOf(tender, lot) : [];
        return Of(tender, lot).Where(bid => bid.Answer == CorrectionAnswer.None && QuestionsTo(lot, bid.Bidder, bid.Price) is []
            && !PriceCorrectionDecisions.IsAwaited(lot, bid)
            && rejected.All(one => one.Bidder != bid.Bidder));
    }

    /// <summary>Returns the corrections that bidders confirmed. The corrected prices are scored.</summary>
    public static ImmutableArray<ContradictoryPrice> Confirmed(Tender tender, Lot lot) =>
    [
        .. from bid in Of(tender, lot)
           where bid.Answer == CorrectionAnswer.Accepted
           select new ContradictoryPrice(bid.Bidder.Value, bid.Stated with { Confirmed = true }),
    ];

    /// <summary>
    /// Returns the corrections that the calculation reads: the confirmed ones and, whatever their bidders answered,
    /// those of rejected bids that still count in the benchmark.
    /// </summary>
    public static ImmutableArray<ContradictoryPrice> Counted(Tender tender, Lot lot, ImmutableArray<Rejection> rejections)
    {
        var late = lot.Evaluation!.Rules.KeepsBenchmark ? LateRejections.Of(lot, rejections) : [];
        return Confirmed(tender, lot).AddRange(
            from bid in Of(tender, lot)
            where bid.Answer is CorrectionAnswer.None or CorrectionAnswer.Refused && late.Contains(bid.Bidder)
            select new ContradictoryPrice(bid.Bidder.Value, bid.Stated with { Confirmed = false }));
    }

    /// <summary>
    /// Returns the rejections that follow from price corrections under the law or the documents, without a vote.
    /// </summary>
    /// <param name="now">
    /// The current time, used to reject bidders who did not confirm a corrected price in time; null to ignore expired
    /// deadlines.
    /// </param>
    public static ImmutableArray<Rejection> RejectionsOf(Tender tender, Lot lot, DateTimeOffset? now) =>
    [
        .. from bid in Of(tender, lot)
           let ground = GroundOf(tender, lot, bid, now)
           where ground is not null && !PriceCorrectionDecisions.IsAwaited(lot, bid)
           select new Rejection(bid.Bidder, [ground]),
    ];

    /// <summary>
    /// Refuses to close the review while a corrected price awaits its bidder's confirmation. Either the bidder has not
    /// been asked yet, or its time to answer has not run out.
    /// </summary>
    /// <param name="rejections">The current rejections, including bidders who missed the deadline.</param>
    public static Refusal? Check(Tender tender, Lot lot, ImmutableArray<Rejection> rejections) =>
        Of(tender, lot).FirstOrDefault(bid =>
            bid.Answer == CorrectionAnswer.None && rejections.All(one => one.Bidder != bid.Bidder)) is { } open
            ? WithArticle(tender, EvaluationRefusal.CorrectionNotConfirmed).With("bidder", open.Bidder)
            : null;

    /// <summary>Returns the corrected price that a bidder can be asked to confirm; null if there is none.</summary>
    public static Money? PriceOf(Tender tender, Lot lot, PartyId bidder) =>
        Of(tender, lot).FirstOrDefault(bid => bid.Bidder == bidder && bid.Answer is not null)?.Price;

    /// <summary>Adds the article on price corrections for this kind of transaction to a refusal.</summary>
    public static Refusal WithArticle(Tender tender, Refusal refusal) =>
        refusal with { Article = CommitteeRules.RulePackOf(tender).Grounds.Single(ground => ground.Id == Ground).Source };

    private static RejectionGround? GroundOf(Tender tender, Lot lot, CorrectedBid bid, DateTimeOffset? now)
    {
        var isSettled = bid.Answer != CorrectionAnswer.None || (now is { } at && IsOver(lot, bid, at));

        // Above the ceiling, the bid leaves the benchmark whatever its bidder answers.
        var takesCorrection = bid.Answer == CorrectionAnswer.Accepted || (isSettled && LateRejections.KeepsBenchmark(lot));
        var (id, reason) = bid.Answer switch
        {
            null => ("law.response", $"报价前后不一致，招标文件规定应予否决：{string.Join('；', bid.Steps.Select(step => step.Zh))}"),
            _ when takesCorrection && bid.Price > BudgetRules.CeilingOf(tender, lot) => ("law.price", CorrectionsAboveCeiling.ReasonFor(bid.Price)),
            CorrectionAnswer.Refused => (Ground, $"投标人不接受修正后的报价 {bid.Price} 元"),
            CorrectionAnswer.None when isSettled =>
                (Ground, $"投标人没有在限期内确认修正后的报价 {bid.Price} 元"),
            _ => ("", ""),
        };
        return CommitteeRules.RulePackOf(tender, lot).Grounds.FirstOrDefault(one => one.Id == id) is { } ground
            ? new RejectionGround(ground.Id, ground.Source, [], [], [reason]) : null;
    }

    /// <summary>
    /// Returns the bidder's overall answer to a corrected price, which it may have been asked to confirm several times.
    /// One acceptance is enough. The price counts as refused only if the bidder declined every time.
    /// </summary>
    private static CorrectionAnswer AnswerOf(Lot lot, PartyId bidder, Money price)
    {
        var answers = QuestionsTo(lot, bidder, price).Select(one => one.Answered is null ? (bool?)null : IsAccepted(one, price)).ToArray();
        return answers.Contains(true) ? CorrectionAnswer.Accepted
            : answers.Length > 0 && answers.All(answer => answer == false) ? CorrectionAnswer.Refused
            : CorrectionAnswer.None;
    }

    private static bool IsAccepted(Clarification one, Money price) =>
        one.Asked.Corrected == price && ClarificationRecord.Parse(one.Answered!.Statement.Text).PriceFen == price.Fen;

    private static bool IsOver(Lot lot, CorrectedBid bid, DateTimeOffset now) =>
        QuestionsTo(lot, bid.Bidder, bid.Price) is [_, ..] asked && asked.All(one => one.IsOver(now));

    /// <summary>
    /// Returns the committee's requests for this bidder to confirm a corrected price. If prices were recalculated or
    /// the bill's columns were mapped again, only requests for the given price are returned.
    /// </summary>
    private static Clarification[] QuestionsTo(Lot lot, PartyId bidder, Money price) =>
    [
        .. lot.Evaluation!.Clarifications.Where(one =>
            one is { IsVoid: false, Asked.Corrected: { } asked } && one.Asked.Bidder == bidder
            && (asked == price || lot is { Remappings.IsEmpty: true, Recalculations.IsEmpty: true })),
    ];
}

/// <summary>A bidder's answer to a price correction.</summary>
public enum CorrectionAnswer
{
    /// <summary>No answer yet.</summary>
    None,

    Accepted,

    Refused,
}

/// <summary>A bid with inconsistent prices, and its corrected price under the tender documents' rules.</summary>
/// <param name="Read">The announced price.</param>
/// <param name="Price">The corrected price.</param>
/// <param name="Steps">The correction rules applied.</param>
/// <param name="Stated">
/// The prices that the bid states elsewhere than in its opening list (the bid summary form).
/// </param>
/// <param name="Answer">
/// The bidder's answer to the correction; null if the tender documents reject inconsistent bids without asking the
/// bidder.
/// </param>
public sealed record CorrectedBid(
    PartyId Bidder, Money Read, Money Price, ImmutableArray<ScoreStep> Steps, StatedPrice Stated, CorrectionAnswer? Answer)
{
    /// <summary>Whether the committee confirmed or declined the correction; null before its decision.</summary>
    public bool? IsConfirmed { get; init; }
}
