using Trading.Grains.Acts;
using Trading.Grains.Law;
using Trading.Grains.Shell;

namespace Trading.Grains.Tenders;

/// <summary>
/// Records the approval (登记批准) of a single source by a finance department at city level or above (政府采购法 第二十七条).
/// </summary>
/// <param name="Authority">The approver.</param>
/// <param name="Approval">The reference number of the approval letter.</param>
/// <param name="Day">The approval date.</param>
[Act("登记单一来源的批准", "Records the finance department's approval of a single source.", IsFinal = true)]
[By(Role.Tenderee, Role.Agency), During(LotStage.Registered)]
public sealed record NoteSourceApproval(LotId Lot, string Authority, string Approval, DateOnly Day) : LotCommand(Lot)
{
    internal override Decision<TenderEvent> Decide(LotCommandContext act)
    {
        if (SingleSourceRules.CheckStated(act) is { } unstated)
        {
            return unstated;
        }

        var source = act.Tender.Sources[act.Id];

        // The approval date must not precede the end of the public notice period or the last supplementary
        // justification. With no notice period, it may even precede the tender's registration.
        var isEarly = new[] { source.Stated.Until, source.Arguments.LastOrDefault()?.At }.Max() is { } earliest
            && Day < BeijingDay.Of(earliest);
        if (!SingleSourceRules.IsLine(Authority))
        {
            return SingleSourceRefusal.SourceMalformed.With("field", "authority");
        }

        if (!SingleSourceRules.IsLine(Approval))
        {
            return SingleSourceRefusal.SourceMalformed.With("field", "approval");
        }

        if (source.StageAt(act.At) != SourceStage.AwaitsApproval)
        {
            return SingleSourceRules.CheckPendingStep(source, act.At) ?? SingleSourceRefusal.SourceNeedsNoApproval;
        }

        if (isEarly || Day > BeijingDay.Of(act.At))
        {
            return SingleSourceRefusal.SourceApprovalDay;
        }

        var publicityRule = TenderTimeLimitCalculator.FindRulePack(act.Tender).Clock(RuleIds.SourcePublicity);
        if (Day < publicityRule.EffectiveFrom)
        {
            return SingleSourceRefusal.SourceApprovalDay;
        }

        return new SourceApproved(act.Id, Authority, Approval, Day) { At = act.At, By = act.Actor };
    }
}

[Title("登记单一来源的批准", "Single source approved")]
[ReplayCheck("single-source")]
public sealed record SourceApproved(LotId Lot, string Authority, string Approval, DateOnly Day) : SourceEvent(Lot)
{
    internal override Source? Evolve(Source? source) => source is null ? null : source with { Approved = this };

    internal override TenderCommand ToCommand(IReplayContext replay) => new NoteSourceApproval(Lot, Authority, Approval, Day);
}
