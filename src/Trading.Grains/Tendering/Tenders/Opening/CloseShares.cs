using Trading.Grains.Acts;
using Trading.Grains.Shell;
using Trading.Proofs.Records;

namespace Trading.Grains.Tenders;

/// <summary>
/// The opening's host stops waiting for the custodians' key shares. Only bids that already have enough valid shares are
/// opened.
/// </summary>
[Act("不再等待保管人",
    "Stops waiting for key shares; bids with a quorum are opened, and the rest fail through no fault of their bidders.",
    IsFinal = true)]
[Within(TenderPhase.Opening)]
[Mandated(MandatePower.Opening)]
[By(Role.Organisation, Role.Agency), During(LotStage.CustodianRelease)]
public sealed record CloseShares(LotId Lot) : LotCommand(Lot)
{
    /// <summary>
    /// Stops waiting for the custodians' key shares, so that an absent custodian or invalid shares do not delay the
    /// bids that can be opened. There are two conditions. A quorum of custodians must have submitted shares, unless the
    /// quorum was waived. Since the last submission or the waiver, affected bidders must also have had as long to act
    /// as a decryption window lasts.
    /// </summary>
    internal override Decision<TenderEvent> Decide(LotCommandContext act)
    {
        var isQuorum = AbsentCustodianRules.IsQuorum(act.Notice, act.Lot, act.Opening.Shares.Count);
        if (act.Opening.SharesClosed is { } closed)
        {
            return TenderRefusal.WindowOver.With("window_ended", UtcText.Of(closed.At));
        }

        var isWaitRunning = isQuorum
            && (act.Opening.SuspendedAt ?? act.At) < OpeningVerdictRules.WaitEnds(act.Notice, act.Lot);
        if (isWaitRunning)
        {
            return TenderRefusal.WindowRunning
                .With("window_ends", UtcText.Of(OpeningVerdictRules.WaitEnds(act.Notice, act.Lot)));
        }

        if (!isQuorum)
        {
            return OpeningVerdictRules.TooFewCustodians(act.Notice, act.Opening);
        }

        return new SharesClosed(act.Id) { At = act.At, By = act.Actor };
    }
}

/// <summary>
/// The bid opening stopped accepting custodians' key shares. A bid with too few shares cannot be decrypted, and its
/// bidder is not at fault.
/// </summary>
[Title("不再等待保管人解密", "Custodians' decryption closed", InDossier = "不再等待保管人")]
[ReplayCheck("shares")]
public sealed record SharesClosed(LotId Lot) : LotEvent(Lot)
{
    internal override Lot Evolve(Lot lot) => lot.InOpening(this, opening => opening with { SharesClosed = this });

    internal override TenderCommand ToCommand(IReplayContext replay) => new CloseShares(Lot);
}
