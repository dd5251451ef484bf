using System.Collections.Immutable;
using Trading.Grains.Parties;
using Trading.Grains.Shell;

namespace Trading.Application.Parties;

/// <summary>The logged-in user of a page, with the roles currently held.</summary>
internal sealed record CurrentUser(AuthenticatedUser Person, PartyView Party, ImmutableArray<Role> Roles)
{
    public PartyId Id => Person.Party;

    /// <summary>The name in the certificate the person logged in with.</summary>
    public string Name => Party.Certificates.First(c => c.Id == Person.Certificate).Name;

    /// <summary>The successor company (承继) whose certificate the user holds; null if the certificate is the party's own.</summary>
    public PartyId? Company => Party.Certificates.First(c => c.Id == Person.Certificate).Company;

    public bool Is(Role role) => Roles.Contains(role);

    /// <summary>Whether the user's dashboards include a centre's items. Staff see their own centres; other users see all.</summary>
    public bool Serves(CentreId? centre) =>
        Roles.Where(CentreId.Roles.Contains).ToArray() is not { Length: > 0 } staff
        || staff.Any(role => As(role).Serves(centre));

    public Actor As(Role role) => Party.ActorOf(Person.Certificate, role);

    /// <summary>
    /// The user's identity as a command sender (<c>Actor</c>), once for each role that the user holds.
    /// </summary>
    public IEnumerable<Actor> InEachRole => Roles.Select(As);

    /// <summary>
    /// The caller identity to use for commands that any logged-in user may send. If the user has exactly one role, that
    /// role is used; otherwise <c>Role.Public</c> is. The API follows the same rule.
    /// </summary>
    public Actor Itself => As(Roles is [var only] ? only : Role.Public);
}
