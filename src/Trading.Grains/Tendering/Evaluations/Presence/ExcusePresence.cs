using System.Collections.Immutable;
using Trading.Grains.Acts;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Grains.Evaluations;

/// <summary>
/// Lets a member who is not at a booked seat read bids and sign. The exception ends with the day, or when the member's
/// seating changes. Nobody can revoke it, and the supervisor is always warned.
/// </summary>
/// <param name="Member">The member's seat number.</param>
/// <param name="Reason">At most 200 characters, for the supervisor and the dossier.</param>
[Act("登记不在工位评标", "Records why a member may read bids and sign today without being at a booked seat.")]
[Within]
[By(Role.Supervisor, Role.Attestation, Role.Expert, Role.Tenderee), During(LotStage.Evaluating)]
public sealed record ExcusePresence(LotId Lot, int Member, string Reason) : CommitteeCommand(Lot)
{
    /// <summary>The maximum number of characters in the reason.</summary>
    public const int MaximumReason = 200;

    internal override Decision<TenderEvent> Decide(LotCommandContext act)
    {
        var isOfficer = act.Actor.Role is Role.Supervisor or Role.Attestation;
        if (!isOfficer && MemberCommandContext.SeatOf(act.Lot, act.Actor)?.Number != Member)
        {
            return TenderRefusal.NotCommitteeMember;
        }

        if (MemberCommandContext.CheckSeat(act.Lot, Member) is { } unknown)
        {
            return unknown;
        }

        if (!EnquiryRules.IsValidText(Reason) || Reason.Length > MaximumReason)
        {
            return TenderRefusal.TextWithin("reason", MaximumReason);
        }

        var evaluation = act.Lot.Evaluation!;
        var seat = evaluation.Seats[Member - 1];
        if (!MemberPresenceRules.IsBarred(evaluation, seat))
        {
            return ImmutableArray<TenderEvent>.Empty;
        }

        if (!isOfficer && !MemberPresenceRules.MayExcuseSelf(evaluation, seat))
        {
            return EvaluationRefusal.MemberNotPresent;
        }

        return new PresenceExcused(act.Id, Member, Reason) { At = act.At, By = act.Actor };
    }
}

/// <summary>A member may work without being at a booked seat.</summary>
[Title("登记不在工位评标", "Exception to a member's presence recorded")]
[ReplayCheck("committee-seats")]
public sealed record PresenceExcused(LotId Lot, int Member, string Reason) : CommitteeEvent(Lot)
{
    internal override Evaluation Evolve(Evaluation evaluation) =>
        MemberPresenceRules.Record(evaluation, Member, this, Reason);

    internal override TenderCommand ToCommand(IReplayContext replay) => new ExcusePresence(Lot, Member, Reason);
}
