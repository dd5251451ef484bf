using Microsoft.Extensions.DependencyInjection;
using Trading.Client;
using Trading.Demo.Deposits;
using Trading.Grains.Auctions;
using Trading.Grains.Deposits;
using Trading.Grains.Law;
using Trading.Grains.Ledgers;
using Trading.Grains.Shell;
using Trading.Web.Tests.Auctions;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Deposits;

/// <summary>
/// Tests that an auction deposit is refunded, credited towards the price or paid out only once, whether finance records
/// it manually or through the bank ledger.
/// </summary>
public sealed class ManualRefundTests : IAsyncLifetime
{
    private static readonly string Key = ILedgerGrain.KeyOf(AuctionApiScenario.Id.Value);

    private CentreHost _host = null!;
    private AuctionApiScenario _auction = null!;
    private TestBank _bank = null!;

    private CentreClient Finance => _auction.Finance.Client;

    private TestUser Bidder => _auction.Bidders[0];

    public async ValueTask InitializeAsync()
    {
        _host = await CentreHost.StartNew();
        (_auction, _bank) = (new AuctionApiScenario(_host), new TestBank(DepositLedgerScenario.Account, _host.Clock));
        await _auction.Announce(bidders: 1);
        await Finance.OpenLedger(AuctionApiScenario.Id.Value, DepositLedgerScenario.Account);
    }

    public async ValueTask DisposeAsync() => await _host.DisposeAsync();

    [Fact]
    public async Task The_ledger_refuses_to_refund_a_manually_refunded_payment_but_can_refund_a_later_payment()
    {
        await Pay();
        await Import();
        Assert.DoesNotContain("return_deposit", await Page(""), StringComparison.Ordinal);

        // The manual refund uses the payment id as its reference, just as a ledger refund would, and must still be
        // recognised as manual.
        await RefundByHand("S0001");

        await AssertRefused("PaymentRefundedManually", PrepareRefund("S0001"));
        Assert.NotNull(Assert.Single(await Finance.Deposits(AuctionApiScenario.Id)).Returned);

        _host.Clock.Advance(TimeSpan.FromMinutes(1));
        await Pay();
        await Import();
        var entered = Assert.Single(await Finance.Deposits(AuctionApiScenario.Id));
        Assert.Equal((AuctionApiScenario.Deposit, "S0002", null), (entered.Amount, entered.Reference, entered.Returned));
        await AssertRefused("PaymentRefundedManually", PrepareRefund("S0001"));
        await PrepareRefund("S0002");

        _host.Clock.Advance(TimeSpan.FromMinutes(1));
        Assert.NotEmpty((await Finance.Execute(Key, new DropRefunds(1, "付款日期有误"))).Events);
    }

