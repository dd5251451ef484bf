using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Orleans.Configuration;
using Trading.Grains.Clearings;
using Trading.Grains.Evaluations;
using Trading.Silo.Documents;
using Trading.Silo.FileWork.Child;
using Trading.Silo.Storage;
using Trading.Silo.Tendering.Clearings;
using Trading.Silo.Tendering.Evaluations;
using Trading.Silo.Tendering.Readings;

namespace Trading.Silo.FileWork;

/// <summary>
/// Whether this node exchanges file work with other nodes. That needs mutual TLS and shared documents.
/// </summary>
internal sealed record FileWorkSharing(bool IsEnabled);

/// <summary>Registers the services that verify, decrypt, check, convert and read bids (docs/decisions/0055).</summary>
internal static partial class FileWorkSetup
{
    public static void AddLeaderFileWork(this IServiceCollection services)
    {
        services.AddFileJobRunner(node => node.GetRequiredService<FileDocumentStore>().ForJobs);
        services.AddSingleton<FileJobDispatcher>();
        services.AddSingleton<FileWorkNodes>();
        services.AddSingleton<ReadingJobs>();
        services.AddSingleton(node => new OpenedBidFileReader(node.GetRequiredService<IBidCheckFileSource>())
        {
            Unpack = ActivatorUtilities.CreateInstance<BidFileUnpacker>(node).Unpack,
        });
        services.AddSingleton(node =>
        {
            var hasGrains = node.GetService<FileWorkSharing>() is not null;
            var nodes = hasGrains ? node.GetRequiredService<FileWorkNodes>() : null;
            return new FileWorkQueue(() => MachineLimits.FileJobs * (nodes?.Count ?? 1));
        });
    }

    public static void AddJoinedFileWork(this IServiceCollection services)
    {
        services.AddSingleton<WorkerDocumentStore>();
        services.AddSingleton(node => new OpenedBidFileReader(node.GetRequiredService<IBidCheckFileSource>()));
        services.AddSingleton<IBidCheckFileSource>(node =>
        {
            var files = new BidCheckFileSource(
                new StagedJobDocuments(node.GetRequiredService<WorkerDocumentStore>().ForJobs),
                node.GetRequiredService<SiloOptions>().Data)
            {
                Runner = node.GetRequiredService<FileJobRunner>,
            };
            files.DeleteLeftovers();
            return files;
        });
        services.AddFileJobRunner(node =>
        {
            // This prepares the folder of temporary copies before the first job.
            node.GetRequiredService<IBidCheckFileSource>();
            return node.GetRequiredService<WorkerDocumentStore>().ForJobs;
        });
    }

    /// <summary>Offers this node to Orleans as a worker for other nodes, but only if it can safely be one.</summary>
    public static void AddFileWorkSharing(this IServiceCollection services, bool isCluster, bool hasMutualTls)
    {
        services.AddSingleton(node =>
        {
            var hasSharedStore = node.GetService<SiloOptions>()?.Documents.Place.Length > 0;
            var sharing = new FileWorkSharing(isCluster && hasMutualTls && hasSharedStore);
            if (isCluster && !sharing.IsEnabled)
            {
                NotSharing(node.GetRequiredService<ILogger<FileWorkSharing>>(), hasMutualTls ? "Documents:Place" : "Engine:Certificate");
            }

            return sharing;
        });
        services.AddOptions<GrainTypeOptions>().PostConfigure<FileWorkSharing>((types, sharing) =>
        {
            if (!sharing.IsEnabled)
            {
                types.Classes.Remove(typeof(ClusterFileWorkerGrain));
            }
        });
    }

    private static void AddFileJobRunner(
        this IServiceCollection services, Func<IServiceProvider, NodeDocuments> documents)
    {
        SpareThreads.Reserve();
        services.AddSingleton(FileWorkChild.Shared);
        services.AddSingleton<ScanTextTable>();
        services.AddSingleton<StoredReadings>();
        services.AddSingleton(node => ActivatorUtilities.CreateInstance<FileJobRunner>(node, documents(node)));
    }

    [LoggerMessage(Level = LogLevel.Information, Message = "This node shares no file work with other nodes, because {Setting} is not set.")]
    private static partial void NotSharing(ILogger log, string setting);
}
