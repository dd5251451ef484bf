using System.Collections.Frozen;
using System.Collections.Immutable;
using Trading.Grains.Evaluations;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using static Trading.Grains.Tenders.AwardState;

namespace Trading.Grains.Tenders;

/// <summary>
/// The state machine of a lot after its evaluation. One table lists, for each step, the states that allow it and the
/// guards that can block it. Commands, inbox tasks and pages all consult this table.
/// </summary>
/// <remarks>
/// A guard may refuse a command because of a complaint ruling, but must never need a ruling in order to accept one.
/// Public archives omit rulings, and recorded commands must still be accepted when such an archive is replayed.
/// </remarks>
public static class AwardLifecycle
{
    private static readonly ImmutableArray<AwardState> _contractEndedStates = [ContractCancelled, ContractTerminated];

    private static readonly FrozenDictionary<AwardStep, Transition> _transitions = new Dictionary<AwardStep, Transition>
    {
        [AwardStep.Publish] = new([Evaluated], NotSuspended(TenderPhase.Award), CheckUpheldChallenges, EarlierLots, DisqualifiedWinner, HeldResult),
        [AwardStep.Decide] = new([Published], PanelIsDue, NotSuspended(TenderPhase.Award), ObjectionToAward, CheckUpheldChallenges, EarlierLots,
            PausedPublicity),
        [AwardStep.Award] = new(
            [Published], NotSuspended(TenderPhase.Award), ObjectionToAward, CheckUpheldChallenges, PanelChoice, IfStrict(Eligibility), CurrentList,
            DisqualifiedContender, TooFewQualified, PendingDisqualification, PausedPublicity),
        [AwardStep.Shortlist] = new(
            [NotEvaluated, Evaluated, Published], NotSuspended(TenderPhase.Award), ObjectionToAward,
            CheckUpheldChallenges, CheckShortlistCandidates,
            HeldResult),
        [AwardStep.Draft] = new([Awarded, Contracted, .. _contractEndedStates], NotSuspended(TenderPhase.Contract)),
        [AwardStep.Sign] = new(
            [Awarded], If(rules => rules.ObjectionDelaysContract, ObjectionToContract),
            NotSuspended(TenderPhase.Contract), UpheldBeforeSigning, IfStrict(Eligibility),
            PendingDisqualification),
        [AwardStep.RefuseContract] = new([Awarded], NotSuspended(TenderPhase.Contract), IfStrict(CheckUpheldChallenges)),
        [AwardStep.Perform] = new(
            [.. Enum.GetValues<AwardState>()], ObjectionToContract, NotSuspended(TenderPhase.Contract), CheckUpheldChallenges,
            DisqualifiedContractor),
        [AwardStep.KeepContract] = new([Contracted]),
        [AwardStep.EndContract] = new([Contracted]),
        [AwardStep.PassOver] = new(
            [Published, Awarded, .. _contractEndedStates], IfStrict(NotSuspended(TenderPhase.Award)), IfStrict(RemedyOtherThanPassOver))
        {
            Formerly = Contracted,
        },
        [AwardStep.Reevaluate] = new([Evaluated, Published, Awarded, ContractCancelled], IfStrict(RemedyOtherThanReevaluation), HeldResult),
        [AwardStep.Annul] = new([NotEvaluated, Evaluated, Published, Awarded, .. _contractEndedStates, AwardState.Shortlisted]),
        [AwardStep.Terminate] = new([NotEvaluated, Evaluated, Published]),
        [AwardStep.ExtendValidity] = new([NotEvaluated, Evaluated, Published, Awarded, .. _contractEndedStates], EndsWithoutAward),
        [AwardStep.Close] = new(
            [Awarded, Contracted, ContractTerminated, AwardState.Shortlisted, Failed],
            NotSuspended(TenderPhase.Record), AnyObjection, IfStrict(CheckUpheldChallenges), PendingHearing, DisqualifiedContractor,
            PausedObjections),
    }.ToFrozenDictionary();

    private delegate Refusal? TransitionGuard(Attempt attempt);

    /// <summary>Derives the state from the lot's events.</summary>
    public static AwardState StateOf(Lot lot) => lot.Stage switch
    {
        LotStage.Evaluated => Evaluated,
        LotStage.CandidatesPublished => Published,
        LotStage.Awarded when lot.Award.ContractEnd is { } end => end.IsCancelled ? ContractCancelled : ContractTerminated,
        LotStage.Awarded => lot.Award.Contract is null ? Awarded : Contracted,
        LotStage.Shortlisted => AwardState.Shortlisted,
        LotStage.Failed => Failed,
        LotStage.RecordClosed => Closed,
        _ => NotEvaluated,
    };

