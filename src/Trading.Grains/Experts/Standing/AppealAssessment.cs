using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Grains.Shell;

namespace Trading.Grains.Experts;

/// <summary>
/// 申诉: an expert appeals against a deduction of assessment points. Each deduction can be appealed only once.
/// </summary>
/// <param name="Assessment">The number of the assessment being appealed.</param>
[Act("考评申诉", "Appeals against a deduction of the caller's assessment points.")]
[By(Role.Expert)]
public sealed record AppealAssessment(ExpertNumber Number, int Assessment, string Text) : ExpertCommand
{
    internal override Decision<ExpertEvent> Decide(ExpertPool pool, CommandEnvelope<ExpertCommand> act)
    {
        if (ExpertRules.Check(pool, Number, Text) is { } refusal)
        {
            return refusal;
        }

        if (pool.Members[Number].Expert.Party != act.Actor.Party)
        {
            return ExpertRules.WrongRoleRefusal(act);
        }

        if (ExpertRules.Find(pool, Number, Assessment) is not { Appeal: null })
        {
            return ExpertRefusal.NothingToAppeal;
        }

        return new AssessmentAppealed(Number, Assessment, Text) { At = act.ReceivedAt, By = act.Actor };
    }
}

/// <summary>An expert appealed against a deduction of points (申诉).</summary>
[Title("考评申诉", "Assessment appealed")]
[Visible(Visibility.Restricted)]
public sealed record AssessmentAppealed(ExpertNumber Number, int Assessment, string Text) : ExpertEvent
{
    internal override ExpertPool Evolve(ExpertPool pool) =>
        pool.Change(Number, member => member.Change(Assessment, one => one with { Appeal = Text }));
}
