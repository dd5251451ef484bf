using System.Collections.Immutable;
using System.Data.Common;
using System.Net;
using System.Text.Json;
using Trading.Grains.Feeds;
using Trading.Grains.Shell;
using Trading.Silo.Outboxes;
using Trading.Silo.Storage;

namespace Trading.Silo.Feeds.Webhooks;

/// <summary>
/// One webhook's stored messages. New ones are sent first, in order. Each failed one has its own retry time, so that it cannot block an urgent
/// message, such as a question with one hour to answer.
/// </summary>
internal sealed class WebhookQueue(FeedStore store, WebhookKey hook)
{
    /// <summary>The retry period of a message, from when it was queued.</summary>
    public static readonly TimeSpan RetryPeriod = TimeSpan.FromDays(1);

    private readonly string _name = $"webhook\n{hook.Party}\n{hook.Id}";

    public static DateTimeOffset Floor(DateTimeOffset at) => DateTimeOffset.FromUnixTimeMilliseconds(at.ToUnixTimeMilliseconds());

    /// <summary>Returns a delivery's state after an attempt.</summary>
    /// <param name="retryAfter">The receiver's <c>Retry-After</c>, which can lengthen the delay up to the maximum.</param>
    public static WebhookDelivery AfterAttempt(WebhookDelivery delivery, WebhookAttempt attempt, TimeSpan? retryAfter, DateTimeOffset now)
    {
        var end = delivery.QueuedAt + RetryPeriod;
        var next = Floor(now + RetrySchedule.PerMessage.DelayAfter(delivery.Attempts + 1, retryAfter));
        var state = attempt.Outcome == WebhookOutcome.Accepted ? WebhookDeliveryState.Delivered
            : now >= end || attempt.Status == (int)HttpStatusCode.Gone ? WebhookDeliveryState.GivenUp
            : WebhookDeliveryState.Waiting;
        return delivery with
        {
            State = state,
            Attempts = delivery.Attempts + 1,
            Last = attempt,
            NextAt = state != WebhookDeliveryState.Waiting ? null : next < end ? next : end
        };
    }

    public Task Add(DbConnection connection, AddressedFeedItem item, DateTimeOffset now) => Add(connection, new WebhookMessage(
        new WebhookDelivery(
            item.Item.Id, JsonNamingPolicy.SnakeCaseLower.ConvertName(item.Item.Kind.ToString()), item.Item.Tender,
            Floor(now), WebhookDeliveryState.Waiting, 0, null, null),
        item));

    public async Task Add(DbConnection connection, WebhookMessage message)
    {
        var last = await connection.ReadNumberAsync(
            "select max(number) from feed_delivery where hook = @hook", ("@hook", store.KeyedHash(_name)));
        await Save(connection, last + 1, message);
    }

    /// <summary>Returns the pending message that is due first, with its number, or null.</summary>
    public Task<(long Number, WebhookMessage Message)?> Next(DbConnection connection) => connection.ReadRowAsync<(long, WebhookMessage)?>(
        "select number, box from feed_delivery where hook = @hook and due is not null order by due, number limit 1",
        row => (row.GetInt64(0), store.Decrypt<WebhookMessage>(row.Bytes(1)!, _name)), ("@hook", store.KeyedHash(_name)));

    /// <summary>
    /// Saves a message's delivery state. If the delivery is finished, drops the payload and deletes the webhook's old
    /// finished messages.
    /// </summary>
    public async Task Save(DbConnection connection, long number, WebhookMessage message)
    {
        var (hookHash, isPending) = (store.KeyedHash(_name), message.Delivery.State == WebhookDeliveryState.Waiting);
        await connection.RunAsync(
            $"""
            insert into feed_delivery (hook, number, due, box) values (@hook, @number, {(isPending ? "@due" : "null")}, @box)
            on conflict (hook, number) do update set due = excluded.due, box = excluded.box
            """,
            ("@hook", hookHash), ("@number", number), ("@due", message.Delivery.NextAt?.ToUnixTimeMilliseconds() ?? 0),
            ("@box", store.Encrypt(isPending ? message : message with { Item = null }, _name)));
        if (!isPending)
        {
            await connection.RunAsync(
                "delete from feed_delivery where hook = @hook and due is null and number <= (select max(number) from feed_delivery where hook = @hook) - @kept",
                ("@hook", hookHash), ("@kept", FeedLimits.ShownDeliveries));
        }
    }

    /// <summary>Returns the recent deliveries, newest first.</summary>
    public async Task<ImmutableArray<WebhookDelivery>> RecentDeliveries(DbConnection connection) =>
    [
        .. await connection.ReadRowsAsync(
            "select box from feed_delivery where hook = @hook order by number desc limit @rows",
            row => store.Decrypt<WebhookMessage>(row.Bytes(0)!, _name).Delivery, ("@hook", store.KeyedHash(_name)), ("@rows", FeedLimits.ShownDeliveries)),
    ];

    public Task Drop(DbConnection connection) =>
        connection.RunAsync("delete from feed_delivery where hook = @hook", ("@hook", store.KeyedHash(_name)));
}

/// <summary>A stored webhook message with its delivery state.</summary>
/// <param name="Item">The payload; null for a test and for a finished delivery.</param>
internal sealed record WebhookMessage(WebhookDelivery Delivery, AddressedFeedItem? Item)
{
    /// <summary>Returns the request body. It has no cursor or receiver data, so a public item is byte-identical for all receivers.</summary>
    public byte[] Body() =>
        JsonSerializer.SerializeToUtf8Bytes(
            new WebhookPayload(Delivery.Type, Item?.Item.At ?? Delivery.QueuedAt, Item?.Item), GrainJson.Options);
}
