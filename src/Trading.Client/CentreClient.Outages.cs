using Trading.Client.Messages;
using Trading.Grains.Outages;
using Trading.Grains.Shell;

namespace Trading.Client;

public sealed partial class CentreClient
{
    /// <summary>Reports an outage, or confirms or rejects a report.</summary>
    /// <exception cref="CentreRefusedException">The centre's refusal.</exception>
    public Task<ActAnswer> ExecuteOutage(OutageCommand command, CommandId? id = null, CancellationToken cancellation = default) =>
        Act($"api/outages/acts/{GrainJson.NameOf(command.GetType())}", command, id, cancellation);
}
