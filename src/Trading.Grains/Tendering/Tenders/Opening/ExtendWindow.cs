using Trading.Grains.Acts;
using Trading.Grains.Outages;
using Trading.Grains.Shell;
using Trading.Proofs.Records;

namespace Trading.Grains.Tenders;

/// <summary>
/// The opening's host extends the bidders' decryption window. This is possible only once, and only if the tender's
/// opening policy allows it.
/// </summary>
[Act("延长解密时限", "Extends the decryption window, once.", IsFinal = true)]
[Within(TenderPhase.Opening)]
[Mandated(MandatePower.Opening)]
[By(Role.Organisation, Role.Agency), During(LotStage.BidderRelease)]
public sealed record ExtendWindow(LotId Lot, int Minutes, string Reason) : LotCommand(Lot)
{
    internal override Decision<TenderEvent> Decide(LotCommandContext act)
    {
        if (PausedClock.IsStopped(act.Opening.WindowEnds))
        {
            return OutageRefusal.ClockPaused;
        }

        if (act.At >= act.Opening.WindowEnds)
        {
            return TenderRefusal.WindowOver;
        }

        if (!act.Notice.Policy.Remedies.Contains(Remedy.ExtendOnce)
            || Minutes is < 1 or > DecryptionWindowRules.MaxExtensionMinutes)
        {
            return TenderRefusal.RemedyNotAllowed.With("maximum_minutes", DecryptionWindowRules.MaxExtensionMinutes);
        }

        if (act.Opening.IsExtended)
        {
            return TenderRefusal.AlreadyExtended;
        }

        if (!DecryptionWindowRules.IsValidReason(Reason))
        {
            return TenderRefusal.ReasonMissing;
        }

        var windowEnds = act.Opening.WindowEnds.AddMinutes(Minutes);
        return new WindowExtended(act.Id, windowEnds, Reason) { At = act.At, By = act.Actor };
    }
}

[Title("延长解密时限", "Decryption window extended")]
[ReplayCheck("window")]
public sealed record WindowExtended(LotId Lot, DateTimeOffset WindowEnds, string Reason) : LotEvent(Lot)
{
    internal override Lot Evolve(Lot lot) => lot.InOpening(this, opening => opening with { WindowEnds = WindowEnds, IsExtended = true });

    internal override TenderCommand ToCommand(IReplayContext replay) =>
        new ExtendWindow(Lot, (int)(WindowEnds - replay.Before.Lots[Lot].Opening!.WindowEnds).TotalMinutes, Reason);
}
