using System.Collections.Immutable;
using Trading.Grains.Acts;
using Trading.Grains.Evaluations;
using Trading.Grains.Law;
using Trading.Grains.Shell;

namespace Trading.Grains.Tenders;

/// <summary>
/// Publishes the award candidates (中标候选人公示). The notice must start within 3 days of the report and last at least 3 days
/// (实施条例 第五十四条).
/// </summary>
/// <param name="Until">End of the notice period, exclusive.</param>
/// <param name="Committee">
/// The committee members' names, which the server adds if the law requires them to be published with this notice.
/// </param>
/// <param name="Ties">The tenderee's own order of tied bids; required unless a draw decides.</param>
/// <param name="Determined">
/// In government procurement, the day on which the winner was chosen (确定中标人之日). Defaults to the day of the purchaser's
/// confirmation, or else to today. Null for a works tender.
/// </param>
/// <param name="Notice">The statutory particulars of a procurement result; null for works or if omitted.</param>
[Act("公示中标候选人", "Publishes the candidates.", IsFinal = true)]
[Within(TenderPhase.Award)]
[By(Role.Tenderee, Role.Agency, Role.Organisation), During(LotStage.Evaluated, LotStage.CandidatesPublished)]
public sealed record PublishCandidates(
    LotId Lot, DateTimeOffset Until, ImmutableArray<PublishedMember>? Committee = null, TieChoice? Ties = null, DateOnly? Determined = null,
    ResultNotice? Notice = null)
    : LotCommand(Lot), IHeldByLoss
{
    /// <summary>
    /// Additional details about the candidates that must be published in a works tender. They are supplied here because
    /// the bid summary forms do not contain them.
    /// </summary>
    public ImmutableArray<CandidateDetails>? Details { get; init; }

    internal override Decision<TenderEvent> Decide(LotCommandContext act) => CandidateListRules.ToPublish(act.Tender, act.Lot) is { } due
        ? Publish(act with { Lot = due }, isRevised: act.Lot.Stage != due.Stage)
        : TenderRefusal.WrongStage.With("stage", act.Lot.Stage);

    private Decision<TenderEvent> Publish(LotCommandContext act, bool isRevised)
    {
        var completed = act.Lot.Award.Completed!;
        var skipped = LotAwardLimitRules.Skipped(act.Tender, act.Lot, completed.Result);
        if (LotAwardLimitRules.LeavesTooFew(act.Tender, act.Lot, completed.Result))
        {
            if (AwardLifecycle.Check(act, AwardStep.Publish) is { } blocked)
            {
                return blocked;
            }

            if (BidScreening.RefillOrder(act.Tender, act.Lot, skipped) is { } order)
            {
                return new ReevaluationOrdered(act.Id, order) { At = act.At, By = act.Actor };
            }

            return ImmutableArray.Create<TenderEvent>(
                new CandidatesExhausted(act.Id, skipped) { At = act.At, By = act.Actor },
                new LotFailed(act.Id, LotLimit.Article) { At = act.At, By = act.Actor });
        }

        var pack = TenderTimeLimitCalculator.FindRulePack(act.Tender);
        // If the law sets a separate time limit for determining the winner, do not refuse a result for being published
        // late. It must still be published, because later time limits start from its publication.
        var determined = pack.HasClock(RuleIds.Determination)
            ? Determined ?? WinnerConfirmation.DayOf(act.Tender, act.Lot) ?? BeijingDay.Of(act.At) : (DateOnly?)null;
        var start = determined is null && !isRevised ? ClockCheck.Of(
            pack.Clock(RuleIds.PublicityStart), completed.At, act.At, act.Tender.Law.Calendar, pack.Version, null,
            SuspensionRules.Pauses(act.Tender, act.Id, TenderPhase.Award))
            : null;

        // Late publication is accepted and marked as late. The duty to publish remains after the deadline, and refusing
        // would leave the lot stuck.
        var isLate = start?.Outcome == ClockOutcome.TooLate && act.Tender.Rules.HasStrictAwardSteps;
        var length = TenderTimeLimitCalculator.CheckPublicityPeriod(act.Tender, act.At, Until);
        if (new[] { start, length }.FirstOrDefault(check => check?.Outcome == ClockOutcome.BeyondCalendar) is { } beyond
            && TenderTimeLimitCalculator.Refuse(beyond, TenderRefusal.BeyondCalendar) is { } beyondCalendar)
        {
            return beyondCalendar;
        }

        if (determined < BeijingDay.Of(completed.At) || determined > BeijingDay.Of(act.At))
        {
            return TenderRefusal.DayImpossible;
        }

        if (CandidateDetails.Check(act.Tender, Details, completed.Result) is { } malformed)
        {
            return malformed;
        }

        if (start is not null
            && !isLate
            && TenderTimeLimitCalculator.Refuse(start, TenderRefusal.PublicityTooLate) is { } tooLate)
        {
            return tooLate;
        }

        var refusal = TenderTimeLimitCalculator.Refuse(length, TenderRefusal.PublicityTooShort)
            ?? TieRules.Check(act, Ties)
            ?? AwardRules.CheckNames(pack, CommitteeDisclosureNotice.Result, Committee)
            ?? CheckNoticeFields()
            ?? AwardLifecycle.Check(act, AwardStep.Publish)
            ?? WinnerConfirmation.Check(act.Tender, act.Lot, act.Actor, act.At);
        if (refusal is not null)
        {
            return refusal;
        }

        // The evaluation is null when a public archive is replayed, because that archive omits it. In that case, use
        // the result as it was published instead of anonymising it again.
        var result = act.Tender.Rules.HidesSeatNumbers && act.Lot.Evaluation is not null
            ? EvaluationResultAnonymizer.Of(act.Lot, completed.Result) : completed.Result;
        var candidates = CandidateListRules.Next(act.Tender, act.Lot, completed.Result, Ties);
        var published = new CandidatesPublished(act.Id, result, candidates, Until, Committee, Ties, determined, Notice)
        {
            IsUnconfirmed = WinnerConfirmation.IsMissing(act.Tender, act.Lot, act.Actor, act.At) ? true : null,
            IsLate = isLate ? true : null,
            IsRevised = isRevised ? true : null,
            Reinstated = CandidateListRules.Reinstated(act.Tender, act.Lot) is [_, ..] reinstated ? reinstated : null,
            Skipped = skipped.IsEmpty ? null : skipped,
            At = act.At,
            By = act.Actor,
            Details = Details,
        };
        return NoticeCompletenessRules.Check(act, published) is { } gap ? gap : WinnerDetermined.Of(act, published);
    }

    private Refusal? CheckNoticeFields() =>
        Notice?.FindInvalidField() is { } field ? TenderRefusal.NameMissing.With("field", field) : null;
}

