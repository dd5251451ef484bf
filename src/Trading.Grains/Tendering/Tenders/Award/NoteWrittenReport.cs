using Trading.Grains.Acts;
using Trading.Grains.Law;
using Trading.Grains.Shell;

namespace Trading.Grains.Tenders;

/// <summary>
/// Records the date on which the authority received a works lot's written report (登记书面报告, 招标投标法 第四十七条).
/// </summary>
[Act("登记书面报告", "Records the day on which the authority received the written report.")]
[By(Role.Tenderee, Role.Agency), During(LotStage.CandidatesPublished, LotStage.Awarded)]
public sealed record NoteWrittenReport(LotId Lot, DateOnly Day) : LotCommand(Lot)
{
    internal override Decision<TenderEvent> Decide(LotCommandContext act)
    {
        var award = act.Lot.Award;
        if (!TenderTimeLimitCalculator.FindRulePack(act.Tender).HasClock(RuleIds.SupervisorReport))
        {
            return TenderRefusal.ReportNotAsked;
        }

        if (award.Report is not null)
        {
            return TenderRefusal.NotedAlready;
        }

        if (Day < BeijingDay.Of(award.Published!.Until) || Day > BeijingDay.Of(act.At))
        {
            return TenderRefusal.DayImpossible;
        }

        return new WrittenReportNoted(act.Id, Day) { At = act.At, By = act.Actor };
    }
}

/// <summary>The written report went to the authority on this day.</summary>
[Title("登记书面报告", "Written report recorded")]
[ReplayCheck("closed")]
public sealed record WrittenReportNoted(LotId Lot, DateOnly Day) : LotEvent(Lot)
{
    internal override Lot Evolve(Lot lot) => lot with { Award = lot.Award with { Report = this } };

    internal override TenderCommand ToCommand(IReplayContext replay) => new NoteWrittenReport(Lot, Day);
}
