using System.Collections.Immutable;
using Trading.Application.Platform;
using Trading.Grains.Parties;
using Trading.Grains.Revocations;
using Trading.Grains.Shell;
using Trading.Proofs.Certificates;

namespace Trading.Application.Parties;

/// <summary>Persons and their roles, asked of the party's grain at every call: a revoked certificate or role ends at once.</summary>
public sealed class People(IGrainFactory grains, ICentreKeys keys, IRevocations revocations)
{
    /// <summary>The roles a person may act in; null where the certificate is no longer in use.</summary>
    public async Task<ImmutableArray<Role>?> Roles(Person person, CancellationToken cancellation) =>
        await View(person.Party, cancellation) is { } view && view.IsPerson(person.Certificate)
            ? view.RolesOf(person.Certificate)
            : null;

    /// <summary>The person in one of its roles, with the keys that it had before this one.</summary>
    public async Task<Actor> ActorOf(Person person, Role role, CancellationToken cancellation = default) =>
        await View(person.Party, cancellation) is { } view ? view.ActorOf(person.Certificate, role) : new Actor(person.Party, person.Certificate, role);

    /// <summary>
    /// Whether an encryption certificate is registered for a party of whose people one holds the role. The centre's own pair keeps
    /// nothing: its key is on the server, and a half that the server can open is no half.
    /// </summary>
    public async Task<bool> IsKeeper(Certificate encryption, Role role, CancellationToken cancellation) =>
        encryption.Id != keys.EncryptionCertificate.Id
        && encryption.CreditCode is { } code
        && await View(PartyId.Create(code), cancellation) is { } view
        && view.Certificates.Any(c => c.Id == encryption.Id && c.RevokedAt is null && c.Usage.HasFlag(CertificateUsage.Encrypt))
        && view.Certificates.Any(c => c.Roles.Contains(role));

    /// <summary>A party as it counts now: a certificate that its CA has revoked is nobody's, by the list in force.</summary>
    /// <param name="shown">A certificate that somebody shows, and that may not be registered yet.</param>
    public Task<PartyView?> View(PartyId party, CancellationToken cancellation, Certificate? shown = null) => View(party, [], shown, cancellation);

    /// <summary>承继: with the party come the people of the companies that go on for it, each company once.</summary>
    private async Task<PartyView?> View(PartyId party, ImmutableHashSet<PartyId> before, Certificate? shown, CancellationToken cancellation)
    {
        if (await grains.GetGrain<IPartyGrain>(party.Value).View().WaitAsync(cancellation) is not { } found)
        {
            return null;
        }

        var view = revocations.Now.Judge(found, shown);
        foreach (var successor in (found.Successors ?? []).Except(before.Add(party)))
        {
            view = await View(successor, before.Add(party), shown, cancellation) is { } company ? view.With(company) : view;
        }

        return view;
    }
}