/// <summary>The order that the tenderee or committee chose for tied bids (并列的先后).</summary>
/// <param name="Order">
/// The tied candidates in the chosen order, each listed once. The order applies only among candidates of the same rank.
/// </param>
/// <param name="Reason">
/// The published justification for the order: the rule applied, or the collective decision and its reasons.
/// </param>
public sealed record TieChoice(ImmutableArray<PartyId> Order, string Reason);

/// <summary>
/// The candidates were published (候选人公示), with everything needed to recompute the ranking. Scores identify members only
/// by number.
/// </summary>
/// <param name="Committee">The members' names; null unless this notice must state them, and in older events.</param>
/// <param name="Ties">The tenderee's order of tied bids; null without a tie or if a draw decides.</param>
/// <param name="Determined">
/// The date on which the purchaser chose the winner; null for works and in older events.
/// </param>
/// <param name="Notice">The notice's particulars, or null.</param>
[Title("公示中标候选人", "Candidates published")]
[ReplayCheck("candidates")]
public sealed record CandidatesPublished(
    LotId Lot, EvaluationResult Result, ImmutableArray<PartyId> Candidates, DateTimeOffset Until,
    ImmutableArray<PublishedMember>? Committee = null, TieChoice? Ties = null, DateOnly? Determined = null, ResultNotice? Notice = null) : LotEvent(Lot)
{
    /// <summary>The candidates' details that the publisher added; null if it added none.</summary>
    public ImmutableArray<CandidateDetails>? Details { get; init; }

    /// <summary>The winning consortium's members, if no public opening has named them; otherwise null.</summary>
    public OpenedConsortium? Consortium { get; init; }

    /// <summary>
    /// True if a procurement result was published without the purchaser's confirmation and before the deadline for
    /// confirming had passed; otherwise null.
    /// </summary>
    public bool? IsUnconfirmed { get; init; }

    /// <summary>True if the candidates of a works tender were published after the time limit; otherwise null.</summary>
    public bool? IsLate { get; init; }

    /// <summary>
    /// The ranked bidders that were skipped because they had already won, or were set to win, the maximum number of
    /// lots (兼投不兼中); null if there are none.
    /// </summary>
    public ImmutableArray<PartyId>? Skipped { get; init; }

    /// <summary>
    /// True if this candidate list replaces an earlier list that became outdated when another lot's result changed;
    /// otherwise null.
    /// </summary>
    public bool? IsRevised { get; init; }

    /// <summary>
    /// The bidders that are candidates again; null if there are none. They had been passed over because they had
    /// reached the maximum number of lots that one bidder may win.
    /// </summary>
    public ImmutableArray<PartyId>? Reinstated { get; init; }

    internal override Lot Evolve(Lot lot) => lot with
    {
        Stage = LotStage.CandidatesPublished,
        Award = lot.Award with
        {
            Published = this,
            FirstPublishedAt = lot.Award.FirstPublishedAt ?? At,
            PassedOver = lot.Award.PassedOver.RemoveAll(one => Reinstated?.Contains(one.Candidate) == true),
            // Revising the candidate list clears the written report and the agency's proposed award, because both name
            // the winner from the earlier list.
            Report = IsRevised == true ? null : lot.Award.Report,
            Prepared = IsRevised == true ? null : lot.Award.Prepared,
        },
    };

    internal override TenderCommand ToCommand(IReplayContext replay) => ToCommand();

    internal PublishCandidates ToCommand() =>
        new(Lot, Until, Committee, Ties, Determined, Notice) { Details = Details };
}
