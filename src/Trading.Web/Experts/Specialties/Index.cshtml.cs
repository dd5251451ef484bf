using Microsoft.AspNetCore.Mvc.RazorPages;
using Trading.Application.Parties;
using Trading.Grains.Shell;
using Trading.Grains.Specialties;
using Trading.Web.Platform.Identity;

namespace Trading.Web.Experts.Specialties;

/// <summary>The public classification of specialties (专业分类). Reception and the system administrator maintain it.</summary>
internal sealed class SpecialtiesModel(SpecialtyNames names, CurrentUserAccessor visitors) : PageModel
{
    private const int MaxRows = 500;

    public string? Words { get; private set; }

    public SpecialtyList List => names.List;

    /// <summary>The matching specialties, up to the page limit.</summary>
    public IReadOnlyList<KeyValuePair<string, string>> Found { get; private set; } = [];

    /// <summary>
    /// The role in which the user can import a list of specialties; null if the user has read-only access.
    /// </summary>
    public Role? Entering { get; private set; }

    public async Task OnGetAsync(string? words)
    {
        Words = string.IsNullOrWhiteSpace(words) ? null : words.Trim();
        Found = [.. List.Names.Where(one => Words is null || one.Key.StartsWith(Words, StringComparison.OrdinalIgnoreCase)
            || one.Value.Contains(Words, StringComparison.Ordinal)).Take(MaxRows)];
        Entering = await visitors.Find() is { } visitor ? ImportingRoleOf(visitor) : null;
    }

    private static Role? ImportingRoleOf(CurrentUser visitor)
    {
        if (visitor.Is(Role.Reception))
        {
            return Role.Reception;
        }

        return visitor.Is(Role.SystemAdministrator) ? Role.SystemAdministrator : null;
    }
}
