using System.Collections.Immutable;
using Trading.Grains.Parties;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;

namespace Trading.Application.Parties;

/// <summary>Finds the custodians' new keys that a tender has yet to confirm.</summary>
public static class CustodianSuccessions
{
    /// <summary>Custodians whose person goes on with a new key that the tender does not know yet.</summary>
    public static async Task<ImmutableArray<CustodianSuccession>> Of(
        IGrainFactory grains, People people, TenderId tender, CancellationToken cancellation)
    {
        if (await grains.GetGrain<ITenderGrain>(tender.Value).View() is not { Policy: { } text } view)
        {
            return [];
        }

        var found = ImmutableArray.CreateBuilder<CustodianSuccession>();
        foreach (var custodian in PolicyRecord.Parse(text).Custodians)
        {
            var key = view.Custodians.FirstOrDefault(one => one.Number == custodian.Number)?.Key ?? Notice.IdOf(custodian.SignCertificate);
            if (await people.View(new PartyId(custodian.Code), cancellation) is { } party && party.Certificates.Where(c => c.RevokedAt is null)
                .Select(c => Between(party, key, c)).FirstOrDefault(way => way.Any(one => one.Succession.Offices is not null)) is { } way)
            {
                // What the person's own keys signed for since follows by itself.
                var last = way.FindLastIndex(one => one.Succession.Offices is not null);
                found.Add(new CustodianSuccession(
                    custodian.Number, custodian.Name, way[last].Succession, way[last].Certificate, last == 0 ? null : [.. way.Take(last)], party.Successors));
            }
        }

        return found.ToImmutable();
    }

    /// <summary>How a person came from one key to another, step by step; empty where it did not.</summary>
    private static List<SucceededKey> Between(PartyView party, Digest from, CertificateView to)
    {
        var way = new List<SucceededKey>();
        for (var key = to; key.Id != from; key = party.Certificates.First(c => c.Id == way[0].Succession.Former))
        {
            if (key.Succession is not { } succession)
            {
                return [];
            }

            way.Insert(0, new SucceededKey(succession, key.Pem));
        }

        return way;
    }
}

/// <summary>A custodian's new key, and how its person came to it.</summary>
/// <param name="Earlier">Its keys between the one that the tender knows and this one; null where there was none.</param>
/// <param name="Successors">Codes under which its company goes on; null where there is none.</param>
public sealed record CustodianSuccession(int Number, string Name, Succession Succession, string Certificate, ImmutableArray<SucceededKey>? Earlier, ImmutableArray<PartyId>? Successors);
