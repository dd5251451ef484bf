using System.Collections.Immutable;
using System.Data.Common;
using System.Text;
using System.Text.Json;
using Trading.Grains.Notifications;
using Trading.Grains.Shell;
using Trading.Silo.AtRest;
using Trading.Silo.Storage;

namespace Trading.Silo.Notifications;

/// <summary>
/// Stores pending messages and delivery results. The store is created on first use. It is not a source of truth and is
/// not backed up. Lookup values are hashed with a secret key, contents are encrypted, and recipients' addresses are not
/// stored.
/// </summary>
internal sealed class MessageStore(IDatabases databases, IAtRestKey key) : IDisposable
{
    public const string Store = "messages";

    public static readonly string[] Migrations =
    [
        """
        create table if not exists message_note (name blob primary key, box blob not null) without rowid;
        create table if not exists message_batch (id blob primary key, matter blob not null, queued integer not null, box blob not null) without rowid;
        create index if not exists message_batch_matter on message_batch (matter, queued);
        create table if not exists message (
          number integer primary key, id blob not null unique, person blob not null, matter blob not null, task blob not null,
          lane integer not null, due integer, queued integer not null, box blob not null);
        create index if not exists message_due on message (lane, due, number) where due is not null;
        create index if not exists message_person on message (person, number);
        create index if not exists message_matter on message (matter, number);
        create index if not exists message_task on message (task, number);
        create index if not exists message_queued on message (queued)
        """,
    ];

    private readonly CooperativeLock _gate = new();
    private Database? _database;

    public Database Database
    {
        get
        {
            using (_gate.Enter())
            {
                return _database ??= databases.Open(Store, Migrations);
            }
        }
    }

    /// <summary>Whether the message store has been created.</summary>
    public async Task<bool> Exists() => _database is not null || await databases.ExistsAsync(Store);

    public static Task Clear(DbConnection connection) =>
        connection.RunAsync("delete from message_note; delete from message_batch; delete from message");

    /// <summary>
    /// Returns the number of the delivery queue for a channel and urgency. Each channel has a normal and an urgent
    /// queue, so that urgent messages do not wait behind bulk messages.
    /// </summary>
    public static int LaneOf(MessageChannel channel, bool isUrgent) => 2 * (int)channel + (isUrgent ? 1 : 0);

    public static string NameOf(Recipient person) => $"{person.Party}\n{person.Key}";

    /// <summary>Returns a named value, or null.</summary>
    public Task<T?> Find<T>(DbConnection connection, string name) where T : class =>
        connection.ReadRowAsync(
            "select box from message_note where name = @name",
            row => Decrypt<T>(row.Bytes(0)!, name), ("@name", KeyedHash(name)));

    public Task Save<T>(DbConnection connection, string name, T note) => connection.RunAsync(
        "insert into message_note (name, box) values (@name, @box) on conflict (name) do update set box = excluded.box",
        ("@name", KeyedHash(name)),
        ("@box", Encrypt(note, name)));

    /// <summary>Derives a message id that is unpredictable but stays the same if the store is rebuilt.</summary>
    public string IdOf(Recipient person, MessageChannel channel, string notificationKey) =>
        Convert.ToHexStringLower(KeyedHash($"id\n{NameOf(person)}\n{channel}\n{notificationKey}"), 0, 16);

    public static async Task<bool> Has(DbConnection connection, string id) =>
        await connection.ReadNumberAsync(
            "select 1 from message where id = @id", ("@id", Convert.FromHexString(id))) == 1;

    /// <summary>Adds messages, ignoring those already stored.</summary>
    public async Task Add(DbConnection connection, IEnumerable<StoredMessage> messages)
    {
        var number = await connection.ReadNumberAsync("select max(number) from message");
        foreach (var message in messages)
        {
            var delivery = message.Delivery;
            number += await connection.RunAsync(
                """
                insert into message (number, id, person, matter, task, lane, due, queued, box) values (@number, @id, @person, @matter, @task, @lane, @due, @queued, @box)
                on conflict (id) do nothing
                """,
                ("@number", number + 1), ("@id", Convert.FromHexString(delivery.Id)), ("@person", KeyedHash(NameOf(message.To))),
                ("@matter", delivery.Topic == MessageTopic.Code ? KeyedHash($"code\n{message.Matter}") : MatterOf(message.To.Party, message.Matter)),
                ("@task", TaskOf(message.To, message.Matter, message.Command)), ("@lane", LaneOf(delivery.Channel, message.IsUrgent)),
                ("@due", delivery.At.ToUnixTimeMilliseconds()), ("@queued", delivery.QueuedAt.ToUnixTimeMilliseconds()),
                ("@box", Encrypt(message, delivery.Id)));
        }
    }

    /// <summary>Saves a message's delivery state.</summary>
    public Task Save(DbConnection connection, StoredMessage message) => connection.RunAsync(
        $"update message set due = {(message.Delivery.State <= MessageState.Retrying ? "@due" : "null")}, box = @box where id = @id",
        ("@due", message.Delivery.At.ToUnixTimeMilliseconds()),
        ("@box", Encrypt(message, message.Delivery.Id)),
        ("@id", Convert.FromHexString(message.Delivery.Id)));

