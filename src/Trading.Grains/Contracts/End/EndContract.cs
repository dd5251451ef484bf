using Trading.Evaluation;
using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Grains.Shell;

namespace Trading.Grains.Contracts;

/// <summary>Marks the contract as fully performed (履行完毕), once all payments, refunds and signatures are done.</summary>
[Act("登记合同履行完毕", "Records that a contract was fully performed.", IsFinal = true)]
[By(Role.Tenderee, Role.Agency)]
public sealed record EndContract : ContractCommand
{
    internal override bool Performs(Contract contract) => true;

    internal override Decision<ContractEvent> Decide(Contract contract, CommandEnvelope<ContractCommand> act)
    {
        if (contract.SignedOn is null || contract.Papers.Any(one => one.IsOpen))
        {
            return ContractRefusal.ContractStillOpen.With("field", "papers");
        }

        if (contract.Payables.Any(one => one.Open > Money.Zero))
        {
            return ContractRefusal.ContractStillOpen.With("field", "payments");
        }

        if (contract.Securities.Any(one => one.Released is null))
        {
            return ContractRefusal.ContractStillOpen.With("field", "securities");
        }

        return new ContractEnded(IsTerminated: false) { At = act.ReceivedAt, By = act.Actor };
    }
}

/// <summary>The contract ended (合同终结).</summary>
/// <param name="IsTerminated">Whether it ended before full performance, such as by a termination agreement.</param>
[Title("登记合同履行完毕", "Contract ended")]
[Visible(Visibility.Restricted)]
[ReplayCheck("end")]
public sealed record ContractEnded(bool IsTerminated) : ContractEvent
{
    internal override Contract Evolve(Contract contract) => contract with { Ended = this };

    internal override ContractCommand ToCommand() => IsTerminated ? new VoidSale() : new EndContract();
}
