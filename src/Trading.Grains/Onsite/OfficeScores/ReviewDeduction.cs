using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Grains.Shell;
using Trading.Grains.Typing;

namespace Trading.Grains.OfficeScores;

/// <summary>
/// Decides a department's objection to points deducted from its performance score (答复考核异议). Accepting the objection
/// cancels the deduction.
/// </summary>
[Act("答复考核异议", "Accepts or rejects a department's objection to a deduction.")]
[By(Role.Supervisor)]
public sealed record ReviewDeduction(string Key, bool IsAccepted, string Reason) : OfficeScoreCommand
{
    internal override Decision<OfficeScoreEvent> Decide(
        OfficeScoreRegister register, CommandEnvelope<OfficeScoreCommand> act)
    {
        if (register.Find(Key) is not { AwaitsAnswer: true } found)
        {
            return OfficeScoreRefusal.DeductionUnknown;
        }

        if (found.Deduction.DecidedBy.Any(act.Actor.Is))
        {
            return OfficeScoreRefusal.ScoreNeedsAnother;
        }

        if (!UserInputParser.IsLine(Reason, OfficeScoreRegister.ReasonLimit))
        {
            return OfficeScoreRefusal.ScoreReasonMissing;
        }

        return new DeductionReviewed(Key, IsAccepted, Reason) { At = act.ReceivedAt, By = act.Actor };
    }
}

[Title("答复考核异议", "Objection to a deduction answered")]
[Visible(Visibility.Restricted)]
public sealed record DeductionReviewed(string Key, bool IsAccepted, string Reason) : OfficeScoreEvent
{
    internal override OfficeScoreRegister Evolve(OfficeScoreRegister register) =>
        register.Change(Key, one => one with { Reviewed = this });
}
