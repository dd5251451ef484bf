using Trading.Application.Pipeline;
using Trading.Application.Platform;
using Trading.Grains.Auctions;
using Trading.Grains.Deposits;
using Trading.Grains.Shell;

namespace Trading.Application.Deposits;

/// <summary>Limits an auction's deposit register to the staff of the auction's centre.</summary>
internal sealed class DepositBehavior(IGrainFactory grains) : ICommandBehavior
{
    public Type Family => typeof(DepositCommand);

    public async Task Authorize(string key, Actor caller, Type command) =>
        caller.RequireCentre((await grains.GetGrain<IAuctionGrain>(key).Dossier())?.Announced?.Centre);
}
