using System.Collections.Immutable;
using Trading.Application.Parties;
using Trading.Application.Platform;
using Trading.Grains.Parties;
using Trading.Grains.Recordings;
using Trading.Grains.Shell;
using Trading.Proofs.Certificates;
using Trading.Proofs.Records;

namespace Trading.Application.Onsite.Recordings;

/// <summary>Somebody who can keep recordings.</summary>
/// <param name="Office">The name of its party.</param>
/// <param name="Ends">When its encryption certificate does.</param>
public sealed record KeeperCandidate(RecordingKeeper Keeper, string Office, DateTimeOffset Ends);

/// <summary>Who can be a keeper: a person who holds the role for the centre, with an encryption certificate of the same name, both in use.</summary>
public sealed class KeeperCandidates(People people, ICentreKeys keys, TimeProvider time)
{
    private const int MostAuthorities = 100;

    /// <param name="number">Of the keeper, from 1.</param>
    public async Task<ImmutableArray<KeeperCandidate>> For(ICredit parties, CentreId? centre, int number, CancellationToken cancellation)
    {
        var role = RecordingKeepers.Roles[number - 1];
        var found = ImmutableArray.CreateBuilder<KeeperCandidate>();
        foreach (var party in role == Role.Supervisor ? parties.Find(null, PartyKind.Supervisor, page: 1, count: MostAuthorities).Rows.Select(row => row.Party) : [keys.Party])
        {
            found.AddRange(await Of(party, role, centre, cancellation));
        }

        return found.ToImmutable();
    }

    /// <summary>Until when a keeper can be one; null where it has lost its role or its key.</summary>
    public async Task<DateTimeOffset?> EndOf(RecordingKeepers keepers, int number, CancellationToken cancellation)
    {
        var (keeper, role) = (keepers.People[number - 1], RecordingKeepers.Roles[number - 1]);
        return (await Of(keeper.Party, role, keepers.Centre, cancellation)).FirstOrDefault(one => one.Keeper.Key == keeper.Key)?.Ends;
    }

    /// <summary>The centre's own key is on the server, and keeps nothing.</summary>
    private async Task<IEnumerable<KeeperCandidate>> Of(PartyId party, Role role, CentreId? centre, CancellationToken cancellation)
    {
        var now = time.GetUtcNow();
        if (await people.View(party, cancellation) is not { } view)
        {
            return [];
        }

        var holders = view.Certificates.Where(one => one.Roles.Contains(role) && one.IsGoodAt(now) && view.ActorOf(one.Id, role).Serves(centre)).ToLookup(one => one.Name);
        return
            from key in view.Certificates
            where key.Usage.HasFlag(CertificateUsage.Encrypt) && key.IsGoodAt(now) && key.Id != keys.EncryptionCertificate.Id && holders.Contains(key.Name)
            select new KeeperCandidate(new RecordingKeeper(party, holders[key.Name].Last().Id, key.Name, key.Id, key.Pem), view.Name, key.NotAfter);
    }
}
