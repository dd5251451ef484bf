using System.Collections.Concurrent;
using System.Text;
using Trading.Grains.Journal;
using Trading.Grains.Shell;
using Trading.Silo.AtRest;
using Trading.Silo.Journal;
using Trading.Silo.Storage;
using Trading.Silo.Subscriptions;
using Trading.Silo.Tests.Journal;
using Trading.Silo.Tests.Storage;

namespace Trading.Silo.Tests.Subscriptions;

public abstract class JournalSubscriberTests : IAsyncLifetime
{
    private readonly SoftwareAtRestKey _key = new(new byte[32]);
    private readonly ThrowingFaultInjector _faults = new();
    private readonly EventStreamBuilder _tender = new("tender-SECRET");
    private readonly TestStores _stores;
    private readonly SqlJournal _journal;
    private Subscription? _running;

    private protected JournalSubscriberTests(TestDatabaseKind kind)
    {
        _stores = new TestStores(kind);
        _journal = new SqlJournal(_stores.Databases, _key);
    }

    public ValueTask InitializeAsync() => ValueTask.CompletedTask;

    public async ValueTask DisposeAsync()
    {
        await Stop();
        _journal.Dispose();
        _stores.Dispose();
    }

    [StoreFact]
    public async Task WaitUntilAttempted_keeps_waiting_while_a_job_is_blocked_by_a_lagging_read_model()
    {
        var (runs, isBehind) = (0, true);
        var retried = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var subscriber = await Start(runtime => new EventCountingSubscriber(runtime, job: _ =>
        {
            if (Interlocked.Increment(ref runs) == 2)
            {
                retried.SetResult();
            }

            return Volatile.Read(ref isBehind) ? throw new ReadModelBehindException("other") : Task.CompletedTask;
        }));
        await Append(_tender, 1, "closed");
        await retried.Task.WaitAsync(TimeSpan.FromMinutes(1));

        var attempted = subscriber.Jobs.WaitUntilAttempted(default);
        Assert.False(attempted.IsCompleted);

        Volatile.Write(ref isBehind, false);
        Assert.Empty(await attempted.WaitAsync(TimeSpan.FromMinutes(1)));
    }

    [StoreFact]
    public async Task A_long_job_does_not_block_others_and_reruns_only_if_it_was_queued_again()
    {
        var (runs, slow) = (new ConcurrentQueue<string>(), new TaskCompletionSource());
        var subscriber = await Start(runtime => new EventCountingSubscriber(runtime, maxRunning: () => 2, job: key =>
        {
            runs.Enqueue(key);
            return key == _tender.Stream.Value ? slow.Task : Task.CompletedTask;
        }));
        await Append(_tender, 1, "closed");
        await EventCountingSubscriber.WaitUntil(() => runs.Count == 1);
        await Append(_tender, 1, "closed");
        await Append(new EventStreamBuilder("tender-quick"), 1, "closed");
        await EventCountingSubscriber.WaitUntil(() => runs.Count == 2);

        slow.SetResult();
        await subscriber.Drained(default).WaitAsync(TimeSpan.FromMinutes(1));

        Assert.Equal([_tender.Stream.Value, "tender-quick", _tender.Stream.Value], runs);
    }

    [StoreFact]
    public async Task A_job_that_runs_beside_others_counts_as_failing_until_its_retry_succeeds()
    {
        var (runs, retry) = (0, new TaskCompletionSource());
        var subscriber = await Start(runtime => new EventCountingSubscriber(
            runtime, maxRunning: () => 2,
            job: _ => Interlocked.Increment(ref runs) <= 3 ? throw new IOException() : retry.Task));
        await Append(_tender, 1, "closed");
        await EventCountingSubscriber.WaitUntil(() => Volatile.Read(ref runs) == 4);
        Assert.Single(subscriber.Runtime.Jobs.List());

        retry.SetResult();
        await subscriber.Drained(default).WaitAsync(TimeSpan.FromMinutes(1));

        Assert.Empty(subscriber.Runtime.Jobs.List());
    }

