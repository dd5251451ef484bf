using Trading.Grains.Feeds;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;
using Trading.Silo.AtRest;
using Trading.Silo.Feeds;
using Trading.Silo.Feeds.Webhooks;
using Trading.Silo.Tests.Storage;

namespace Trading.Silo.Tests.Feeds;

/// <summary>Tests the storage of feed items and webhook messages on each database.</summary>
public abstract class FeedStoreTests : IDisposable
{
    private static readonly DateTimeOffset Start = new(2027, 3, 1, 1, 0, 0, TimeSpan.Zero);
    private static readonly Actor Person = new(new PartyId("914403000000001017"), Digest.OfUtf8("person"), Role.Public);
    private static readonly WebhookAttempt Failed = new(Start, WebhookOutcome.TimedOut, null);

    private readonly TestStores _stores;
    private readonly Lazy<FeedStore> _store;

    private protected FeedStoreTests(TestDatabaseKind kind)
    {
        _stores = new TestStores(kind);
        _store = new(() => new FeedStore(_stores.Databases, new SoftwareAtRestKey(new byte[32])));
    }

    private FeedStore Store => _store.Value;

    public void Dispose()
    {
        Store.Dispose();
        _stores.Dispose();
    }

    [StoreFact]
    public void An_item_is_added_only_once_and_a_cursor_is_invalid_after_the_feed_is_rebuilt()
    {
        var items = new ReaderFeedTable(Store, new FeedUser(Person, []));
        Store.Database.Write(connection => items.Add(connection, [Item("a"), Item("b")]));
        Assert.Equal([Item("c")], Store.Database.Write(connection => items.Add(connection, [Item("b"), Item("c")])));
        var first = Store.Database.Read(connection => items.PageAfter(connection, default, 2));
        FeedPage Next() => Store.Database.Read(connection => items.PageAfter(connection, FeedCursor.Parse(first.Cursor), 1));
        Assert.Equal(("ab", true), (string.Concat(first.Items.Select(item => item.Id)), first.HasMore));
        Assert.Equal(("c", false), (Assert.Single(Next().Items).Id, Next().HasMore));

        Store.Database.Write(FeedStore.Clear);
        Store.Database.Write(connection => items.Add(connection, [Item("a"), Item("b"), Item("c")]));
        Assert.Equal(FeedRefusal.CursorUnknown, Assert.Throws<FeedRefusedException>(Next).Refusal);
    }

    [StoreFact]
    public void A_failing_message_does_not_block_newer_ones_and_is_retried_for_a_day()
    {
        var queue = new WebhookQueue(Store, new WebhookKey(Person.Party, new WebhookId("w")));
        var (now, calls) = (Start, new List<(string Id, TimeSpan After)>());
        Store.Database.Write(async connection =>
        {
            await queue.Add(connection, Item("never"), now);
            await queue.Add(connection, Item("taken"), now);
            while (await queue.Next(connection) is var (number, message))
            {
                now = message.Delivery.NextAt ?? now;
                calls.Add((message.Delivery.Id, now - Start));
                var attempt = message.Delivery.Id == "taken" ? new WebhookAttempt(now, WebhookOutcome.Accepted, 200) : Failed;
                await queue.Save(connection, number, message with { Delivery = WebhookQueue.AfterAttempt(message.Delivery, attempt, null, now) });
            }
        });

        Assert.Equal([("never", 0), ("taken", 0), ("never", 5), ("never", 35), ("never", 155)], calls.Take(5).Select(call => (call.Id, (int)call.After.TotalSeconds)));
        Assert.Equal(TimeSpan.FromDays(1), calls[^1].After);
        Assert.Equal([(WebhookDeliveryState.Delivered, 1), (WebhookDeliveryState.GivenUp, 31)], Store.Database.Read(queue.RecentDeliveries).Select(one => (one.State, one.Attempts)));
    }

    [StoreFact]
    public void Old_messages_are_pruned_but_pending_ones_are_kept()
    {
        var queue = new WebhookQueue(Store, new WebhookKey(Person.Party, new WebhookId("w")));
        var delivered = new WebhookMessage(new WebhookDelivery("over", "test", null, Start, WebhookDeliveryState.Delivered, 1, null, null), null);
        Store.Database.Write(async connection =>
        {
            await queue.Add(connection, Item("waits"), Start);
            for (var i = 0; i <= FeedLimits.ShownDeliveries; i++)
            {
                await queue.Add(connection, delivered);
            }
        });

        Assert.Equal("waits", Store.Database.Read(queue.Next)!.Value.Message.Delivery.Id);
        Assert.Equal(FeedLimits.ShownDeliveries + 1, Store.Database.Read(connection => Silo.Storage.SqlExtensions.ReadNumber(connection, "select count(*) from feed_delivery")));
    }

    private static AddressedFeedItem Item(string id) => new(new FeedItem(id, FeedKind.Answers, Start, new TenderId("T1"), "测试项目"), null, MayBePushed: false);
}

public sealed class SqliteFeedStoreTests() : FeedStoreTests(TestDatabaseKind.Sqlite);

[OnPostgres]
public sealed class PostgresFeedStoreTests() : FeedStoreTests(TestDatabaseKind.Postgres);
