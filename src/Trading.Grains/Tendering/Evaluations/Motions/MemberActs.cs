using System.Collections.Immutable;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Grains.Evaluations;

/// <summary>
/// Lists the acts of single members that stand in an evaluation. The committee's motions, its report and the
/// supervisor's review of a result all read this list.
/// </summary>
internal static class MemberActs
{
    /// <summary>Returns the acts on which the committee can vote now.</summary>
    public static IEnumerable<MemberAct> Of(Tender tender, Lot lot) =>
        lot.Evaluation?.Stage is EvaluationStage.Recusal or EvaluationStage.PriceOpening or EvaluationStage.Completed
            ? []
            : All(tender, lot).Where(one => one.IsOpen).Select(one => one.Act);

    /// <summary>Returns the acts that removed a bid, may have lowered a score or failed the lot.</summary>
    public static IEnumerable<MemberAct> Adverse(Tender tender, Lot lot) =>
        All(tender, lot).Where(one => one.IsAdverse).Select(one => one.Act);

    /// <summary>Returns the acts that a member, or with a null seat the supervisor, may see and move against.</summary>
    public static IEnumerable<MemberAct> For(Tender tender, Lot lot, Seat? seat) => Of(tender, lot).Where(one => seat is null
        ? one.Kind == MemberActKind.Mask
        : one.Bidder is null || !BlindScoringRules.IsBlindFor(lot.Evaluation!, seat));

    public static ImmutableArray<OverturnableAct>? ViewOf(Tender tender, Lot lot, Seat? seat)
    {
        var votes = lot.Evaluation!.MotionVotes.ToLookup(vote => vote.Motion.Act);
        ImmutableArray<OverturnableAct> acts =
        [
            .. from act in For(tender, lot, seat)
               let reason = act.Kind is MemberActKind.Mask or MemberActKind.MaskProposal ? null : votes[act.Id].FirstOrDefault()?.Reason
               select new OverturnableAct(act, [.. votes[act.Id].Select(vote => vote.Member)], reason),
        ];
        return acts.IsEmpty ? null : acts;
    }

    /// <summary>
    /// Returns the chair's act that a member opposes by repeating its command; null for the chair, or if there is none.
    /// </summary>
    public static MemberAct? Opposed(LotCommandContext act, MemberActKind kind, PartyId? bidder = null) =>
        MemberCommandContext.SeatOf(act.Lot, act.Actor) is { } seat && seat.Number != act.Lot.Evaluation!.Leader
            ? For(act.Tender, act.Lot, seat).LastOrDefault(one => one.Kind == kind && one.Bidder == bidder)
            : null;

    /// <summary>
    /// Whether the latest motion on the act's subject overturned this very act, so that nobody may repeat it alone. An
    /// id consists of the subject and a last word for the value.
    /// </summary>
    public static bool WasOverturned(Evaluation evaluation, string id) => evaluation.Carried
        .LastOrDefault(one => one.Act.Id.StartsWith(id[..(id.LastIndexOf(' ') + 1)], StringComparison.Ordinal))?.Act.Id == id;

    public static string CompetitionId(int conforming, Competition finding) =>
        $"competition {conforming} {(finding.IsSufficient ? "sufficient" : "lacking")}";

    public static string DemonstrationId(Demonstration invited, bool isAbsent) =>
        $"demonstration {invited.Bidder} {invited.InvitedAt.ToUnixTimeMilliseconds()} {(isAbsent ? "absent" : "present")}";

    public static string CreditId(Seat seat) => $"credit {seat.Number} {seat.Since.ToUnixTimeMilliseconds()}";

    private static IEnumerable<Standing> All(Tender tender, Lot lot) =>
        lot.Evaluation is not { Rules.MajorityOverturnsActs: true } evaluation ? [] :
        [
            .. Requests(lot, evaluation), .. Demonstrations(tender, lot, evaluation), .. Competition(tender, lot, evaluation),
            .. BlindMasks.ActsOf(tender, lot), .. CreditChecks(lot, evaluation), .. LastOffers(evaluation), .. Chair(evaluation),
        ];

    private static IEnumerable<Standing> Requests(Lot lot, Evaluation evaluation) =>
        from one in evaluation.Clarifications
        where one is { Answered: null, IsOverturned: false }
        let asked = one.Asked
        let isOut = EvaluatedBidSelector.IsRejected(lot, asked.Bidder) || evaluation.Review?.Steps?.Excluded.Contains(asked.Bidder) == true
        let isFinal = evaluation.Replaced.Concat(evaluation.First?.Review.Rejections ?? []).Any(other => other.Bidder == asked.Bidder)
        let minutes = (long)(asked.Until - asked.At).TotalMinutes
        select new Standing(
            new(
                $"request {asked.Number}", MemberActKind.Request, asked.Number, asked.Bidder,
                $"组长要求 {asked.Bidder} 在 {minutes} 分钟内答复第 {asked.Number} 项澄清，投标人没有答复。",
                $"The chair gave {asked.Bidder} {minutes} minutes to answer request {asked.Number}, and it has not answered."),
            IsOpen: (isOut || evaluation.Review is null) && !isFinal && IsReopened(lot, asked.Bidder),
            IsAdverse: isOut);