    [Fact]
    public async Task A_refund_is_offered_only_after_admission_has_closed_and_not_after_a_manual_refund()
    {
        const string Refund = "id=\"prepare_refunds-refunds-S0001\"";
        await Pay();
        await Import();
        Assert.DoesNotContain(Refund, await Page("/ledger"), StringComparison.Ordinal);

        _host.Clock.MoveTo(AuctionApiScenario.ListingEnd.AddDays(1));
        await _auction.WaitForStage(AuctionStage.Unsold);
        Assert.Contains(Refund, await Page("/ledger"), StringComparison.Ordinal);

        await RefundByHand("退 1");
        Assert.DoesNotContain(Refund, await Page("/ledger"), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("forfeiture")]
    [InlineData("register")]
    [InlineData("ledger")]
    public async Task A_forfeited_or_set_off_deposit_is_paid_out_once_and_any_overpayment_is_refunded(string way)
    {
        await Pay();
        await Pay();
        await Import();
        await Bidder.Client.ApplyToBid(AuctionApiScenario.Id);
        await _auction.Reception.Client.AdmitBidder(AuctionApiScenario.Id, 1);
        _host.Clock.MoveTo(AuctionApiScenario.ListingStart);
        await _auction.Offer(1);
        _host.Clock.MoveTo(AuctionApiScenario.ListingEnd.AddMinutes(5));
        _host.Clock.MoveTo((await _auction.WaitForStage(AuctionStage.Sold)).Outcome!.LetterUntil!.Value);
        await (way == "forfeiture" ? Forfeit() : SetOff(inLedger: way == "ledger"));
        await _host.WaitUntilIdle();
        Assert.Contains("refunds-S0001-to-1-number", await Page("/ledger"), StringComparison.Ordinal);

        await AssertRefused("RefundElsewhere", PrepareRefund("S0001"));
        await AssertRefused("PayoutInLedger", Finance.Execute(AuctionApiScenario.Id, new PayOutDeposit(Bidder.Party, "划转 1")));
        await Finance.PrepareRefunds(
            Key, BeijingDay.Of(_host.Clock.GetUtcNow()), [new("S0001", To: new("测试国库", "62178888", "测试银行"), Reason: "划转"), new("S0002")]);
        await Release(1);
        var deposit = Assert.Single(await Finance.Deposits(AuctionApiScenario.Id));
        Assert.Equal(
            (way == "forfeiture" ? DepositStatus.Forfeited : DepositStatus.SetOff, AuctionApiScenario.Deposit, "S0001", "S0002"),
            (deposit.Status, deposit.Taken, deposit.PaidOut, deposit.Returned));
        await AssertRefused("NothingToPayOut", Finance.Execute(AuctionApiScenario.Id, new PayOutDeposit(Bidder.Party, "划转 1")));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Nothing_is_held_once_a_manual_refund_and_its_bank_line_are_recorded_in_either_order(bool isLineFirst)
    {
        await Pay();
        await Import();
        _bank.Book(new("测试竞买人1公司", "62170001"), -AuctionApiScenario.Deposit, "退保证金");

        await (isLineFirst ? Import() : RefundByHand("退 1"));
        await (isLineFirst ? RefundByHand("退 1") : Import());

        var ledger = await _host.App.Services.GetRequiredService<IGrainFactory>().GetGrain<ILedgerGrain>(Key).View();
        Assert.All(ledger.Balances.Values, balance => Assert.Equal(0, balance.Fen));
    }

    private async Task Forfeit()
    {
        await _auction.Organiser.Client.Execute(AuctionApiScenario.Id, new RecordDefault("逾期未签"));
        await Bidder.Client.Execute(AuctionApiScenario.Id, new AnswerAuctionHearing(1, Admits: true, "放弃成交"));
    }

    private async Task SetOff(bool inLedger)
    {
        var (seller, use) = (_auction.Seller.Client, new UseDeposit(Bidder.Party, DepositUse.Price));
        await Bidder.Client.SignLetter(AuctionApiScenario.Id);
        await seller.SignLetter(AuctionApiScenario.Id);
        await AssertRefused("NothingToSetOff", seller.Execute(AuctionApiScenario.Id, new SetOffDeposit(Bidder.Party) { Amount = AuctionApiScenario.Deposit }));
        var contract = await _auction.SignContract(AuctionApiScenario.Id, Bidder.Client, BeijingDay.Of(_host.Clock.GetUtcNow()));
        await (inLedger ? seller.Execute(Key, use) : seller.Execute(AuctionApiScenario.Id, new SetOffDeposit(Bidder.Party)));
        await AssertRefused("DepositIsSetOff", seller.Execute(AuctionApiScenario.Id, new SetOffDeposit(Bidder.Party)));
        await AssertRefused("NothingToKeep", seller.Execute(Key, use));
        Assert.Equal(AuctionApiScenario.Deposit, Assert.Single((await seller.Contract(contract)).Payables).Payable.Paid);
    }

    private static async Task AssertRefused(string code, Task command) =>
        Assert.Equal(code, (await Assert.ThrowsAsync<CentreRefusedException>(() => command)).Problem.Code);

    private async Task Pay() => _bank.Book(
        new("测试竞买人1公司", "62170001"), AuctionApiScenario.Deposit, $"保证金 {(await Bidder.Client.DepositSlip(AuctionApiScenario.Id.Value)).Code}");

    private Task Import() => Finance.ImportStatement(Key, new MemoryStream(_bank.Statement()));

    private Task RefundByHand(string reference) => Finance.Execute(AuctionApiScenario.Id, new ReturnDeposit(Bidder.Party, reference));

    private Task PrepareRefund(string payment) => Finance.PrepareRefunds(Key, BeijingDay.Of(_host.Clock.GetUtcNow()), [new RefundRequest(payment)]);

    private async Task Release(int batch) => await (await _host.NewStaff("测试复核员", Role.Finance)).Client.Execute(Key, new ReleaseRefunds(batch));

    private async Task<string> Page(string path)
    {
        using var client = await BrowserLikeHttpClient.Of(_host, _auction.Finance);
        return await client.Http.GetStringAsync($"auctions/{AuctionApiScenario.Id}{path}");
    }
}
