using System.Text;
using Trading.Silo.AtRest;
using Trading.Silo.Clocks;
using Trading.Silo.Tests.Storage;

namespace Trading.Silo.Tests.Clocks;

/// <summary>Tests the store of commands that were received but not yet processed, on each database.</summary>
public abstract class PendingCommandStoreTests : IDisposable
{
    private static readonly SoftwareAtRestKey Key = new(new byte[32]);

    private readonly TestStores _stores;
    private readonly TestClock _clock = new();

    private protected PendingCommandStoreTests(TestDatabaseKind kind) => _stores = new TestStores(kind);

    public void Dispose() => _stores.Dispose();

    [StoreFact]
    public async Task An_unprocessed_command_is_recovered_at_the_next_start_with_its_receive_time()
    {
        var (first, _) = Open();
        var receivedAt = _clock.GetUtcNow();
        var saved = first.Save("tender-1", "a bid"u8.ToArray());
        _clock.Advance(TimeSpan.FromSeconds(1));
        await first.Save("tender-1", "refused"u8.ToArray()).MarkDecided(isRecorded: false);
        Assert.Equal(7, await saved.Ticket.SendInOrder(() => Task.FromResult(7)));
        await first.Flush();

        // Restarts with the clock set back. New commands must still not get a receive time earlier than the recovered
        // command's.
        _clock.Advance(TimeSpan.FromMinutes(-1));
        var (next, sequencer) = Open();
        var recovered = Assert.Single(next.Left);
        Assert.Equal(("tender-1", receivedAt, "a bid"), (recovered.Key, recovered.Ticket.ReceivedAt, Encoding.UTF8.GetString(recovered.Content.Span)));
        Assert.Equal(receivedAt, sequencer.IssueTicket("tender-2").ReceivedAt);
        Assert.True(sequencer.IsOutstanding("tender-1", receivedAt.AddMilliseconds(1)));

        await recovered.MarkDecided(isRecorded: false);
        Assert.False(sequencer.IsOutstanding("tender-1", receivedAt.AddMilliseconds(1)));
        Assert.Empty(Open().Acts.Left);
    }

    [StoreFact]
    public async Task Many_concurrent_commands_are_stored_and_then_removed_once_processed()
    {
        var (store, _) = Open();
        var saved = Enumerable.Range(0, 100).Select(i => store.Save($"tender-{i % 3}", BitConverter.GetBytes(i))).ToArray();
        await store.Flush();
        Assert.Equal(100, Open().Acts.Left.Length);
        await Task.WhenAll(saved.Skip(1).Select((command, i) => command.MarkDecided(isRecorded: i % 2 == 0).AsTask()));

        // Save one more command to trigger the clean-up now: commands already recorded in the journal are removed at
        // the next save, or otherwise after a delay.
        await store.Save("tender-1", default).MarkDecided(isRecorded: false);
        Assert.Equal(0, BitConverter.ToInt32(Assert.Single(Open().Acts.Left).Content.Span));
    }

    [StoreFact]
    public async Task A_command_that_cannot_be_stored_is_still_processed_and_is_not_recovered_later()
    {
        var faults = new ThrowingFaultInjector { FailAt = "stamped.kept" };
        var (store, sequencer) = Open(faults);
        var command = store.Save("tender-1", default);
        await Assert.ThrowsAsync<IOException>(store.Flush);
        Assert.Equal(7, await command.Ticket.SendInOrder(() => Task.FromResult(7)));
        faults.FailAt = null;
        await command.MarkDecided(isRecorded: false);
        Assert.False(sequencer.IsOutstanding("tender-1", DateTimeOffset.MaxValue));
        Assert.Empty(Open().Acts.Left);
    }

    [StoreFact]
    public async Task Pending_commands_are_reencrypted_with_a_new_data_key()
    {
        var (store, _) = Open();
        store.Save("tender-1", "a bid"u8.ToArray());
        await store.Flush();
        var other = new SoftwareAtRestKey([.. Enumerable.Repeat((byte)7, 32)]);
        _stores.Databases.Open(PendingCommandStore.Store, PendingCommandStore.Steps).Write(connection => PendingCommandStore.Reencrypt(connection, Key, other));
        Assert.Single(new PendingCommandStore(_stores.Databases, other, new CommandSequencer(_clock)).Left);
        Assert.Throws<InvalidDataException>(() => Open());
    }

    [StoreFact]
    public async Task Reencryption_can_be_repeated_after_an_interrupted_key_rotation()
    {
        var (store, _) = Open();
        store.Save("tender-1", "a bid"u8.ToArray());
        await store.Flush();
        var other = new SoftwareAtRestKey([.. Enumerable.Repeat((byte)7, 32)]);
        var database = _stores.Databases.Open(PendingCommandStore.Store, PendingCommandStore.Steps);
        database.Write(connection => PendingCommandStore.Reencrypt(connection, Key, other));
        database.Write(connection => PendingCommandStore.Reencrypt(connection, Key, other));
        Assert.Single(new PendingCommandStore(_stores.Databases, other, new CommandSequencer(_clock)).Left);
    }

    private (PendingCommandStore Acts, CommandSequencer Desk) Open(ThrowingFaultInjector? faults = null)
    {
        var sequencer = new CommandSequencer(_clock);
        return (new PendingCommandStore(_stores.Databases, Key, sequencer, faults), sequencer);
    }
}

public sealed class SqlitePendingCommandStoreTests() : PendingCommandStoreTests(TestDatabaseKind.Sqlite);

[OnPostgres]
[Trait(TestTier.Gate, "true")]
public sealed class PostgresPendingCommandStoreTests() : PendingCommandStoreTests(TestDatabaseKind.Postgres);
