using System.Collections.Immutable;
using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Grains.Law;
using Trading.Grains.Shell;

namespace Trading.Grains.Outages;

/// <summary>
/// Reports an act that the journal lacks. The server has checked the receipt, and afterwards pauses its procedure.
/// </summary>
/// <param name="Began">The time of the procedure's first event.</param>
[Act("出示回执", "Presents a receipt whose act the centre has lost. Its procedure pauses, and the supervisor gets a task.")]
[By(
    Role.Bidder, Role.Tenderee, Role.Agency, Role.Expert, Role.Custodian, Role.Reception, Role.Organisation,
    Role.Attestation, Role.Supervisor)]
public sealed record PresentReceipt(SupervisedProcedure Procedure, DateTimeOffset Began, LostAct Act) : OutageCommand
{
    /// <summary>The longest time between receiving a command and committing it that a snapshot is assumed to cut.</summary>
    private static readonly TimeSpan InFlight = TimeSpan.FromMinutes(1);

    internal override bool ConcernsOneProcedure => true;

    internal override Decision<OutageEvent> Decide(OutageRegister register, CommandEnvelope<OutageCommand> act)
    {
        var known = register.FindLoss(Procedure.Kind, Procedure.Id, Act.ReceivedAt);
        if (known is not null && (known.Acts.Contains(Act) || known.Acts.Length >= ProvenLoss.ActLimit))
        {
            return ImmutableArray<OutageEvent>.Empty;
        }

        var calendar = (act.Law ?? LawInForce.OfRelease).Calendar;
        var due = known?.Due ?? WorkingHours.Add(calendar, act.ReceivedAt, ProcedurePause.ResponseTime);
        var number = known?.Number ?? (register.Losses is [.., var last] ? last.Number + 1 : 1);

        // The sender may be a bidder, who stays secret until the opening.
        return new LossProven(number, Procedure, known?.Period ?? PeriodOf(register, act.ReceivedAt), Act, due)
        {
            At = act.ReceivedAt, By = Actor.Withheld,
        };
    }

    /// <summary>
    /// After a rollback, the journal shows the lost period as an ordinary outage. Without one, nothing tells when the
    /// loss began or ended. The period becomes public, so it never depends on the receipt's own time.
    /// </summary>
    private ServiceOutage PeriodOf(OutageRegister register, DateTimeOffset now)
    {
        var around = register.Recent.Select(one => one.Outage).LastOrDefault(one =>
            one.Cause != OutageCause.Reported && StartOf(one) <= Act.ReceivedAt && Act.ReceivedAt < one.Until);
        if (around is { IsRestore: true })
        {
            return around;
        }

        var (since, until) = around is null ? (Began, now) : (StartOf(around), around.Until);
        return new(OutageCause.Down, since, until) { IsRestore = true, IsProven = true };

        static DateTimeOffset StartOf(ServiceOutage outage) => outage.IsRestore == true ? outage.Since : outage.Since - InFlight;
    }
}

/// <summary>A receipt proved that a procedure has lost an act.</summary>
/// <param name="Number">The number of the loss, which all receipts of one procedure and period share.</param>
[Title("回执证明数据丢失", "Loss proved by a receipt")]
[Visible(Visibility.Restricted)]
public sealed record LossProven(
    int Number, SupervisedProcedure Procedure, ServiceOutage Period, LostAct Act, DateTimeOffset Due) : OutageEvent
{
    internal override OutageRegister Evolve(OutageRegister register)
    {
        var loss = register.Losses.FirstOrDefault(one => one.Number == Number) ?? new(Number, Procedure, Period, At);
        return register.With(loss with { Acts = loss.Acts.Add(Act), Due = Due });
    }
}
