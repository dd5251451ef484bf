using Microsoft.Extensions.DependencyInjection;
using Trading.Application.Deposits;
using Trading.Client.Messages;
using Trading.Demo.Deposits;
using Trading.Grains.Documents;
using Trading.Grains.Law;
using Trading.Grains.Ledgers;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;
using Trading.Web.Tests.Auctions;
using Trading.Web.Tests.Deposits;

namespace Trading.Web.Tests.Application;

/// <summary>Runs an auction's deposit ledger on a <see cref="UseCaseHost"/>, with a simulated bank.</summary>
internal sealed class AuctionLedgerSteps(UseCaseHost host, AuctionSteps auction)
{
    private static readonly string Key = ILedgerGrain.KeyOf(AuctionSteps.Key);

    public TestBank Bank { get; } = new(DepositLedgerScenario.Account, host.Clock);

    private Actor Finance => host.Staff(Role.Finance);

    public Task Open() => host.Send<OpenLedgerRequest, OpenLedger>(Key, Finance, new(DepositLedgerScenario.Account, Auction: AuctionSteps.Key));

    /// <summary>Books a bidder's deposit at the bank, with the bidder's payment code.</summary>
    public async Task Pay(int number)
    {
        var slip = await host.Services.GetRequiredService<LotDepositReader>().SlipOf(Key, auction.Bidder(number).Party);
        Bank.Book(new($"测试竞买人{number}公司", $"6217000{number}"), AuctionApiScenario.Deposit, $"保证金 {slip.Code}");
    }

    /// <summary>Uploads and imports the bank's current statement.</summary>
    public async Task Import()
    {
        var statement = Bank.Statement();
        var file = await host.Services.GetRequiredService<IDocumentStore>().UploadWhole(Finance.Party, DocumentClass.Restricted, Digest.Of(statement), statement);
        var router = host.Services.GetRequiredService<BankStatementRouter>();
        await UseCaseHost.SendThrough(Finance, new ImportStatementRequest(file.Digest), source => router.Import(Key, source, CancellationToken.None));
    }

    public Task PrepareRefund(string payment) =>
        host.Send<PrepareRefundsRequest, PrepareRefunds>(Key, Finance, new([new RefundRequest(payment)], BeijingDay.Of(host.Clock.GetUtcNow())));

    public Task Drop(int batch) => host.Send(Key, Finance, new DropRefunds(batch, "付款日期有误"));

    /// <summary>Releases a refund batch as a second finance officer.</summary>
    public Task Release(int batch) => host.Send(Key, Finance with { Certificate = Digest.OfUtf8("second officer") }, new ReleaseRefunds(batch));
}
