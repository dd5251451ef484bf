using System.Data.Common;
using Trading.Silo.Storage;

namespace Trading.Silo.Tests.Storage;

[OnPostgres]
public sealed class PostgresConnectionPoolTests
{
    /// <summary>
    /// Opens the databases with the smallest allowed pool size, 2, which leaves one connection for all stores to share.
    /// </summary>
    private static PostgresDatabases WithOneConnection() => new($"{PostgresServer.NewSchema()};Maximum Pool Size=2");

    private static Database OpenNotes(PostgresDatabases databases) =>
        databases.Open("notes", ["create table if not exists note (id integer primary key)"]);

    [StoreFact]
    public async Task Writers_waiting_for_a_lock_leave_a_thread_pool_thread_for_its_holder()
    {
        using var databases = new PostgresDatabases(PostgresServer.NewSchema());
        var store = OpenNotes(databases);
        using var holder = store.Open();
        holder.Run("begin; lock table note");

        // The pool starts this work in order, so the lock is released only after every writer has taken a thread.
        var writers = Enumerable.Range(0, 80)
            .Select(id => Queue(() => store.Write(connection => connection.Run("insert into note values (@id)", ("@id", id))))).ToArray();
        await Queue(() => holder.Run("rollback"));
        await Task.WhenAll(writers);

        Assert.Equal(80, holder.ReadNumber("select count(*) from note"));

        static Task Queue(Action work) =>
            Task.Factory.StartNew(work, CancellationToken.None, TaskCreationOptions.PreferFairness, TaskScheduler.Default);
    }

    [StoreFact]
    public async Task Writers_of_a_locked_store_leave_connections_for_readers()
    {
        using var databases = new PostgresDatabases($"{PostgresServer.NewSchema()};Maximum Pool Size=5");
        var store = OpenNotes(databases);
        using var holder = store.Open();
        holder.Run("begin; lock table note in share mode");

        var writers = Enumerable.Range(0, 80).Select(id =>
            store.WriteAsync(connection => connection.RunAsync(
                "insert into note values (@id)", ("@id", id)))).ToArray();
        Assert.Equal(0, await store.ReadAsync(CountNotes));
        holder.Run("rollback");
        await Task.WhenAll(writers);

        Assert.Equal(80, await store.ReadAsync(CountNotes));

        static Task<long> CountNotes(DbConnection connection) => connection.ReadNumberAsync(
            "select count(*) from note");
    }

    [StoreFact]
    public async Task Reads_succeed_while_every_thread_pool_thread_waits_for_a_connection()
    {
        using var databases = WithOneConnection();
        var store = OpenNotes(databases);

        var counts = await Task.WhenAll(Enumerable.Range(0, 300).Select(_ => Task.Factory.StartNew(
            () => store.Read(connection => connection.ReadNumber("select count(*) from pg_sleep(0.001)")),
            CancellationToken.None, TaskCreationOptions.PreferFairness, TaskScheduler.Default)));

        Assert.Equal(300, counts.Sum());
    }

    [StoreFact]
    public void A_connection_that_the_server_terminates_does_not_shrink_the_pool()
    {
        using var databases = WithOneConnection();
        var store = OpenNotes(databases);

        Assert.Throws<DatabaseUnreachableException>(
            () => store.Write(connection => connection.Run("select pg_terminate_backend(pg_backend_pid())")));

        Assert.Equal(0, store.Read(connection => connection.ReadNumber("select count(*) from note")));
    }

    [StoreFact]
    public void An_exhausted_pool_reports_an_outage_until_a_connection_is_returned()
    {
        using var databases = new PostgresDatabases($"{PostgresServer.NewSchema()};Maximum Pool Size=2;Timeout=5");
        var store = OpenNotes(databases);

        using (store.Open())
        {
            Assert.Throws<DatabaseUnreachableException>(store.Open);
        }

        Assert.Equal(0, store.Read(connection => connection.ReadNumber("select count(*) from note")));
    }
}
