using System.Collections.Immutable;
using Trading.Grains.Acts;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;

namespace Trading.Grains.Parties;

/// <summary>密钥接替: a person's new key replaced the old one, which the same command revoked.</summary>
/// <param name="Statement">
/// The key succession statement in the format succeed/1. It is signed by the new key, and by either the old key or the
/// officers who verified the person.
/// </param>
/// <param name="Offices">The confirming officers' certificates, PEM; null if the old key signed.</param>
[Title("密钥接替", "Key replaced")]
public sealed record KeySucceeded(
    Digest Former, Digest Successor, SignedText Statement, ImmutableArray<string>? Offices = null) : PartyEvent
{
    /// <summary>Transfers the old key's roles to the new key, which has already been added.</summary>
    internal override Party Evolve(Party party)
    {
        var former = party.Certificates.GetValueOrDefault(Former);
        return party.Change(Successor, key => key with
        {
            Roles = former?.Roles ?? [],
            Centres = former?.Centres ?? key.Centres,
            Succession = new Succession(Former, Successor, Statement, Offices),
            Former = [.. former?.Former ?? [], new FormerKey(Former, Offices is null ? null : true)],
        });
    }
}
