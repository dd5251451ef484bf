using System.Collections.Frozen;
using System.Collections.Immutable;
using System.Text;
using Trading.Client.Messages;
using Trading.Evaluation.Statements;
using Trading.Grains.Law;
using Trading.Grains.Ledgers;
using Trading.Grains.Papers;
using Trading.Grains.Parties;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;
using Trading.Web.Identity;

namespace Trading.Web.Deposits;

/// <summary>Brings together what a ledger needs and does not know: whose codes these are, and what the lot says of its bidders.</summary>
internal sealed class LotMoney(IGrainFactory grains, IParties parties, CentreKeys keys)
{
    public ILedgerGrain Ledger(string key) => grains.GetGrain<ILedgerGrain>(key);

    public ILedgerGrain Ledger(TenderId tender, LotId lot) => Ledger(ILedgerGrain.KeyOf(tender, lot));

    /// <summary>Null where there is no such lot in a notice.</summary>
    public Task<LotBonds?> BondsOf(TenderId tender, LotId lot) => grains.GetGrain<ITenderGrain>(tender.Value).BondsOf(lot);

    /// <summary>What the payment codes of a ledger follow from: only the centre can sign for it, and the same text has the same signature.</summary>
    public Digest CodesOf(string key) => Digest.Of(keys.Signer.Sign(Encoding.UTF8.GetBytes($"payment-codes/1\n{key}\n")));

    public static string CodeOf(string key, LedgerAccount account, PartyId party) => PaymentCode.Of(account.Codes.AsSpan(), key, party);

    /// <summary>What a company needs to pay its deposit.</summary>
    public async Task<DepositSlip> SlipOf(string key, PartyId party)
    {
        var (account, own) = (await Ledger(key).Account(), await Ledger(key).Of(party));
        return new DepositSlip(account?.Account, account is null ? null : CodeOf(key, account, party), own.Standing, own.Payments) { Claims = own.Claims };
    }

    /// <summary>基本账户 of a company on a day, as reception confirmed it; null where it entered none.</summary>
    public async Task<BankAccount?> BasicAccountOf(PartyId party, DateOnly day) => CompanyPapers.BasicAccountOn(await grains.GetGrain<IPapersGrain>(party.Value).View(), day);

    /// <summary>
    /// Of the lines with a registered company's code, whose they are and whether its own account paid: its basic account, where the law asks for that and the
    /// company has entered it.
    /// </summary>
    public async Task<ImmutableArray<LineOwner>> OwnersOf(string key, LedgerAccount account, DepositTerms terms, BankStatement statement)
    {
        var lines = statement.Lines.Where(line => line.Amount > Evaluation.Money.Zero && PaymentCode.MayHave(line.Text, line.Into)).ToList();
        if (lines.Count == 0)
        {
            return [];
        }

        var codes = Companies().ToFrozenDictionary(party => CodeOf(key, account, party));
        var (found, names) = (ImmutableArray.CreateBuilder<LineOwner>(), new Dictionary<PartyId, PartyView?>());
        foreach (var line in lines)
        {
            if (PaymentCode.Find(codes, line.Text, line.Into) is { } party)
            {
                var view = names[party] = names.GetValueOrDefault(party) ?? await grains.GetGrain<IPartyGrain>(party.Value).View();
                var payer = PayerNames.Compare(line.Other.Name, [view!.Name, .. view.FormerNames ?? []]);
                var isOther = payer == PayerStanding.Own && terms.Kind is { } kind && DepositPack.For(kind).BasicAccount is not null
                    && await BasicAccountOf(party, line.At.Day) is { } basic && basic.Number != line.Other.Number;
                found.Add(new LineOwner(line.Serial, party, isOther ? PayerStanding.NotBasic : payer));
            }
        }

        return found.ToImmutable();
    }

    /// <summary>
    /// What the lot says of those who paid. Before its opening began nobody's deposit goes back: who gets one early did not bid, and who does not did.
    /// </summary>
    public static ImmutableArray<BidderDuty> DutiesOf(LotBonds bonds, LedgerView ledger) => bonds.Bonds is { } known
        ? [.. known.Select(bond => new BidderDuty(bond.Bidder, bond.IsNeeded, BearsInterest: !bond.IsWithdrawn || bonds.Kind.IsProcurement(), bond.Due, bonds.IsEnded ? true : null))]
        : [.. ledger.Payments.Select(payment => payment.Party).OfType<PartyId>().Distinct().Select(party => new BidderDuty(party, IsNeeded: true, BearsInterest: false, Due: null))];

    private IEnumerable<PartyId> Companies()
    {
        for (var (page, pages) = (1, 1); page <= pages; page++)
        {
            var read = parties.Find(new PartyQuery(Page: page, Count: PartyQuery.MaximumCount));
            pages = read.Pages;
            foreach (var row in read.Rows.Where(row => row.Kind is not (PartyKind.Expert or PartyKind.Centre)))
            {
                yield return row.Id;
            }
        }
    }
}
