namespace Trading.Silo.FileWork;

/// <summary>The number of nodes over which the leader spreads its file work, including itself.</summary>
internal sealed class FileWorkNodes(FileWorkSharing sharing, IClusterMembershipService membership)
{
    public int Count => sharing.IsEnabled
        ? Math.Max(1, membership.CurrentSnapshot.Members.Values.Count(member => member.Status == SiloStatus.Active))
        : 1;
}
