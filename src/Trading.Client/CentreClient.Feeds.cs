using System.Collections.Immutable;
using System.Globalization;
using Trading.Client.Messages;
using Trading.Grains.Feeds;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Client;

public sealed partial class CentreClient
{
    /// <summary>What is new for the caller across all tenders, the oldest first.</summary>
    /// <param name="after">The cursor of the last answer; null for the beginning.</param>
    /// <param name="waitSeconds">How long the centre waits for an item where there is none.</param>
    /// <exception cref="CentreRefusedException"><c>CursorUnknown</c>: read from the beginning, and skip the ids that are known.</exception>
    public Task<FeedPage> Feed(string? after = null, int limit = FeedLimits.UsualItems, int waitSeconds = 0, CancellationToken cancellation = default) => Send<FeedPage>(
        HttpMethod.Get,
        string.Create(CultureInfo.InvariantCulture, $"api/feed?limit={limit}&wait={waitSeconds}{(after is null ? "" : "&after=" + Uri.EscapeDataString(after))}"),
        null, cancellation);

    /// <summary>The tenders that the own party follows, the last one first.</summary>
    public Task<ImmutableArray<FollowedTender>> Follows(CancellationToken cancellation = default) =>
        Send<ImmutableArray<FollowedTender>>(HttpMethod.Get, "api/follows", null, cancellation);

    /// <summary>关注: nobody else learns of it.</summary>
    public Task<ActAnswer> Follow(TenderId tender, CommandId? id = null, CancellationToken cancellation = default) =>
        Act("api/follows/acts/follow_tender", new FollowTender(tender), id, cancellation);

    public Task<ActAnswer> Unfollow(TenderId tender, CommandId? id = null, CancellationToken cancellation = default) =>
        Act("api/follows/acts/unfollow_tender", new UnfollowTender(tender), id, cancellation);

    /// <summary>The caller's own, with their secrets.</summary>
    public Task<ImmutableArray<Webhook>> Webhooks(CancellationToken cancellation = default) =>
        Send<ImmutableArray<Webhook>>(HttpMethod.Get, "api/webhooks", null, cancellation);

    /// <summary>The same id again gives the same webhook.</summary>
    public Task<Webhook> AddWebhook(string url, CommandId? id = null, CancellationToken cancellation = default) => Send<Webhook>(
        HttpMethod.Post, "api/webhooks/acts/add_webhook", Json(new ActRequest<AddWebhookRequest>(id ?? NewCommandId(), new AddWebhookRequest(url))), cancellation);

    public Task<ActAnswer> RemoveWebhook(WebhookId webhook, CommandId? id = null, CancellationToken cancellation = default) =>
        Act("api/webhooks/acts/remove_webhook", new RemoveWebhook(webhook), id, cancellation);

    /// <summary>Has the centre call it once, now.</summary>
    public Task<WebhookDelivery> TestWebhook(WebhookId webhook, CancellationToken cancellation = default) =>
        Send<WebhookDelivery>(HttpMethod.Post, $"api/webhooks/{webhook}/tests", null, cancellation);

    /// <summary>Its last messages, the newest first.</summary>
    public Task<ImmutableArray<WebhookDelivery>> WebhookDeliveries(WebhookId webhook, CancellationToken cancellation = default) =>
        Send<ImmutableArray<WebhookDelivery>>(HttpMethod.Get, $"api/webhooks/{webhook}/deliveries", null, cancellation);

    /// <summary>The own party's bids in all tenders, with what became of them.</summary>
    public Task<ImmutableArray<OwnBidLine>> OwnBids(CancellationToken cancellation = default) =>
        Send<ImmutableArray<OwnBidLine>>(HttpMethod.Get, "api/me/bids", null, cancellation);

    /// <summary>The letters to the own party in a tender.</summary>
    public Task<ImmutableArray<OwnLetter>> Letters(TenderId tender, CancellationToken cancellation = default) =>
        Send<ImmutableArray<OwnLetter>>(HttpMethod.Get, $"api/tenders/{tender}/letters", null, cancellation);

    /// <summary>The receipts of the own party's acts in a tender; without one, in all tenders, auctions, draws and selections.</summary>
    public Task<ImmutableArray<IssuedReceipt>> OwnReceipts(TenderId? tender = null, CancellationToken cancellation = default) =>
        Send<ImmutableArray<IssuedReceipt>>(HttpMethod.Get, tender is null ? "api/me/receipts" : $"api/tenders/{tender}/receipts", null, cancellation);
}
