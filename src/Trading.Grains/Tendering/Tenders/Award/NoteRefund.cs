using Trading.Grains.Acts;
using Trading.Grains.Law;
using Trading.Grains.Shell;

namespace Trading.Grains.Tenders;

/// <summary>
/// Records the refund of bid bonds (登记退还投标保证金). The organisation holding the bonds sends this command, or the server
/// does after a refund through the deposit ledger.
/// </summary>
/// <param name="To">The group of bidders whose bonds have all been refunded.</param>
/// <param name="Day">The date of the last refund.</param>
[Act("登记退还投标保证金", "Records that bid bonds were refunded.")]
[By(Role.Tenderee, Role.Agency, Role.Platform)]
[During(LotStage.Evaluating, LotStage.Evaluated, LotStage.CandidatesPublished, LotStage.Awarded, LotStage.Failed)]
public sealed record NoteRefund(LotId Lot, BondOwners To, DateOnly Day) : LotCommand(Lot)
{
    internal override Decision<TenderEvent> Decide(LotCommandContext act)
    {
        var start = BondRefundRules.Awards(act.Lot).FirstOrDefault()?.Awarded.At ?? act.Lot.Failed?.At;
        if (start is null)
        {
            return TenderRefusal.WrongStage.With("stage", act.Lot.Stage);
        }

        if (Day < BeijingDay.Of(start.Value) || Day > BeijingDay.Of(act.At))
        {
            return TenderRefusal.DayImpossible;
        }

        var isDue = BondRefundRules.Due(act.Tender, act.Lot).Any(one => one.To == To);
        if (!isDue)
        {
            return BondRefundRules.IsRecorded(act.Lot, To) ? TenderRefusal.NotedAlready : TenderRefusal.NoBondAsked;
        }

        return new RefundNoted(act.Id, To, Day) { At = act.At, By = act.Actor };
    }
}

/// <summary>The bid bonds of a group of bidders were refunded (投标保证金已退还), with any bank interest due.</summary>
[Title("登记退还投标保证金", "Refund of bid bonds recorded")]
[ReplayCheck("closed")]
public sealed record RefundNoted(LotId Lot, BondOwners To, DateOnly Day) : LotEvent(Lot)
{
    internal override Lot Evolve(Lot lot) =>
        lot with { RefundNotes = lot.RefundNotes.Add(this), Award = lot.Award with { Refunds = lot.Award.Refunds.Add(this) } };

    internal override TenderCommand ToCommand(IReplayContext replay) => new NoteRefund(Lot, To, Day);
}
