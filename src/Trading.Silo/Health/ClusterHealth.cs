using Microsoft.Extensions.Logging;
using Trading.Grains.House;
using Trading.Silo.Leases;

namespace Trading.Silo.Health;

/// <summary>
/// Shares this node's health with the other nodes. A leader that cannot write its disk or the documents offers its
/// lease to a standby that can. A fault that both have changes nothing, because a takeover also interrupts running
/// openings.
/// </summary>
internal sealed partial class ClusterHealth(
    NodeReportStore reports, SiloOptions options, ILogger<ClusterHealth> log, NodeLease? lease = null,
    JoinedDocumentsHealthCheck? documents = null)
{
    private volatile NodeReport[] _others = [];
    private bool _sawLeaderFail;

    /// <summary>The reports of the other running nodes.</summary>
    public IReadOnlyList<NodeReport> Others => _others;

    /// <summary>Call it after each health check.</summary>
    public async Task Share(HealthView health)
    {
        var name = options.Lease.Address?.Authority ?? options.Lease.Machine;
        var own = new NodeReport(name, lease is not null, _sawLeaderFail && health.IsServing, [.. health.Parts]);
        try
        {
            _others = [.. await reports.Exchange(own)];
        }
        catch (IOException)
        {
            // The journal's health check reports the database. Without it, nothing is known about other nodes.
            _others = [];
        }

        if (!options.Lease.Standby)
        {
            return;
        }

        if (lease is not null)
        {
            OfferLease(lease, CannotStore(own) && _others.Any(one => one.OffersToLead));
            return;
        }

        _sawLeaderFail = _others.Any(one => one.IsLeader && CannotStore(one));
        if (_sawLeaderFail)
        {
            // Take the same large test as the leader, or the two could swap forever on a nearly full store.
            documents?.Probe.NoteFailure();
        }
    }

    private static bool CannotStore(NodeReport node) => node.Parts.Any(
        one => one is { State: ComponentHealthState.Down, Part: HealthComponent.Disk or HealthComponent.Documents });

    private void OfferLease(NodeLease held, bool isOffered)
    {
        if (isOffered && !held.IsOffered)
        {
            Yielding(log);
        }

        held.IsOffered = isOffered;
    }

    [LoggerMessage(Level = LogLevel.Warning,
        Message = "This leader cannot store files and a standby can, so it lets its lease expire.")]
    private static partial void Yielding(ILogger log);
}
