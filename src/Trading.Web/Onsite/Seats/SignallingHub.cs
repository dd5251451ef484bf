using System.Collections.Immutable;
using Microsoft.AspNetCore.SignalR;
using Trading.Application.Parties;
using Trading.Grains.Shell;
using Trading.Web.Platform.Identity;

namespace Trading.Web.Onsite.Seats;

/// <summary>Base class of the hubs that relay WebRTC signalling. Media never passes through this server.</summary>
internal abstract class SignallingHub(SessionManager sessions, UserDirectory people, CentreOrigin centreOrigin) : Hub
{
    protected SessionTicket? Session => Context.User is { } user ? SessionTicket.Of(user) : null;

    /// <summary>Closes connections that are anonymous or come from another site's pages.</summary>
    public override Task OnConnectedAsync()
    {
        var request = Context.GetHttpContext()!.Request;
        var origin = request.Headers.Origin.ToString();
        if (Session is null || (origin.Length > 0 && origin != centreOrigin.Of(request)))
        {
            Context.Abort();
        }

        return Task.CompletedTask;
    }

    /// <summary>Returns the user in each of the given roles that they hold; empty if the session has ended.</summary>
    protected async Task<Actor[]> ActorsOf(SessionTicket? session, ImmutableArray<Role> roles)
    {
        if (session is null || !await sessions.IsOpen(session, default))
        {
            return [];
        }

        var certificate = session.Person.Certificate;
        return await people.View(session.Person.Party, default) is { } party && party.IsPerson(certificate)
            ? [.. roles.Intersect(party.RolesOf(certificate)).Select(role => party.ActorOf(certificate, role))] : [];
    }
}
