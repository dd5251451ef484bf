using Trading.Application.Pipeline;
using Trading.Grains.Ledgers;

namespace Trading.Application.Deposits;

/// <summary>Copies a ledger's changes to its auction or tender.</summary>
internal sealed class LedgerBehavior(LedgerSynchronizer synchronizer) : ICommandBehavior
{
    public Type Family => typeof(LedgerCommand);

    public async Task AfterDecision(CommandContext context) => await synchronizer.Run(context.Key);
}
