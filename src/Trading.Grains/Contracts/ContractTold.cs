using Trading.Evaluation;
using Trading.Grains.Acts;
using Trading.Grains.Law;
using Trading.Grains.Shell;

namespace Trading.Grains.Contracts;

/// <summary>A contract's public status.</summary>
public enum ContractStanding
{
    /// <summary>The contract awaits signing (待签订) after an auction.</summary>
    Awaited,

    /// <summary>The contract is being performed (履行中).</summary>
    Performing,

    /// <summary>The contract has been fully performed (履行完毕).</summary>
    Ended,

    /// <summary>The contract was terminated early (已终止).</summary>
    Terminated,
}

/// <summary>
/// The publicly visible facts of a contract. Documents and payments are omitted, because only the parties and
/// supervisors may see them.
/// </summary>
/// <param name="Tender">The tender that led to the contract; null for an auction or a call-off.</param>
/// <param name="Price">The contract price, including supplementary agreements.</param>
/// <param name="Accepted">
/// The date on which a contract for a public service passed acceptance inspection; otherwise null.
/// </param>
public sealed record ContractFacts(
    TenderId? Tender, LotId? Lot, string? Auction, PartyId Winner, Money Price, DateOnly? SignedOn, ContractStanding Standing, DateOnly? Accepted)
{
    /// <summary>True if the contract was terminated by cancellation (撤销); otherwise null.</summary>
    public bool? IsCancelled { get; init; }

    internal static ContractFacts Of(Contract contract) => new(
        contract.Basis.Tender, contract.Basis.Lot, contract.Basis.Auction, contract.Basis.Winner, contract.Price, contract.SignedOn,
        StandingOf(contract),
        contract.InForce<AcceptancePaper>().Where(one => one.Paper is AcceptancePaper { Users: not null, IsPassed: true })
            .Select(one => (DateOnly?)BeijingDay.Of(one.SignedAt!.Value)).LastOrDefault())
        {
            IsCancelled = contract.IsCancelled ? true : null,
        };

    private static ContractStanding StandingOf(Contract contract)
    {
        if (contract.Ended is { } ended)
        {
            return ended.IsTerminated ? ContractStanding.Terminated : ContractStanding.Ended;
        }

        return contract.SignedOn is null ? ContractStanding.Awaited : ContractStanding.Performing;
    }
}

/// <summary>
/// The contract's public facts (合同公开信息) changed. Each change is recorded, so that exports need only public events.
/// </summary>
[Title("合同公开信息变动", "Public contract details changed")]
[ReplayCheck("end")]
public sealed record ContractTold(ContractFacts Facts) : ContractEvent
{
    internal override Contract Evolve(Contract contract) => contract with { Told = Facts };
}
