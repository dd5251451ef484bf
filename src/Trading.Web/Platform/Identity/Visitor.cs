using System.Collections.Immutable;
using Trading.Application.Parties;
using Trading.Grains.Parties;
using Trading.Grains.Shell;

namespace Trading.Web.Identity;

/// <summary>The person who looks at a page, with the roles held at this moment.</summary>
internal sealed record Visitor(Person Person, PartyView Party, ImmutableArray<Role> Roles)
{
    public PartyId Id => Person.Party;

    /// <summary>The name in the certificate the person logged in with.</summary>
    public string Name => Party.Certificates.First(c => c.Id == Person.Certificate).Name;

    /// <summary>承继: the company with whose certificate the person acts for the party; null where it is the party's own.</summary>
    public PartyId? Company => Party.Certificates.First(c => c.Id == Person.Certificate).Company;

    public bool Is(Role role) => Roles.Contains(role);

    /// <summary>
    /// Whether what belongs to a centre is on this person's desks: staff has that of its own centres there, everybody else that of all.
    /// </summary>
    public bool Serves(CentreId? centre) => Roles.Where(CentreId.Roles.Contains).ToArray() is not { Length: > 0 } staff || staff.Any(role => As(role).Serves(centre));

    public Actor As(Role role) => Party.ActorOf(Person.Certificate, role);

    /// <summary>The visitor in each role that it holds.</summary>
    public IEnumerable<Actor> InEachRole => Roles.Select(As);

    /// <summary>As the interface takes an act that is open to anybody logged in: in the one role held, else in none.</summary>
    public Actor Itself => As(Roles is [var only] ? only : Role.Public);
}

/// <summary>
/// Finds the visitor of the request, once. A certificate that was revoked since the login is nobody's:
/// the person is then a stranger again.
/// </summary>
internal sealed class Visitors(IHttpContextAccessor accessor, IServiceProvider services)
{
    private Task<Visitor?>? found;

    /// <summary>Null where nobody is logged in.</summary>
    public Task<Visitor?> Find() => found ??= Look();

    private async Task<Visitor?> Look()
    {
        if (accessor.HttpContext is not { } http || Person.Of(http.User) is not { } person
            || services.GetService<People>() is not { } people
            || await people.View(person.Party, http.RequestAborted) is not { } party || !party.IsPerson(person.Certificate))
        {
            return null;
        }

        return new Visitor(person, party, party.RolesOf(person.Certificate));
    }
}
