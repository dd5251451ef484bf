using Trading.Grains.Acts;
using Trading.Grains.Law;
using Trading.Grains.Shell;

namespace Trading.Grains.Credit;

/// <summary>
/// Records a credit repair (信用修复), after which the penalty is neither shown nor applied (信用修复管理办法 第三条).
/// </summary>
[Act("登记信用修复", "Notes that a company's credit was repaired: the penalty is neither shown nor used any more.", IsFinal = true)]
[By(Role.Supervisor)]
public sealed record RepairPenalty(int Number, string Reason) : CreditCommand
{
    internal override Decision<CreditEvent> Decide(CreditBook book, CommandEnvelope<CreditCommand> act)
    {
        if (book.Find(Number) is not { } penalty || !penalty.IsShownOn(BeijingDay.Of(act.ReceivedAt)))
        {
            return CreditRefusal.PenaltyUnknown.With("number", Number);
        }

        if (!CreditRegisterRules.IsLine(Reason, 500))
        {
            return CreditRefusal.PenaltyReasonMissing;
        }

        if (!penalty.MayBeRepairedAt(act.ReceivedAt))
        {
            return CreditRefusal.PenaltyStillRuns;
        }

        return new PenaltyRepaired(Number, Reason) { At = act.ReceivedAt, By = act.Actor };
    }
}

[Title("登记信用修复", "Credit repaired")]
public sealed record PenaltyRepaired(int Number, string Reason) : CreditEvent
{
    internal override CreditBook Evolve(CreditBook book) => book.Change(Number, one => one with { RepairedAt = At });
}