    [StoreFact]
    public async Task A_restarted_subscriber_does_not_reread_events_it_already_processed()
    {
        await Append(_tender, 3);
        await Restart();
        await Stop();
        CorruptAllEvents();
        await Append(_tender, 1);

        var subscriber = await Restart();

        Assert.Equal([4], subscriber.Seen);
        Assert.Equal(4, Assert.Single(subscriber.Rows.Open).Value.Count);
    }

    [StoreFact]
    public async Task Paging_over_stored_and_in_memory_rows_returns_every_row_in_order()
    {
        for (var count = 1; count <= 7; count++)
        {
            await Append(new EventStreamBuilder($"tender-{count}"), count);
        }

        var rows = (await Restart()).Rows;
        var list = rows.WithAny([rows.Get("tender-1")!.Last, "unused"], except: ["tender-4"]).Select(row => row.Count);

        Assert.Equal([7, 6, 5, 3, 2, 1], AllPages(list));
        Assert.Equal([0, 9, 4, 7, 6, 5, 3, 2, 1], AllPages(list.Prepend([0, 9, 4])));
        Assert.Equal([9, 7, 6, 5, 4, 3, 2, 1, 0], AllPages(list.Merge([0, 9, 4], count => count)));
        Assert.Empty(AllPages(rows.WithAny([]).Select(row => row.Count)));

        static IEnumerable<int> AllPages(LazyPagedList<int> all) =>
            Enumerable.Range(1, all.Page(1, 2).Pages).SelectMany(page => all.Page(page, 2).Rows);
    }

    [StoreFact]
    public async Task Events_outside_the_filter_are_not_decrypted()
    {
        await Append(new EventStreamBuilder("tenderee-1"), 2);
        CorruptAllEvents();
        await Append(_tender, 1);

        Assert.Equal([3], (await Restart()).Seen);
    }

    [StoreFact]
    public async Task An_event_whose_handler_throws_is_rolled_back_reported_and_retried()
    {
        await Append(_tender, 3);
        var subscriber = await Start(runtime => new EventCountingSubscriber(runtime) { FailsAt = 2 });
        await EventCountingSubscriber.WaitUntil(() => subscriber.Runtime.States.Single() is { IsFollowing: false, Failures: > 1 });
        Assert.Equal(1, subscriber.Rows.Open.Single().Value.Count);

        subscriber.FailsAt = 0;
        await subscriber.CatchUp();

        Assert.Equal(3, subscriber.Rows.Open.Single().Value.Count);
        Assert.True(subscriber.States.Single().IsFollowing);
    }

    [StoreFact]
    public async Task A_subscriber_waits_for_an_unavailable_journal()
    {
        await Append(_tender, 2);
        _journal.Database.Write(connection => connection.Run("alter table event rename to away"));
        var subscriber = await Start(runtime => new EventCountingSubscriber(runtime));
        await EventCountingSubscriber.WaitUntil(() => subscriber.States.Single().Failures > 1);
        _journal.Database.Write(connection => connection.Run("alter table away rename to event"));
        await subscriber.CatchUp();

        Assert.Equal([1, 2], subscriber.Seen);
    }

    [StoreTheory]
    [InlineData("subscription.before-checkpoint")]
    [InlineData("subscription.after-commit")]
    public async Task A_failed_commit_is_retried_and_each_event_is_applied_once(string point)
    {
        var subscriber = await Restart();
        _faults.FailAt = point;
        await Append(_tender, 2);
        await EventCountingSubscriber.WaitUntil(() => subscriber.States.Single().Failures > 1);
        Assert.Empty(subscriber.Rows.Open);
        _faults.FailAt = null;
        await subscriber.CatchUp();

        Assert.Equal([1, 2], subscriber.Seen);
        Assert.Equal(2, (await Restart()).Rows.Open.Single().Value.Count);
    }

