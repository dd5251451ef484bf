using System.Collections.Immutable;
using Trading.Grains.Acts;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Grains.Evaluations;

/// <summary>
/// Records that a committee member is now connecting from a different place, for electronic monitoring (电子监察). The
/// platform sends it after the member submits a command or views a page.
/// </summary>
[Act("记载评委的评审地点", "The platform notes that a member works from another place than before.", IsAutomatic = true)]
[Within]
[By(Role.Expert, Role.Tenderee), During(LotStage.Evaluating)]
public sealed record NotePlace(LotId Lot, SeatPlace Place) : CommitteeCommand(Lot)
{
    internal override Decision<TenderEvent> Decide(LotCommandContext act) =>
        MemberLocationRules.SeatOf(act.Lot, act.Actor) is not { } seat ? TenderRefusal.NotCommitteeMember
            : !MemberLocationRules.IsNew(seat, act.Actor, Place) ? ImmutableArray<TenderEvent>.Empty
            : new PlaceNoted(act.Id, seat.Number, Place) { At = act.At, By = act.Actor };
}

/// <summary>An evaluation committee member's change of location was recorded.</summary>
/// <param name="Member">
/// The member's seat number on the committee. An expert can have several certificates, so the one in
/// <see cref="TenderEvent.By"/> may not be the one recorded for that seat.
/// </param>
[Title("记载评委的评审地点", "Committee member's location recorded")]
[ReplayCheck("committee-seats")]
public sealed record PlaceNoted(LotId Lot, int Member, SeatPlace Place) : CommitteeEvent(Lot)
{
    internal override Evaluation Evolve(Evaluation evaluation) => evaluation.UpdateSeat(Member, seat => seat with { Places = seat.Places.Add(this) });

    internal override TenderCommand ToCommand(IReplayContext replay) => new NotePlace(Lot, Place);
}
