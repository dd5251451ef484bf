using System.Collections.Immutable;
using System.Globalization;
using Trading.Client.Messages;
using Trading.Grains.Feeds;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Client;

public sealed partial class CentreClient
{
    /// <summary>Returns the caller's feed items across all tenders, oldest first.</summary>
    /// <param name="after">The cursor from the previous response; null to start at the beginning.</param>
    /// <param name="waitSeconds">The long-polling timeout, used if there are no new items.</param>
    /// <exception cref="CentreRefusedException">
    /// Thrown with <c>CursorUnknown</c> if the server does not recognise the cursor. Read the feed again from the
    /// beginning, and skip the items already processed.
    /// </exception>
    public Task<FeedPage> Feed(
        string? after = null,
        int limit = FeedLimits.UsualItems,
        int waitSeconds = 0,
        CancellationToken cancellation = default) =>
        Send<FeedPage>(
            HttpMethod.Get,
            string.Create(
                CultureInfo.InvariantCulture,
                $"api/feed?limit={limit}&wait={waitSeconds}{(after is null ? "" : "&after=" + Uri.EscapeDataString(after))}"),
            null, cancellation);

    /// <summary>Lists the tenders that the caller's party follows, most recent first.</summary>
    public Task<ImmutableArray<FollowedTender>> Follows(CancellationToken cancellation = default) =>
        Send<ImmutableArray<FollowedTender>>(HttpMethod.Get, "api/follows", null, cancellation);

    /// <summary>Follows a tender (关注) to receive its updates. Other parties cannot see who follows a tender.</summary>
    public Task<ActAnswer> Follow(TenderId tender, CommandId? id = null, CancellationToken cancellation = default) =>
        PostCommand("api/follows/acts/follow_tender", new FollowTender(tender), id, cancellation);

    public Task<ActAnswer> Unfollow(TenderId tender, CommandId? id = null, CancellationToken cancellation = default) =>
        PostCommand("api/follows/acts/unfollow_tender", new UnfollowTender(tender), id, cancellation);

    /// <summary>Lists the caller's webhooks, including their secrets.</summary>
    public Task<ImmutableArray<Webhook>> Webhooks(CancellationToken cancellation = default) =>
        Send<ImmutableArray<Webhook>>(HttpMethod.Get, "api/webhooks", null, cancellation);

    /// <summary>Registers a webhook. Repeating the command id returns the same webhook.</summary>
    public Task<Webhook> AddWebhook(string url, CommandId? id = null, CancellationToken cancellation = default) => Send<Webhook>(
        HttpMethod.Post,
        "api/webhooks/acts/add_webhook",
        Json(new ActRequest<AddWebhookRequest>(id ?? NewCommandId(), new AddWebhookRequest(url))),
        cancellation);

    public Task<ActAnswer> RemoveWebhook(WebhookId webhook, CommandId? id = null, CancellationToken cancellation = default) =>
        PostCommand("api/webhooks/acts/remove_webhook", new RemoveWebhook(webhook), id, cancellation);

    /// <summary>Triggers one test delivery immediately.</summary>
    public Task<WebhookDelivery> TestWebhook(WebhookId webhook, CancellationToken cancellation = default) =>
        Send<WebhookDelivery>(HttpMethod.Post, $"api/webhooks/{webhook}/tests", null, cancellation);

    /// <summary>Lists a webhook's recent deliveries, newest first.</summary>
    public Task<ImmutableArray<WebhookDelivery>> WebhookDeliveries(WebhookId webhook, CancellationToken cancellation = default) =>
        Send<ImmutableArray<WebhookDelivery>>(HttpMethod.Get, $"api/webhooks/{webhook}/deliveries", null, cancellation);

    /// <summary>Lists the bids of the caller's party in all tenders, with their outcomes.</summary>
    public Task<ImmutableArray<OwnBidLine>> OwnBids(CancellationToken cancellation = default) =>
        Send<ImmutableArray<OwnBidLine>>(HttpMethod.Get, "api/me/bids", null, cancellation);

    /// <summary>Lists a tender's letters to the caller's party.</summary>
    public Task<ImmutableArray<OwnLetter>> Letters(TenderId tender, CancellationToken cancellation = default) =>
        Send<ImmutableArray<OwnLetter>>(HttpMethod.Get, $"api/tenders/{tender}/letters", null, cancellation);

    /// <summary>
    /// Lists the receipts issued to the caller's party in the given tender. Without a tender, lists those of all
    /// tenders, auctions, draws and selections.
    /// </summary>
    public Task<ImmutableArray<IssuedReceipt>> OwnReceipts(TenderId? tender = null, CancellationToken cancellation = default) =>
        Send<ImmutableArray<IssuedReceipt>>(HttpMethod.Get, tender is null ? "api/me/receipts" : $"api/tenders/{tender}/receipts", null, cancellation);
}
