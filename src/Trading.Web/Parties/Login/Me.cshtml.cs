using System.Collections.Immutable;
using Microsoft.AspNetCore.Mvc;
using Microsoft.AspNetCore.Mvc.RazorPages;
using Trading.Application.Parties;
using Trading.Application.Platform.Access;
using Trading.Grains.Parties;
using Trading.Proofs.Primitives;
using Trading.Web.Platform.Api;
using Trading.Web.Platform.Identity;

namespace Trading.Web.Parties.Login;

/// <summary>The user's account page: party, certificates, roles, sessions and access history.</summary>
internal sealed class MyAccountModel(
    CurrentUserAccessor visitors,
    AccessLog accessLog,
    SessionManager sessions,
    IPartyIndex parties,
    EndpointDataSource endpoints,
    TimeProvider clock) : PageModel
{
    public CurrentUser Visitor { get; private set; } = null!;

    public DateTimeOffset Now { get; private set; }

    /// <summary>The predecessor companies of which the user's company is the legal successor.</summary>
    public ImmutableArray<PredecessorCompany> Formers { get; private set; } = [];

    /// <summary>The access history of the user's certificate, newest first.</summary>
    public ImmutableArray<AccessEntry> History { get; private set; }

    /// <summary>The user's active sessions.</summary>
    public ImmutableArray<SessionView> Sessions { get; private set; } = [];

    /// <summary>
    /// Returns what the user accessed in an access log entry: the title of an API endpoint or the name of a page.
    /// </summary>
    public string? TargetOf(AccessEntry entry, bool english) =>
        endpoints.Endpoints.Select(one => one.Metadata.GetMetadata<ApiEndpoint>())
            .FirstOrDefault(one => one is not null && one.Name == entry.Door) is { } endpoint
            ? english ? endpoint.English : endpoint.Chinese
            : entry.Door;

    private SessionTicket Ticket =>
        SessionTicket.Of(User) ?? throw new InvalidOperationException("This page requires a logged-in user.");

    public async Task OnGetAsync()
    {
        (Visitor, Now) = (await visitors.Find() ?? throw new InvalidOperationException("This page requires a logged-in user."), clock.GetUtcNow());
        Formers = Visitor.Company is null ? parties.PredecessorsOf(Visitor.Id) : [];
        History = await accessLog.HistoryOf(Visitor.Person, HttpContext.RequestAborted);
        Sessions = await sessions.Of(Ticket, HttpContext.RequestAborted);
    }

    /// <summary>Ends another session. Does nothing if it has already ended.</summary>
    public async Task<IActionResult> OnPostEndAsync(string? session)
    {
        if (Digest.TryParse(session, out var id))
        {
            await sessions.EndOthers(HttpContext, Ticket, id);
        }

        return LocalRedirect("/me#sessions");
    }

    public async Task<IActionResult> OnPostEndOthersAsync()
    {
        await sessions.EndOthers(HttpContext, Ticket, only: null);
        return LocalRedirect("/me#sessions");
    }
}
