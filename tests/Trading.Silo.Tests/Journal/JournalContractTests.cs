using Trading.Grains.Journal;
using Trading.Grains.Shell;
using Trading.Silo.AtRest;
using Trading.Silo.Journal;
using Trading.Silo.Storage;
using Trading.Silo.Tests.Storage;

namespace Trading.Silo.Tests.Journal;

/// <summary>Contract tests of the journal, run on each database.</summary>
public abstract class JournalContractTests : IDisposable
{
    private static readonly TimeSpan WaitTimeout = TimeSpan.FromSeconds(30);

    private protected JournalContractTests(TestDatabaseKind kind)
    {
        Stores = new TestStores(kind);
        Journal = Open(Stores.Databases);
    }

    private protected SqlJournal Journal { get; private set; }

    private protected TestStores Stores { get; }

    private protected SoftwareAtRestKey Key { get; } = new(new byte[32]);

    private protected ThrowingFaultInjector Faults { get; } = new();

    public virtual void Dispose()
    {
        Journal.Dispose();
        Stores.Dispose();
    }

    [StoreFact]
    public async Task Appended_events_are_read_back_unchanged()
    {
        var streamBuilder = new EventStreamBuilder("tender-1");
        var written = new[]
        {
            streamBuilder.Next(),
            streamBuilder.Next(Visibility.AtOpening, privateData: "{\"contact\":\"x\"}"),
            streamBuilder.Next(Visibility.Restricted),
            streamBuilder.Next(beginsOpening: true, body: "{\"名称\":\"开标\"}"),
        };
        Assert.True(await Journal.Append(streamBuilder.Entry("c-1", written)));
        Reopen();
        var read = await Read(streamBuilder.Stream);
        Assert.Equal(written, read.Select(e => e with { Position = 0 }));
        Assert.Equal([1, 2, 3, 4], read.Select(e => e.Position));
        Assert.Equal(new StreamHead(4, EventHashChain.DigestOf(written[3])), await Journal.Head(streamBuilder.Stream));
    }

    [StoreFact]
    public async Task An_empty_stream_has_an_empty_head_and_no_events()
    {
        Assert.Equal(StreamHead.Empty, await Journal.Head(StreamId.Create("tender-none")));
        Assert.Empty(await Read(StreamId.Create("tender-none")));
        Assert.Null(await Journal.FindCommand(StreamId.Create("tender-none"), CommandId.Create("c")));
    }

    [StoreFact]
    public async Task Two_writers_cannot_both_append_the_same_stream_version()
    {
        var (one, other) = (new EventStreamBuilder("tender-1"), new EventStreamBuilder("tender-1"));
        Assert.True(await Journal.Append(one.Entry("c-1", one.Next())));
        Assert.False(await Journal.Append(other.Entry("c-2", other.Next(body: "{}"))));
        Assert.Single(await Read(one.Stream));
        Assert.Null(await Journal.FindCommand(one.Stream, CommandId.Create("c-2")));
    }

    [StoreFact]
    public async Task Exactly_one_of_many_concurrent_appends_of_the_same_version_succeeds()
    {
        var racers = Enumerable.Range(0, 40).Select(async i =>
        {
            var streamBuilder = new EventStreamBuilder("tender-1");
            return await Journal.Append(streamBuilder.Entry($"c-{i}", streamBuilder.Next(body: $"{{\"racer\":{i}}}")));
        });
        Assert.Single(await Task.WhenAll(racers), won => won);
        Assert.Single(await Read(StreamId.Create("tender-1")));
    }

    [StoreFact]
    public async Task An_event_with_the_right_version_but_the_wrong_previous_hash_is_refused()
    {
        var (one, other) = (new EventStreamBuilder("tender-1"), new EventStreamBuilder("tender-1"));
        Assert.True(await Journal.Append(one.Entry(null, one.Next())));
        other.Next(body: "{\"never\":\"written\"}");
        Assert.False(await Journal.Append(other.Entry(null, other.Next())));
    }

    [StoreFact]
    public async Task An_append_that_skips_a_stream_version_is_refused()
    {
        var streamBuilder = new EventStreamBuilder("tender-1");
        streamBuilder.Next();
        Assert.False(await Journal.Append(streamBuilder.Entry("c", streamBuilder.Next())));
        Assert.Empty(await Read(streamBuilder.Stream));
    }

