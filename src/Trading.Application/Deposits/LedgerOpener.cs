using Trading.Application.Pipeline;
using Trading.Evaluation.Statements;
using Trading.Grains.Auctions;
using Trading.Grains.CentreAccounts;
using Trading.Grains.Ledgers;
using Trading.Grains.Settings;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Application.Deposits;

/// <summary>
/// Opens the ledgers of a published tender or auction with its centre's deposit account. Idempotent. If the centre has no
/// confirmed account, finance keeps its task for each ledger.
/// </summary>
internal sealed class LedgerOpener(IGrainFactory grains, LotDepositReader deposits, CommandSender sender)
{
    public async Task Open(TenderId id)
    {
        if (await grains.GetGrain<ITenderGrain>(id.Value).View() is not { Documents: { } documents } tender
            || await AccountOf(tender.Centre) is not { } account)
        {
            return;
        }

        foreach (var terms in documents.Lots.Where(terms => terms.Bond.Fen > 0))
        {
            var key = ILedgerGrain.KeyOf(id, terms.Lot);
            var codes = await deposits.PaymentCodeSecretOf(key);
            await sender.Send(key, Actor.Platform, new OpenLedger(id, terms.Lot, null, account, codes, tender.Centre));
        }
    }

    public async Task Open(AuctionId id)
    {
        if (await grains.GetGrain<IAuctionGrain>(id.Value).View() is { Terms.Deposit.Fen: > 0 } auction
            && await AccountOf(auction.Centre) is { } account)
        {
            var key = ILedgerGrain.KeyOf(id.Value);
            var codes = await deposits.PaymentCodeSecretOf(key);
            await sender.Send(key, Actor.Platform, new OpenLedger(null, null, id.Value, account, codes, auction.Centre));
        }
    }

    private async Task<BankAccount?> AccountOf(CentreId? centre) =>
        (await grains.GetGrain<ICentreAccountGrain>(InstalledCentre.IdentifierOf(centre)).Read()).Account;
}
