using System.Collections.Immutable;
using Microsoft.AspNetCore.Mvc.RazorPages;
using Trading.Application.Parties;
using Trading.Client.Messages;
using Trading.Grains.Parties;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Web.Platform.Identity;

namespace Trading.Web.Parties.Registrations;

/// <summary>Lists the requests to replace a key (密钥接替) that await the user's confirmation.</summary>
internal sealed class KeySuccessionsModel(
    CurrentUserAccessor visitors,
    IPendingKeySuccessionIndex waiting,
    IRunningTenders running,
    IGrainFactory grains,
    UserDirectory people,
    TimeProvider clock) : PageModel
{
    public CurrentUser Visitor { get; private set; } = null!;

    /// <summary>The parties' key replacement requests that the user can confirm.</summary>
    public ImmutableArray<WaitingSuccession> Waiting { get; private set; } = [];

    /// <summary>
    /// The new keys with which key custodians replace their old ones in tenders that are still in progress. Empty
    /// unless the user is a tenderee or a custodian.
    /// </summary>
    public ImmutableArray<(RunningTender Tender, Role Role, CustodianKeySuccession Key)> Custodians { get; private set; } = [];

    public async Task OnGetAsync(CancellationToken cancellation)
    {
        Visitor = (await visitors.Find())!;
        Waiting = await PendingKeySuccessions.ListPending(waiting, people, Visitor.Roles, clock.GetUtcNow(), cancellation);
        if (!Visitor.Is(Role.Tenderee) && !Visitor.Is(Role.Custodian))
        {
            return;
        }

        var found = ImmutableArray.CreateBuilder<(RunningTender, Role, CustodianKeySuccession)>();
        foreach (var tender in running.All)
        {
            var role = Visitor.Is(Role.Tenderee) && tender.Tenderee == Visitor.Id ? Role.Tenderee : Role.Custodian;
            if (Visitor.Is(role))
            {
                found.AddRange((await CustodianKeySuccessionQuery.Of(grains, people, tender.Id, cancellation)).Select(one => (tender, role, one)));
            }
        }

        Custodians = found.ToImmutable();
    }
}
