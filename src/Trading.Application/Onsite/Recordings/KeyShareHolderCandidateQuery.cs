using System.Collections.Immutable;
using Trading.Application.Parties;
using Trading.Application.Platform;
using Trading.Grains.Parties;
using Trading.Grains.Recordings;
using Trading.Grains.Shell;
using Trading.Proofs.Certificates;
using Trading.Proofs.Records;

namespace Trading.Application.Onsite.Recordings;

/// <summary>A person who is eligible to hold a share of the key that decrypts recordings.</summary>
/// <param name="Office">The name of the candidate's organisation.</param>
/// <param name="Ends">The expiry of the person's encryption certificate.</param>
public sealed record KeyShareHolderCandidate(RecordingKeyShareHolder Keeper, string Office, DateTimeOffset Ends);

/// <summary>
/// Finds the people who may hold a key share for recordings. A candidate needs the required role at the centre, and
/// valid login and encryption certificates in the same name.
/// </summary>
public sealed class KeyShareHolderCandidateQuery(UserDirectory users, ICentreKeys keys, TimeProvider time)
{
    private const int MaxAuthorities = 100;

    /// <param name="number">The key holder's number, starting at 1.</param>
    public async Task<ImmutableArray<KeyShareHolderCandidate>> For(ICompanyTrackRecords parties, CentreId? centre, int number, CancellationToken cancellation)
    {
        var role = RecordingKeyShareHolders.Roles[number - 1];
        var found = ImmutableArray.CreateBuilder<KeyShareHolderCandidate>();
        foreach (var party in role == Role.Supervisor
            ? parties.Find(null, PartyKind.Supervisor, page: 1, count: MaxAuthorities).Rows.Select(row => row.Party)
            : [keys.Party])
        {
            found.AddRange(await ListCandidates(party, role, centre, cancellation));
        }

        return found.ToImmutable();
    }

    /// <summary>
    /// Returns the time until which a person may hold a share of the recording key; null if the person no longer has
    /// the required role or encryption key.
    /// </summary>
    public async Task<DateTimeOffset?> EligibleUntil(RecordingKeyShareHolders holders, int number, CancellationToken cancellation)
    {
        var (holder, role) = (holders.People[number - 1], RecordingKeyShareHolders.Roles[number - 1]);
        return (await ListCandidates(holder.Party, role, holders.Centre, cancellation)).FirstOrDefault(one => one.Keeper.Key == holder.Key)?.Ends;
    }

    /// <summary>
    /// Lists the people of one organisation who may hold a key share. The centre's own encryption key is excluded,
    /// because the server holds that key and could decrypt the share.
    /// </summary>
    private async Task<IEnumerable<KeyShareHolderCandidate>> ListCandidates(PartyId party, Role role, CentreId? centre, CancellationToken cancellation)
    {
        var now = time.GetUtcNow();
        if (await users.View(party, cancellation) is not { } view)
        {
            return [];
        }

        var holders = view.Certificates.Where(one =>
            one.Roles.Contains(role) && one.IsGoodAt(now) && view.ActorOf(one.Id, role).Serves(centre))
            .ToLookup(one => one.Name);
        return
            from key in view.Certificates
            where key.Usage.HasFlag(CertificateUsage.Encrypt) && key.IsGoodAt(now) && key.Id != keys.EncryptionCertificate.Id && holders.Contains(key.Name)
            select new KeyShareHolderCandidate(
                new RecordingKeyShareHolder(party, holders[key.Name].Last().Id, key.Name, key.Id, key.Pem),
                view.Name,
                key.NotAfter);
    }
}
