using Trading.Application.Pipeline;
using Trading.Grains.CentreAccounts;
using Trading.Grains.Ledgers;
using Trading.Grains.Settings;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Application.Deposits;

/// <summary>Opens the ledgers of a published tender with its centre's deposit account.</summary>
internal sealed class LotLedgerOpener(IGrainFactory grains, LotDepositReader deposits, CommandSender sender)
{
    /// <summary>Idempotent. If the centre has no confirmed account, finance keeps its task for each lot.</summary>
    public async Task Open(TenderId id)
    {
        if (await grains.GetGrain<ITenderGrain>(id.Value).View() is not { Documents: { } documents } tender)
        {
            return;
        }

        var centre = grains.GetGrain<ICentreAccountGrain>(InstalledCentre.IdentifierOf(tender.Centre));
        if (await centre.Read() is not { Account: { } account })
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
}
