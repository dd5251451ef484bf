using System.Text;
using Trading.Application.Platform;
using Trading.Client.Messages;
using Trading.Evaluation.Statements;
using Trading.Grains.Ledgers;
using Trading.Grains.Papers;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Primitives;

namespace Trading.Application.Deposits;

/// <summary>Brings together what a ledger needs and does not know: whose codes these are, and what the lot says of its bidders.</summary>
public sealed class LotMoney(IGrainFactory grains, ICentreKeys keys)
{
    public ILedgerGrain Ledger(string key) => grains.GetGrain<ILedgerGrain>(key);

    public ILedgerGrain Ledger(TenderId tender, LotId lot) => Ledger(ILedgerGrain.KeyOf(tender, lot));

    /// <summary>Null where there is no such lot in a notice.</summary>
    public Task<LotBonds?> BondsOf(TenderId tender, LotId lot) => grains.GetGrain<ITenderGrain>(tender.Value).BondsOf(lot);

    public Task<LotBond?> OwnBond(TenderId tender, LotId lot, PartyId bidder) => grains.GetGrain<ITenderGrain>(tender.Value).OwnBond(lot, bidder);

    /// <summary>The secret behind a ledger's payment codes. An open ledger keeps its own, because an HSM's signatures vary.</summary>
    public async Task<Digest> CodesOf(string key) =>
        (await Ledger(key).Account())?.Codes ?? Digest.Of(keys.Signer.Sign(Encoding.UTF8.GetBytes($"payment-codes/1\n{key}\n")));

    public static string CodeOf(string key, LedgerAccount account, PartyId party) => PaymentCode.Of(account.Codes.AsSpan(), key, party);

    /// <summary>What a company needs to pay its deposit.</summary>
    public async Task<DepositSlip> SlipOf(string key, PartyId party)
    {
        var (account, own) = (await Ledger(key).Account(), await Ledger(key).Of(party));
        return new DepositSlip(account?.Account, account is null ? null : CodeOf(key, account, party), own.Standing, own.Payments) { Claims = own.Claims };
    }

    /// <summary>基本账户 of a company on a day, as reception confirmed it; null where it entered none.</summary>
    public async Task<BankAccount?> BasicAccountOf(PartyId party, DateOnly day) => CompanyPapers.BasicAccountOn(await grains.GetGrain<IPapersGrain>(party.Value).View(), day);
}
