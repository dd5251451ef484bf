using Trading.Application.Pipeline;
using Trading.Application.Platform;
using Trading.Grains.Auctions;
using Trading.Grains.Deposits;
using Trading.Grains.Shell;

namespace Trading.Application.Deposits;

/// <summary>
/// Limits an auction's deposit register to the staff of the auction's centre, and compares what they record with
/// the bank lines that the ledger already has.
/// </summary>
internal sealed class DepositBehavior(IGrainFactory grains, AuctionDepositService deposits) : ICommandBehavior
{
    public Type Family => typeof(DepositCommand);

    public async Task Authorize(string key, Actor caller, Type command) =>
        caller.RequireCentre((await grains.GetGrain<IAuctionGrain>(key).Dossier())?.Announced?.Centre);

    public Task AfterDecision(CommandContext context) => deposits.Reconcile(context.Key);
}
