using System.Data.Common;
using System.Text;
using System.Text.Json;
using Trading.Grains.Shell;
using Trading.Silo.AtRest;
using Trading.Silo.Storage;

namespace Trading.Silo.Feeds;

/// <summary>
/// Stores feed items and pending webhook messages. It is derived data and is not backed up: if missing, it is rebuilt from the journal with the same
/// ids but new cursors. Keys are keyed hashes and values are encrypted, so the disk reveals neither followers nor bidders.
/// </summary>
internal sealed class FeedStore(IDatabases databases, IAtRestKey key) : IDisposable
{
    public const string Store = "feed";

    public static readonly string[] Migrations =
    [
        """
        create table if not exists feed_note (name blob primary key, box blob not null) without rowid;
        create table if not exists feed_item (
            reader blob not null, number integer not null, known blob not null, box blob not null, primary key (reader, number), unique (known)) without rowid;
        create table if not exists feed_delivery (
            hook blob not null, number integer not null, due integer, box blob not null, primary key (hook, number)) without rowid;
        create index if not exists feed_delivery_due on feed_delivery (hook, due, number)
        """,
    ];

    public Database Database { get; } = databases.Open(Store, Migrations);

    public static Task Clear(DbConnection connection) =>
        connection.RunAsync("delete from feed_note; delete from feed_item; delete from feed_delivery");

    /// <summary>Returns a named value, or null.</summary>
    public Task<T?> Find<T>(DbConnection connection, string name) where T : class => connection.ReadRowAsync(
        "select box from feed_note where name = @name", row => Decrypt<T>(row.Bytes(0)!, name), ("@name", KeyedHash(name)));

    public Task Save<T>(DbConnection connection, string name, T note) => connection.RunAsync(
        "insert into feed_note (name, box) values (@name, @box) on conflict (name) do update set box = excluded.box",
        ("@name", KeyedHash(name)),
        ("@box", Encrypt(note, name)));

    public byte[] KeyedHash(string name) => key.KeyedHash(Context(name)).ToArray();

    /// <param name="name">
    /// The name under which the value is stored. It is used as associated data, so the ciphertext is valid only under
    /// that name.
    /// </param>
    public byte[] Encrypt<T>(T value, string name) => key.Encrypt(JsonSerializer.SerializeToUtf8Bytes(value, GrainJson.Options), Context(name));

    public T Decrypt<T>(byte[] ciphertext, string name) => JsonSerializer.Deserialize<T>(key.Decrypt(ciphertext, Context(name)), GrainJson.Options)!;

    public void Dispose() => Database.Close();

    private static byte[] Context(string name) => Encoding.UTF8.GetBytes($"feed\n{name}");
}
