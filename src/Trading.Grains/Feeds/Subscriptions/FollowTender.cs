using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Grains.Shell;

namespace Trading.Grains.Feeds;

/// <summary>关注: follows a tender. Idempotent.</summary>
[Act("关注项目", "The caller's party follows a tender; nobody else learns of it.")]
[By(IsForItself = true)]
public sealed record FollowTender(TenderId Tender) : SubscriptionCommand
{
    internal override Decision<SubscriptionEvent> Decide(Subscriptions subscriptions, CommandEnvelope<SubscriptionCommand> act) =>
        subscriptions.Follows(Tender) ? Nothing
        : subscriptions.Followed.Count >= FeedLimits.MostFollowed ? FeedRefusal.TooManyFollowed
        : new TenderFollowed(Tender) { At = act.ReceivedAt, By = act.Actor };
}

[Title("关注项目", "Tender followed")]
[Visible(Visibility.Restricted)]
public sealed record TenderFollowed(TenderId Tender) : SubscriptionEvent
{
    internal override Subscriptions Evolve(Subscriptions subscriptions) => subscriptions with { Followed = subscriptions.Followed.SetItem(Tender.Value, At) };
}

/// <summary>取消关注: unfollows a tender. Idempotent.</summary>
[Act("取消关注", "The caller's party stops following a tender.")]
[By(IsForItself = true)]
public sealed record UnfollowTender(TenderId Tender) : SubscriptionCommand
{
    internal override Decision<SubscriptionEvent> Decide(Subscriptions subscriptions, CommandEnvelope<SubscriptionCommand> act) =>
        !subscriptions.Follows(Tender) ? Nothing
        : new TenderUnfollowed(Tender) { At = act.ReceivedAt, By = act.Actor };
}

[Title("取消关注", "Tender unfollowed")]
[Visible(Visibility.Restricted)]
public sealed record TenderUnfollowed(TenderId Tender) : SubscriptionEvent
{
    internal override Subscriptions Evolve(Subscriptions subscriptions) => subscriptions with { Followed = subscriptions.Followed.Remove(Tender.Value) };
}
