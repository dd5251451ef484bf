using Trading.Grains.Acts;
using Trading.Grains.Evaluations;
using Trading.Grains.Shell;

namespace Trading.Grains.Tenders;

/// <summary>
/// The published result was withdrawn (撤回公示的结果) because an objection or complaint led to a re-evaluation. The reason is
/// public, and the earlier result stays in the archive.
/// </summary>
[Title("撤回公示，重新评审", "Result withdrawn for re-evaluation")]
[ReplayCheck("committee-seats")]
public sealed record ResultWithdrawn(LotId Lot, ReevaluationOrder Order) : LotEvent(Lot)
{
    /// <summary>True if the only evidence for the withdrawal is the tenderee's statement; otherwise null.</summary>
    public bool? IsUnproven { get; init; }

    internal override Lot Evolve(Lot lot)
    {
        // The tenderee answers objections itself, so only a recorded decision on a complaint comes from the authority.
        var isOrdered = By.Role == Role.Supervisor || (Order is { Decision: not null, Objection: null } && IsUnproven is null);
        return ReevaluationRules.Begin(lot, Order, At, isUnsupervised: !isOrdered) with
        {
            UnprovenSteps = IsUnproven == true ? lot.UnprovenSteps.Add(At) : lot.UnprovenSteps,
        };
    }

    internal override TenderCommand ToCommand(IReplayContext replay) => Order.ToCommand(Lot);
}
