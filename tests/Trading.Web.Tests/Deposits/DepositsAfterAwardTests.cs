using Trading.Client;
using Trading.Grains.Contracts;
using Trading.Grains.Law;
using Trading.Grains.Ledgers;
using Trading.Grains.Tenders;
using Trading.Web.Tests.Contracts;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Deposits;

/// <summary>
/// After the contract is signed, the winner's deposit becomes the performance bond and the tender records the other refunds automatically.
/// </summary>
[Trait(TestTier.Name, TestTier.Extended)]
public sealed class DepositsAfterAwardTests
{
    private static readonly ContractId Id = ContractId.Of(TenderApiScenario.Id, TenderApiScenario.Lot);

    [Fact]
    public async Task The_winners_deposit_becomes_its_performance_bond_and_other_bidders_refunds_are_recorded_automatically()
    {
        var scenario = await TenderApiScenario.Start(SavedStage.Awarded);
        await using var host = scenario.Host;
        var bidders = scenario.Bidders;
        var ledger = new DepositLedgerScenario(scenario);
        await ledger.Open();
        foreach (var (i, bidder) in bidders.Index())
        {
            ledger.Pay("2026-03-20 10:00:00", "200000", $"测试投标人{i + 1}公司", $"6217000{i}", $"投标保证金 {await ledger.CodeOf(bidder)}");
        }

        await ledger.Import();
        var won = (await scenario.Tenderee.Client.Tender(scenario.Tender)).Lots[0].Result!;
        var winner = bidders.Single(one => one.Party == won.Winner);
        var use = new UseDeposit(winner.Party, DepositUse.PerformanceBond);
        Assert.Equal("DepositWithoutContract", await GetRefusalCode(() => scenario.Tenderee.Client.Execute(ledger.Key, use)));
        await scenario.SignContract(winner);
        await host.WaitUntilIdle();
        Assert.NotNull(await winner.Client.PublicContract(Id));

        Assert.Equal("DepositWithoutContract", await GetRefusalCode(() => scenario.Tenderee.Client.Execute(ledger.Key, use with { As = DepositUse.Price })));
        await scenario.Tenderee.Client.Execute(ledger.Key, use);
        var bond = Assert.Single((await winner.Client.Contract(Id)).Securities);
        Assert.Equal((SecurityKind.Performance, "200,000.00"), (bond.Kind, bond.Amount.ToString()));
        var view = await ledger.View();
        Assert.Equal("200,000.00", view.Balances[BookAccount.Used].ToString());

        // Refund the other bidders' deposits and the interest on the winner's deposit. The winner's deposit itself is
        // kept as the performance bond.
        await ledger.FirstOfficer.Client.PrepareRefunds(
            ledger.Key, BeijingDay.Of(host.Clock.GetUtcNow()), [.. view.Payments.Where(payment => payment.Used is null).Select(payment => new RefundRequest(payment.Id))]);
        await ledger.SecondOfficer.Client.Execute(ledger.Key, new ReleaseRefunds(1));
        Assert.NotNull(await scenario.Tenderee.Client.FindTask(scenario.Tender, TenderApiScenario.Lot, "note_refund"));
        await ledger.Refund(1);
        await ledger.Import();
        Assert.Null(await scenario.Tenderee.Client.FindTask(scenario.Tender, TenderApiScenario.Lot, "note_refund"));
        foreach (var to in Enum.GetValues<BondOwners>())
        {
            Assert.Equal("NotedAlready", await GetRefusalCode(() => scenario.Tenderee.Client.Execute(scenario.Tender, new NoteRefund(TenderApiScenario.Lot, to, BeijingDay.Of(host.Clock.GetUtcNow())))));
        }

        Assert.True((await ledger.View()).Agrees);
    }

    private static async Task<string> GetRefusalCode(Func<Task> act) => (await Assert.ThrowsAsync<CentreRefusedException>(act)).Problem.Code!;
}
