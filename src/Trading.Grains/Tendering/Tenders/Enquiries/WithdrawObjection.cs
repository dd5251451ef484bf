using System.Collections.Immutable;
using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Grains.Shell;

namespace Trading.Grains.Tenders;

/// <summary>
/// Withdraws a written objection (撤回书面异议) before it is answered. Paused steps resume, and no complaint can rely on it.
/// </summary>
[Act("撤回书面异议", "Withdraws a written objection before it is answered.")]
[By(Role.Bidder)]
public sealed record WithdrawObjection(int Number) : TenderCommand
{
    internal override Decision<TenderEvent> Decide(Tender tender, CommandEnvelope<TenderCommand> act) =>
        tender.Enquiries.Objections.GetValueOrDefault(Number) is not { IsOpen: true, Stated: { } stated }
        || stated.Objector != act.Actor.Party
            ? TenderRefusal.NothingToWithdraw
        : ImmutableArray.Create<TenderEvent>(
            new WrittenObjectionTakenBack(
                Number,
                tender.Rules.NamesLotOfWithdrawnObjection ? stated.Lot : null) { At = act.ReceivedAt, By = act.Actor },
            new WrittenObjectionWithdrawn(Number) { At = act.ReceivedAt, By = Actor.Withheld });
}

/// <summary>
/// The objector withdrew its written objection. This event is hidden until the bid opening, because it names a
/// potential bidder.
/// </summary>
/// <param name="Lot">
/// The lot of the contested result; null for an objection to the documents and in older events.
/// </param>
[Title("撤回书面异议", "Written objection withdrawal submitted")]
[Visible(Visibility.AtOpening)]
[ReplayCheck("enquiries")]
public sealed record WrittenObjectionTakenBack(int Number, LotId? Lot = null) : TenderEvent
{
    internal override Tender Evolve(Tender tender) => tender;

    internal override TenderCommand ToCommand(IReplayContext replay) => new WithdrawObjection(Number);
}

/// <summary>The public notice that an objection was withdrawn.</summary>
[Title("书面异议已撤回", "Objection withdrawn")]
[ReplayCheck("enquiries")]
public sealed record WrittenObjectionWithdrawn(int Number) : TenderEvent
{
    internal override Tender Evolve(Tender tender) => tender with { Enquiries = tender.Enquiries.Of(Number, one => one with { WithdrawnAt = At }) };
}
