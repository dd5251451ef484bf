using System.Collections.Immutable;
using Trading.Application.Contracts;
using Trading.Application.Frameworks;
using Trading.Application.Parties;
using Trading.Application.Platform.Inboxes;
using Trading.Grains.Feeds;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Web.Tendering.Seats;

namespace Trading.Web.Portal.Projects;

/// <summary>A tender, framework agreement or contract in a user's project list.</summary>
/// <param name="Tender">The tender's public state; null for an agreement or a contract.</param>
internal sealed record UserProject(InboxSubject Matter, Tender? Tender = null);

/// <summary>
/// Lists a user's projects: the running tenders that the user has a duty in or follows, and the user's framework
/// agreements and contracts.
/// </summary>
internal sealed class UserProjectsQuery(
    ISupervisedTenders tenders, CommitteeSeatsQuery seats, UserFrameworksQuery frameworks, UserContractsQuery contracts, IGrainFactory grains)
{
    public async Task<ImmutableArray<UserProject>> Of(CurrentUser visitor)
    {
        var followed = await grains.GetGrain<ISubscriptionsGrain>(visitor.Id.Value).View();
        var seated = visitor.Is(Role.Expert) ? await seats.Of(visitor) : [];
        return
        [
            .. from tender in tenders.All
               where tender.Registration is not null
               where visitor.InEachRole.Any(actor => HasDuty(actor, tender)) || followed.Follows(tender.Id) || seated.Any(seat => seat.Tender.Id == tender.Id)
               let rules = TenderDeadlines.RulePackOf(tender)
               let subject = InboxSubject.OfTender(tender.Id.Value, tender.Registration!.Name) with { Transaction = rules.Kind, Method = rules.Method }
               select new UserProject(subject, tender),
            .. from own in (await frameworks.Of(visitor)).Frameworks
               select new UserProject(new(InboxSubjectKind.Framework, own.Framework.Id.Value, own.Framework.Terms.Name, $"/frameworks/{own.Framework.Id}")),
            .. from own in (await contracts.Of(visitor)).DistinctBy(own => own.Contract.Id)
               select new UserProject(new(InboxSubjectKind.Contract, own.Contract.Id.Value, own.Contract.Basis.Name, $"/contracts/{own.Contract.Id}")),
        ];
    }

    /// <summary>
    /// Whether the user has a duty in the tender, so that it belongs in the user's project list. False for bidders and
    /// for the centre's reception, organisation and attestation staff, who have their own lists.
    /// </summary>
    private static bool HasDuty(Actor actor, Tender tender) => actor.Role switch
    {
        Role.Tenderee => actor.Party == tender.Registration!.Tenderee,
        Role.Agency => actor.Party == tender.Registration!.Agency,
        Role.Custodian => tender.Notice?.Policy.Custodians.Any(one => one.Code == actor.Party.Value) == true,
        Role.Supervisor or Role.Auditor or Role.Finance => actor.Serves(tender.Registration!.Centre),
        _ => false,
    };
}
