using Trading.Grains.Contracts;
using Trading.Grains.Shell;

namespace Trading.Grains.Records;

/// <summary>Replays the commands of a contract's performance.</summary>
internal sealed class ContractReplay(ContractArchive record)
    : CommandReplay<Contract, ContractEvent>(record, record.Acts, ContractRules.Initial(record.Id))
{
    protected override Contract Evolve(Contract state, ContractEvent @event) => ContractRules.Evolve(state, @event);

    protected override Decision<ContractEvent>? Decide(Contract before, ContractEvent first, int at) => first.ToCommand() is { } command
        ? ContractRules.Decide(
            before,
            new CommandEnvelope<ContractCommand>(
                ReplayCommandId, first.By, first.At, command) { Law = LawAt(at, before.NotedLaw) })
        : null;

    /// <summary>
    /// Returns true for a public archive, so that none of its events is replayed. They depend on events that the public
    /// archive omits.
    /// </summary>
    protected override bool IsEndOfWithheld(Contract state, ContractEvent first, int at) => !Record.Manifest.Restricted;

    protected override Step HandleWithheld(Contract state, ArchivedEventHeader line) => new(state, 1, null);
}