    /// <summary>Returns the reason why a step is not possible now, or null.</summary>
    public static Refusal? Check(Tender tender, Lot lot, AwardStep step, DateTimeOffset now) =>
        Check(step, new Attempt(tender, lot, now, null, null));

    /// <summary>Whether a step is possible now.</summary>
    public static bool Allows(Tender tender, Lot lot, AwardStep step, DateTimeOffset now) => Check(tender, lot, step, now) is null;

    /// <summary>
    /// Whether a contract signed on paper can be recorded now. The check uses the earliest possible signing date, which
    /// is the day of the award.
    /// </summary>
    internal static bool AllowsPaperContract(Tender tender, Lot lot, DateTimeOffset now) =>
        lot.Award.Awarded is { } award && Check(AwardStep.Sign, new Attempt(tender, lot, now, null, BeijingDay.Of(award.At))) is null;

    /// <summary>Returns the refusal if a command's award step is not possible now; otherwise null.</summary>
    /// <param name="candidate">The bidder that the step concerns; null for the winner or the leading candidate.</param>
    /// <param name="signedOn">The date of a contract that was signed on paper.</param>
    internal static Refusal? Check(LotCommandContext act, AwardStep step, PartyId? candidate = null, DateOnly? signedOn = null) =>
        Check(step, new Attempt(act.Tender, act.Lot, act.At, candidate, signedOn));

    /// <summary>The winner, or else the first remaining candidate; null if there is neither.</summary>
    internal static PartyId? LeadingCandidate(Lot lot) => lot.Award.Awarded?.Winner
        ?? (lot.Award.Published is not null && !AwardPanelRules.IsAwaited(lot) && TieRules.Order(lot) is [var first, ..] ? first : (PartyId?)null);

    /// <summary>Returns the reason why a candidate can no longer win or sign, or null.</summary>
    internal static Refusal? CheckCandidate(Tender tender, Lot lot, PartyId candidate, DateOnly day)
    {
        var hasFinding = HearingFindings.Proven(tender, lot, candidate)
            .Any(one => tender.Rules.FindingsBindAward || PassOverGrounds.Disqualifies(one.Ground));
        if (hasFinding || PassOverGrounds.LastingGround(tender, lot, candidate) is not null)
        {
            return TenderRefusal.CandidateDisqualified with { Article = PassOverGrounds.Article(tender) };
        }

        return LotAwardLimitRules.IsReached(tender, lot, candidate)
            ? TermsRefusal.LotLimitReached : BidValidity.Check(tender, lot, candidate, day);
    }

    private static Refusal? Check(AwardStep step, Attempt attempt)
    {
        var isRevision = step == AwardStep.Publish && CandidateListRules.IsOutdated(attempt.Tender, attempt.Lot);
        var (transition, state) = (_transitions[step], isRevision ? Evaluated : StateOf(attempt.Lot));
        return transition.From.Contains(state) || (state == transition.Formerly && !attempt.Tender.Rules.HasStrictAwardSteps)
            ? transition.Holds.Select(guard => guard(attempt)).FirstOrDefault(refusal => refusal is not null)
            : WrongState(attempt, step, state);
    }

    private static Refusal WrongState(Attempt attempt, AwardStep step, AwardState state)
    {
        var article = TenderTimeLimitCalculator.FindRulePack(attempt.Tender).Article("工程建设项目施工招标投标办法 第八十六条", "政府采购质疑和投诉办法 第三十一条、第三十二条");
        return state switch
        {
            Contracted when step == AwardStep.Sign => TenderRefusal.NotedAlready,
            Contracted => EvaluationRefusal.ContractSigned with { Article = article },
            ContractCancelled or ContractTerminated => TenderRefusal.ContractNoLongerInForce with { Article = article },
            _ => TenderRefusal.WrongStage.With("stage", TenderViews.PublicStage(attempt.Lot.Stage)),
        };
    }

    private static TransitionGuard If(Func<RuleSwitches, bool> applies, TransitionGuard guard) =>
        attempt => applies(attempt.Tender.Rules) ? guard(attempt) : null;

    private static TransitionGuard IfStrict(TransitionGuard guard) => If(rules => rules.HasStrictAwardSteps, guard);

    /// <summary>
    /// Returns a guard that refuses while this phase is suspended. A paper contract dated before the suspension's first
    /// day can still be recorded.
    /// </summary>
    private static TransitionGuard NotSuspended(TenderPhase phase) => attempt =>
        SuspensionRules.FindActive(attempt.Tender, attempt.Lot.Id, phase) is { } stop && !(attempt.SignedOn < BeijingDay.Of(stop.Ordered.At))
            ? SuspensionRules.Refuse(stop) : null;

    private static Refusal? PausedPublicity(Attempt attempt) =>
        TenderTimeLimitCalculator.FindRulePack(attempt.Tender).AwardsAfterPublicity ? PausedObjections(attempt) : null;

