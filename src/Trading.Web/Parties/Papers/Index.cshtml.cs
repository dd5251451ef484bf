using System.Collections.Immutable;
using System.Globalization;
using Microsoft.AspNetCore.Mvc;
using Microsoft.AspNetCore.Mvc.RazorPages;
using Trading.Application.Parties;
using Trading.Grains.Law;
using Trading.Grains.Papers;
using Trading.Grains.Shell;
using Trading.Web.Platform.Identity;

namespace Trading.Web.Parties.Papers;

/// <summary>A company's credentials (企业资料), which the company maintains and reception verifies on this page.</summary>
internal sealed class CompanyCredentialsModel(
    IGrainFactory grains,
    CurrentUserAccessor visitors,
    UserDirectory people,
    IPendingCredentialIndex waiting,
    TimeProvider clock) : PageModel
{
    public PartyId Company { get; private set; }

    public string Name { get; private set; } = "";

    public ImmutableArray<CompanyPaper> Papers { get; private set; } = [];

    /// <summary>The companies with credentials awaiting verification; empty unless the user is in reception.</summary>
    public ImmutableArray<(PartyId Company, int Count)> Waiting { get; private set; } = [];

    public bool IsOwn { get; private set; }

    public bool MayReview { get; private set; }

    public DateOnly Today { get; private set; }

    /// <summary>The credentials that have expired or expire soon, earliest first.</summary>
    public IEnumerable<CompanyPaper> Ending => Papers.Where(paper => paper.Returned is null && paper.EndsSoon(Today)).OrderBy(paper => paper.Until);

    public async Task<IActionResult> OnGetAsync(string? party, CancellationToken cancellation)
    {
        var visitor = (await visitors.Find())!;
        Today = BeijingDay.Of(clock.GetUtcNow());
        MayReview = visitor.Is(Role.Reception);
        Waiting = MayReview ? waiting.Companies : [];
        if (party is { Length: > 18 } || party?.All(char.IsAsciiLetterOrDigit) == false)
        {
            return NotFound();
        }

        Company = party is not null ? PartyId.Create(party) : MayReview ? Waiting.FirstOrDefault().Company : visitor.Id;
        IsOwn = Company == visitor.Id && visitor.Is(Role.Bidder);
        if (Company == default)
        {
            return Page();
        }

        if ((!IsOwn && !MayReview) || await people.View(Company, cancellation) is not { } found)
        {
            return NotFound();
        }

        (Name, Papers) = (found.NameTold, await grains.GetGrain<IPapersGrain>(Company.Value).View());
        return Page();
    }

    public static string? Iso(DateOnly? day) => day?.ToString("yyyy-MM-dd", CultureInfo.InvariantCulture);
}
