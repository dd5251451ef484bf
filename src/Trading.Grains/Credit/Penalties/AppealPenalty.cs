using Trading.Grains.Acts;
using Trading.Grains.Law;
using Trading.Grains.Shell;

namespace Trading.Grains.Credit;

/// <summary>Appeals against a penalty (对处罚决定提出申诉). The penalty stays in force during the appeal.</summary>
[Act("对处罚决定提出申诉", "Appeals against a penalty imposed on the caller's company.")]
[By(Role.Bidder, Role.Tenderee, Role.Agency)]
public sealed record AppealPenalty(int Number, string Reason) : CreditCommand
{
    internal override Decision<CreditEvent> Decide(CreditBook book, CommandEnvelope<CreditCommand> act)
    {
        if (book.Find(Number) is not { } penalty || !penalty.IsShownOn(BeijingDay.Of(act.ReceivedAt)))
        {
            return CreditRefusal.PenaltyUnknown.With("number", Number);
        }

        if (penalty.Given.Company != act.Actor.Party)
        {
            return CreditRefusal.PenaltyOfOther;
        }

        if (penalty.Appeal is not null)
        {
            return CreditRefusal.PenaltyAppealed;
        }

        if (!CreditRegisterRules.IsLine(Reason, 500))
        {
            return CreditRefusal.PenaltyReasonMissing;
        }

        return new PenaltyAppealed(Number, Reason) { At = act.ReceivedAt, By = act.Actor };
    }
}

[Title("对处罚决定提出申诉", "Penalty appealed")]
public sealed record PenaltyAppealed(int Number, string Reason) : CreditEvent
{
    internal override CreditBook Evolve(CreditBook book) => book.Change(Number, one => one with { Appeal = Reason });
}
