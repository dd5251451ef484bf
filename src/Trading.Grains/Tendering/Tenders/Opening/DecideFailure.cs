using System.Collections.Immutable;
using Trading.Grains.Acts;
using Trading.Grains.Shell;

namespace Trading.Grains.Tenders;

/// <summary>
/// Proposes who is responsible for a bid's failed decryption. The proposal takes effect when the opening's host and the
/// supervisor agree.
/// </summary>
[Act("认定解密失败责任", "Decides who is responsible for a failed decryption.", IsFinal = true)]
[Within(TenderPhase.Opening)]
[By(Role.Organisation, Role.Supervisor), During(LotStage.BidderRelease)]
public sealed record DecideFailure(LotId Lot, PartyId Bidder, Attribution Attribution, string Reason)
    : LotCommand(Lot), IHeldByLoss
{
    /// <summary>
    /// Records the proposal on who is responsible. If the latest proposals of the opening's host and the supervisor now
    /// agree, also records the decision.
    /// </summary>
    internal override Decision<TenderEvent> Decide(LotCommandContext act)
    {
        var release = act.Opening.ReleaseOf(Bidder);
        if (act.Lot.BidInOpening(Bidder) is null)
        {
            return TenderRefusal.NoLiveBid;
        }

        if (!act.Opening.IsWindowOver(Bidder, act.At))
        {
            return TenderRefusal.WindowRunning;
        }

        if (release.IsReleased)
        {
            return TenderRefusal.AlreadyReleased;
        }

        if (!DecryptionWindowRules.IsValidReason(Reason) || !Enum.IsDefined(Attribution))
        {
            return TenderRefusal.ReasonMissing;
        }

        var isSecondReset = Attribution == Attribution.Reset && release.WindowEnds is not null;
        if (release.Decided is not null || isSecondReset)
        {
            return TenderRefusal.AlreadyDecided;
        }

        if (Attribution == Attribution.Bidder && release.WasInterrupted)
        {
            return TenderRefusal.BidderWasInterrupted;
        }

        if (Attribution == Attribution.Bidder && LostHistory.RulesOutBlame(act.Tender, act.Lot, Bidder))
        {
            return TenderRefusal.BidderWasInterrupted with
            {
                English =
                    "The bidder cannot be held responsible, because it may have withdrawn, replaced or decrypted its "
                    + "bid in a period whose records were lost. Reset its decryption window, or attribute the failure "
                    + "to the platform.",
                Chinese = "该投标人可能已在数据丢失时段撤回、替换或者解密，不能认定为投标人原因：请重置其时限，或者认定为非投标人原因。",
            };
        }

        if (Attribution == Attribution.Bidder && AmendmentImpact.IsOutdated(act.Tender, act.Lot, Bidder))
        {
            return TenderRefusal.BidWasOutdated;
        }

        var proposed = new FailureProposed(act.Id, Bidder, Attribution, Reason) { At = act.At, By = act.Actor };
        var other = act.Actor.Role == Role.Supervisor ? Role.Organisation : Role.Supervisor;
        if (release.Proposals.GetValueOrDefault(other)?.Attribution != Attribution)
        {
            return proposed;
        }

        DateTimeOffset? window = Attribution == Attribution.Reset
            ? act.At.AddMinutes(act.Notice.Schedule.ReleaseWindowMinutes)
            : null;
        return ImmutableArray.Create<TenderEvent>(
            proposed,
            new FailureDecided(act.Id, Bidder, Attribution, Reason, window) { At = act.At, By = act.Actor });
    }
}

[Title("提出解密失败责任意见", "Opinion on a failed decryption submitted", InDossier = "提出责任意见")]
[ReplayCheck("window")]
public sealed record FailureProposed(LotId Lot, PartyId Bidder, Attribution Attribution, string Reason) : LotEvent(Lot)
{
    internal override Lot Evolve(Lot lot) =>
        lot.InOpening(this, opening => opening.Of(Bidder, release => release with { Proposals = release.Proposals.SetItem(By.Role, this) }));

    internal override TenderCommand ToCommand(IReplayContext replay) => new DecideFailure(Lot, Bidder, Attribution, Reason);
}

[Title("认定解密失败责任", "Responsibility for a failed decryption decided")]
[ReplayCheck("window")]
public sealed record FailureDecided(
    LotId Lot, PartyId Bidder, Attribution Attribution, string Reason, DateTimeOffset? WindowEnds) : LotEvent(Lot)
{
    internal override Lot Evolve(Lot lot) => lot.InOpening(this, opening => opening.Of(Bidder, release => release.Decide(this)));
}
