using System.Collections.Immutable;
using Microsoft.Extensions.DependencyInjection;
using Trading.Application.Parties;
using Trading.Application.Platform.Inboxes;

namespace Trading.Web.Tests.Support;

internal static class InboxSteps
{
    /// <summary>Returns the user's tasks in all of the user's roles.</summary>
    public static async Task<ImmutableArray<InboxItem>> InboxOf(this CentreHost host, TestUser user)
    {
        await using var scope = host.App.Services.CreateAsyncScope();
        var party = await scope.ServiceProvider.GetRequiredService<UserDirectory>().View(user.Party, CancellationToken.None);
        var key = user.Identity.Certificate.Id;
        var visitor = new CurrentUser(new AuthenticatedUser(user.Party, key), party!, party!.RolesOf(key));
        return await scope.ServiceProvider.GetRequiredService<Inbox>().Of(visitor, CancellationToken.None);
    }
}