    private static Refusal? PausedObjections(Attempt attempt) => attempt.Lot is not { Award.ObjectionPause: not null, Failed: null }
        ? null
        : TenderRefusal.PublicityRunning with
        {
            English =
                "The objection period is paused, because an outage prevented bidders from objecting. The centre "
                + "must announce when it starts again.",
            Chinese = "系统中断妨碍了提出异议，公示期待交易中心公告恢复时间之后重新计算。",
        };

    private static Refusal? EndsWithoutAward(Attempt attempt) =>
        ProcurementMethodDefinition.Of(attempt.Tender).Shortlists is null ? null : TenderRefusal.NotOfThisMethod;

    /// <summary>A re-evaluation waits too, because it would erase the act before the supervisor has seen it.</summary>
    private static Refusal? HeldResult(Attempt attempt) => HoldRules.Check(attempt.Tender, attempt.Lot, attempt.At);

    private static Refusal? AnyObjection(Attempt attempt) => EnquiryRules.CheckAllAnswered(attempt.Tender, attempt.Lot.Id);

    private static Refusal? ObjectionToAward(Attempt attempt) => EnquiryRules.CheckNotPaused(attempt.Tender, attempt.Lot.Id);

    private static Refusal? ObjectionToContract(Attempt attempt) =>
        EnquiryRules.FindObjectionBlockingContract(attempt.Tender, attempt.Lot.Id, attempt.SignedOn) is { } open
            ? TenderRefusal.ContractHeld.With("objection", open.Number) : null;

    private static Refusal? CheckUpheldChallenges(Attempt attempt) => UpheldChallengeRules.Check(attempt.Tender, attempt.Lot);

    /// <summary>
    /// Refuses while a lot that must be awarded before this one is undecided, because a bidder may win only a limited
    /// number of lots. Unranked candidates may still be published: only the later award decision counts towards that
    /// limit.
    /// </summary>
    private static Refusal? EarlierLots(Attempt attempt) =>
        attempt.Lot is { Terms.Decision: not null, Award.Published: null } ? null : CandidateListRules.CheckOrder(attempt.Tender, attempt.Lot);

    private static Refusal? CurrentList(Attempt attempt) => CandidateListRules.CheckCurrent(attempt.Tender, attempt.Lot);

    private static Refusal? PanelIsDue(Attempt attempt) => !AwardPanelRules.IsAwaited(attempt.Lot) ? TermsRefusal.PanelNotNeeded
        : attempt.Lot.Award.Published!.Until is var until && attempt.At < until ? TenderRefusal.PublicityRunning.With("until", UtcText.Of(until))
        : null;

    private static Refusal? PanelChoice(Attempt attempt) =>
        attempt.Lot.Terms?.Decision is { } terms && (attempt.Lot.Award.Decided?.Winner is not { } chosen || (attempt.Candidate ?? chosen) != chosen)
            ? TermsRefusal.DecisionMissing with { Article = terms.Basis } : null;

    /// <summary>
    /// Refuses to sign the contract while an upheld objection or complaint is unresolved. From rules revision 7 this
    /// also blocks recording a contract signed on paper, whatever its date, because only the tenderee vouches for that
    /// date.
    /// </summary>
    private static Refusal? UpheldBeforeSigning(Attempt attempt) =>
        attempt.SignedOn is null || attempt.Tender.Rules.HasStrictAwardSteps ? CheckUpheldChallenges(attempt) : null;

    private static Refusal? Eligibility(Attempt attempt) => (attempt.Candidate ?? LeadingCandidate(attempt.Lot)) is { } candidate
        && TieRules.Order(attempt.Lot).Contains(candidate)
            ? CheckCandidate(attempt.Tender, attempt.Lot, candidate, attempt.SignedOn ?? BeijingDay.Of(attempt.At)) : null;

    /// <summary>
    /// Refuses to pass over a candidate if that would not resolve an upheld objection or complaint, for example because
    /// a re-evaluation was ordered. Passing over a lower-ranked candidate instead of the contested one resolves
    /// nothing, because the contested result would stay in place.
    /// </summary>
    private static Refusal? RemedyOtherThanPassOver(Attempt attempt)
    {
        if (UpheldChallengeRules.DemandsNewTender(attempt.Tender, attempt.Lot))
        {
            return CheckUpheldChallenges(attempt);
        }

        if (UpheldChallengeRules.IsRemedyOrdered(attempt.Tender, attempt.Lot, RulingRemedy.NextCandidate))
        {
            return MayBeContested(attempt) ? null : CheckUpheldChallenges(attempt);
        }

        if (UpheldChallengeRules.IsRemedyOrdered(attempt.Tender, attempt.Lot, RulingRemedy.EvaluateAgain))
        {
            return CheckUpheldChallenges(attempt);
        }

        if (!attempt.Tender.Rules.RecordsProof
            || MayBeContested(attempt)
            || attempt.Candidate == UpheldChallengeRules.SoleLeader(attempt.Tender, attempt.Lot))
        {
            return null;
        }

        return CheckUpheldChallenges(attempt);
    }

