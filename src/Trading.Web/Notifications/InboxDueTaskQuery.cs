using System.Collections.Immutable;
using Trading.Application.Parties;
using Trading.Application.Platform.Inboxes;
using Trading.Grains.Feeds;
using Trading.Grains.Notifications;
using Trading.Web.Platform.Resources;

namespace Trading.Web.Notifications;

/// <summary>
/// Finds the tasks with deadlines for which a user gets reminder messages. They are read from the user's inbox, so that
/// a reminder never reveals more than the inbox page does.
/// </summary>
internal sealed class InboxDueTaskQuery(UserDirectory people, IServiceScopeFactory scopes) : IDueTaskQuery
{
    public async Task<ImmutableArray<DueTask>> Of(FeedUser person, CancellationToken cancellation)
    {
        if (await people.View(person.Party, cancellation) is not { } party)
        {
            return [];
        }

        await using var scope = scopes.CreateAsyncScope();
        var visitor = new CurrentUser(new AuthenticatedUser(person.Party, person.Person.Certificate), party, party.RolesOf(person.Person.Certificate));
        var (chinese, english) = (new PageLocalizer(Language.Chinese), new PageLocalizer(Language.English));
        return
        [
            .. from item in await scope.ServiceProvider.GetRequiredService<Inbox>().Of(visitor, cancellation)
               where item is { IsWaiting: true, Due: not null }
               select new DueTask(
                   item.Role, item.Matter.Id, item.Matter.Name, item.Part, item.Command,
                   new Wording(item.TitleIn(chinese), item.TitleIn(english)), item.Due!.Value),
        ];
    }
}
