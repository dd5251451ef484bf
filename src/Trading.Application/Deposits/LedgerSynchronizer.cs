namespace Trading.Application.Deposits;

/// <summary>Updates an auction's deposit register, or a tender's record of refunds, from its ledger.</summary>
public sealed class LedgerSynchronizer(LotDepositReader lotDeposits, AuctionDepositService auctionDeposits, TenderRefundRecorder refunds)
{
    public async Task Run(string key)
    {
        var ledger = await lotDeposits.Ledger(key).View();
        if (ledger is { Auction: { } auction, Terms: not null })
        {
            await auctionDeposits.Reconcile(auction);
        }

        await refunds.RecordCompleted(ledger);
    }
}
