using Trading.Grains.Acts;
using Trading.Grains.Shell;
using Trading.Proofs.Records;

namespace Trading.Grains.Tenders;

/// <summary>Postpones an opening that has not begun (推迟开标). Bidding stays closed.</summary>
[Act("推迟开标", "Postpones an opening that has not begun, with a public reason.", IsFinal = true)]
[Within(TenderPhase.Opening)]
[Mandated(MandatePower.Opening)]
[By(Role.Organisation, Role.Agency), During(LotStage.Closed)]
public sealed record PostponeOpening(LotId Lot, DateTimeOffset Opening, string Reason) : LotCommand(Lot)
{
    internal override Decision<TenderEvent> Decide(LotCommandContext act)
    {
        var before = act.Lot.Called?.Opening ?? act.Notice.Schedule.Opening;
        if (SuspensionRules.NeedsNewOpeningTime(act.Tender, act.Lot))
        {
            return TenderRefusal.OpeningNotCalled;
        }

        var isLater = Opening > act.At && Opening > before;
        if (!isLater || Opening > act.At.AddDays(DecryptionWindowRules.MaxNoticeDays))
        {
            return TenderRefusal.OpeningNotLater.With("opening", UtcText.Of(before));
        }

        if (!EnquiryRules.IsValidText(Reason))
        {
            return TenderRefusal.ReasonMissing;
        }

        return new OpeningPostponed(act.Id, Opening, Reason) { At = act.At, By = act.Actor };
    }
}

/// <summary>The opening was postponed to a new time.</summary>
[Title("推迟开标", "Opening postponed")]
[ReplayCheck("opening-began")]
public sealed record OpeningPostponed(LotId Lot, DateTimeOffset Opening, string Reason) : LotEvent(Lot)
{
    internal override Lot Evolve(Lot lot) => lot with
    {
        Called = new OpeningCalled(Lot, Opening) { At = At, By = By }, Postponed = this, DrawRequest = lot.DrawRequest?.NotBefore(Opening),
    };

    internal override TenderCommand ToCommand(IReplayContext replay) => new PostponeOpening(Lot, Opening, Reason);
}
