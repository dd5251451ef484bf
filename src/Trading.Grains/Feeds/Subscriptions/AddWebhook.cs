using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Grains.Shell;

namespace Trading.Grains.Feeds;

/// <summary>Adds a webhook (添加推送地址). The server validates the URL and sets the id and secret.</summary>
[Act("添加推送地址", "The caller adds a webhook, and is given its secret.")]
[By(IsForItself = true)]
public sealed record AddWebhook(WebhookId Webhook, string Url, string Secret) : SubscriptionCommand
{
    internal override Decision<SubscriptionEvent> Decide(Subscriptions subscriptions, CommandEnvelope<SubscriptionCommand> act) =>
        subscriptions.WebhooksOf(act.Actor).Any(one => one.Url == Url) ? FeedRefusal.WebhookTwice
        : subscriptions.WebhooksOf(act.Actor).Length >= FeedLimits.MostWebhooks ? FeedRefusal.TooManyWebhooks
        : new WebhookAdded(Webhook, Url, Secret) { At = act.ReceivedAt, By = act.Actor };
}

[Title("添加推送地址", "Webhook added")]
[Visible(Visibility.Restricted)]
public sealed record WebhookAdded(WebhookId Webhook, [property: Private] string? Url, [property: Private] string? Secret) : SubscriptionEvent
{
    internal override Subscriptions Evolve(Subscriptions subscriptions) => Url is null || Secret is null ? subscriptions
        : subscriptions with { Webhooks = subscriptions.Webhooks.Add(new UserWebhook(By.Certificate, new Webhook(Webhook, Url, Secret, At))) };
}

/// <summary>Removes a webhook (删除推送地址) and cancels its pending deliveries.</summary>
[Act("删除推送地址", "Removes one of the caller's webhooks and cancels its pending deliveries.")]
[By(IsForItself = true)]
public sealed record RemoveWebhook(WebhookId Webhook) : SubscriptionCommand
{
    internal override Decision<SubscriptionEvent> Decide(Subscriptions subscriptions, CommandEnvelope<SubscriptionCommand> act) =>
        subscriptions.WebhooksOf(act.Actor).All(one => one.Id != Webhook) ? FeedRefusal.WebhookUnknown
        : new WebhookRemoved(Webhook) { At = act.ReceivedAt, By = act.Actor };
}

[Title("删除推送地址", "Webhook removed")]
[Visible(Visibility.Restricted)]
public sealed record WebhookRemoved(WebhookId Webhook) : SubscriptionEvent
{
    internal override Subscriptions Evolve(Subscriptions subscriptions) =>
        subscriptions with { Webhooks = subscriptions.Webhooks.RemoveAll(one => one.Webhook.Id == Webhook) };
}