    [StoreFact]
    public async Task A_command_result_without_events_is_stored_and_survives_a_restart()
    {
        var streamBuilder = new EventStreamBuilder("tender-1");
        Assert.True(await Journal.Append(streamBuilder.Entry("c-1")));
        Reopen();
        Assert.Equal(EventStreamBuilder.Command("c-1"), await Journal.FindCommand(streamBuilder.Stream, CommandId.Create("c-1")));
        Assert.Null(await Journal.FindCommand(StreamId.Create("tender-2"), CommandId.Create("c-1")));
        Assert.Equal(0, (await Journal.Head(streamBuilder.Stream)).Version);
    }

    [StoreFact]
    public async Task All_command_ids_of_a_stream_are_listed_across_pages()
    {
        var (streamBuilder, other) = (new EventStreamBuilder("tender-1"), new EventStreamBuilder("tender-2"));
        var ids = Enumerable.Range(0, (2 * new JournalOptions().PageSize) + 1).Select(i => $"c-{i}").ToArray();
        Assert.True(await Journal.Append(other.Entry("c-of-another")));
        Assert.All(await Task.WhenAll(ids.Select(id => Journal.Append(streamBuilder.Entry(id)).AsTask())), Assert.True);

        var listed = new List<string>();
        await foreach (var id in Journal.Commands(streamBuilder.Stream))
        {
            listed.Add(id.Value);
        }

        Assert.Equal(ids.Order(StringComparer.Ordinal), listed.Order(StringComparer.Ordinal));
    }

    [StoreFact]
    public async Task An_append_with_a_stale_expected_version_is_refused_even_if_it_has_no_events()
    {
        var streamBuilder = new EventStreamBuilder("tender-1");
        var stale = streamBuilder.Entry("c-2");
        Assert.True(await Journal.Append(streamBuilder.Entry("c-1", streamBuilder.Next())));
        Assert.False(await Journal.Append(stale));
        Assert.Null(await Journal.FindCommand(streamBuilder.Stream, CommandId.Create("c-2")));
    }

    [StoreFact]
    public async Task A_second_append_with_the_same_command_id_is_refused()
    {
        var streamBuilder = new EventStreamBuilder("tender-1");
        Assert.True(await Journal.Append(streamBuilder.Entry("c-1", streamBuilder.Next())));
        Assert.False(await Journal.Append(streamBuilder.Entry("c-1", streamBuilder.Next())));
        Assert.Single(await Read(streamBuilder.Stream));
    }

    [StoreFact]
    public async Task Positions_have_no_gaps_under_concurrent_and_conflicting_appends()
    {
        var writers = Enumerable.Range(0, 16).Select(async w =>
        {
            var streamBuilder = new EventStreamBuilder($"tender-{w}");
            for (var i = 0; i < 20; i++)
            {
                Assert.True(await Journal.Append(streamBuilder.Entry($"c-{i}", streamBuilder.Next(), streamBuilder.Next())));
                var loser = new EventStreamBuilder($"tender-{w}");
                Assert.False(await Journal.Append(loser.Entry($"l-{i}", loser.Next())));
            }
        });
        await Task.WhenAll(writers);
        var all = await ReadAll(1);
        Assert.Equal(Enumerable.Range(1, 16 * 40).Select(i => (long)i), all.Select(e => e.Position));
        Assert.Equal(16 * 40, await JournalIntegrityScan.Run(Journal));
    }

    [StoreFact]
    public async Task Reading_starts_at_the_requested_position_or_version()
    {
        var streamBuilder = new EventStreamBuilder("tender-1");
        for (var i = 0; i < 10; i++)
        {
            await Journal.Append(streamBuilder.Entry(null, streamBuilder.Next()));
        }

        Assert.Equal([9, 10], (await ReadAll(9)).Select(e => e.Position));
        Assert.Empty(await ReadAll(11));
        var read = new List<long>();
        await foreach (var @event in Journal.Read(streamBuilder.Stream, 10))
        {
            read.Add(@event.Version);
        }

        Assert.Equal([10], read);
    }