    private static IEnumerable<Standing> Demonstrations(Tender tender, Lot lot, Evaluation evaluation) =>
        from one in evaluation.Demonstrations
        where one.Outcome is not null && EvaluatedBidSelector.BiddersToScore(tender, lot).Contains(one.Bidder)
        let isAbsent = one.Outcome!.IsAbsent
        select new Standing(
            new(
                DemonstrationId(one, isAbsent), MemberActKind.Demonstration, 0, one.Bidder,
                isAbsent ? $"组长记录 {one.Bidder} 没有参加演示，演示项按缺席计分。" : $"组长记录 {one.Bidder} 参加了演示。",
                $"The chair recorded that {one.Bidder} {(isAbsent ? "missed" : "attended")} its demonstration."),
            IsOpen: evaluation.First is null && PartialReevaluation.ScopeOf(lot) is null,
            IsAdverse: isAbsent);

    /// <summary>Where the law fails the lot, the chair decided nothing.</summary>
    private static IEnumerable<Standing> Competition(Tender tender, Lot lot, Evaluation evaluation)
    {
        if (evaluation.Review is { Competition: { } finding, Conforming: > 0 and var count }
            && CloseReview.CheckConformingMinimum(tender, lot, count) is null)
        {
            yield return new(
                new(
                    CompetitionId(count, finding), MemberActKind.Competition, 0, null,
                    $"组长认定余下的 {count} 份投标{(finding.IsSufficient ? "仍有竞争性" : "缺乏竞争，否决全部投标")}。",
                    $"The chair found that the {count} remaining bids {(finding.IsSufficient ? "still" : "do not")} compete."),
                IsOpen: PartialReevaluation.CheckReviewReopened(lot) is null,
                IsAdverse: !finding.IsSufficient);
        }
    }

    private static IEnumerable<Standing> CreditChecks(Lot lot, Evaluation evaluation) =>
        from seat in evaluation.Seats
        where lot.Credit.Any(one => one.Member == seat.Number && one.At >= seat.Since)
        let hasRejected = evaluation.Review?.Rejections.Any(one => one.Grounds.Any(found => found.Ground == CreditCheckRules.Ground)) == true
        select new Standing(
            new(
                CreditId(seat), MemberActKind.Credit, seat.Number, null,
                $"第 {seat.Number} 号评委登记了信用查询结果。", $"Member {seat.Number} recorded the credit checks."),
            IsOpen: PartialReevaluation.CheckReviewReopened(lot) is null,
            IsAdverse: hasRejected);

    /// <summary>The negotiation can resume only while no final offer and no score is known.</summary>
    private static IEnumerable<Standing> LastOffers(Evaluation evaluation)
    {
        if (evaluation.Talks is not { Called: not null, Rounds: [.., var last] } talks)
        {
            yield break;
        }

        var count = last.Opened.Letters.Count(letter => talks.Out(letter.Bidder) is TalkStanding.NotAsked or TalkStanding.NoOffer);
        if (count > 0)
        {
            yield return new(
                new(
                    $"offers {talks.Rounds.Length}", MemberActKind.LastOffers, 0, null,
                    $"组长结束了谈判，{count} 家供应商没有在组长确定的期限内响应或者提交最后报价。",
                    $"The chair ended the negotiation. {count} suppliers did not respond or offer within the time that the chair set."),
                IsOpen: talks is { Released.IsEmpty: true, Opened: null } && evaluation.Seats.All(seat => seat.Sheet is null),
                IsAdverse: true);
        }
    }

    private static IEnumerable<Standing> Chair(Evaluation evaluation)
    {
        if (evaluation.Leader is { } chair)
        {
            yield return new(
                new($"chair {chair}", MemberActKind.Chair, chair, null, $"第 {chair} 号评委担任组长。", $"Member {chair} is the chair."),
                IsOpen: true,
                IsAdverse: false);
        }
    }

    private static bool IsReopened(Lot lot, PartyId bidder) =>
        PartialReevaluation.ScopeOf(lot) is not { } scope || (scope.Review == true && scope.Includes(bidder));

    /// <summary>An act, whether the committee can still vote on it, and whether it harmed a bid.</summary>
    internal sealed record Standing(MemberAct Act, bool IsOpen, bool IsAdverse);
}
