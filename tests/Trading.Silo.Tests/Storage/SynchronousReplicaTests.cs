using System.Diagnostics;
using System.Security.Cryptography;
using Npgsql;
using Trading.Grains.Shell;
using Trading.Proofs.Log;
using Trading.Proofs.Primitives;
using Trading.Silo.AtRest;
using Trading.Silo.Journal;
using Trading.Silo.Leases;
using Trading.Silo.Log;
using Trading.Silo.Storage;
using Trading.Silo.Tests.Journal;

namespace Trading.Silo.Tests.Storage;

/// <summary>Nothing is acknowledged or handed out while only the primary has it.</summary>
[OnPostgres]
public sealed class SynchronousReplicaTests : IDisposable
{
    private static readonly CommandId Bid = CommandId.Create("bid");

    private readonly Stack<IDisposable> _opened = [];
    private readonly EventStreamBuilder _stream = new("tender-A");
    private PostgresServer _primary = null!;
    private PostgresServer _replica = null!;
    private PostgresDatabases _databases = null!;

    public void Dispose()
    {
        while (_opened.TryPop(out var one))
        {
            one.Dispose();
        }
    }

    [StoreFact]
    public async Task A_silent_replica_holds_back_answers_events_and_checkpoints_until_it_has_flushed_them()
    {
        var journal = await Start();
        var otherNode = OpenJournal();
        var log = Keep(new SqlPublicLog(
            _databases, journal, Sm2PrivateKey.FromScalar([.. new byte[31], 7]), RandomNumberGenerator.Fill,
            new LogOptions { Origin = "log.test-only.example/sm3", BatchSize = 8 }));
        var receiver = $"{_replica.Execute("select pid from pg_stat_wal_receiver")}";
        await Signal("STOP", receiver);
        try
        {
            await AssertUnknown(log.Publish());
            await AssertUnknown(Submit(journal));
            Assert.Equal("sync", _primary.Execute("select sync_state from pg_stat_replication"));
            Assert.Equal((2L, 1L), (EventsOn(_primary), EventsOn(_replica)));

            await AssertUnknown(
                journal.FindCommand(_stream.Stream, Bid).AsTask(), journal.Read(_stream.Stream).ToListAsync().AsTask(),
                journal.ReadAll().ToListAsync().AsTask(), journal.LastPositionAsync().AsTask(),
                log.Checkpoint().AsTask(), log.Consistency(0, 8).AsTask(), log.WaitUntilPublished(1));
            await AssertUnknown(otherNode.FindCommand(_stream.Stream, Bid).AsTask());
        }
        finally
        {
            await Signal("CONT", receiver);
        }

        Assert.NotNull(await otherNode.FindCommand(_stream.Stream, Bid));
        Assert.Equal(8, Checkpoint.Parse((await log.Checkpoint()).Text).Size);
        Promote();
        Assert.Equal(2L, EventsOn(_replica));
    }

    [StoreFact]
    public async Task Without_its_replica_the_leader_keeps_its_lease_and_answers_only_once_none_is_required()
    {
        var journal = await Start();
        using var folder = new TestFolder();
        using var lease = NodeLease.Acquire(folder.Path, _databases, TimeProvider.System);
        _replica.Kill();

        await AssertUnknown(Submit(journal));
        await AssertUnknown(journal.FindCommand(_stream.Stream, Bid).AsTask());
        Assert.True(await lease.RenewAsync());

        RequireReplica(_primary, "");
        Assert.NotNull(await journal.FindCommand(_stream.Stream, Bid));
    }

    [StoreFact]
    public async Task A_command_that_a_promoted_replica_lacks_was_never_answered_and_can_be_repeated()
    {
        var journal = await Start();
        _replica.Execute("alter system set primary_conninfo = ''");
        _replica.Execute("select pg_reload_conf()");
        _primary.Execute("select pg_terminate_backend(pid, 60000) from pg_stat_replication");
        var entry = _stream.Entry(Bid.Value, _stream.Next());
        await AssertUnknown(journal.Append(entry).AsTask());

        Promote();

        Assert.Null(await journal.FindCommand(_stream.Stream, Bid));
        Assert.True(await journal.Append(entry));
        Assert.Equal(2, await journal.LastPositionAsync());
    }

    private static async Task AssertUnknown(params Task[] operations)
    {
        foreach (var operation in operations)
        {
            var error = await Assert.ThrowsAsync<IOException>(() => operation);
            Assert.Contains("replica did not confirm", error.Message, StringComparison.Ordinal);
        }
    }

    private static async Task Signal(string signal, string process)
    {
        using var kill = Process.Start("sh", ["-c", $"kill -{signal} {process}"]);
        await kill.WaitForExitAsync();
        Assert.Equal(0, kill.ExitCode);
    }

    private static void RequireReplica(PostgresServer server, string name)
    {
        server.Execute($"alter system set synchronous_standby_names = '{name}'");
        server.Execute("select pg_reload_conf()");
    }

    private static long EventsOn(PostgresServer server) => (long)server.Execute("select count(*) from centre.event")!;

    /// <summary>Starts both servers and a journal whose first event has been applied on the replica.</summary>
    private async Task<SqlJournal> Start()
    {
        // The role cannot see the replica's state, and the server's settings would hide the warning.
        _primary = Keep(new PostgresServer());
        _primary.Execute("create role trading login; grant create on database postgres to trading");
        _primary.Execute("alter role trading set client_min_messages = error");
        _replica = Keep(new PostgresServer($"host={_primary.Host} user=postgres application_name=replica1"));
        RequireReplica(_primary, "replica1");
        var journal = OpenJournal();
        Assert.True(await journal.Append(_stream.Entry("first", _stream.Next())));
        _primary.Execute("set synchronous_commit = remote_apply; create table applied ()");
        return journal;
    }

    private SqlJournal OpenJournal()
    {
        var databases = Keep(new PostgresDatabases(new NpgsqlConnectionStringBuilder
        {
            Host = $"{_primary.Host},{_replica.Host}", TargetSessionAttributes = "primary",
            Database = "postgres", Username = "trading", SearchPath = "centre",
        }.ToString()));
        _databases ??= databases;
        return Keep(new SqlJournal(databases, new SoftwareAtRestKey(new byte[32])));
    }

    private Task<bool> Submit(SqlJournal journal) => journal.Append(_stream.Entry(Bid.Value, _stream.Next())).AsTask();

    private void Promote()
    {
        _primary.Kill();
        Assert.True(_replica.Execute("select pg_promote()") is true);
    }

    private T Keep<T>(T opened) where T : IDisposable
    {
        _opened.Push(opened);
        return opened;
    }
}
