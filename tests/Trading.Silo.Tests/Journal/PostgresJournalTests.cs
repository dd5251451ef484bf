using Trading.Grains.Shell;
using Trading.Silo.Journal;
using Trading.Silo.Storage;
using Trading.Silo.Tests.Storage;

namespace Trading.Silo.Tests.Journal;

/// <summary>Runs the journal contract on PostgreSQL, and adds tests for multiple nodes and broken connections.</summary>
[OnPostgres]
[Trait(TestTier.Gate, "true")]
public sealed class PostgresJournalTests() : JournalContractTests(TestDatabaseKind.Postgres)
{
    private static readonly TimeSpan WaitTimeout = TimeSpan.FromSeconds(30);

    [StoreFact]
    public async Task Two_nodes_write_concurrently_without_gaps_or_forks()
    {
        using var databases = Stores.Reopen();
        using var other = Open(databases);
        var writers = new[] { Journal, other }.SelectMany((journal, node) => Enumerable.Range(0, 8).Select(async writer =>
        {
            var streamBuilder = new EventStreamBuilder($"tender-{node}-{writer}");
            for (var i = 0; i < 20; i++)
            {
                Assert.True(await journal.Append(streamBuilder.Entry($"c-{i}", streamBuilder.Next(), streamBuilder.Next())));
            }
        }));
        await Task.WhenAll(writers);
        Assert.Equal(2 * 8 * 40, await JournalIntegrityScan.Run(Journal));
    }

    [StoreFact]
    public async Task An_append_is_checked_against_events_written_by_another_node()
    {
        using var databases = Stores.Reopen();
        using var other = Open(databases);
        var (streamBuilder, stale) = (new EventStreamBuilder("tender-1"), new EventStreamBuilder("tender-1"));
        Assert.True(await Journal.Append(streamBuilder.Entry("c-1", streamBuilder.Next())));
        stale.Next();
        Assert.True(await other.Append(streamBuilder.Entry("c-2", streamBuilder.Next())));

        Assert.False(await Journal.Append(stale.Entry("c-3", stale.Next(body: "{}"))));
        Assert.False(await Journal.Append(streamBuilder.Entry("c-2", streamBuilder.Next())));
        var upToDate = new EventStreamBuilder("tender-1");
        upToDate.Next();
        upToDate.Next();
        Assert.True(await Journal.Append(upToDate.Entry("c-4", upToDate.Next())));
        Assert.Equal(3, await JournalIntegrityScan.Run(other));
    }

    [StoreFact]
    public async Task A_writer_using_cached_heads_still_detects_other_nodes_writes_and_duplicate_commands()
    {
        using var databases = Stores.Reopen();
        using var other = Open(databases);
        var (own, foreign) = (new EventStreamBuilder("tender-1"), new EventStreamBuilder("tender-2"));
        Assert.True(await other.Append(foreign.Entry(null, foreign.Next())));
        await WarmHeadCache();
        Assert.False(await Journal.Append(own.Entry($"c-{own.Version - 1}")));

        await WarmHeadCache();
        Assert.True(await other.Append(foreign.Entry(null, foreign.Next())));
        Assert.True(await Journal.Append(own.Entry(null, own.Next())));

        // Another node's write makes this node's cached stream version stale. An append that expects the real version
        // must still succeed, and one that expects the old version must still fail. The failing append has no events,
        // so no unique constraint would catch it.
        await WarmHeadCache();
        var late = own.Entry("late");
        Assert.True(await other.Append(own.Entry(null, own.Next())));
        Assert.False(await Journal.Append(late));
        await WarmHeadCache();
        Assert.True(await other.Append(own.Entry(null, own.Next())));
        Assert.True(await Journal.Append(own.Entry(null, own.Next())));
        Assert.Equal(own.Version + foreign.Version, await JournalIntegrityScan.Run(other));

        async Task WarmHeadCache()
        {
            for (var i = 0; i < SoleWriterPredictor.Streak + 3; i++)
            {
                Assert.True(await Journal.Append(own.Entry($"c-{own.Version}", own.Next())));
            }
        }
    }

    [StoreFact]
    public async Task A_reader_tailing_the_journal_receives_events_written_by_another_node()
    {
        using var databases = Stores.Reopen();
        using var other = Open(databases);
        using var stop = new CancellationTokenSource(WaitTimeout);
        await using var tail = other.Tail(0, stop.Token).GetAsyncEnumerator(stop.Token);
        var streamBuilder = new EventStreamBuilder("tender-1");
        for (var i = 1; i <= 20; i++)
        {
            var next = tail.MoveNextAsync();
            Assert.True(await Journal.Append(streamBuilder.Entry(null, streamBuilder.Next())));
            Assert.True(await next);
            Assert.Equal(i, tail.Current.Position);
        }
    }

