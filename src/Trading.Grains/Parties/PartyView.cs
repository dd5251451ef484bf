using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Trading.Grains.Shell;
using Trading.Grains.Signatures;
using Trading.Proofs.Certificates;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;

namespace Trading.Grains.Parties;

/// <summary>
/// A view of a party that omits its contact details. The roles that it contains are for login and administration, and
/// must not appear on public pages.
/// </summary>
public sealed record PartyView(
    PartyId Id,
    string Name,
    PartyKind Kind,
    DateTimeOffset RegisteredAt,
    ImmutableArray<CertificateView> Certificates)
{
    /// <summary>The warning period before an administrator's certificate expires.</summary>
    public static readonly TimeSpan HolderWarning = TimeSpan.FromDays(60);

    /// <summary>The party's former names (曾用名), oldest first; null if none.</summary>
    public ImmutableArray<string>? FormerNames { get; init; }

    /// <summary>
    /// The display name for lists, rooms and letters. It includes former names, under which the party may have bid.
    /// </summary>
    [JsonIgnore]
    public string NameTold => ToldAs([.. FormerNames ?? [], Name]);

    /// <summary>
    /// The organisations that own or manage this company, as last declared; null if it has made no declaration.
    /// </summary>
    public ImmutableArray<PartyId>? Controllers { get; init; }

    /// <summary>
    /// The credit codes of the company's legal successors (承继), oldest first; null if there are none.
    /// </summary>
    public ImmutableArray<PartyId>? Successors { get; init; }

    /// <summary>Requested administrator changes; null if none.</summary>
    public ImmutableArray<Replacement>? Replacements { get; init; }

    /// <summary>
    /// The requests to replace a person's signing key that await confirmation; null if there are none.
    /// </summary>
    public ImmutableArray<AskedSuccession>? Successions { get; init; }

    /// <summary>
    /// True if the centre has strict rules for standing in for an absent officer; otherwise null. Under these rules a
    /// stand-in needs a countersignature, and cannot take the <c>Attestation</c> or <c>Notifier</c> role.
    /// </summary>
    public bool? HasStrictCover { get; init; }

    /// <summary>Builds a party's view; returns null if the party is not registered.</summary>
    public static PartyView? Of(Party party) => party.RegisteredAt is not { } registeredAt ? null : new PartyView(
        party.Id,
        party.Name,
        party.Kind,
        registeredAt,
        [
            .. party.Certificates.Values.Select(c => new CertificateView(
                c.Taken.Id,
                c.Taken.NameWithoutNumber(),
                c.Taken.Usage,
                c.Taken.NotBefore,
                c.Taken.NotAfter,
                c.Taken.IsTestOnly,
                c.Taken.Pem,
                c.AddedAt,
                c.RevokedAt,
                party.RolesOf(c.Taken.Id))
            {
                Others = c.Others.IsEmpty ? null : [.. c.Others.Select(one => one.Pem)],
                Succession = c.Succession,
                BoundAt = party.Bindings.TryGetValue(c.Taken.Id, out var boundAt) ? boundAt : null,
                Former = c.Former.IsEmpty ? null : c.Former,
                Centres = c.Cover?.Centres ?? (c.Centres.IsEmpty ? null : c.Centres),
                Cover = c.Cover,
                RequestedCover = c.RequestedCover,
            }),
        ])
    {
        FormerNames = party.FormerNames.IsEmpty ? null : party.FormerNames,
        Successors = party.Successors.IsEmpty ? null : party.Successors,
        Successions = party.Successions.IsEmpty ? null : party.Successions,
        Controllers = party.Controllers,
        HasStrictCover = party.HasStrictCover ? true : null,
        Replacements = party.Replacements.IsEmpty ? null : party.Replacements,
    };

    /// <summary>Returns a certificate holder's current roles; empty for an unknown or revoked certificate.</summary>
    public ImmutableArray<Role> RolesOf(Digest certificate) =>
        Certificates.FirstOrDefault(c => c.Id == certificate)?.Roles ?? [];

    /// <summary>
    /// Builds the identity under which the certificate's holder sends commands in the given role. The identity also
    /// lists the keys that this user had before.
    /// </summary>
    public Actor ActorOf(Digest certificate, Role role)
    {
        var held = Certificates.FirstOrDefault(c => c.Id == certificate);
        ImmutableArray<Digest> bound = [.. Certificates.Where(c => c.BoundAt is not null && (c.RevokedAt is null || c.Id == certificate)).Select(c => c.Id)];
        return new(Id, certificate, role)
        {
            Former = held?.Former, Successors = Successors, Centre = held?.CentreOf(role), Bound = bound.IsEmpty ? null : bound,
        };
    }

    /// <summary>
    /// Returns a view that also includes the people and keys of the party's legal successor (承继), so that they can bid
    /// for this party. They keep only their bidder role. A key that the successor revoked counts as revoked here too.
    /// Certificates that reception staff linked to the successor manually (<c>BindCertificate</c>) are left out.
    /// </summary>
    public PartyView With(PartyView successor)
    {
        var theirs = successor.Certificates.ToDictionary(one => one.Id);
        var own = Certificates.Select(one => one.RevokedAt is null && theirs.GetValueOrDefault(one.Id)?.RevokedAt is { } at
            ? one with { RevokedAt = at, Roles = [] } : one).ToImmutableArray();
        var others = successor.Certificates.Where(one => one.RevokedAt is null && one.BoundAt is null && own.All(known => known.Id != one.Id))
            .Select(one => one with
            {
                Roles = [.. one.Roles.Where(role => role == Role.Bidder && Kind != PartyKind.Centre)],
                Succession = null,
                Former = null,
                Company = one.Company ?? successor.Id
            });
        return this with
        {
            Certificates = [.. own, .. others],
            Successors = [.. (Successors ?? []).Union((successor.Successors ?? []).Prepend(successor.Id))],
        };
    }

    /// <summary>Whether this is an active signing certificate of the party, with or without a role.</summary>
    public bool IsPerson(Digest certificate) => Live(certificate) is { IsPerson: true };

    /// <summary>Returns the certificate with this id; null if it is unknown or revoked.</summary>
    public CertificateView? Live(Digest certificate) => Certificates.FirstOrDefault(c => c.Id == certificate && c.RevokedAt is null);

    /// <summary>Returns the role's holders with unexpired certificates.</summary>
    public IEnumerable<CertificateView> Holders(Role role, DateTimeOffset at) =>
        Certificates.Where(c => c.Holds(role) && c.IsGoodAt(at));

    /// <summary>Whether a colleague is covering for this person.</summary>
    public bool IsAbsent(CertificateView person) => Certificates.Any(c => c.RevokedAt is null && c.Cover?.Absent == person.Id);

    /// <summary>Whether a colleague is standing in for this person in the given role.</summary>
    public bool IsAbsent(CertificateView person, Role role) => Certificates.Any(c => c.Cover?.Absent == person.Id && c.Roles.Contains(role));

    /// <summary>
    /// Returns the valid encryption certificates that a person can use: those in the person's name or, failing that, those
    /// that are not in a colleague's name.
    /// </summary>
    public IEnumerable<CertificateView> EncryptionKeysOf(CertificateView person, DateTimeOffset at)
    {
        CertificateView[] keys = [.. Certificates.Where(c => c.Usage.HasFlag(CertificateUsage.Encrypt) && c.IsGoodAt(at))];
        return keys.Any(key => key.Name == person.Name) ? keys.Where(key => key.Name == person.Name)
            : keys.Where(key => !Certificates.Any(c => c.Usage.HasFlag(CertificateUsage.Sign) && IsSamePerson(c, key)));
    }

    /// <summary>
    /// Whether two certificates belong to the same person, because they have the same id or the same holder name. A
    /// matching name does not count if it is the organisation's own name, because that does not identify a person.
    /// </summary>
    public bool IsSamePerson(CertificateView one, CertificateView other) => one.Id == other.Id
        || (one.Name == other.Name && !(FormerNames ?? []).Append(Name).Any(name => one.Name.StartsWith(name, StringComparison.Ordinal)));

    /// <summary>
    /// Returns the company names, credit code and people's names that would identify this party, and so must not appear
    /// in an anonymous (blind) bid.
    /// </summary>
    public IEnumerable<string> IdentifyingWords() =>
        [Name, .. FormerNames ?? [], Id.Value, .. Certificates.Where(c => c.RevokedAt is null).Select(c => c.Name)];

    /// <summary>Joins a company's successive names with arrows.</summary>
    public static string ToldAs(params IEnumerable<string> names) => string.Join(" → ", names);

    /// <summary>
    /// Returns the pending requests to replace an administrator. A request is left out if it has expired or its
    /// requester is no longer an administrator.
    /// </summary>
    public IEnumerable<Replacement> Waiting(DateTimeOffset at) => (Replacements ?? [])
        .Where(one => at < one.Until && Holders(one.AskedAs, at).Any(holder => holder.Id == one.AskedBy));

    /// <summary>
    /// Returns the certificates with this role that expire soon and need replacing. A certificate that has already
    /// expired is included too, unless somebody else holds the role.
    /// </summary>
    public IEnumerable<CertificateView> EndingHolders(Role office, DateTimeOffset at) => Certificates.Where(c =>
        c.Holds(office) && c.NotAfter - at <= HolderWarning && (c.IsGoodAt(at) || !Holders(office, at).Any()));

    /// <summary>
    /// Returns a copy that keeps only the pending requests that a user with these roles may see. For example, an
    /// administrator cannot see a request to give their own role to someone else.
    /// </summary>
    public PartyView For(ImmutableArray<Role> roles)
    {
        ImmutableArray<Replacement> known =
        [
            .. (Replacements ?? []).Where(one => RoleRules.AdministratorRoles.Any(office => office != one.Office && roles.Contains(office))),
        ];
        return this with
        {
            Replacements = known.IsEmpty ? null : known,
            Successions = roles.Any(KeySuccessionRules.Offices.Contains) ? Successions : null,
        };
    }
}

