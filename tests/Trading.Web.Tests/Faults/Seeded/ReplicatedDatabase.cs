using System.Diagnostics;
using System.Net.Sockets;
using Trading.Silo.Tests.Faults;
using Trading.Silo.Tests.Storage;

namespace Trading.Web.Tests.Faults.Seeded;

/// <summary>A PostgreSQL primary and its replica. Every link leads to the current primary, like a floating address.</summary>
internal sealed class ReplicatedDatabase : IDisposable
{
    private const string SocketName = ".s.PGSQL.5432";

    private readonly string _folder = Directory.CreateTempSubdirectory("trading-links-").FullName;
    private readonly List<FaultyLink> _links = [];
    private volatile PostgresServer _primary = new();
    private PostgresServer _replica;

    public ReplicatedDatabase(bool isSynchronous)
    {
        ReplicaLink = AddLink("replica");

        // The replica runs as another user.
        using var chmod = Process.Start("chmod", ["-R", "a+rwX", _folder]);
        chmod.WaitForExit();

        // Each replica copies this setting, so a promoted one also waits for a replica of its own.
        _primary.Execute($"alter system set synchronous_standby_names = '{(isSynchronous ? "replica1" : "")}'");
        _primary.Execute("select pg_reload_conf()");
        _replica = NewReplica();
    }

    public FaultyLink ReplicaLink { get; }

    public PostgresServer Primary => _primary;

    public FaultyLink AddLink(string name)
    {
        var socket = Path.Combine(Directory.CreateDirectory(Path.Combine(_folder, name)).FullName, SocketName);
        _links.Add(new FaultyLink(
            new UnixDomainSocketEndPoint(socket),
            () => new UnixDomainSocketEndPoint(Path.Combine(_primary.Host, SocketName))));
        return _links[^1];
    }

    /// <summary>Returns the connection string that leads through the named link.</summary>
    public string ConnectionThrough(string name) =>
        $"Host={Path.Combine(_folder, name)};Database=postgres;Username=postgres";

    /// <summary>
    /// Stalls the replica until the task ends, then destroys the primary with everything that the replica lacks,
    /// promotes the replica and gives it a new one.
    /// </summary>
    public async Task Promote(Task until)
    {
        var lost = new TaskCompletionSource();
        _ = ReplicaLink.Stall(lost.Task);
        await until;
        _primary.Dispose();
        ReplicaLink.CloseConnections();
        lost.SetResult();
        Assert.True(await Task.Run(() => _replica.Execute("select pg_promote(true, 180)")) is true);
        _primary = _replica;
        _replica = await Task.Run(NewReplica);
    }

    public void Dispose()
    {
        _links.ForEach(link => link.Dispose());
        _replica.Dispose();
        _primary.Dispose();
        Directory.Delete(_folder, recursive: true);
    }

    private PostgresServer NewReplica() =>
        new($"host={Path.Combine(_folder, "replica")} user=postgres application_name=replica1");
}
