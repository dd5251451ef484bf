using Microsoft.Extensions.DependencyInjection;
using Orleans.Configuration;
using Trading.Grains.Documents;
using Trading.Silo.Documents;
using Trading.Silo.Tendering.Clearings;

namespace Trading.Silo.FileWork;

/// <summary>
/// Whether this node exchanges file work with other nodes. That needs mutual TLS and shared documents.
/// </summary>
internal sealed record FileWorkSharing(bool IsEnabled);

/// <summary>Registers the services that verify, decrypt and check bids (docs/decisions/0055).</summary>
internal static class FileWorkSetup
{
    public static void AddLeaderFileWork(this IServiceCollection services)
    {
        services.AddFileJobRunner(node =>
        {
            var documents = new LeaderJobDocuments(node.GetRequiredService<IDocumentStore>());
            return () => documents;
        });
        services.AddSingleton<FileJobDispatcher>();
        services.AddSingleton(node =>
        {
            var isShared = node.GetRequiredService<FileWorkSharing>().IsEnabled;
            var membership = node.GetRequiredService<IClusterMembershipService>();
            return new FileWorkQueue(() => MachineLimits.FileJobs * (isShared ? CountNodes(membership) : 1));
        });
    }

    public static void AddJoinedFileWork(this IServiceCollection services)
    {
        services.AddSingleton<WorkerDocumentStore>();
        services.AddFileJobRunner(node =>
        {
            var store = node.GetRequiredService<WorkerDocumentStore>();
            new BidCheckFileSource(store.BeginJob(), node.GetRequiredService<SiloOptions>()).DeleteLeftovers();
            return store.BeginJob;
        });
    }

    /// <summary>Offers this node to Orleans as a worker for other nodes, but only if it can safely be one.</summary>
    public static void AddFileWorkSharing(this IServiceCollection services, bool hasMutualTls)
    {
        services.AddSingleton(node =>
            new FileWorkSharing(hasMutualTls && node.GetService<SiloOptions>()?.Documents.Place.Length > 0));
        services.AddOptions<GrainTypeOptions>().PostConfigure<FileWorkSharing>((types, sharing) =>
        {
            if (!sharing.IsEnabled)
            {
                types.Classes.Remove(typeof(ClusterFileWorkerGrain));
            }
        });
    }

    private static void AddFileJobRunner(
        this IServiceCollection services, Func<IServiceProvider, Func<IJobDocuments>> documents)
    {
        services.AddSingleton<FileWorkThreads>();
        services.AddSingleton(node => ActivatorUtilities.CreateInstance<FileJobRunner>(node, documents(node)));
    }

    private static int CountNodes(IClusterMembershipService membership) =>
        Math.Max(1, membership.CurrentSnapshot.Members.Values.Count(member => member.Status == SiloStatus.Active));
}
