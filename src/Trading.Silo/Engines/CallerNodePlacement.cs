using Microsoft.Extensions.DependencyInjection;
using Orleans.GrainDirectory;
using Orleans.Runtime.Hosting;
using Orleans.Runtime.Placement;

namespace Trading.Silo.Engines;

/// <summary>
/// Keeps a cluster's business grains on the node that calls them. The leader sends every command, so no command
/// depends on another node. Orleans' <c>PreferLocalPlacement</c> would choose another node while this one stops.
/// </summary>
internal sealed class CallerNodePlacement : PlacementStrategy
{
    public static void MakeDefault(ISiloBuilder silo)
    {
        silo.Services.AddSingleton<PlacementStrategy, CallerNodePlacement>();
        silo.AddPlacementDirector<CallerNodePlacement, Director>();
        silo.AddGrainDirectory(GrainDirectoryAttribute.DEFAULT_GRAIN_DIRECTORY, (_, _) => new EmptyDirectory());
    }

    private sealed class Director : IPlacementDirector
    {
        public Task<SiloAddress> OnAddActivation(
            PlacementStrategy strategy, PlacementTarget target, IPlacementContext context) =>
            Task.FromResult(context.LocalSilo);
    }

    /// <summary>
    /// Replaces the directory that Orleans partitions over all nodes, in which a lost node would block its share of
    /// the grains. No entries are needed: placement alone finds a grain's node, which activates the grain only once.
    /// </summary>
    private sealed class EmptyDirectory : IGrainDirectory
    {
        public Task<GrainAddress?> Register(GrainAddress address) => Task.FromResult<GrainAddress?>(address);

        public Task<GrainAddress?> Lookup(GrainId grainId) => Task.FromResult<GrainAddress?>(null);

        public Task Unregister(GrainAddress address) => Task.CompletedTask;

        public Task UnregisterSilos(List<SiloAddress> siloAddresses) => Task.CompletedTask;
    }
}