    [StoreFact]
    public async Task Tailing_the_journal_returns_existing_events_and_then_new_events()
    {
        var streamBuilder = new EventStreamBuilder("tender-1");
        await Journal.Append(streamBuilder.Entry(null, streamBuilder.Next(), streamBuilder.Next()));
        using var stop = new CancellationTokenSource(WaitTimeout);
        await using var tail = Journal.Tail(1, stop.Token).GetAsyncEnumerator(stop.Token);
        Assert.True(await tail.MoveNextAsync());
        Assert.Equal(2, tail.Current.Position);

        var next = tail.MoveNextAsync();
        Assert.False(next.IsCompleted);
        await Journal.Append(streamBuilder.Entry(null, streamBuilder.Next()));
        Assert.True(await next);
        Assert.Equal(3, tail.Current.Position);
    }

    [StoreFact]
    public async Task A_tailing_reader_misses_no_event_and_an_idle_reader_does_not_block_writers()
    {
        const int count = 200;
        using var stop = new CancellationTokenSource(WaitTimeout);
        var idle = Journal.Tail(0, stop.Token).GetAsyncEnumerator(stop.Token);
        var reading = Task.Run(async () =>
        {
            var expected = 1L;
            await foreach (var @event in Journal.Tail(0, stop.Token))
            {
                Assert.Equal(expected, @event.Position);
                if (++expected > count)
                {
                    break;
                }
            }
        });
        var streamBuilder = new EventStreamBuilder("tender-1");
        for (var i = 0; i < count; i++)
        {
            Assert.True(await Journal.Append(streamBuilder.Entry(null, streamBuilder.Next())));
            if (i == 0)
            {
                // This reader takes one event and never asks again.
                Assert.True(await idle.MoveNextAsync());
            }
        }

        await reading;
        await idle.DisposeAsync();
    }