    [StoreFact]
    public async Task A_changed_subscriber_version_journal_or_data_key_causes_a_rebuild()
    {
        await Append(_tender, 2);
        await Restart();
        Assert.Equal([1, 2], (await Restart(version: 2)).Seen);

        await Stop();
        _journal.Database.Write(connection => connection.Run("delete from event where position = 2"));
        Assert.Equal(1, (await Restart(version: 2)).Rows.Open.Single().Value.Count);

        var subscriber = await Start(runtime => new EventCountingSubscriber(runtime, 2), new SoftwareAtRestKey([1, .. new byte[31]]));
        await subscriber.CatchUp();
        Assert.Equal([1], subscriber.Seen);
    }

    [StoreFact]
    public async Task A_long_rebuild_reports_progress()
    {
        var other = new EventStreamBuilder("party-1");
        for (var entry = 0; entry < 33; entry++)
        {
            await Append(other, 250);
        }

        await Append(_tender, 1);
        var subscriber = await Start(runtime => new EventCountingSubscriber(runtime) { FailsAt = 8251 });
        await EventCountingSubscriber.WaitUntil(() => subscriber.States.Single().Failures > 0);
        Assert.Equal(90, subscriber.States.Single().RebuildPercent);

        subscriber.FailsAt = 0;
        await subscriber.CatchUp();
        Assert.Null(subscriber.States.Single().RebuildPercent);
    }

    [StoreFact]
    public async Task Closed_rows_are_evicted_from_memory_but_remain_queryable_in_encrypted_storage()
    {
        await Append(_tender, 1);
        await Restart();
        await Append(_tender, 2, "closed");
        await Append(new EventStreamBuilder("tender-B"), 1, "closed");
        await Append(new EventStreamBuilder("tender-C"), 1, "closed");
        await Append(new EventStreamBuilder("tender-D"), 2);
        var rows = (await Restart()).Rows;

        Assert.Equal(["tender-D"], rows.Open.Keys);
        Assert.Equal(["tender-B", "tender-C", "tender-SECRET"], rows.Find("closed").Select(row => row.Stream));
        Assert.Equal(["tender-D", "tender-C"], rows.Page(null, skip: 1, take: 2).Select(row => row.Stream));
        Assert.Equal([2, 3], rows.After(1).Select(row => row.Count));
        Assert.Equal(7, rows.All().Sum(row => row.Count));
        Assert.Equal((4, 1), (rows.Count(), rows.Count("changed")));
        Assert.Throws<InvalidOperationException>(() => rows.Delete("tender-B"));

        var database = _stores.Databases.Open(ReadModelStore.Store, ReadModelStore.Migrations);
        var stored = database.Read(connection => connection.ReadRows(
            "select body from read_row union select id from read_row union select term from read_term",
            row => Encoding.Latin1.GetString(row.Bytes(0)!)));
        database.Close();
        Assert.NotEmpty(stored);
        Assert.DoesNotMatch("SECRET|closed", string.Concat(stored));
    }

    [StoreFact]
    public async Task WaitUntilAttempted_completes_once_every_job_has_run_even_if_one_keeps_failing()
    {
        await Append(new EventStreamBuilder("tender-A"), 1, "closed");
        await Append(new EventStreamBuilder("tender-B"), 1, "closed");
        var slow = new TaskCompletionSource();
        var subscriber = await Start(runtime => new EventCountingSubscriber(runtime, job: key => key == "tender-A" ? throw new IOException() : slow.Task));
        await EventCountingSubscriber.WaitUntil(() => subscriber.Jobs.Failures > 0);
        var attempted = subscriber.Jobs.WaitUntilAttempted(default);
        var wasEarly = attempted.IsCompleted;

        slow.SetResult();

        Assert.Equal(["tender-A"], await attempted);
        Assert.False(wasEarly);
        Assert.True(subscriber.Jobs.Contains("tender-A"));
    }

