using System.Collections.Immutable;
using System.Net;
using Trading.Silo.Leases;
using Trading.Silo.Storage;
using Trading.Silo.Tests.Engines;
using Trading.Silo.Tests.Faults;
using Trading.Silo.Tests.Storage;
using Trading.Web.Tests.Chaos;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Faults.Seeded;

internal enum ClusterFault
{
    CutLeaderFromDatabase,
    CutAllFromDatabase,
    StallDatabase,
    CrashDatabase,
    CutReplica,
    StallReplica,
    PromoteReplica,
    CutDocuments,
    StallDocuments,
    FillDocuments,
    FillLeaderDisk,
    FreezeLeader,
    KillLeader,
    KillStandby,
}

/// <summary>A leader, a standby, PostgreSQL with a replica and MinIO, each in its own process, and their faults.</summary>
internal sealed class FaultyCluster : IAsyncDisposable
{
    private const string Bucket = "documents";

    private readonly SmallDisk _documentDisk = new();
    private readonly ClusterCa _ca = new();
    private readonly string _clockFile = Path.GetTempFileName();
    private readonly TestS3Server _objects;
    private readonly FaultyLink _documents;

    public FaultyCluster(bool isSynchronous, TextWriter log)
    {
        Clock = new SharedClock(_clockFile);
        Database = new ReplicatedDatabase(isSynchronous);
        _objects = new TestS3Server(_documentDisk.Path);
        _documents = new FaultyLink(
            new IPEndPoint(IPAddress.Loopback, 0), () => new IPEndPoint(IPAddress.Loopback, _objects.Port));
        Nodes = [new("first", Database.AddLink("first"), log), new("second", Database.AddLink("second"), log)];
    }

    public SharedClock Clock { get; }

    public ReplicatedDatabase Database { get; }

    public ImmutableArray<SupervisedNode> Nodes { get; }

    /// <summary>Starts a centre on the cluster's stores, inside this process.</summary>
    public async Task<CentreHost> StartHost()
    {
        using var client = _objects.CreateClient();
        await Eventually.WaitFor("the bucket", async () =>
        {
            try
            {
                return await client.PutBucketAsync(Bucket);
            }
            catch (Amazon.S3.AmazonS3Exception e) when (e.StatusCode == HttpStatusCode.ServiceUnavailable)
            {
                // MinIO accepts connections before it is ready.
                return null;
            }
        });
        return await CentreHost.StartNew(StoresOf(Nodes[0]));
    }

    /// <summary>Starts the nodes with the keys of a stopped host.</summary>
    public void Start(CentreHost host)
    {
        Clock.MoveTo(host.Clock.GetUtcNow().AddHours(2));
        foreach (var node in Nodes)
        {
            var data = Path.Combine(node.Disk.Path, "data");
            Directory.CreateDirectory(Path.Combine(data, "keys"));
            var keys = Directory.GetFiles(Path.Combine(host.Data, "keys")).Append(Path.Combine(host.Data, "data.key"));
            foreach (var file in keys)
            {
                File.Copy(file, Path.Combine(data, Path.GetRelativePath(host.Data, file)));
            }

            node.Start(
                _clockFile,
                [
                    .. BackupRestoreCheck.Settings, .. StoresOf(node), .. ClusterCa.Arguments(_ca.Issue(node.Name)),
                    "--data", data, "--Centre:Origin=https://bid.test", "--ForwardedHeaders_Enabled=true",
                    "--Lease:Standby=true", $"--Lease:Address={node.Url}", "--Lease:Duration=00:00:05",
                    "--Lease:Heartbeat=00:00:01", $"--Engine:Port={FreeAddress.NonEphemeralPort()}",
                    "--Recordings:Reserve=0", "--Parsers:OcrWorkers=0", "--Parsers:LibreOffice=",
                    "--Logging:LogLevel:Trading=Warning", "--Logging:Console:FormatterName=simple",
                    "--Logging:Console:FormatterOptions:SingleLine=true",
                ]);
        }
    }

    /// <summary>Causes a fault, and repairs it after the given time.</summary>
    public Task Inject(ClusterFault fault, TimeSpan duration)
    {
        var (leader, until) = (FindLeader() ?? Nodes[0], Task.Delay(duration));
        return fault switch
        {
            ClusterFault.CutLeaderFromDatabase => leader.Database.Cut(until),
            ClusterFault.CutAllFromDatabase => Task.WhenAll(Nodes.Select(node => node.Database.Cut(until))),
            ClusterFault.StallDatabase => Task.WhenAll(Nodes.Select(node => node.Database.Stall(until))),
            ClusterFault.CrashDatabase => Run(Database.Primary.Crash),
            ClusterFault.CutReplica => Database.ReplicaLink.Cut(until),
            ClusterFault.StallReplica => Database.ReplicaLink.Stall(until),
            ClusterFault.PromoteReplica => Database.Promote(until),
            ClusterFault.CutDocuments => _documents.Cut(until),
            ClusterFault.StallDocuments => _documents.Stall(until),
            ClusterFault.FillDocuments => Fill(_documentDisk),
            ClusterFault.FillLeaderDisk => Fill(leader.Disk),
            ClusterFault.FreezeLeader => leader.Freeze(until),
            ClusterFault.KillLeader => Run(leader.Kill),
            _ => Run(Nodes.Single(node => node != leader).Kill),
        };

        Task Run(Action action)
        {
            action();
            return until;
        }

        async Task Fill(SmallDisk disk)
        {
            await Task.Run(() => disk.Fill(duration));
            disk.Empty();
        }
    }

    /// <summary>Kills the nodes, and waits until the lease has expired.</summary>
    public async Task Stop()
    {
        await Task.WhenAll(Nodes.Select(node => node.Stop()));
        await Eventually.WaitFor("the lease expires", () => Task.FromResult(FindLeader() is null ? "expired" : null));
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var node in Nodes)
        {
            await node.DisposeAsync();
        }

        _documents.Dispose();
        _objects.Stop();
        _documentDisk.Dispose();
        Database.Dispose();
        _ca.Dispose();
        Clock.Dispose();
        File.Delete(_clockFile);
    }

    private string[] StoresOf(SupervisedNode node) =>
    [
        "--database", Database.ConnectionThrough(node.Name), $"--Documents:Place=http://{_documents.Address}/{Bucket}",
        $"--Documents:Access={_objects.CredentialsFile}",
    ];

    private SupervisedNode? FindLeader()
    {
        using var databases = new PostgresDatabases($"Host={Database.Primary.Host};Database=postgres;Username=postgres");
        var lease = LeaderInfo.ReadCurrent(databases, TimeProvider.System);
        return Nodes.FirstOrDefault(node => lease is { IsOver: false } && node.Url == lease.Address);
    }
}
