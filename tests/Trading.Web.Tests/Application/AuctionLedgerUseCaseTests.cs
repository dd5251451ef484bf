using Trading.Grains.Shell;
using Trading.Web.Tests.Auctions;

namespace Trading.Web.Tests.Application;

/// <summary>Tests that an auction's ledger and deposit register agree, so that a deposit is refunded only once.</summary>
public sealed class AuctionLedgerUseCaseTests : IAsyncLifetime
{
    private UseCaseHost _host = null!;
    private AuctionSteps _auction = null!;
    private AuctionLedgerSteps _ledger = null!;

    public async ValueTask InitializeAsync()
    {
        _host = await UseCaseHost.Start();
        _auction = await AuctionSteps.Announce(_host, bidders: 2);
        _ledger = new AuctionLedgerSteps(_host, _auction);
        await _ledger.Open();
    }

    public async ValueTask DisposeAsync() => await _host.DisposeAsync();

    [Fact]
    public async Task An_auction_payment_is_entered_in_the_deposit_register_and_marked_when_refunded()
    {
        for (var number = 1; number <= 2; number++)
        {
            await _auction.Apply(number);
            await _ledger.Pay(number);
        }

        await _ledger.Import();
        Assert.Equal(2, (await _auction.Deposits()).Count);
        await _auction.Admit(1);

        // The admitted bidder's deposit is frozen and cannot be refunded. The other bidder's deposit is refunded, so
        // that bidder can no longer be admitted.
        Assert.Equal("DepositIsNeeded", await UseCaseHost.RefusalOf(_ledger.PrepareRefund("S0001")));
        await _ledger.PrepareRefund("S0002");
        Assert.NotNull((await _auction.Deposits()).Single(one => one.Party == _auction.Bidder(2).Party).Returned);
        await Assert.ThrowsAnyAsync<RefusedException>(() => _auction.Admit(2));
    }

    [Fact]
    public async Task Importing_a_bank_statement_does_not_restore_a_deposit_that_was_entered_and_refunded_manually()
    {
        await _ledger.Pay(1);
        await _auction.EnterDepositManually(1, "回单 1");
        await _auction.RefundManually(1, "退款 1");

        await _ledger.Import();

        Assert.Equal("退款 1", Assert.Single(await _auction.Deposits()).Returned);
        Assert.Equal("PaymentRefundedManually", await UseCaseHost.RefusalOf(_ledger.PrepareRefund("S0001")));
    }

    [Fact]
    public async Task A_prepared_refund_batch_cannot_be_released_if_one_of_its_payments_has_since_been_refunded_manually()
    {
        _ledger.Bank.Book(new("测试付款人", "62179999"), AuctionApiScenario.Deposit, "保证金");
        await _ledger.Import();
        await _auction.EnterDepositManually(1, "S0001");
        await _ledger.PrepareRefund("S0001");

        await _auction.RefundManually(1, "退款 1");

        Assert.Equal("PaymentRefundedManually", await UseCaseHost.RefusalOf(_ledger.Release(1)));
    }

    [Fact]
    public async Task A_prepared_refund_batch_blocks_a_manual_refund_and_can_be_dropped_and_prepared_again()
    {
        await _ledger.Pay(1);
        await _ledger.Import();
        await _ledger.PrepareRefund("S0001");
        Assert.Equal("DepositReturnedAlready", await UseCaseHost.RefusalOf(_auction.RefundManually(1, "退款 1")));

        _host.Clock.Advance(TimeSpan.FromMinutes(1));
        await _ledger.Drop(1);
        Assert.Null(Assert.Single(await _auction.Deposits()).Returned);
        await _ledger.PrepareRefund("S0001");
        await _ledger.Release(2);

        Assert.Equal("PaymentMoved", await UseCaseHost.RefusalOf(_ledger.PrepareRefund("S0001")));
    }
}