    [StoreFact]
    public async Task A_failing_job_does_not_block_other_jobs_and_is_retried_after_a_restart()
    {
        await Append(new EventStreamBuilder("tender-A"), 1, "closed");
        await Append(new EventStreamBuilder("tender-B"), 1, "closed");
        var subscriber = await Start(runtime => new EventCountingSubscriber(runtime, job: key => key == "tender-A" ? throw new IOException() : Task.CompletedTask));
        await subscriber.CatchUp().WaitAsync(TimeSpan.FromMinutes(1));
        await subscriber.Jobs.WaitUntilAttempted(default).WaitAsync(TimeSpan.FromMinutes(1));
        Assert.False(subscriber.Jobs.Contains("tender-B"));

        var done = new ConcurrentQueue<string>();
        subscriber = await Start(runtime => new EventCountingSubscriber(runtime, job: key => Task.Run(() => done.Enqueue(key))));
        await subscriber.Jobs.Drained(default).WaitAsync(TimeSpan.FromMinutes(1));

        Assert.Equal(["tender-A"], done);
    }

    [StoreFact]
    public async Task An_event_withheld_before_a_restart_is_delivered_when_its_bid_opening_begins()
    {
        await _journal.Append(_tender.Entry(
            null, _tender.Next(), _tender.Next(Visibility.AtOpening), _tender.Next(Visibility.Restricted)));
        var before = await Start(runtime => new VisibleEventRecorder(runtime));
        await before.CatchUp();
        var after = await Start(runtime => new VisibleEventRecorder(runtime));
        await _journal.Append(_tender.Entry(null, _tender.Next(beginsOpening: true), _tender.Next(Visibility.AtOpening)));
        await after.CatchUp();

        Assert.Equal([1], before.Seen);
        Assert.Equal([4, 2, 5], after.Seen);
    }

    private void CorruptAllEvents() => _journal.Database.Write(connection => connection.Run("update event set body = salt"));

    private async Task Append(EventStreamBuilder stream, int count, string type = "changed") => Assert.True(await _journal.Append(
        stream.Entry(null, [.. Enumerable.Range(0, count).Select(_ => stream.Next(Visibility.Restricted, type: type))])));

    private async Task<EventCountingSubscriber> Restart(int version = 1)
    {
        var subscriber = await Start(runtime => new EventCountingSubscriber(runtime, version));
        await subscriber.CatchUp().WaitAsync(TimeSpan.FromSeconds(30));
        return subscriber;
    }

    private async Task<T> Start<T>(Func<SubscriptionRuntime, T> create, IAtRestKey? key = null)
        where T : Subscription
    {
        await Stop();
        _running = create(new SubscriptionRuntime(_journal, _stores.Databases, key ?? _key, faults: _faults));
        await _running.StartAsync(default);
        return (T)_running;
    }

    private async Task Stop()
    {
        if (Interlocked.Exchange(ref _running, null) is { } running)
        {
            await running.StopAsync(default);
            running.Dispose();
            running.Runtime.Dispose();
        }
    }

    private sealed class VisibleEventRecorder(SubscriptionRuntime runtime) : VisibleEventSubscriber(runtime, "masked", 1, EventFilter.Kind("tender"))
    {
        public List<long> Seen { get; } = [];

        protected override async ValueTask Handle(VisibleJournalItem item, CancellationToken cancellation) => Seen.AddRange(
            item is VisibleJournalItem.Opened opened
                ? await ReadRevealed(opened, cancellation).Select(recorded => recorded.Position).ToListAsync(cancellation)
                : [item.Position]);
    }
}

public sealed class SqliteJournalSubscriberTests() : JournalSubscriberTests(TestDatabaseKind.Sqlite);

[OnPostgres]
public sealed class PostgresJournalSubscriberTests() : JournalSubscriberTests(TestDatabaseKind.Postgres);
