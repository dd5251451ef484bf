using System.Collections.Immutable;
using Trading.Grains.Acts;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Tenders;

/// <summary>
/// Proposes how the bid opening should continue when key custodians are absent. The proposal takes effect once the
/// opening's host and the supervisor agree.
/// </summary>
[Act("处理保管人缺席", "Decides how an opening proceeds when too few custodians attend.", IsFinal = true)]
[Within(TenderPhase.Opening)]
[By(Role.Organisation, Role.Supervisor), During(LotStage.Closed, LotStage.WindowShutting, LotStage.CustodianRelease)]
public sealed record DecideCustody(LotId Lot, CustodyWay Way, string Reason) : LotCommand(Lot)
{
    /// <summary>
    /// The article under which a bid that stays unopened through no fault of its bidder is deemed withdrawn.
    /// </summary>
    private const string Article = "电子招标投标办法 第三十一条";

    internal override Decision<TenderEvent> Decide(LotCommandContext act)
    {
        var wait = AbsentCustodianRules.Of(act.Tender, act.Lot);
        if (wait is null)
        {
            return TenderRefusal.CustodiansThere;
        }

        if (act.At < wait.Until)
        {
            return TenderRefusal.CustodiansAwaited.With("until", UtcText.Of(wait.Until)).With("source", wait.Source);
        }

        if (!Enum.IsDefined(Way) || !DecryptionWindowRules.IsValidReason(Reason))
        {
            return TenderRefusal.ReasonMissing;
        }

        if (Way == CustodyWay.Successor && act.Lot.Gap.Decided.Any(one => one.Way == Way))
        {
            return TenderRefusal.AlreadyDecided;
        }

        var proposed = new CustodyProposed(act.Id, Way, Reason) { At = act.At, By = act.Actor };
        var other = act.Actor.Role == Role.Supervisor ? Role.Organisation : Role.Supervisor;
        if (act.Lot.Gap.Proposals.GetValueOrDefault(other)?.Way != Way)
        {
            return proposed;
        }

        var decided = new CustodyDecided(act.Id, Way, Reason) { At = act.At, By = act.Actor };
        return Way switch
        {
            CustodyWay.Retender => ImmutableArray.Create<TenderEvent>(proposed, decided, new LotFailed(act.Id, Article) { At = act.At, By = act.Actor }),
            // Custodians normally sign the statement that closes the decryption window. The decision to proceed without
            // the absent custodians closes the window without their signatures.
            CustodyWay.SealRecords when act.Lot.Stage == LotStage.WindowShutting => ImmutableArray.Create<TenderEvent>(
                proposed, decided, new WindowShut(act.Id, Digest.OfUtf8(act.Opening.Closed!.Text)) { At = act.At, By = act.Actor }),
            _ => ImmutableArray.Create<TenderEvent>(proposed, decided),
        };
    }
}

[Title("提出保管人缺席的处理意见", "Opinion on absent custodians submitted")]
[ReplayCheck("shares")]
public sealed record CustodyProposed(LotId Lot, CustodyWay Way, string Reason) : LotEvent(Lot)
{
    internal override Lot Evolve(Lot lot) => lot with { Gap = lot.Gap with { Proposals = lot.Gap.Proposals.SetItem(By.Role, this) } };

    internal override TenderCommand ToCommand(IReplayContext replay) => new DecideCustody(Lot, Way, Reason);
}

[Title("处理保管人缺席", "Decision on absent custodians recorded")]
[ReplayCheck("shares")]
public sealed record CustodyDecided(LotId Lot, CustodyWay Way, string Reason) : LotEvent(Lot)
{
    internal override Lot Evolve(Lot lot) => lot with
    {
        Gap = lot.Gap with { Proposals = lot.Gap.Proposals.Clear(), Decided = lot.Gap.Decided.Add(this) },
        Ending = Way == CustodyWay.Retender ? new LotEnding(FailureCause.CustodiansMissing, Reason) : lot.Ending,
    };
}