    [StoreFact]
    public async Task Appends_and_tails_reconnect_after_the_server_terminates_all_sessions()
    {
        using var databases = Stores.Reopen();
        using var other = Open(databases);
        using var stop = new CancellationTokenSource(WaitTimeout);
        await using var tail = other.Tail(0, stop.Token).GetAsyncEnumerator(stop.Token);
        var streamBuilder = new EventStreamBuilder("tender-1");
        var entry = streamBuilder.Entry("c-1", streamBuilder.Next());
        Assert.True(await Journal.Append(entry));
        Assert.True(await tail.MoveNextAsync());
        var next = tail.MoveNextAsync();

        EndAllSessions();
        Assert.True(await Journal.Append(streamBuilder.Entry("c-2", streamBuilder.Next())));
        Assert.Equal(2, (await Journal.Head(streamBuilder.Stream)).Version);
        Assert.True(await next);
        Assert.Equal(2, tail.Current.Position);
    }

    [StoreFact]
    public async Task A_commit_whose_response_is_lost_is_found_by_its_command_id()
    {
        using var proxy = new LossyPostgresProxy(Stores.Path, PostgresServer.Folder);
        using var databases = new PostgresDatabases($"{Stores.Database};Host={Stores.Path}");
        using var proxiedJournal = new SqlJournal(databases, Key, faults: new OneShotFaultHook("journal.before-commit", () => proxy.DropsResponses = true));
        var streamBuilder = new EventStreamBuilder("tender-1");
        var entry = streamBuilder.Entry("c-1", streamBuilder.Next());

        var error = await Assert.ThrowsAnyAsync<IOException>(async () => await proxiedJournal.Append(entry));
        proxy.DropsResponses = false;
        Assert.DoesNotContain("nothing was kept", error.Message, StringComparison.Ordinal);
        Assert.Equal(EventStreamBuilder.Command("c-1"), await proxiedJournal.FindCommand(streamBuilder.Stream, CommandId.Create("c-1")));
        Assert.False(await proxiedJournal.Append(entry));
        Assert.True(await proxiedJournal.Append(streamBuilder.Entry("c-2", streamBuilder.Next())));
        Assert.Equal(2, await JournalIntegrityScan.Run(Journal));
    }

    [StoreFact]
    public async Task Reads_block_no_thread_while_the_server_is_unresponsive()
    {
        using var proxy = new LossyPostgresProxy(Stores.Path, PostgresServer.Folder);
        using var databases = new PostgresDatabases($"{Stores.Database};Host={Stores.Path}");
        using var proxiedJournal = Open(databases);
        var streamBuilder = new EventStreamBuilder("tender-1");
        Assert.True(await proxiedJournal.Append(streamBuilder.Entry("c-1", streamBuilder.Next())));

        // Each call must return its task immediately, or the test would hang here.
        proxy.HoldsResponses = true;
        var reads = Enumerable.Range(0, 100).Select(_ => proxiedJournal.Head(streamBuilder.Stream).AsTask()).ToArray();
        Assert.DoesNotContain(reads, one => one.IsCompleted);
        proxy.HoldsResponses = false;
        Assert.All(await Task.WhenAll(reads), head => Assert.Equal(1, head.Version));
    }

    [StoreFact]
    public void A_database_with_a_newer_schema_version_is_refused()
    {
        Journal.Database.Write(connection => connection.Run("update store set version = 99 where name = 'journal'"));
        Assert.Throws<InvalidDataException>(() => Open(Stores.Databases));
    }

    [StoreFact]
    public void Every_session_flushes_each_commit_to_the_disk() => Assert.Equal(
        ("on", "on"),
        Journal.Database.Read(connection => connection.ReadRow(
            "select current_setting('synchronous_commit'), current_setting('fsync')", row => (row.GetString(0), row.GetString(1)))));

    private void EndAllSessions() => Journal.Database.Read(connection => connection.Run(
        "select pg_terminate_backend(pid) from pg_stat_activity where pid <> pg_backend_pid() and application_name = current_setting('application_name')"));

    /// <summary>Runs an action the first time a fault point is reached.</summary>
    private sealed class OneShotFaultHook(string faultPoint, Action action) : Silo.Faults.FaultInjectionPoints
    {
        private Action? _action = action;

        public override void At(string point)
        {
            if (point == faultPoint)
            {
                Interlocked.Exchange(ref _action, null)?.Invoke();
            }
        }
    }
}
