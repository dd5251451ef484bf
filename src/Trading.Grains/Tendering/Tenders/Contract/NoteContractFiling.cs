using Trading.Grains.Acts;
using Trading.Grains.Law;
using Trading.Grains.Shell;

namespace Trading.Grains.Tenders;

/// <summary>
/// Records the date on which the finance department received its copy of the contract (登记合同备案, 政府采购法 第四十七条).
/// </summary>
[Act("登记合同备案", "Records the day on which the finance department received a copy of the contract.")]
[By(Role.Tenderee, Role.Agency), During(LotStage.Awarded)]
public sealed record NoteContractFiling(LotId Lot, DateOnly Day) : LotCommand(Lot)
{
    internal override Decision<TenderEvent> Decide(LotCommandContext act)
    {
        var award = act.Lot.Award;
        if (!ContractPack.For(TenderTimeLimitCalculator.FindRulePack(act.Tender).Kind).HasClock(ContractRuleIds.Filing))
        {
            return TenderRefusal.FilingNotAsked;
        }

        if (award.Contract is not { } signed)
        {
            return TenderRefusal.ContractNotSigned;
        }

        if (award.Filing is not null)
        {
            return TenderRefusal.NotedAlready;
        }

        if (Day < signed.Day || Day > BeijingDay.Of(act.At))
        {
            return TenderRefusal.DayImpossible;
        }

        return new ContractFilingNoted(act.Id, Day) { At = act.At, By = act.Actor };
    }
}

/// <summary>A copy of the contract went to the finance department on this day.</summary>
[Title("登记合同备案", "Filing of the contract recorded")]
[ReplayCheck("contract")]
public sealed record ContractFilingNoted(LotId Lot, DateOnly Day) : LotEvent(Lot)
{
    internal override Lot Evolve(Lot lot) => lot with { Award = lot.Award with { Filing = this } };

    internal override TenderCommand ToCommand(IReplayContext replay) => new NoteContractFiling(Lot, Day);
}
