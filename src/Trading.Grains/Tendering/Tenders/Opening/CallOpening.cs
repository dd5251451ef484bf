using Trading.Grains.Acts;
using Trading.Grains.Shell;
using Trading.Proofs.Records;

namespace Trading.Grains.Tenders;

/// <summary>
/// The opening's host announces a time (通知开标时间) for opening the price envelopes, or for an opening that was missed
/// during a suspension. Send the command again to postpone that time.
/// </summary>
[Act("通知开标时间",
    "Announces the time of the second-envelope opening, or of an opening missed during a suspension.",
    IsFinal = true)]
[Within(TenderPhase.Opening)]
[Mandated(MandatePower.Opening)]
[By(Role.Organisation, Role.Agency), During(LotStage.Closed, LotStage.Evaluating)]
public sealed record CallOpening(LotId Lot, DateTimeOffset Opening) : LotCommand(Lot)
{
    internal override Decision<TenderEvent> Decide(LotCommandContext act)
    {
        var refusal = !act.Lot.AwaitsSecondOpening
            && !(act.Lot.Stage == LotStage.Closed
                && (act.Lot.Called is not null || SuspensionRules.NeedsNewOpeningTime(act.Tender, act.Lot)))
            ? TenderRefusal.WrongStage.With("stage", act.Lot.Stage)
            : Opening <= act.At || Opening > act.At.AddDays(DecryptionWindowRules.MaxNoticeDays) ? TenderRefusal.ScheduleMalformed.With("field", "opening")
            : null;
        return refusal is not null ? refusal : new OpeningCalled(act.Id, Opening) { At = act.At, By = act.Actor };
    }
}

/// <summary>A time was announced for the lot's bid opening, which cannot begin earlier.</summary>
[Title("通知开标时间", "Opening announced")]
[ReplayCheck("opening-began")]
public sealed record OpeningCalled(LotId Lot, DateTimeOffset Opening) : LotEvent(Lot)
{
    internal override Lot Evolve(Lot lot) => lot.InOpening(this, opening => opening) with
    {
        Called = this, DrawRequest = lot.Opening is null ? lot.DrawRequest?.NotBefore(Opening) : lot.DrawRequest,
    };

    internal override TenderCommand ToCommand(IReplayContext replay) => new CallOpening(Lot, Opening);
}
