using System.Collections.Immutable;
using Trading.Grains.Acts;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Grains.Evaluations;

/// <summary>Records that a member has left the evaluation room or returned.</summary>
/// <param name="Since">When the member was last seen; null on return.</param>
[Act("记载评委离开", "Records that a member has left or returned to the evaluation room.", IsAutomatic = true)]
[Within]
[By(Role.Platform), During(LotStage.Evaluating)]
public sealed record NoteAbsence(LotId Lot, int Member, DateTimeOffset? Since) : CommitteeCommand(Lot)
{
    internal override Decision<TenderEvent> Decide(LotCommandContext act) =>
        MemberCommandContext.CheckSeat(act.Lot, Member) is { } unknown ? unknown
        : !MemberPresenceRules.IsNeeded(act.Lot.Evaluation!) || act.Lot.Evaluation!.Seats[Member - 1].AwaySince == Since ? ImmutableArray<TenderEvent>.Empty
        : new AbsenceNoted(act.Id, Member, Since) { At = act.At, By = act.Actor };
}

/// <summary>A member left the evaluation room or returned.</summary>
/// <param name="Since">When the member was last seen; null on return.</param>
[Title("记载评委离开", "Committee member's absence recorded")]
public sealed record AbsenceNoted(LotId Lot, int Member, DateTimeOffset? Since) : CommitteeEvent(Lot)
{
    internal override Evaluation Evolve(Evaluation evaluation) => evaluation.UpdateSeat(Member, seat => seat with { AwaySince = Since });

    internal override TenderCommand ToCommand(IReplayContext replay) => new NoteAbsence(Lot, Member, Since);
}
