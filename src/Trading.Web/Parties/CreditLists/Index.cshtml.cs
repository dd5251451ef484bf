using System.Collections.Immutable;
using System.Globalization;
using Microsoft.AspNetCore.Mvc.RazorPages;
using Trading.Application.Parties;
using Trading.Client.Messages;
using Trading.Grains.Credit;
using Trading.Grains.Documents;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Web.Platform.Identity;

namespace Trading.Web.Parties.CreditLists;

/// <summary>
/// Credit lists and penalties (信用名单与处罚): the loaded lists with their dates, the public penalties, and a search that runs in the browser.
/// </summary>
internal sealed class CreditListsModel(IGrainFactory grains, CurrentUserAccessor visitors, TimeProvider clock, IDocumentStore documents) : PageModel
{
    public PublicCredit Credit { get; private set; } = null!;

    public DateOnly Today { get; private set; }

    public CurrentUser? Visitor { get; private set; }

    /// <summary>Whether the visitor may import credit lists.</summary>
    public bool MayLoad => Visitor?.Is(CreditRegisterRules.ListLoaderRole) == true;

    /// <summary>Whether the user may enter penalties and decide appeals.</summary>
    public bool MayPunish => Visitor?.Is(Role.Supervisor) == true;

    /// <summary>Penalties against which the visitor's company can appeal.</summary>
    public ImmutableArray<Penalty> ToAppeal =>
        Visitor is null || Trader is null
            ? []
            : [.. Credit.Penalties.Where(one => one.Given.Company == Visitor.Id && one.Appeal is null)];

    /// <summary>
    /// The penalties with an open appeal that the user may decide. Penalties that the user imposed are excluded.
    /// </summary>
    public ImmutableArray<Penalty> ToDecide => !MayPunish ? []
        : [.. Credit.Penalties.Where(one => one is { Appeal: not null, Stands: null } && !Visitor!.As(Role.Supervisor).Is(one.By.Certificate))];

    /// <summary>The role in which the user acts for a company; null if there is none.</summary>
    public Role? Trader => new[] { Role.Bidder, Role.Tenderee, Role.Agency }.Cast<Role?>().FirstOrDefault(role => Visitor?.Is(role!.Value) == true);

    public bool HasActs => MayLoad || MayPunish || !ToAppeal.IsEmpty;

    public async Task OnGetAsync()
    {
        Today = BeijingDay.Of(clock.GetUtcNow());
        Visitor = await visitors.Find();
        Credit = CreditListsApi.BuildPublicView(await grains.GetGrain<ICreditBookGrain>(ICreditBookGrain.Key).View(), Today);
    }

    /// <summary>
    /// Returns the download URL of a credit list's rows. If those rows are not public because they name individuals,
    /// returns the URL of the combined public entries instead.
    /// </summary>
    public async Task<string> AddressOf(LoadedCreditList list) =>
        await documents.Describe(list.Rows) is { Class: DocumentClass.Public } ? $"/api/documents/{list.Rows}" : "/api/credit/entries";

    public static string Iso(DateOnly day) => day.ToString("yyyy-MM-dd", CultureInfo.InvariantCulture);
}