    private static bool MayBeContested(Attempt attempt) => attempt.Candidate is not { } candidate || (attempt.Tender.Rules.RecordsProof
        ? UpheldChallengeRules.Against(attempt.Tender, attempt.Lot, candidate).Any()
            || HearingFindings.Proven(attempt.Tender, attempt.Lot, candidate).Any(one => one.Ground == PassOverGround.Upheld)
        : AwardPanelRules.IsAwaited(attempt.Lot) || candidate == LeadingCandidate(attempt.Lot));

    /// <summary>
    /// Refuses to issue a shortlist while a hearing is pending or a disqualified candidate is still listed. Candidates
    /// cannot be removed after the shortlist is issued.
    /// </summary>
    private static Refusal? CheckShortlistCandidates(Attempt attempt) => PendingHearing(attempt) ?? DisqualifiedContender(attempt);

    /// <summary>
    /// Refuses while a disqualified candidate of any rank is still on the list. That candidate must be passed over
    /// first, because its removal may leave too few suppliers for an award.
    /// </summary>
    private static Refusal? DisqualifiedContender(Attempt attempt) =>
        HearingFindings.Disqualified(attempt.Tender, attempt.Lot).Any(one => PassOverCandidate.IsContender(attempt.Lot, one))
            ? TenderRefusal.CandidateDisqualified : null;

    private static Refusal? DisqualifiedContractor(Attempt attempt) =>
        HearingFindings.AgainstContract(attempt.Tender, attempt.Lot).Any() ? TenderRefusal.CandidateDisqualified : null;

    /// <summary>
    /// Refuses to award or sign while a hearing could disqualify that bidder. Nobody can hold the lot for good, because
    /// the supervisor can dismiss the allegation, and the tenderee can withdraw it if the supervisor stays silent.
    /// </summary>
    private static Refusal? PendingDisqualification(Attempt attempt) =>
        attempt.Tender.Rules.FindingsBindAward && (attempt.Candidate ?? LeadingCandidate(attempt.Lot)) is { } bidder
        && HearingFindings.MayDisqualify(attempt.Tender, attempt.Lot, bidder) ? TenderRefusal.HearingPending : null;

    /// <summary>
    /// Refuses to publish a revised result until every disqualified candidate has been passed over, because that would
    /// be impossible afterwards. Applies only if the result notice names a single winner instead of listing the
    /// candidates.
    /// </summary>
    private static Refusal? DisqualifiedWinner(Attempt attempt) =>
        attempt.Lot.Award.Determined is not null && TieRules.Order(attempt.Lot).Length > 1 ? DisqualifiedContender(attempt) : null;

    private static Refusal? TooFewQualified(Attempt attempt) =>
        HearingFindings.LeavesTooFew(attempt.Tender, attempt.Lot) ? TenderRefusal.TooFewRemainQualified : null;

    private static Refusal? PendingHearing(Attempt attempt) => attempt.Lot.Hearings.Any(one => one.IsPending) ? TenderRefusal.HearingPending : null;

    /// <summary>
    /// Refuses a re-evaluation if an upheld objection or complaint calls for a different remedy: a new tender or, once
    /// the result is published, moving to the next candidate. A disqualified winner must be removed first, so that a
    /// re-evaluation cannot make it the winner again.
    /// </summary>
    private static Refusal? RemedyOtherThanReevaluation(Attempt attempt) =>
        UpheldChallengeRules.DemandsNewTender(attempt.Tender, attempt.Lot)
        || (StateOf(attempt.Lot) != Evaluated && UpheldChallengeRules.IsRemedyOrdered(attempt.Tender, attempt.Lot, RulingRemedy.NextCandidate))
            ? CheckUpheldChallenges(attempt) : null;

    private sealed record Attempt(Tender Tender, Lot Lot, DateTimeOffset At, PartyId? Candidate, DateOnly? SignedOn);

    /// <summary>The states in which an award step is possible, and the guards that can block it.</summary>
    /// <param name="Holds">The guards, in order of precedence.</param>
    private sealed record Transition(ImmutableArray<AwardState> From, params ImmutableArray<TransitionGuard> Holds)
    {
        /// <summary>
        /// An additional state in which the step is allowed only under earlier revisions of the rules; null if there is
        /// none.
        /// </summary>
        public AwardState? Formerly { get; init; }
    }
}
