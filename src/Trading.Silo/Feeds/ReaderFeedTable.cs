using System.Data.Common;
using System.Security.Cryptography;
using Trading.Grains.Feeds;
using Trading.Silo.Storage;

namespace Trading.Silo.Feeds;

/// <summary>
/// One reader's stored feed items, numbered in order. The list is append-only, so paging with a cursor never skips an
/// item.
/// </summary>
internal sealed class ReaderFeedTable(FeedStore store, FeedUser reader)
{
    /// <summary>The name that identifies this user's feed in the store.</summary>
    public string Name { get; } = NameOf(reader);

    public static string NameOf(FeedUser reader) => $"reader\n{reader.Party}\n{reader.Key}";

    /// <summary>Appends the items that are not yet in the feed, and returns them.</summary>
    public async Task<List<AddressedFeedItem>> Add(DbConnection connection, IEnumerable<AddressedFeedItem> items)
    {
        var (readerHash, added) = (store.KeyedHash(Name), new List<AddressedFeedItem>());
        var last = await connection.ReadNumberAsync(
            "select max(number) from feed_item where reader = @reader", ("@reader", readerHash));
        foreach (var item in items)
        {
            var number = last + added.Count + 1;
            var row = new Row(new FeedCursor(number, BitConverter.ToUInt64(RandomNumberGenerator.GetBytes(sizeof(ulong)))).ToString(), item);
            if (await connection.RunAsync(
                "insert into feed_item (reader, number, known, box) values (@reader, @number, @known, @box) on conflict (known) do nothing",
                ("@reader", readerHash), ("@number", number),
                ("@known", store.KeyedHash($"{Name}\nitem\n{item.Item.Id}")), ("@box", store.Encrypt(row, Name))) == 1)
            {
                added.Add(item);
            }
        }

        return added;
    }

    /// <summary>Returns the page after a cursor, skipping items for roles that the reader no longer holds.</summary>
    /// <exception cref="FeedRefusedException">No item of this reader has the cursor.</exception>
    public async Task<FeedPage> PageAfter(DbConnection connection, FeedCursor cursor, int limit)
    {
        // Read the cursor's row, the page, and one extra row to detect a next page.
        var rows = await connection.ReadRowsAsync(
            "select box from feed_item where reader = @reader and number >= @number order by number limit @rows",
            row => store.Decrypt<Row>(row.Bytes(0)!, Name), ("@reader", store.KeyedHash(Name)), ("@number", cursor.Number), ("@rows", limit + 2));
        if (cursor != default && (rows is not [var own, ..] || own.Cursor != cursor.ToString()))
        {
            throw new FeedRefusedException(FeedRefusal.CursorUnknown);
        }

        var following = cursor == default ? rows : rows[1..];
        var page = following.Take(limit).ToList();
        return new FeedPage(
            [.. page.Where(row => reader.MayRead(row.Item)).Select(row => row.Item.Item)],
            page is [.., var end] ? end.Cursor : cursor.ToString(),
            following.Count > limit);
    }

    private sealed record Row(string Cursor, AddressedFeedItem Item);
}
