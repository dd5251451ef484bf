using System.Collections.Immutable;
using Trading.Grains.Acts;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Grains.Evaluations;

/// <summary>Invites valid bidders to demonstrate one after another. Another invitation replaces a bidder's earlier one.</summary>
/// <param name="Bidders">The invited bidders, in the order in which they present.</param>
/// <param name="Start">
/// When the first bidder begins. Each bidder may come as requested, but is due only in working hours and after 30
/// working minutes.
/// </param>
/// <param name="Minutes">The time for each bidder.</param>
/// <param name="Place">A room, or the details of a video call.</param>
[Act("邀请演示", "The chair invites valid bidders to the demonstration that the scoring table requires.")]
[By(Role.Expert, Role.Tenderee), During(LotStage.Evaluating)]
public sealed record InviteDemonstrations(LotId Lot, ImmutableArray<PartyId> Bidders, DateTimeOffset Start, int Minutes, string Place) : CommitteeCommand(Lot)
{
    /// <summary>The maximum length of one bidder's demonstration, in minutes.</summary>
    public const int MaximumMinutes = 480;

    /// <summary>
    /// The minimum time between the invitation and the first demonstration, in minutes, so that no bidder is recorded
    /// as absent without a chance to attend.
    /// </summary>
    public const int NoticeMinutes = 15;

    /// <summary>
    /// The maximum number of days between the invitation and the first demonstration. A later date is refused as a
    /// likely typing error.
    /// </summary>
    public const int MaximumDays = 30;

    internal override Decision<TenderEvent> Decide(LotCommandContext act)
    {
        var member = MemberCommandContext.Of(act, MemberCommandContext.CheckText(Place), EvaluationStage.Scoring);
        var refusal = member.Refusal
            ?? MemberCommandContext.CheckLeader(act.Lot.Evaluation!, member.Seat)
            ?? (Bidders.IsDefaultOrEmpty || Bidders.Intersect(DemonstrationRules.Awaited(act.Tender, act.Lot)).Count() != Bidders.Length
                ? EvaluationRefusal.DemonstrationNotAwaited : null)
            ?? (Minutes is < 1 or > MaximumMinutes || Start < act.At.AddMinutes(NoticeMinutes) || Start > act.At.AddDays(MaximumDays)
                ? EvaluationRefusal.DemonstrationTime : null);
        if (refusal is not null)
        {
            return refusal;
        }

        var due = DueTimes(act);
        var isMoved = due[^1] != Start.AddMinutes((due.Length - 1) * Minutes);
        return new DemonstrationsInvited(act.Id, Bidders, Start, Minutes, Place)
        {
            At = act.At, By = act.Actor, Due = isMoved ? due : null,
        };
    }

    private ImmutableArray<DateTimeOffset> DueTimes(LotCommandContext act)
    {
        var (due, next) = (ImmutableArray<DateTimeOffset>.Empty, Start);
        while (due.Length < Bidders.Length)
        {
            due = due.Add(BidderDeadlines.StartOf(act, next));
            next = due[^1].AddMinutes(Minutes);
        }

        return due;
    }
}

[Title("邀请演示", "Bidders invited to demonstrate")]
[ReplayCheck("closed-sheets")]
public sealed record DemonstrationsInvited(LotId Lot, ImmutableArray<PartyId> Bidders, DateTimeOffset Start, int Minutes, string Place) : CommitteeEvent(Lot)
{
    /// <summary>When each bidder is due, if the chair's times had to be moved; otherwise null.</summary>
    public ImmutableArray<DateTimeOffset>? Due { get; init; }

    internal override Evaluation Evolve(Evaluation evaluation) => evaluation with
    {
        Demonstrations =
        [
            .. evaluation.Demonstrations.ExceptBy(Bidders, one => one.Bidder),
            .. Bidders.Select(SlotOf),
        ],
    };

    internal override TenderCommand ToCommand(IReplayContext replay) =>
        new InviteDemonstrations(Lot, Bidders, Start, Minutes, Place);

    private Demonstration SlotOf(PartyId bidder, int before)
    {
        var requested = Start.AddMinutes(before * Minutes);
        var due = Due?[before] ?? requested;
        return new(bidder, before + 1, due, Minutes, Place, At) { EarlyStart = due == requested ? null : requested };
    }
}
