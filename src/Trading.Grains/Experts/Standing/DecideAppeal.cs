using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Grains.Shell;

namespace Trading.Grains.Experts;

/// <summary>
/// Decides an expert's appeal against a deduction of points. The deciding supervisor must not be the person who made
/// the deduction.
/// </summary>
[Act("处理考评申诉", "Upholds or cancels a deduction on appeal.")]
[By(Role.Supervisor)]
public sealed record DecideAppeal(ExpertNumber Number, int Assessment, bool Stands, string Reason) : ExpertCommand
{
    internal override Decision<ExpertEvent> Decide(ExpertPool pool, CommandEnvelope<ExpertCommand> act)
    {
        if (ExpertRules.Check(pool, Number, Reason) is { } refusal)
        {
            return refusal;
        }

        if (ExpertRules.Find(pool, Number, Assessment) is not { Appeal: not null, Stands: null } appealed)
        {
            return ExpertRefusal.NothingToAppeal;
        }

        if (act.Actor.Is(appealed.By))
        {
            return ExpertRefusal.DecidedBySame;
        }

        return new AppealDecided(Number, Assessment, Stands, Reason) { At = act.ReceivedAt, By = act.Actor };
    }
}

/// <summary>A supervisor decided an expert's appeal against a deduction (处理考评申诉).</summary>
[Title("处理考评申诉", "Appeal decided")]
[Visible(Visibility.Restricted)]
public sealed record AppealDecided(ExpertNumber Number, int Assessment, bool Stands, string Reason) : ExpertEvent
{
    internal override ExpertPool Evolve(ExpertPool pool) =>
        pool.Change(Number, member => member.Change(Assessment, one => one with { Stands = Stands, Decision = Reason }));
}
