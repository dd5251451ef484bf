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

/// <summary>Gathers deposit data from outside the ledger: payment codes and the status of a lot's bidders.</summary>
public sealed class LotDepositReader(IGrainFactory grains, ICentreKeys keys)
{
    public ILedgerGrain Ledger(string key) => grains.GetGrain<ILedgerGrain>(key);

    public ILedgerGrain Ledger(TenderId tender, LotId lot) => Ledger(ILedgerGrain.KeyOf(tender, lot));

    /// <summary>Returns a lot's bid bonds; null if no such lot is published.</summary>
    public Task<LotBonds?> BondsOf(TenderId tender, LotId lot) => grains.GetGrain<ITenderGrain>(tender.Value).BondsOf(lot);

    public Task<LotBond?> OwnBond(TenderId tender, LotId lot, PartyId bidder) => grains.GetGrain<ITenderGrain>(tender.Value).OwnBond(lot, bidder);

    /// <summary>
    /// Returns the secret from which a ledger's payment codes are derived. For a new ledger, the centre signs a fixed
    /// text and hashes the signature. The ledger then stores the secret, because an HSM signs differently each time and
    /// could not reproduce it.
    /// </summary>
    public async Task<Digest> PaymentCodeSecretOf(string key) =>
        (await Ledger(key).Account())?.Codes ?? Digest.Of(keys.Signer.Sign(Encoding.UTF8.GetBytes($"payment-codes/1\n{key}\n")));

    public static string CodeOf(string key, LedgerAccount account, PartyId party) => PaymentCode.Of(account.Codes.AsSpan(), key, party);

    /// <summary>Returns a company's payment instructions and deposit status.</summary>
    public async Task<DepositSlip> SlipOf(string key, PartyId party)
    {
        var (account, own) = (await Ledger(key).Account(), await Ledger(key).Of(party));
        return new DepositSlip(account?.Account, account is null ? null : CodeOf(key, account, party), own.Standing, own.Payments) { Claims = own.Claims };
    }

    /// <summary>Returns a company's confirmed basic account (基本账户) on a date, or null.</summary>
    public async Task<BankAccount?> BasicAccountOf(PartyId party, DateOnly day) =>
        CompanyCredentials.BasicAccountOn(await grains.GetGrain<IPapersGrain>(party.Value).View(), day);
}
