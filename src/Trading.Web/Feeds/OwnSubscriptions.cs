using System.Collections.Immutable;
using Trading.Client.Messages;
using Trading.Grains.Feeds;
using Trading.Grains.Journal;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Web.Refusals;

namespace Trading.Web.Feeds;

/// <summary>A person's way to the subscriptions of its own party, from page and interface alike. There is none to those of another.</summary>
internal sealed class OwnSubscriptions(IGrainFactory grains, IStampDesk stamps)
{
    /// <summary>The last one first.</summary>
    public async Task<ImmutableArray<FollowedTender>> Followed(Actor actor) =>
    [
        .. (await GrainOf(actor).View()).Followed.OrderByDescending(one => one.Value).ThenBy(one => one.Key, StringComparer.Ordinal)
            .Select(one => new FollowedTender(new TenderId(one.Key), one.Value)),
    ];

    public async Task<ImmutableArray<Webhook>> Webhooks(Actor actor) => (await GrainOf(actor).View()).WebhooksOf(actor);

    public async Task<Answer> Send(Actor actor, CommandId id, SubscriptionCommand command)
    {
        if (command is FollowTender follow && await grains.GetGrain<ITenderGrain>(follow.Tender.Value).View() is null)
        {
            return Answer.Of(Problems.NotFound);
        }

        using var ticket = stamps.Take(StreamId.Of(ISubscriptionsGrain.Kind, actor.Party.Value).Value);
        return await GrainOf(actor).Send(ticket, id, actor, command);
    }

    private ISubscriptionsGrain GrainOf(Actor actor) => grains.GetGrain<ISubscriptionsGrain>(actor.Party.Value);
}
