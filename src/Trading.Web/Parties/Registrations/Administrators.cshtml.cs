using System.Collections.Immutable;
using System.Text.Json;
using Microsoft.AspNetCore.Mvc.RazorPages;
using Trading.Application.Parties;
using Trading.Grains.Parties;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;
using Trading.Web.Platform.Identity;

namespace Trading.Web.Parties.Registrations;

/// <summary>Shows the holders of the three administrator roles, and lets two administrators replace the third.</summary>
internal sealed class AdministratorsModel(CurrentUserAccessor visitors, TimeProvider clock) : PageModel
{
    public CurrentUser Visitor { get; private set; } = null!;

    public DateTimeOffset Now { get; private set; }

    public PartyView Centre => Visitor.Party;

    /// <summary>The user's administrator role.</summary>
    public Role Own => Visitor.Roles.First(role => RoleRules.AdministratorRoles.Contains(role));

    /// <summary>
    /// The pending requests to replace the holders of the two administrator roles that the user does not hold.
    /// </summary>
    public ImmutableArray<Replacement> Waiting => [.. Centre.Waiting(Now).Where(one => one.Office != Own)];

    /// <summary>
    /// Whether the user has a pending request to replace another administrator. An administrator may have only one such
    /// request at a time.
    /// </summary>
    public bool HasAsked => Waiting.Any(IsMine);

    public async Task OnGetAsync() => (Visitor, Now) = ((await visitors.Find())!, clock.GetUtcNow());

    public bool IsMine(Replacement one) => one.AskedBy == Visitor.Person.Certificate;

    /// <summary>
    /// Whether the user may confirm a request to replace an administrator. The user's administrator role must differ
    /// from the requester's.
    /// </summary>
    public bool MayConfirm(Replacement one) => one.AskedAs != Own;

    /// <summary>Returns a role's holders, including those with expired certificates.</summary>
    public IEnumerable<CertificateView> HoldersOf(Role office) => Centre.Certificates.Where(c => c.Holds(office));

    /// <summary>
    /// The people who could take over an administrator role: centre staff with a valid certificate and no role yet.
    /// </summary>
    public ImmutableArray<CertificateView> Candidates =>
        [
            .. Centre.Certificates.Where(c =>
                Centre.IsPerson(c.Id) && c.Roles.IsEmpty && c.IsGoodAt(Now) && c.Name != Centre.Name)
                .OrderBy(c => c.Name, StringComparer.Ordinal)
        ];

    public string NameOf(Digest certificate) => Centre.Certificates.FirstOrDefault(c => c.Id == certificate)?.Name ?? certificate.ToString()[..16];

    /// <summary>Returns a role's name in the API.</summary>
    public static string ApiNameOf(Role role) => JsonNamingPolicy.SnakeCaseLower.ConvertName(role.ToString());
}