    /// <summary>Returns a queue's earliest pending messages, whether or not they are due.</summary>
    public Task<List<StoredMessage>> Next(DbConnection connection, int lane, int count) => connection.ReadRowsAsync(
        "select id, box from message where lane = @lane and due is not null order by due, number limit @rows", Decrypt, ("@lane", lane), ("@rows", count));

    public Task<ImmutableArray<MessageDelivery>> Of(DbConnection connection, Recipient person) =>
        ReadLatest(connection, "person", KeyedHash(NameOf(person)));

    public Task<ImmutableArray<MessageDelivery>> Of(DbConnection connection, Recipient person, string matter, string command) =>
        ReadLatest(connection, "task", TaskOf(person, matter, command));

    public Task<ImmutableArray<MessageDelivery>> Of(DbConnection connection, PartyId party, string matter) =>
        ReadLatest(connection, "matter", MatterOf(party, matter));

    /// <summary>
    /// Returns a keyed hash of a recipient's address. It is used to count the confirmation codes sent to that address
    /// without storing the address.
    /// </summary>
    public string AddressHashOf(string address) => Convert.ToHexStringLower(KeyedHash($"address\n{address.ToLowerInvariant()}"));

    public Task<long> CountCodesSentTo(DbConnection connection, string address, DateTimeOffset after) => connection.ReadNumberAsync(
        "select count(*) from message where matter = @matter and queued > @after",
        ("@matter", KeyedHash($"code\n{AddressHashOf(address)}")),
        ("@after", after.ToUnixTimeMilliseconds()));

    public async Task<bool> HasBatch(DbConnection connection, string notificationKey) => await connection.ReadNumberAsync(
        "select 1 from message_batch where id = @id", ("@id", KeyedHash($"batch\n{notificationKey}"))) == 1;

    /// <summary>Stores a batch of messages.</summary>
    /// <returns>False if the batch is already stored.</returns>
    public async Task<bool> Add(
        DbConnection connection, string notificationKey, string matter, MessageBatch batch) => await connection.RunAsync(
        "insert into message_batch (id, matter, queued, box) values (@id, @matter, @queued, @box) on conflict (id) do nothing",
        ("@id", KeyedHash($"batch\n{notificationKey}")), ("@matter", KeyedHash($"batches\n{matter}")),
        ("@queued", batch.QueuedAt.ToUnixTimeMilliseconds()), ("@box", Encrypt(batch, matter))) == 1;

    public async Task<ImmutableArray<MessageBatch>> Batches(DbConnection connection, string matter) =>
    [
        .. await connection.ReadRowsAsync(
            "select box from message_batch where matter = @matter order by queued desc limit @rows",
            row => Decrypt<MessageBatch>(row.Bytes(0)!, matter), ("@matter", KeyedHash($"batches\n{matter}")), ("@rows", MessageLimits.Shown)),
    ];

    public static async Task DeleteBefore(DbConnection connection, DateTimeOffset before)
    {
        await connection.RunAsync(
            "delete from message where queued < @before", ("@before", before.ToUnixTimeMilliseconds()));
        await connection.RunAsync(
            "delete from message_batch where queued < @before", ("@before", before.ToUnixTimeMilliseconds()));
    }

    public void Dispose() => Interlocked.Exchange(ref _database, null)?.Close();

    private static byte[] Context(string name) => Encoding.UTF8.GetBytes($"messages\n{name}");

    private async Task<ImmutableArray<MessageDelivery>> ReadLatest(DbConnection connection, string column, byte[] name)
    {
        var deliveries = await connection.ReadRowsAsync(
            $"select id, box from message where {column} = @name order by number desc limit @rows",
            row => Decrypt(row).Delivery, ("@name", name), ("@rows", MessageLimits.Shown));
        return [.. deliveries.Select(one => one.Topic == MessageTopic.Code ? one with { Text = "" } : one)];
    }

    private byte[] MatterOf(PartyId party, string? matter) => KeyedHash($"matter\n{party}\n{matter}");

    private byte[] TaskOf(Recipient person, string? matter, string? command) => KeyedHash($"task\n{NameOf(person)}\n{matter}\n{command}");

    private byte[] KeyedHash(string name) => key.KeyedHash(Context(name)).ToArray();

    private byte[] Encrypt<T>(T value, string name) => key.Encrypt(JsonSerializer.SerializeToUtf8Bytes(value, GrainJson.Options), Context(name));

    private T Decrypt<T>(byte[] ciphertext, string name) => JsonSerializer.Deserialize<T>(key.Decrypt(ciphertext, Context(name)), GrainJson.Options)!;

    private StoredMessage Decrypt(DbDataReader row) => Decrypt<StoredMessage>(row.Bytes(1)!, Convert.ToHexStringLower(row.Bytes(0)!));
}

/// <summary>A stored message with its recipient and delivery state.</summary>
/// <param name="Until">The time at which the message expires.</param>
internal sealed record StoredMessage(
    Recipient To,
    MessageDelivery Delivery,
    bool IsUrgent,
    DateTimeOffset Until,
    ImmutableSortedDictionary<string, string> Values)
{
    /// <inheritdoc cref="Notification.Role"/>
    public Role? Role { get; init; }

    public string? Matter { get; init; }

    public string? Command { get; init; }
}
