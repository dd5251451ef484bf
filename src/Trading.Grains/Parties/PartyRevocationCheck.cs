using System.Runtime.CompilerServices;
using Trading.Grains.Revocations;
using Trading.Proofs.Certificates;

namespace Trading.Grains.Parties;

/// <summary>Applies the current certificate revocation lists to parties.</summary>
public static class PartyRevocationCheck
{
    /// <summary>Cache of parsed certificates.</summary>
    private static readonly ConditionalWeakTable<string, Certificate> ParsedCertificates = [];

    /// <summary>Marks a party's CA-revoked keys, so that they carry no roles and are not used for encryption.</summary>
    /// <param name="presented">A presented certificate to check in addition to the registered ones.</param>
    public static PartyView MarkRevoked(this RevocationsInForce lists, PartyView party, Certificate? presented = null)
    {
        if (lists.IsEmpty)
        {
            return party;
        }

        var marked = party.Certificates.Select(c =>
            c.RevokedAt is null
            && lists.OfKey(c.Pems.Select(Parse).Concat(presented?.Id == c.Id ? [presented] : [])) is { } revoked
                ? c with { RevokedAt = revoked.At, Roles = [] }
                : c);
        return AbsenceCoverRules.WithoutRevokedOfficers(party with { Certificates = [.. marked] });
    }

    private static Certificate Parse(string pem) => ParsedCertificates.GetValue(pem, Certificate.FromPem);
}