/// <summary>A certificate and, for a signing key, its holder's roles.</summary>
public sealed record CertificateView(
    Digest Id,
    string Name,
    CertificateUsage Usage,
    DateTimeOffset NotBefore,
    DateTimeOffset NotAfter,
    bool IsTestOnly,
    string Pem,
    DateTimeOffset AddedAt,
    DateTimeOffset? RevokedAt,
    ImmutableArray<Role> Roles)
{
    /// <summary>Further certificates of the same key, PEM; null where there is none.</summary>
    public ImmutableArray<string>? Others { get; init; }

    /// <summary>
    /// When the centre's reception staff confirmed that this key belongs to the party; null if no confirmation was
    /// needed.
    /// </summary>
    public DateTimeOffset? BoundAt { get; init; }

    /// <summary>The proof that this key replaced an earlier one, if it did.</summary>
    public Succession? Succession { get; init; }

    /// <summary>The person's keys before this one; null where there was none.</summary>
    public ImmutableArray<FormerKey>? Former { get; init; }

    /// <summary>
    /// Maps each role to the centre for which it is held. Roles at the installation's first (default) centre are
    /// omitted, and the value is null if no role remains.
    /// </summary>
    public ImmutableSortedDictionary<Role, CentreId>? Centres { get; init; }

    /// <summary>
    /// The legal successor (承继) that registered this key; null if the party registered the key itself.
    /// </summary>
    public PartyId? Company { get; init; }

    /// <summary>
    /// Returns the centre for which a role is held; null for the installation's first (default) centre and for roles
    /// not tied to a centre.
    /// </summary>
    public CentreId? CentreOf(Role role) => Centres is { } centres && centres.TryGetValue(role, out var centre) ? centre : null;

    /// <summary>
    /// The roles in which this system administrator currently acts for an absent officer, instead of the administrator
    /// role; null if the person is not covering for anyone.
    /// </summary>
    public StaffCover? Cover { get; init; }

    /// <summary>
    /// A pending request for this person to stand in for an absent officer; null if there is none. The audit
    /// administrator must countersign it.
    /// </summary>
    public StaffCover? RequestedCover { get; init; }

    /// <summary>
    /// Whether the person holds a role. A system administrator still counts as holding that role while covering for an
    /// absent officer.
    /// </summary>
    public bool Holds(Role role) => Roles.Contains(role) || (role == Role.SystemAdministrator && Cover is not null && RevokedAt is null);

    /// <summary>The holder's name for documents and notices, without the codes that a CA adds to it.</summary>
    public string PrintedName() => TrustedIssuers.Read(Pem)?.HolderName is [_, ..] name && !CitizenIdNumber.IsEmbeddedIn(name) ? name : Name;

    /// <summary>Whether the certificate contains a citizen's identity number.</summary>
    public bool HasIdentityNumber() => TrustedIssuers.Read(Pem) is { } certificate && CitizenIdNumber.IsIn(certificate);

    /// <summary>This certificate and all other certificates for the same key, in PEM format.</summary>
    public IEnumerable<string> Pems => (Others ?? []).Prepend(Pem);

    /// <summary>Whether this is an unrevoked signing certificate, which represents a person.</summary>
    internal bool IsPerson => RevokedAt is null && Usage.HasFlag(CertificateUsage.Sign);

    /// <summary>Whether the certificate is unrevoked and unexpired. Its last second is inclusive.</summary>
    public bool IsGoodAt(DateTimeOffset at) => RevokedAt is null && at < NotAfter.AddSeconds(1);
}
