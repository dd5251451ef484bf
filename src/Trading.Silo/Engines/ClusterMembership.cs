using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Orleans.Configuration;
using Trading.Silo.Leases;
using Trading.Silo.Storage;
using static System.FormattableString;

namespace Trading.Silo.Engines;

/// <summary>
/// Configures cluster membership through Orleans' ADO.NET provider. The leader names its silo after its lease number,
/// while other nodes keep their default names. A new leader can therefore recognise former leaders' silos by name.
/// </summary>
internal static class ClusterMembership
{
    private const string LeaderPrefix = "leader-";

    private static readonly TimeSpan HeartbeatInterval = TimeSpan.FromSeconds(5);

    public static void UseDatabaseMembership(this ISiloBuilder silo)
    {
        silo.Services.AddOptions<Orleans.Configuration.SiloOptions>().Configure<IServiceProvider>((options, services) =>
        {
            if (services.GetService<NodeLease>() is { } lease)
            {
                options.SiloName = LeaderName(lease.Number);
            }
        });

        // A starting silo must reach every other one that has not missed three heartbeats. With Orleans' default of 30
        // seconds, a dead worker would delay a takeover by a minute and a half.
        silo.Configure<ClusterMembershipOptions>(options => options.IAmAliveTablePublishTimeout = HeartbeatInterval);
        silo.UseAdoNetClustering((OptionsBuilder<AdoNetClusteringSiloOptions> options) =>
            options.Configure<IDatabases, IServiceProvider>((clustering, databases, services) =>
            {
                // Evict former leaders first, because a starting silo must be able to reach every silo that is listed
                // as active.
                if (services.GetService<NodeLease>() is { } lease)
                {
                    EvictLeaders(databases, lease.Number - 1);
                }

                (clustering.Invariant, clustering.DataSource) = Open(databases).AdoNet;
            }));
    }

    public static bool IsActiveLeader(ClusterMember member) =>
        member.Status == SiloStatus.Active && member.Name.StartsWith(LeaderPrefix, StringComparison.Ordinal);

    public static string LeaderName(long lease) => Invariant($"{LeaderPrefix}{lease}");

    /// <summary>
    /// Marks as dead the silos that held the given leader lease or an earlier one, without waiting for Orleans' failure
    /// detector.
    /// </summary>
    public static void EvictLeaders(IDatabases databases, long lease)
    {
        if (!databases.Exists(MembershipSchema.Store))
        {
            return;
        }

        Open(databases).Write(connection =>
        {
            // Lock the membership version row before the silo rows, which is the order that the Orleans provider's
            // queries use.
            connection.Run("select from member_list for update");
            connection.Run(
                $"""
                 with evicted as (
                   update silo set status = {MembershipSchema.Dead}
                   where status <> {MembershipSchema.Dead} and substring(name from '^{LeaderPrefix}([0-9]+)$')::bigint <= @lease
                   returning port)
                 update member_list set version = version + 1 where exists (select from evicted)
                 """,
                ("@lease", lease));
        });
    }

    private static Database Open(IDatabases databases) => databases.Open(MembershipSchema.Store, MembershipSchema.Migrations);
}
