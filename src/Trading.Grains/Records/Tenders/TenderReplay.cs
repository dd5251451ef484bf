using System.Collections.Immutable;
using Trading.Grains.Clearings;
using Trading.Grains.Evaluations;
using Trading.Grains.Journal;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Grains.Records;

/// <summary>Replays a tender's commands, including those that the public archive partly withholds.</summary>
internal sealed class TenderReplay(TenderArchive record)
    : CommandReplay<Tender, TenderEvent>(record, record.Acts, Tender.Initial(record.Manifest.Head.Project))
{
    /// <summary>The event types that a public archive withholds and that may occur only during an evaluation.</summary>
    private static readonly ImmutableHashSet<string> EvaluationTypes =
    [
        WithheldEvaluationReconstructor.Type,
        GrainJson.NameOf(typeof(WinnerConfirmed)),
        .. GrainJson.MembersOf(typeof(CommitteeEvent)).Select(GrainJson.NameOf),
    ];

    /// <summary>
    /// The name of the event that records the results of automated bid checking. That event can occur at any time from
    /// the bid opening onwards.
    /// </summary>
    private static readonly string BidCheckType = GrainJson.NameOf(typeof(BidsCleared));

    /// <summary>
    /// The commands of the committee events that can also occur outside an evaluation, by event type. Such an event is
    /// possible in every stage that allows its command.
    /// </summary>
    private static readonly ImmutableDictionary<string, Type> CommandsOutsideEvaluation = new Dictionary<string, Type>
    {
        [GrainJson.NameOf(typeof(CreditLookedUp))] = typeof(LookUpCredit),
        [GrainJson.NameOf(typeof(FeesNoted))] = typeof(NoteFees),
        [GrainJson.NameOf(typeof(ReevaluationReportNoted))] = typeof(NoteReevaluationReport),
    }.ToImmutableDictionary();

    private static readonly string BidType = GrainJson.NameOf(typeof(BidSubmitted));

    private static readonly string RulingType = GrainJson.NameOf(typeof(RulingBound));

    /// <summary>
    /// The types of the events that only request a draw or propose an award. No business rule depends on them.
    /// </summary>
    private static readonly ImmutableHashSet<string> PreparationTypes =
        [GrainJson.NameOf(typeof(DrawRequested)), GrainJson.NameOf(typeof(AwardPrepared))];

    private static readonly string BiddingClosedType = GrainJson.NameOf(typeof(BiddingClosed));

    private static readonly string ObjectionStatedType = GrainJson.NameOf(typeof(WrittenObjectionStated));

    private static readonly string ObjectionTakenBackType = GrainJson.NameOf(typeof(WrittenObjectionTakenBack));

    private static readonly string InviteesListedType = GrainJson.NameOf(typeof(InviteesListed));

    private static readonly string QuestionType = GrainJson.NameOf(typeof(QuestionAsked));

    private static readonly ImmutableHashSet<string> PanelTypes = [.. GrainJson.MembersOf(typeof(PanelEvent)).Select(GrainJson.NameOf)];

    private static readonly ImmutableHashSet<string> HearingTypes = [.. GrainJson.MembersOf(typeof(HearingEvent)).Select(GrainJson.NameOf)];

    private readonly WithheldEvaluationReconstructor _evaluations = new(record);
    private readonly WithheldEvidenceReconstructor _evidence = new(record);

    internal static Decision<TenderEvent> Decide(Tender before, TenderEvent first, TenderCommand command) =>
        TenderRules.Decide(before, new CommandEnvelope<TenderCommand>(ReplayCommandId, first.By, first.At, command) { Law = before.Law });

    protected override Tender Evolve(Tender state, TenderEvent @event) => Tender.Evolve(state, @event);

    protected override Tender StateBefore(Tender state, TenderEvent first, int at) =>
        _evaluations.StateBefore(AssumeBiddingClosed(AssumeEvaluating(state, first), first, at) with { Law = LawAt(at, state.NotedLaw) }, first, at);

    /// <summary>
    /// Moves lots that are still in the bidding stage to the evaluation stage once the deadline has passed. This is
    /// needed when the public archive withholds all events between the deadline and the result.
    /// </summary>
    private Tender AssumeEvaluating(Tender state, TenderEvent first) =>
        !record.HidesOffers || first is LotFailed or TenderInterrupted || TenderOutages.IsDeadlineHeld(state)
            || LostHistory.HoldsBidding(state, first.At)
            || state.Notice is not { Schedule.Deadline: var deadline } || first.At < deadline || SuspensionRules.IsDeadlineSuspended(state) ? state
            : state with
            {
                Lots = state.Lots.ToImmutableDictionary(
                    pair => pair.Key,
                    pair =>
                        pair.Value.Stage == LotStage.Bidding
                            ? pair.Value with { Stage = LotStage.Evaluating }
                            : pair.Value)
            };

    /// <summary>
    /// Applies a placeholder <c>BiddingClosed</c> event before a command that requires bidding to be closed. The real
    /// event contains the number of bids, so the public archive withholds it if the lot was never opened.
    /// </summary>
    private Tender AssumeBiddingClosed(Tender state, TenderEvent first, int at) =>
        first is OpeningCalled or OpeningPostponed or CustodyProposed
        && ((LotEvent)first).Lot is var lot
        && state.Lots.GetValueOrDefault(lot)?.Stage == LotStage.Bidding
        && Acts.Take(at).Select(act => act.Event is null ? act.Shown.Line : null).FirstOrDefault(line => line?.Type == BiddingClosedType) is { } closed
            ? Tender.Evolve(state, new BiddingClosed(lot, 0, "") { At = closed.RecordedAt, By = Actor.Platform }) : state;

    protected override Decision<TenderEvent>? Decide(Tender before, TenderEvent first, int at) =>
        first.ToCommand(new ReplayContext(record, before, at)) is { } command ? Decide(_evidence.Assume(before, first, at), first, command) : null;

    /// <summary>
    /// Whether this public event comes from a command whose other events are withheld from the public archive. Examples
    /// are a lot's failure after the committee rejected all bids, and the list of bidders whose second envelopes are
    /// opened.
    /// </summary>
    protected override bool IsEndOfWithheld(Tender state, TenderEvent first, int at) =>
        (first is WrittenObjectionLodged && IsWithheld(at - 1, ObjectionStatedType))
        || (first is WrittenObjectionWithdrawn && IsWithheld(at - 1, ObjectionTakenBackType))
        || (first is AwardDecided decided && IsWithheld(at - 1, GrainJson.NameOf(typeof(BallotReleased)))
            && state.Lots.TryGetValue(decided.Lot, out var lot) && AwardLifecycle.Allows(state, lot, AwardStep.Decide, first.At))
        || (first is FindingsSetAside { By.Role: Role.Supervisor } && IsWithheld(at - 1, GrainJson.NameOf(typeof(HearingDecided))))
        || (first is InviteeListClosed && IsWithheld(at - 1, InviteesListedType))
        || IsRefundOfUnopenedBids(state, first, at)
        || (record.HidesOffers ? DependsOnOffers(state, first) : IsEndOfEvaluation(state, first, at));

    /// <summary>Whether a refund follows the end of a lot before its opening, so that the archive withholds the bids.</summary>
    private bool IsRefundOfUnopenedBids(Tender state, TenderEvent first, int at) =>
        first is RefundNoted { To: BondOwners.Others } refund
        && state.Lots.GetValueOrDefault(refund.Lot) is { Stage: LotStage.Failed, Opening: null, Terms.Bond.Fen: > 0 } lot
        && !BondRefundRules.IsRecorded(lot, BondOwners.Others)
        && Enumerable.Range(0, at).Any(before => IsWithheld(before, BidType));

    private bool IsWithheld(int at, string type) => at >= 0 && Acts[at] is { Event: null, Shown.Line.Type: var found } && found == type;

    private bool IsEndOfEvaluation(Tender state, TenderEvent first, int at) =>
        (first is LotFailed { Article: QualificationRules.TooFewQualified or LotLimit.Article } or FirstEnvelopeJudged
            || (first is LotFailed failed && EvaluationReportRules.IsTooFewLeft(state, failed)))
        && state.Lots.GetValueOrDefault(((LotEvent)first).Lot) is { Stage: LotStage.Evaluating, AwaitsSecondOpening: false }
        && at > 0 && Acts[at - 1] is { Event: null, Shown.Line.Type: var type } && EvaluationTypes.Contains(type);

    /// <summary>
    /// Whether an event was decided from suppliers' offers, which the public archive withholds. Examples are naming the
    /// winner, moving to the next candidate, and a lot's failure for a reason other than too few bidders at the
    /// deadline.
    /// </summary>
    private static bool DependsOnOffers(Tender state, TenderEvent first) =>
        first is CandidatesPublished or CandidatePassedOver or OpeningCalled or ShortlistNotified
            or ContractRefused { Side: ContractSide.Winner }
            || first is LotFailed { Article: var article } && article != TenderTimeLimitCalculator.FindRulePack(state).Limit(RuleIds.MinimumBidders).Source;

    /// <summary>
    /// Handles an event whose content the public archive omits, by checking that its type is possible at the tender's
    /// current stage. For example, a committee event requires a lot that is under evaluation.
    /// </summary>
    protected override Step HandleWithheld(Tender state, ArchivedEventHeader line)
    {
        if (line.Type == QuestionType)
        {
            return ReplayWithheldQuestion(state, line);
        }

        if (line.Type == RulingType || (PreparationTypes.Contains(line.Type) && state.Notice is not null))
        {
            return new Step(state, 1, null);
        }

        // The archive omits the body of an event that becomes public at the bid opening, so assume that its lot was
        // never opened. This cannot hide a bid of an opened lot, because the replay would then disagree with that lot's
        // recorded list of bids.
        if (Record.VisibilityOf(line.Type) == Visibility.AtOpening && Record.MayWithhold(line.Type))
        {
            return new Step(state, 1, null);
        }

        if (record.HidesOffers && ResponseConfidentialityRules.IsWithheld(line.Type) && state.Notice is not null)
        {
            return new Step(state, 1, null);
        }

        return new Step(state, 1, IsPossibleInAnyLot(state, line) ? null : ArchiveAssert.StandsWhereItCannot);
    }

    /// <summary>Whether the lots have reached a point at which an event of this type can occur.</summary>
    private static bool IsPossibleInAnyLot(Tender state, ArchivedEventHeader line)
    {
        var lots = state.Lots.Values;
        if (EvaluationTypes.Contains(line.Type) && lots.Any(lot => lot.Stage == LotStage.Evaluating))
        {
            return true;
        }

        if (PanelTypes.Contains(line.Type) && lots.Any(AwardPanelRules.IsAwaited))
        {
            return true;
        }

        if (HearingTypes.Contains(line.Type) && state.OpeningBegan)
        {
            return true;
        }

        if (line.Type == GrainJson.NameOf(typeof(DecisionReportSigned))
            && lots.Any(lot => lot.Award.Decided is not null))
        {
            return true;
        }

        if (line.Type == GrainJson.NameOf(typeof(SiteAttendanceNoted))
            && lots.Any(lot => lot.SiteVisits?.Any(visit => visit.HasBegun(line.RecordedAt)) == true))
        {
            return true;
        }

        if (CommandsOutsideEvaluation.TryGetValue(line.Type, out var command)
            && lots.Any(lot => TenderCommandDefinition.Of(command).Stages.Contains(lot.Stage)))
        {
            return true;
        }

        return line.Type == BidCheckType && lots.Any(lot => lot.Stage is LotStage.Opened or LotStage.Evaluating);
    }

    /// <summary>
    /// Replays a question whose text the archive withholds. Placeholder text is used, so that the question is still
    /// counted and its timing checked. Either of two versions of the legal rules may apply. The last version recorded
    /// before the question is tried first, then the next one recorded on a visible event.
    /// </summary>
    private Step ReplayWithheldQuestion(Tender tender, ArchivedEventHeader line)
    {
        var next = Acts.SkipWhile(act => act.Shown.Line.Version <= line.Version).Select(act => act.Event?.Law).FirstOrDefault(law => law is not null);
        var first = ReplayQuestion(tender, line.RecordedAt, tender.NotedLaw);
        return first.Fault is null || next is null ? first : ReplayQuestion(tender, line.RecordedAt, next);
    }

    private Step ReplayQuestion(Tender tender, DateTimeOffset at, LawNote? note)
    {
        var act = new CommandEnvelope<TenderCommand>(ReplayCommandId, Actor.Withheld, at, new AskQuestion(QuestionType)) { Law = Record.LawOf(note) };
        return TenderRules.Decide(tender, act) switch
        {
            Decision<TenderEvent>.Accepted { Events: [var asked] } => new Step(Tender.Evolve(tender, asked), 1, null),
            Decision<TenderEvent>.Refused refused => new Step(
                tender, 1, $"when this event's command is replayed, the rules refuse it: {refused.Refusal.Code}"),
            _ => new Step(tender, 1, "replaying this event's command produces no event"),
        };
    }
}
