using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Trading.Silo.Leases;

namespace Trading.Silo.Engines;

/// <summary>
/// Handles a fatal Orleans error, such as the cluster declaring this silo dead. The node stops gracefully if another
/// has become leader; otherwise it exits immediately, for its supervisor to restart it.
/// </summary>
internal sealed partial class OrleansFatalErrorHandler(
    IHostApplicationLifetime application,
    ILogger<OrleansFatalErrorHandler> log,
    NodeLease? lease = null) : IFatalErrorHandler
{
    public bool IsUnexpected(Exception exception) => true;

    public void OnFatalException(object? sender = null, string? context = null, Exception? exception = null)
    {
        StoppingAfterFatalError(log, context ?? exception?.Message ?? "");
        if (application.ApplicationStopping.IsCancellationRequested || HasLostLease())
        {
            application.StopApplication();
            return;
        }

        Environment.Exit(1);
    }

    private bool HasLostLease()
    {
        try
        {
            return lease?.Renew() == false;
        }
        catch (IOException)
        {
            return false;
        }
    }

    [LoggerMessage(Level = LogLevel.Critical,
        Message = "The cluster declared this node dead, or its Orleans silo failed: stopping. "
            + "If it has just started, check that every node has Engine:Certificate from the same CA and can reach the others. {Cause}")]
    private static partial void StoppingAfterFatalError(ILogger log, string cause);
}
