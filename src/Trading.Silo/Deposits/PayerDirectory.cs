using System.Collections.Immutable;
using Trading.Evaluation;
using Trading.Evaluation.Statements;
using Trading.Grains.Ledgers;
using Trading.Grains.Papers;
using Trading.Grains.Parties;
using Trading.Grains.Shell;
using Trading.Proofs.Records;

namespace Trading.Silo.Deposits;

/// <summary>
/// Looks up the companies that can pay deposits, with their names and their basic (primary) bank accounts.
/// </summary>
internal sealed class PayerDirectory(IGrainFactory grains, IConsistentQuery<IPartyIndex> parties)
{
    public async Task<IEnumerable<(PartyId Id, string Name)>> Companies() => CompaniesOf(await parties.Read());

    /// <summary>
    /// Checks whether each company paid from its own bank account. If the law requires it, also checks that this was
    /// the company's basic (primary) account.
    /// </summary>
    public async Task<ImmutableArray<LineOwner>> Owners(IEnumerable<(StatementLine Line, PartyId? Party)> lines, DepositTerms terms)
    {
        var found = ImmutableArray.CreateBuilder<LineOwner>();
        var needsBasic = DepositValidityRules.NeedsBasicAccount(terms);
        foreach (var (line, owner) in lines)
        {
            if (line.Amount > Money.Zero && owner is { } party && await grains.GetGrain<IPartyGrain>(party.Value).View() is { } view)
            {
                var payer = PayerNameMatcher.Compare(line.Other.Name, [view.Name, .. view.FormerNames ?? []]);
                var owned = new LineOwner(line.Serial, party, payer);
                found.Add(payer == PayerStanding.Own && needsBasic ? await CheckBasicAccount(owned, line) : owned);
            }
        }

        return found.ToImmutable();
    }

    private async Task<LineOwner> CheckBasicAccount(LineOwner owner, StatementLine line)
    {
        var credentials = await grains.GetGrain<IPapersGrain>(owner.Party.Value).View();
        if (CompanyCredentials.BasicAccountOn(credentials, line.At.Day) is not { } basic)
        {
            return owner with { IsAccountUnchecked = true };
        }

        return basic.Number == line.Other.Number ? owner : owner with { Payer = PayerStanding.NotBasic };
    }

    private static IEnumerable<(PartyId Id, string Name)> CompaniesOf(IPartyIndex registered)
    {
        for (var (page, pages) = (1, 1); page <= pages; page++)
        {
            var read = registered.Find(new PartyQuery(Page: page, Count: PartyQuery.MaximumCount));
            pages = read.Pages;
            foreach (var row in read.Rows.Where(row => row.Kind is not (PartyKind.Expert or PartyKind.Centre)))
            {
                yield return (row.Id, row.Name);
            }
        }
    }
}
