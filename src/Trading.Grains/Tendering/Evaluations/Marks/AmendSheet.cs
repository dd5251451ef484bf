using System.Collections.Immutable;
using Trading.Evaluation.Scoring;
using Trading.Grains.Acts;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Records;

namespace Trading.Grains.Evaluations;

/// <summary>Changes a member's scores after the sheets are opened, on one of the four statutory grounds.</summary>
/// <param name="Statement">The complete amended score sheet, as a signed <c>marks/1</c> statement.</param>
/// <param name="Reason">
/// The member's reason, visible to all members. It is optional under editions 1 to 7 of the evaluation rules.
/// </param>
[Act("修改评分", "Changes scores after the summary, in the cases allowed by law.")]
[By(Role.Expert, Role.Tenderee), During(LotStage.Evaluating)]
public sealed record AmendSheet(LotId Lot, AmendmentCause Cause, SignedText Statement, string Certificate, string? Reason = null) : CommitteeCommand(Lot)
{
    /// <summary>
    /// Whether a member may still correct scores after the evaluation report was filed, which discards the report. This
    /// is allowed until any member has signed the report or been recorded as refusing to sign.
    /// </summary>
    internal static bool MayReplaceReport(Tender tender, Lot lot) =>
        tender.Rules.CorrectsUnsignedReport
        && lot.Evaluation is { Stage: EvaluationStage.Signing } evaluation
        && !evaluation.Seats.Any(EvaluationReportRules.HasSignedOrRefused);

    internal override Decision<TenderEvent> Decide(LotCommandContext act)
    {
        var stage = MayReplaceReport(act.Tender, act.Lot) ? EvaluationStage.Signing : EvaluationStage.Summary;
        var member = MemberCommandContext.Of(act, Statement, Certificate, MarksRecord.Parse, stage);
        if (member.Refusal is { } memberRefusal)
        {
            return memberRefusal;
        }

        var evaluation = act.Lot.Evaluation!;
        if (member.Seat.Sheet is not { } sheet || evaluation.First is not null)
        {
            // Refuse, because the member has no scores that can change. Either nothing was scored (ranking by price, or
            // no bid left), or the scores became final when prices or names were revealed.
            return EvaluationRefusal.AmendmentNotLawful.With("cause", Cause);
        }

        var number = member.Seat.Number;
        var before = ScoreSheetSchema.ScoresOf(number, MarksRecord.Parse(sheet)).ToHashSet();
        var changed = ScoreSheetSchema.ScoresOf(number, member.Record).Where(mark => !before.Contains(mark)).ToArray();
        var form = ScoreSheetSchema.Of(act.Tender, act.Lot);
        // Validate only the scores of bids that are still valid, because the sheet also lists bids that were rejected
        // after it was scored.
        var counted = !evaluation.Rules.RestrictsScoreAmendments ? member.Record
            : member.Record with { Marks = [.. member.Record.Marks.Where(mark => form.Bidders.Contains(mark.Bidder))] };
        var scope = PartialReevaluation.ScopeOf(act.Lot);
        var refusal = form.ErrorOf(number, counted) is { } fault ? ScoreSheetRules.Malformed(fault)
            : Cause is not (AmendmentCause.Abnormal or AmendmentCause.ObjectiveDiffers) || changed.Length == 0
                ? EvaluationRefusal.AmendmentNotLawful.With("cause", Cause)
            : (scope is null
                ? CheckChanged(act, [.. OpenedScoreSheets.ResolveBlindCodes(act.Tender, act.Lot, changed)])
                : CheckReopened(act, member.Seat, scope, changed))
                ?? (evaluation.Rules.RestrictsScoreAmendments && !EnquiryRules.IsValidText(Reason) ? TenderRefusal.ReasonMissing : null);
        if (refusal is not null)
        {
            return refusal;
        }

        var amended = new SheetAmended(act.Id, number, Cause, Statement, Certificate, Reason)
        {
            At = act.At, By = act.Actor,
            Reevaluation = changed.Any(mark => scope?.Covers(mark.Bidder, mark.Item) == true) ? act.Lot.Former.Length : null,
        };
        return act.Tender.Rules.RecordsChangedOrder && OrderOf(act.Tender, act.Lot) is { } order
            && order != OrderOf(act.Tender, act.Lot with { Evaluation = evaluation.Amend(amended) }) ? amended with { ChangesOrder = true } : amended;
    }

    /// <summary>
    /// Encodes the ranking and the bidders admitted to the price opening as a string, so that results before and after
    /// an amendment can be compared. Returns null while no majority of members agrees on some objective score.
    /// </summary>
    private static string? OrderOf(Tender tender, Lot lot) => MajorityScoreRules.Undecided(tender, lot) is not null ? null
        : EvaluationResultCalculator.Of(tender, lot) is not { } result ? ""
        : string.Join(' ', result.Ranking.Select(one => $"{one.Rank}:{one.Bid.Bidder}").Concat((result.Admitted ?? []).Select(one => one.Value)));

