using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Grains.Shell;
using Trading.Grains.Typing;

namespace Trading.Grains.OfficeScores;

/// <summary>Objects to a deduction from a department's monthly score (对考核扣分提出异议).</summary>
[Act("对考核扣分提出异议", "Objects to a deduction from the caller's department before publication.")]
[By(Role.Reception, Role.Organisation, Role.Attestation)]
public sealed record ContestDeduction(string Key, string Reason) : OfficeScoreCommand
{
    internal override Decision<OfficeScoreEvent> Decide(
        OfficeScoreRegister register, CommandEnvelope<OfficeScoreCommand> act)
    {
        if (register.Find(Key) is not { Applies: true, Contested: null } found
            || found.Deduction.Office != act.Actor.Role)
        {
            return OfficeScoreRefusal.DeductionUnknown;
        }

        if (!register.CanContest(found, act.ReceivedAt))
        {
            return OfficeScoreRefusal.ScoreObjectionLate;
        }

        if (!UserInputParser.IsLine(Reason, OfficeScoreRegister.ReasonLimit))
        {
            return OfficeScoreRefusal.ScoreReasonMissing;
        }

        return new DeductionContested(Key, Reason) { At = act.ReceivedAt, By = act.Actor };
    }
}

[Title("对考核扣分提出异议", "Deduction contested")]
[Visible(Visibility.Restricted)]
public sealed record DeductionContested(string Key, string Reason) : OfficeScoreEvent
{
    internal override OfficeScoreRegister Evolve(OfficeScoreRegister register) =>
        register.Change(Key, one => one with { Contested = this });
}
