using Trading.Client;
using Trading.Demo.Deposits;
using Trading.Evaluation;
using Trading.Evaluation.Statements;
using Trading.Grains.Auctions;
using Trading.Grains.Law;
using Trading.Grains.Ledgers;

namespace Trading.Demo;

/// <summary>An auction's deposits: each counts by its bank line, and two officers refund it.</summary>
internal sealed class DemoAuctionDeposits(DemoParticipants cast, DemoClock clock, AuctionId auction)
{
    private readonly TestBank _bank = new(new BankAccount("测试公共资源交易中心", TestBank.NumberFor(auction.Value), "测试银行营业部"), clock);
    private readonly List<RefundRequest> _payments = [];

    private string Key => ILedgerGrain.KeyOf(auction.Value);

    private CentreClient Finance => cast.Finance.Client;

    public Task Open() => Finance.OpenLedger(auction.Value, _bank.Account);

    public async Task Pay(DemoPerson bidder, Money amount)
    {
        var slip = await bidder.Client.DepositSlip(auction.Value);
        var account = new BankAccount(bidder.Name, $"62170099020000{_payments.Count + 1:00}", "测试银行营业部");
        _payments.Add(new(_bank.Book(account, amount, $"竞买保证金 {PaymentCode.Format(slip.Code!)}")));
        await Import();
    }

    public Task PrepareRefunds() => Finance.PrepareRefunds(Key, BeijingDay.Of(clock.GetUtcNow()), [.. _payments]);

    public async Task RefundAll()
    {
        await DemoTenderContext.WaitUntil(
            async () => (await Finance.Deposits(auction)).All(deposit => !deposit.IsFrozen), "the deposits to be released");
        await PrepareRefunds();
        await cast.SecondFinance.Client.Execute(Key, new ReleaseRefunds(1));
        using var file = new MemoryStream();
        await using (var download = await cast.SecondFinance.Client.PaymentFile(Key, 1, "icbc"))
        {
            await download.CopyToAsync(file);
        }

        file.Position = 0;
        _bank.Pay(file);
        await Import();
    }

    private async Task Import() => await Finance.ImportStatement(Key, new MemoryStream(_bank.Statement()));
}
