using System.Collections.Immutable;
using Trading.Grains.Parties;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;

namespace Trading.Application.Parties;

/// <summary>
/// Finds the replacement keys of a tender's custodians that still have to be confirmed for that tender.
/// </summary>
public static class CustodianKeySuccessionQuery
{
    /// <summary>Returns the custodians whose replacement key the tender has not yet recorded.</summary>
    public static async Task<ImmutableArray<CustodianKeySuccession>> Of(
        IGrainFactory grains, UserDirectory users, TenderId tender, CancellationToken cancellation)
    {
        if (await grains.GetGrain<ITenderGrain>(tender.Value).View() is not { Policy: { } text } view)
        {
            return [];
        }

        var found = ImmutableArray.CreateBuilder<CustodianKeySuccession>();
        foreach (var custodian in PolicyRecord.Parse(text).Custodians)
        {
            var key = view.Custodians.FirstOrDefault(one => one.Number == custodian.Number)?.Key ?? Notice.IdOf(custodian.SignCertificate);
            if (await users.View(new PartyId(custodian.Code), cancellation) is { } party && party.Certificates.Where(c => c.RevokedAt is null)
                .Select(c => FindSuccessionChain(party, key, c)).FirstOrDefault(chain => chain.Any(one => one.Succession.Offices is not null)) is { } chain)
            {
                // The key may have been replaced several times. Only replacements approved by officers need
                // confirmation, so find the last of those. The custodian signed any later replacement with their own
                // key.
                var last = chain.FindLastIndex(one => one.Succession.Offices is not null);
                found.Add(new CustodianKeySuccession(
                    custodian.Number, custodian.Name, chain[last].Succession, chain[last].Certificate,
                    last == 0 ? null : [.. chain.Take(last)], party.Successors));
            }
        }

        return found.ToImmutable();
    }

    /// <summary>
    /// Returns the chain of key replacements that leads from an old key to a newer one, or an empty list if there is no
    /// such chain.
    /// </summary>
    private static List<SucceededKey> FindSuccessionChain(PartyView party, Digest from, CertificateView to)
    {
        var chain = new List<SucceededKey>();
        for (var key = to; key.Id != from; key = party.Certificates.First(c => c.Id == chain[0].Succession.Former))
        {
            if (key.Succession is not { } succession)
            {
                return [];
            }

            chain.Insert(0, new SucceededKey(succession, key.Pem));
        }

        return chain;
    }
}

/// <summary>A custodian's new key, with the record of the key replacement that introduced it.</summary>
/// <param name="Earlier">
/// The intermediate keys between the key recorded in the tender and the new key. Null if there are none.
/// </param>
/// <param name="Successors">The codes of the company's legal successors, or null.</param>
public sealed record CustodianKeySuccession(
    int Number,
    string Name,
    Succession Succession,
    string Certificate,
    ImmutableArray<SucceededKey>? Earlier,
    ImmutableArray<PartyId>? Successors);