    /// <summary>
    /// Checks score changes in a partial re-evaluation. Scores that the re-evaluation covers may be changed to any
    /// permitted value. Other scores from the earlier report are final. Two kinds of score follow the usual amendment
    /// rules instead: scores given after that report, and objective scores on which no majority agrees since a member
    /// was replaced.
    /// </summary>
    private Refusal? CheckReopened(LotCommandContext act, Seat seat, ReevaluationScope scope, ExpertMark[] changed)
    {
        var (earlier, valid) = (PartialReevaluation.ScoredBefore(act.Lot, seat), ScoreSheetSchema.Of(act.Tender, act.Lot).Bidders);
        var undecided = MajorityScoreRules.Disputes(act.Tender, act.Lot)
            .Where(one => one.Majority is null)
            .Select(one => (one.Bidder, one.Item.Id))
            .ToHashSet();
        ImmutableArray<ExpertMark> others = [.. changed.Where(mark => !scope.Covers(mark.Bidder, mark.Item) || !valid.Contains(mark.Bidder))];
        return others.FirstOrDefault(mark => earlier.Contains(mark.Bidder) && !undecided.Contains((mark.Bidder, mark.Item))) is { } final
            ? EvaluationRefusal.NotReopened.With("bidder", final.Bidder).With("item", final.Item)
            : CheckChanged(act, others);
    }

    /// <summary>
    /// Checks that each changed score may be amended. A subjective score must be abnormal and must move towards the
    /// median. Earlier versions of the committee rules allow a change to any flagged outlier. An objective score may
    /// change while the members disagree about it, because the minority may be right. If they all agree, a member may
    /// still change it on the ground that it is abnormal. The new value becomes the committee's decision once more than
    /// half of the members enter it (第六十四条 第四项).
    /// </summary>
    private Refusal? CheckChanged(LotCommandContext act, ImmutableArray<ExpertMark> changed)
    {
        if (Cause == AmendmentCause.ObjectiveDiffers)
        {
            var disputed = MajorityScoreRules.Disputes(act.Tender, act.Lot).Select(one => (one.Bidder, one.Item.Id)).ToHashSet();
            return changed.All(mark => disputed.Contains((mark.Bidder, mark.Item))) ? null : EvaluationRefusal.AmendmentNotLawful.With("cause", Cause);
        }

        var valid = ScoreSheetSchema.Of(act.Tender, act.Lot).Bidders;
        var subjective = MajorityScoreRules.Subjective(act.Terms.Evaluation.Marking, changed)
            .Union(changed.Where(mark => !valid.Contains(mark.Bidder)))
            .ToArray();
        var pack = CommitteeRules.RulePackOf(act.Tender, act.Lot);
        var outliers = EvaluationFindings.FindOutliers(
                pack, act.Terms.Evaluation.Marking, OpenedScoreSheets.ScoresOf(act.Tender, act.Lot), AbnormalScoreVotes.Decided(act.Lot.Evaluation!))
            .ToDictionary(one => one.Finding.Id, StringComparer.Ordinal);
        OutlierScore? OutlierOf(ExpertMark mark) => outliers.GetValueOrDefault(EvaluationFinding.OfMark(mark.Expert, mark.Bidder, mark.Item));
        var isOld = !act.Lot.Evaluation!.Rules.RestrictsScoreAmendments;
        return subjective.Any(mark => OutlierOf(mark) is not { } one || !isOld && one.Finding.Weight != FindingWeight.Grave)
                ? EvaluationRefusal.AmendmentNotLawful.With("cause", Cause)
            : !isOld && subjective.FirstOrDefault(mark => !OutlierOf(mark)!.MayBecome(mark.Mark)) is { } beyond
                ? EvaluationRefusal.AmendmentTooFar.With("bidder", beyond.Bidder).With("item", beyond.Item).With("median", OutlierOf(beyond)!.Median)
            : null;
    }
}

/// <summary>A member changed scores after the sheets were opened.</summary>
/// <param name="Reason">
/// The member's reason for the change; null under editions of the rules that required none.
/// </param>
[Title("修改评分", "Scores changed")]
[ReplayCheck("closed-sheets")]
public sealed record SheetAmended(
    LotId Lot, int Member, AmendmentCause Cause, SignedText Statement, string Certificate, string? Reason = null) : CommitteeEvent(Lot)
{
    /// <summary>
    /// True if the score change altered the ranking that members could see, or left it undetermined; otherwise null.
    /// </summary>
    public bool? ChangesOrder { get; init; }

    /// <summary>The number of the re-evaluation that reopened the score, from 1; null for any other correction.</summary>
    public int? Reevaluation { get; init; }

    internal override Evaluation Evolve(Evaluation evaluation) => evaluation.Amend(this);

    internal override TenderCommand ToCommand(IReplayContext replay) => new AmendSheet(Lot, Cause, Statement, Certificate, Reason);
}
