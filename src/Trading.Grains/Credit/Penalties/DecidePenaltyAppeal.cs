using Trading.Grains.Acts;
using Trading.Grains.Shell;

namespace Trading.Grains.Credit;

/// <summary>
/// A supervisor other than the one who recorded the penalty decides the appeal against it (处理对处罚决定的申诉).
/// </summary>
[Act("处理对处罚决定的申诉", "Another supervisor upholds the penalty or lifts it.", IsFinal = true)]
[By(Role.Supervisor)]
public sealed record DecidePenaltyAppeal(int Number, bool Stands, string Reason) : CreditCommand
{
    internal override Decision<CreditEvent> Decide(CreditBook book, CommandEnvelope<CreditCommand> act)
    {
        if (book.Find(Number) is not { RepairedAt: null } penalty)
        {
            return CreditRefusal.PenaltyUnknown.With("number", Number);
        }

        if (penalty is not { Appeal: not null, Stands: null })
        {
            return CreditRefusal.PenaltyNotAppealed;
        }

        if (act.Actor.Is(penalty.By.Certificate))
        {
            return CreditRefusal.PenaltyDecidedBySame;
        }

        if (!CreditRegisterRules.IsLine(Reason, 500))
        {
            return CreditRefusal.PenaltyReasonMissing;
        }

        return new PenaltyAppealDecided(Number, Stands, Reason) { At = act.ReceivedAt, By = act.Actor };
    }
}

/// <summary>An appeal against a penalty was decided.</summary>
/// <param name="Stands">
/// True if the penalty is upheld. False if it is lifted, after which it is neither published nor applied.
/// </param>
[Title("处理对处罚决定的申诉", "Appeal against a penalty decided")]
public sealed record PenaltyAppealDecided(int Number, bool Stands, string Reason) : CreditEvent
{
    internal override CreditBook Evolve(CreditBook book) => book.Change(Number, one => one with { Stands = Stands, Answer = Reason });
}
