using System.Collections.Immutable;
using Trading.Grains.Acts;
using Trading.Grains.Shell;

namespace Trading.Grains.Tenders;

/// <summary>
/// The supervisor decides whether an allegation that the bidder denied or left unanswered is proven. The supervisor can
/// dismiss an allegation at any time, without waiting for the answer.
/// </summary>
/// <param name="Decision">The number of the written decision.</param>
[Act("认定告知事项", "Decides whether an allegation against a bidder is proven.", IsFinal = true)]
[By(Role.Supervisor)]
[During(
    LotStage.Opened, LotStage.Evaluating, LotStage.Evaluated, LotStage.CandidatesPublished, LotStage.Awarded,
    LotStage.Shortlisted, LotStage.Failed)]
public sealed record DecideHearing(LotId Lot, int Number, bool IsEstablished, string Decision, string Reason)
    : LotCommand(Lot)
{
    internal override Decision<TenderEvent> Decide(LotCommandContext act)
    {
        if (HearingRules.Pending(act.Lot, Number) is not { } hearing)
        {
            return TenderRefusal.HearingUnknown;
        }

        if (!SuspensionRules.IsValidNoticeNumber(Decision))
        {
            return TenderRefusal.NameMissing.With("field", "decision");
        }

        if (!EnquiryRules.IsValidText(Reason))
        {
            return TenderRefusal.ReasonMissing;
        }

        if (IsEstablished && HearingRules.CheckHeard(act.Lot, hearing, act.At) is { } unheard)
        {
            return unheard;
        }

        var decided = new HearingDecided(act.Id, Number, IsEstablished, Decision, Reason)
        {
            At = act.At, By = act.Actor,
        };
        ImmutableArray<int> overruled = IsEstablished || hearing.Ground != PassOverGround.Upheld ? []
            : [.. UpheldChallengeRules.Against(act.Tender, act.Lot, hearing.Bidder).Where(one => one.At <= hearing.At)
                .Select(one => one.Objection).OfType<int>()];
        return overruled.IsEmpty ? decided
            : ImmutableArray.Create<TenderEvent>(decided,
                new FindingsSetAside(overruled, Decision) { At = act.At, By = act.Actor });
    }
}

/// <summary>The supervisor decided whether the allegation in a hearing is proven.</summary>
[Title("认定告知事项", "Hearing decided")]
[ReplayCheck("award-signed")]
public sealed record HearingDecided(LotId Lot, int Number, bool IsEstablished, string Decision, string Reason)
    : HearingEvent(Lot, Number)
{
    internal override Lot Evolve(Lot lot) => Change(lot, one => one with
    {
        State = IsEstablished ? HearingState.Established : HearingState.Dismissed,
        ProvenAt = IsEstablished ? At : null,
        Decision = Decision,
        DecisionReason = Reason,
    });

    internal override TenderCommand ToCommand(IReplayContext replay) =>
        new DecideHearing(Lot, Number, IsEstablished, Decision, Reason);
}

/// <summary>
/// The supervisor dismissed the allegation against a bidder, so the listed objections against that bidder no longer
/// count as upheld.
/// </summary>
[Title("监督部门认定异议事项不成立", "Upheld objections set aside")]
[ReplayCheck("award-signed")]
public sealed record FindingsSetAside(ImmutableArray<int> Objections, string Decision) : TenderEvent
{
    internal override Tender Evolve(Tender tender) => tender with
    {
        Enquiries = Objections.Aggregate(tender.Enquiries, (all, number) =>
            all.Of(number, one => one with { UpheldAt = null })),
    };
}
