using Microsoft.AspNetCore.Mvc;
using Microsoft.AspNetCore.Mvc.Abstractions;
using Microsoft.AspNetCore.Mvc.Filters;
using Trading.Application.Parties;
using Trading.Application.Platform;
using Trading.Grains.Shell;
using Trading.Web.Api;
using Trading.Web.Identity;

namespace Trading.Web.Components;

/// <summary>Who may open which page.</summary>
internal interface IPageAccess
{
    Access Of(ActionDescriptor page);

    /// <summary>How the journal calls the page.</summary>
    string NameOf(ActionDescriptor page);
}

/// <summary>Stands before every page: sends strangers to the login and the others away with a plain word.</summary>
internal sealed class PageAccessFilter(Visitors visitors, IPageAccess pages) : IAsyncPageFilter
{
    /// <summary>For <c>Cache-Control</c>: what a page with a form sends as well, so that the two never differ.</summary>
    public const string NeverStored = "no-cache, no-store";

    public Task OnPageHandlerSelectionAsync(PageHandlerSelectedContext context) => Task.CompletedTask;

    public async Task OnPageHandlerExecutionAsync(PageHandlerExecutingContext context, PageHandlerExecutionDelegate next)
    {
        var access = pages.Of(context.ActionDescriptor);
        // What a person sees of its own work is nobody else's: not the next user's of this machine either.
        if (access != Access.Anybody || Person.Of(context.HttpContext.User) is not null)
        {
            context.HttpContext.Response.Headers.CacheControl = NeverStored;
        }

        // A form that script sends elsewhere has no handler here: without it the page would be shown empty of all that it reads.
        if (context.HandlerMethod is null && context.ActionDescriptor.HandlerMethods.Count > 0)
        {
            context.Result = new StatusCodeResult(StatusCodes.Status405MethodNotAllowed);
            return;
        }

        if (access == Access.Anybody)
        {
            await next();
            return;
        }

        var visitor = await visitors.Find();
        if (visitor is null)
        {
            var request = context.HttpContext.Request;
            var query = QueryString.Create("back", request.Path + request.QueryString.Value);

            // A cookie that lets nobody in is that of a session that ended.
            context.Result = new LocalRedirectResult("/login" + (request.Cookies.ContainsKey(IdentitySetup.CookieName) ? query.Add("ended", "true") : query));
        }
        else if (access.Roles.IsEmpty || access.Roles.Any(visitor.Is))
        {
            await next();
        }
        else
        {
            await context.HttpContext.RequestServices.GetRequiredService<AccessLog>().Record(
                context.HttpContext, Person.Of(context.HttpContext.User),
                new AccessEvent.AccessDenied(pages.NameOf(context.ActionDescriptor), nameof(Problems.RoleNotYours)) { At = default });
            context.Result = new StatusCodeResult(StatusCodes.Status403Forbidden);
        }
    }
}