    [StoreFact]
    public async Task Tailing_the_journal_can_be_cancelled_while_waiting_for_events()
    {
        using var stop = new CancellationTokenSource();
        await using var tail = Journal.Tail(0, stop.Token).GetAsyncEnumerator(stop.Token);
        var next = tail.MoveNextAsync().AsTask();
        await stop.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => next);
    }

    [StoreFact]
    public async Task A_malformed_entry_throws_and_stores_nothing()
    {
        var streamBuilder = new EventStreamBuilder("tender-1");
        var (first, second) = (streamBuilder.Next(), streamBuilder.Next());
        var other = new EventStreamBuilder("tender-2").Next();
        await Assert.ThrowsAsync<ArgumentException>(async () =>
            await Journal.Append(new JournalEntry(streamBuilder.Stream, 0, [first, first], null)));
        await Assert.ThrowsAsync<ArgumentException>(async () =>
            await Journal.Append(new JournalEntry(streamBuilder.Stream, 0, [second], null)));
        await Assert.ThrowsAsync<ArgumentException>(async () =>
            await Journal.Append(new JournalEntry(streamBuilder.Stream, 0, [first, second with { Previous = default }], null)));
        await Assert.ThrowsAsync<ArgumentException>(async () =>
            await Journal.Append(new JournalEntry(streamBuilder.Stream, 0, [other], null)));
        Assert.Empty(await ReadAll(1));
    }

    [StoreFact]
    public async Task Many_pages_are_read_in_order()
    {
        var streamBuilder = new EventStreamBuilder("tender-1");
        for (var i = 0; i < 20; i++)
        {
            await Journal.Append(streamBuilder.Entry(null, [.. Enumerable.Range(0, 40).Select(_ => streamBuilder.Next())]));
        }

        Assert.Equal(Enumerable.Range(1, 800).Select(i => (long)i), (await Read(streamBuilder.Stream)).Select(e => e.Version));
        Assert.Equal(Enumerable.Range(1, 800).Select(i => (long)i), (await ReadAll(1)).Select(e => e.Position));
    }

    [StoreFact]
    public async Task Erasing_private_data_leaves_the_hash_chain_intact()
    {
        var streamBuilder = new EventStreamBuilder("tender-1");
        await Journal.Append(streamBuilder.Entry(null, streamBuilder.Next(privateData: "{\"contact\":\"x\"}"), streamBuilder.Next()));
        Assert.True(await Journal.Erase(streamBuilder.Stream, 1));
        Assert.False(await Journal.Erase(streamBuilder.Stream, 1));
        Assert.False(await Journal.Erase(streamBuilder.Stream, 2));
        Assert.False(await Journal.Erase(streamBuilder.Stream, 3));
        var first = (await Read(streamBuilder.Stream))[0];
        Assert.Null(first.Private);
        Assert.NotNull(first.PrivateSm3);
        Assert.Equal(2, await JournalIntegrityScan.Run(Journal));
        Assert.True(await Journal.Append(streamBuilder.Entry(null, streamBuilder.Next())));
    }

    [StoreFact]
    public void Opening_the_journal_with_another_data_key_is_refused()
    {
        var other = new SoftwareAtRestKey([.. new byte[31], 1]);
        Assert.Throws<InvalidDataException>(() => new SqlJournal(Stores.Databases, other));
        Reopen();
    }

    [StoreFact]
    public async Task An_encrypted_body_copied_to_another_row_is_detected()
    {
        var streamBuilder = new EventStreamBuilder("tender-1");
        await Journal.Append(streamBuilder.Entry(null, streamBuilder.Next(Visibility.AtOpening), streamBuilder.Next(Visibility.AtOpening)));
        Journal.Database.Write(connection => connection.Run("update event set body = (select body from event where version = 2) where version = 1"));
        await Assert.ThrowsAsync<InvalidDataException>(() => Read(streamBuilder.Stream));
    }

    [StoreTheory]
    [InlineData("update event set body = '{}' where version = 2")]
    [InlineData("update event set recorded_at = recorded_at + 1 where version = 2")]
    [InlineData("update event set previous = @zeros where version = 3")]
    [InlineData("update event set type = 'other' where version = 1")]
    [InlineData("update event set salt = @zeros where version = 1")]
    [InlineData("delete from event where version = 2")]
    [InlineData("update event set version = 9 where version = 3")]
    public async Task The_integrity_scan_detects_a_changed_or_deleted_event_row(string tampering)
    {
        var streamBuilder = new EventStreamBuilder("tender-1");
        await Journal.Append(streamBuilder.Entry(null, streamBuilder.Next(), streamBuilder.Next(), streamBuilder.Next()));
        Assert.Equal(3, await JournalIntegrityScan.Run(Journal));
        Journal.Database.Write(connection => connection.Run(tampering, ("@zeros", new byte[32])));
        await Assert.ThrowsAsync<InvalidDataException>(() => JournalIntegrityScan.Run(Journal));
    }

    [StoreFact]
    [Trait(TestTier.Name, TestTier.Standard)]
    public async Task An_append_times_out_while_another_process_holds_the_write_lock_and_succeeds_later()
    {
        var streamBuilder = new EventStreamBuilder("tender-1");
        var entry = streamBuilder.Entry("c-1", streamBuilder.Next());
        using var others = Stores.Reopen();
        others.Open(SqlJournal.Store, JournalSchema.Migrations).Write(_ =>
            Assert.Throws<IOException>(() => Journal.Append(entry).AsTask().GetAwaiter().GetResult()));

        Assert.True(await Journal.Append(entry));
        Assert.Equal(1, await JournalIntegrityScan.Run(Journal));
    }

    [StoreTheory]
    [InlineData("journal.before-begin")]
    [InlineData("journal.event-inserted")]
    [InlineData("journal.command-inserted")]
    [InlineData("journal.before-commit")]
    public async Task A_write_that_fails_midway_keeps_nothing_and_can_be_repeated(string point)
    {
        var streamBuilder = new EventStreamBuilder("tender-1");
        var entry = streamBuilder.Entry("c-1", streamBuilder.Next(), streamBuilder.Next());
        Faults.FailAt = point;
        await Assert.ThrowsAsync<IOException>(async () => await Journal.Append(entry));
        Faults.FailAt = null;
        Assert.Empty(await ReadAll(1));
        Assert.True(await Journal.Append(entry));
        Assert.Equal([1, 2], (await ReadAll(1)).Select(e => e.Position));
    }

    [StoreFact]
    public async Task An_entry_just_over_the_text_or_event_limit_throws()
    {
        var limits = new JournalOptions { MaximumEvents = 2, MaximumText = 20 };
        using var journal = new SqlJournal(Stores.Databases, Key, limits);
        var streamBuilder = new EventStreamBuilder("tender-1");
        Assert.True(await journal.Append(streamBuilder.Entry(null, streamBuilder.Next(body: new string('1', 20)), streamBuilder.Next(body: "2"))));
        var long21 = streamBuilder.Next(body: new string('1', 21));
        await Assert.ThrowsAsync<ArgumentException>(async () => await journal.Append(streamBuilder.Entry(null, long21)));
        var three = new EventStreamBuilder("tender-2");
        await Assert.ThrowsAsync<ArgumentException>(async () => await journal.Append(
            three.Entry(null, three.Next(body: "1"), three.Next(body: "2"), three.Next(body: "3"))));
    }

    [StoreFact]
    public async Task Appending_to_a_disposed_journal_throws()
    {
        Journal.Dispose();
        var streamBuilder = new EventStreamBuilder("tender-1");
        await Assert.ThrowsAsync<IOException>(async () => await Journal.Append(streamBuilder.Entry(null, streamBuilder.Next())));
    }

    [StoreFact]
    public async Task A_journal_of_the_first_release_is_migrated_and_accepts_appends()
    {
        var streamBuilder = new EventStreamBuilder("tender-1");
        await Journal.Append(streamBuilder.Entry("c-1", streamBuilder.Next()));
        Journal.Database.Read(connection => connection.Run("drop index event_recorded"));
        Journal.Database.Read(connection => connection.Run(
            Stores.Database is null ? "pragma user_version = 1" : "update store set version = 1 where name = 'journal'"));
        Reopen();
        Journal.Database.Write(connection => connection.Run("drop index event_recorded"));
        Assert.True(await Journal.Append(streamBuilder.Entry("c-2", streamBuilder.Next())));
        Assert.Equal(2, await JournalIntegrityScan.Run(Journal));
    }

    [StoreFact]
    [Trait(TestTier.Name, TestTier.Standard)]
    public async Task A_bulk_append_succeeds_at_the_maximum_event_count_or_text_length_and_throws_above_either()
    {
        var streamBuilder = new EventStreamBuilder("ledger-1");
        JournalEntry Bulk(int events, int characters) =>
            streamBuilder.Entry(null, [.. Enumerable.Range(0, events).Select(_ => streamBuilder.Next(body: new string('1', characters)))]) with { IsBulk = true };

        Assert.True(await Journal.Append(Bulk(JournalOptions.BulkEvents, 1)));
        Assert.True(await Journal.Append(Bulk(1, JournalOptions.BulkText)));
        await Assert.ThrowsAsync<ArgumentException>(async () => await Journal.Append(Bulk(JournalOptions.BulkEvents + 1, 1)));
        await Assert.ThrowsAsync<ArgumentException>(async () => await Journal.Append(Bulk(1, JournalOptions.BulkText + 1)));
    }

    [StoreFact]
    public async Task The_last_recorded_time_and_position_survive_a_restart()
    {
        var streamBuilder = new EventStreamBuilder("tender-1");
        await Journal.Append(streamBuilder.Entry(null, streamBuilder.Next(), streamBuilder.Next()));
        Reopen();
        Assert.Equal(streamBuilder.Start.AddMilliseconds(2), Journal.LastRecordedAt());
        Assert.Equal(2, Journal.LastPosition());
    }

    /// <summary>Opens the journal with a short timeout and the test's injected faults.</summary>
    private protected SqlJournal Open(IDatabases databases) =>
        new(databases, Key, new JournalOptions { Patience = TimeSpan.FromSeconds(1) }, Faults);

    /// <summary>Closes the journal and opens it again on the same data.</summary>
    private protected void Reopen()
    {
        Journal.Dispose();
        Journal = Open(Stores.Databases);
    }

    protected async Task<List<RecordedEvent>> Read(StreamId stream)
    {
        var events = new List<RecordedEvent>();
        await foreach (var @event in Journal.Read(stream))
        {
            events.Add(@event);
        }

        return events;
    }

    protected async Task<List<RecordedEvent>> ReadAll(long from)
    {
        var events = new List<RecordedEvent>();
        await foreach (var @event in Journal.ReadAll(from))
        {
            events.Add(@event);
        }

        return events;
    }
}
