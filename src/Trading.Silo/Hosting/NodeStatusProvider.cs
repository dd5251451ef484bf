using Trading.Grains.House;
using Trading.Silo.Engines;
using Trading.Silo.Leases;
using Trading.Silo.Subscriptions;

namespace Trading.Silo.Hosting;

/// <summary>Reports this node's lease, disk space and subscriptions.</summary>
internal sealed class NodeStatusProvider(SiloOptions options, NodeLease lease, SubscriptionRuntime subscriptions) : INodeStatusProvider
{
    private const long Gigabyte = 1_000_000_000;

    public NodeStatus GetStatus() => new(
        OrleansSetup.Name, lease.Machine, lease.TakenAt, FreeSpaceOf(options.Data), [.. subscriptions.States]);

    internal static DiskRoom ClassifyFreeSpace(long freeBytes) => freeBytes switch
    {
        < 20 * Gigabyte => DiskRoom.Scarce,
        < 100 * Gigabyte => DiskRoom.Low,
        < 500 * Gigabyte => DiskRoom.Enough,
        _ => DiskRoom.Plenty,
    };

    internal static DiskRoom FreeSpaceOf(string folder)
    {
        try
        {
            return ClassifyFreeSpace(new DriveInfo(Path.GetFullPath(folder)).AvailableFreeSpace);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or ArgumentException)
        {
            return DiskRoom.Unknown;
        }
    }
}
