using System.Collections.Immutable;
using Trading.Grains.Draws;
using Trading.Grains.Experts;
using Trading.Grains.Journal;
using Trading.Grains.Law;
using Trading.Grains.Rounds;
using Trading.Grains.Schedules;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Silo.Subscriptions;
using Trading.Silo.Tendering.Tenders;

namespace Trading.Silo.Experts.Draws;

/// <summary>Runs and lists the draws of experts.</summary>
internal sealed class DrawService(
    SubscriptionRuntime runtime, DrawStepRunner stepRunner, EventuallyConsistentQuery<DrawAnomalyProjection> monitor, TimeProvider time)
    : DrawWorkflowBase<DrawId, DrawRoom>(runtime, DrawGrain.Kind, ExpertPoolGrain.Kind, 1, TenderEvents), IExpertDrawIndex, ITimerPlan
{
    /// <summary>
    /// The tender events that affect a draw. Openings are included, because they reveal which drawn experts work for a
    /// bidder.
    /// </summary>
    private static readonly EventFilter TenderEvents =
        TenderSuspensionProjection.Events | EventFilter.Kind(TenderGrain.Kind, typeof(LotFailed), typeof(OpeningBegan), typeof(BidsOpened));

    private static readonly EventFilter Unsealings = EventFilter.Kind(DrawGrain.Kind, typeof(NamesUnsealed));

    public string StreamKind => Kind;

    public IEnumerable<Type> EventTypes =>
        [typeof(SeatTold), typeof(SeatAnswered), typeof(DrawResumed), typeof(DrawInterrupted), typeof(DrawResumptionAnnounced)];

    public IEnumerable<DrawRoom> MeetingOn(DateOnly day) => FindByTerm($"day {day:O}");

    public DrawSupervisionIndicators IndicatorsOf(TenderId tender, LotId lot) => monitor.PossiblyStale.IndicatorsOf(tender, lot);

    public Task<ImmutableArray<int>?> Count(DrawTerms terms, DateTimeOffset now, CancellationToken cancellation) =>
        stepRunner.CountCandidates(terms, now, cancellation);

    /// <summary>Sets a timer for the end of each expert's time to answer, and of the time to undo a refusal.</summary>
    public IEnumerable<PlannedTimer> Of(RecordedEvent @event) =>
        @event.Stream.KeyOf(Kind) is not { } key ? [] : EventCodec<DrawEvent>.Instance.Decode(@event) switch
        {
            SeatTold e => [new PlannedTimer(Kind, key, $"answer-{e.Place}", e.At + DrawRules.AnswerTime)],
            SeatAnswered { Answer: SeatAnswer.Declines or SeatAnswer.Silent } e =>
                [new PlannedTimer(Kind, key, $"answer-{e.Place}", e.At + DrawRules.UndoTime)],
            SeatAnswered e => [new PlannedTimer(Kind, key, $"answer-{e.Place}", null)],
            DrawResumed e => [new PlannedTimer(Kind, key, "answers", e.At + DrawRules.AnswerTime)],
            DrawResumptionAnnounced e => e.Answers.Select(one => new PlannedTimer(Kind, key, $"answer-{one.Place}", one.Until)),
            DrawInterrupted e => e.Answers.Select(one => new PlannedTimer(Kind, key, $"answer-{one.Place}", one.Until)),
            _ => [],
        };

    protected override async Task<DrawRoom?> Advance(DrawId id, CancellationToken cancellation) =>
        DrawRoom.Of(await stepRunner.RunDueStep(id, MeetingOn, cancellation));

    protected internal override ValueTask<TenderId?> TenderOfJob(string key, CancellationToken cancellation) =>
        new(Find(DrawId.Create(key))?.Room.Terms.Tender);

    protected override bool IsCurrent(DrawRoom room) => room.Terms.Meeting > time.GetUtcNow().AddDays(-1)
        || room is not ({ Stage: DrawStage.Void } or { Stage: DrawStage.Unsealed, Missing: 0 });

    /// <summary>
    /// Whether the draw still needs its fixed list of candidate experts. That list is held in memory, so a restart
    /// discards it.
    /// </summary>
    protected override bool IsRunning(DrawRoom room) => room.Stage is DrawStage.Freezing or DrawStage.Rounds or DrawStage.Sealing;

    protected override DateTimeOffset StartOf(DrawRoom room) => room.OpenedAt;

    protected override IEnumerable<string> TermsOf(DrawRoom room) =>
    [
        TermOf(room.Terms.Tender), $"day {BeijingDay.Of(room.Terms.Meeting):O}",
        .. (room.Pool?.Unknown ?? []).Select(earlier => $"after {earlier}"),
    ];

    protected override Summary SummaryOf(DrawRoom room) =>
        new(RevealedDrawSecrets.Of(room.Id.Value, room.Parties), room.Indices.IsEmpty ? null : new DrawnPoolPositions(room.Pool!.Size, room.Indices));

    /// <summary>
    /// Returns the lookup key that finds the draws to recheck after this event. When a draw's list of experts is
    /// decrypted, the key finds the later draws that could not exclude those experts. Those draws may have picked the
    /// same expert again.
    /// </summary>
    protected override string? TermAffectedBy(RecordedEvent recorded) =>
        Unsealings.Matches(recorded) ? $"after {recorded.Stream.KeyOf(Kind)}" : base.TermAffectedBy(recorded);
}
