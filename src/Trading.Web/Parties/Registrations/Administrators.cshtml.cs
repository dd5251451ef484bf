using System.Collections.Immutable;
using System.Text.Json;
using Microsoft.AspNetCore.Mvc.RazorPages;
using Trading.Grains.Parties;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;
using Trading.Web.Identity;

namespace Trading.Web.Registrations;

/// <summary>The three administrators' offices: who holds them, and how two of the three replace the third.</summary>
internal sealed class AdministratorsModel(Visitors visitors, TimeProvider clock) : PageModel
{
    public Visitor Visitor { get; private set; } = null!;

    public DateTimeOffset Now { get; private set; }

    public PartyView Centre => Visitor.Party;

    /// <summary>The visitor's own office.</summary>
    public Role Own => Visitor.Roles.First(role => RoleRules.Offices.Contains(role));

    /// <summary>Requests that the visitor asked for, confirms or declines.</summary>
    public ImmutableArray<Replacement> Waiting => [.. Centre.Waiting(Now).Where(one => one.Office != Own)];

    /// <summary>Whether the visitor has asked for something that still waits: one at a time.</summary>
    public bool HasAsked => Waiting.Any(IsMine);

    public async Task OnGetAsync() => (Visitor, Now) = ((await visitors.Find())!, clock.GetUtcNow());

    public bool IsMine(Replacement one) => one.AskedBy == Visitor.Person.Certificate;

    /// <summary>Whether the visitor's confirmation would be taken: the other of the two offices asked for it.</summary>
    public bool MayConfirm(Replacement one) => one.AskedAs != Own;

    /// <summary>Who holds the office, those included whose certificate has ended.</summary>
    public IEnumerable<CertificateView> HoldersOf(Role office) => Centre.Certificates.Where(c => c.Holds(office));

    /// <summary>Who could follow: people of the centre without any role, whose certificate is good.</summary>
    public ImmutableArray<CertificateView> Candidates =>
        [.. Centre.Certificates.Where(c => Centre.IsPerson(c.Id) && c.Roles.IsEmpty && c.IsGoodAt(Now) && c.Name != Centre.Name).OrderBy(c => c.Name, StringComparer.Ordinal)];

    public string NameOf(Digest certificate) => Centre.Certificates.FirstOrDefault(c => c.Id == certificate)?.Name ?? certificate.ToString()[..16];

    /// <summary>A role as the interface writes it.</summary>
    public static string Wire(Role role) => JsonNamingPolicy.SnakeCaseLower.ConvertName(role.ToString());
}
