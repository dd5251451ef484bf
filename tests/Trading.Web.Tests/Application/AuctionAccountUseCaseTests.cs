using Trading.Grains.CentreAccounts;
using Trading.Grains.Ledgers;
using Trading.Grains.Settings;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;
using Trading.Web.Tests.Deposits;

namespace Trading.Web.Tests.Application;

public sealed class AuctionAccountUseCaseTests
{
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task An_announced_auction_collects_deposits_in_the_centres_account_if_a_second_officer_confirmed_it(bool isConfirmed)
    {
        await using var host = await UseCaseHost.Start();
        var (centre, finance, account) = (InstalledCentre.IdentifierOf(null), host.Staff(Role.Finance), DepositLedgerScenario.Account);
        await host.Send(centre, finance, new EnterCentreAccount(account));
        if (isConfirmed)
        {
            await host.Send(centre, finance with { Certificate = Digest.OfUtf8("second officer") }, new ConfirmCentreAccount(account));
        }

        await AuctionSteps.Announce(host, bidders: 0);

        var ledger = await host.GrainFactory.GetGrain<ILedgerGrain>(ILedgerGrain.KeyOf(AuctionSteps.Key)).View();
        Assert.Equal(isConfirmed ? account : null, ledger.Account);
    }
}
