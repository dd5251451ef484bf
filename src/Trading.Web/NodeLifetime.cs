using Trading.Silo.Leases;

namespace Trading.Web;

/// <summary>
/// Controls a node's shutdown. A node exits within ten seconds of a stop request, even with work in progress. This is
/// safe because acknowledged commands are already on disk. After a failure the node exits with a non-zero code, so that
/// the service manager restarts it.
/// </summary>
internal sealed class NodeLifetime : IDisposable
{
    /// <summary>The grace period at shutdown in which running requests and bid openings may finish.</summary>
    public static readonly TimeSpan ShutdownTimeout = TimeSpan.FromSeconds(6);

    private static readonly TimeSpan ForcedExitDelay = TimeSpan.FromSeconds(9);

    private readonly WebApplication _node;
    private readonly BackgroundService[] _services;
    private readonly NodeLease? _lease;
    private readonly LeaderMonitor? _monitor;
    private readonly ManualResetEventSlim _shutdownComplete = new();
    private readonly CancellationTokenRegistration _stoppingRegistration;

    public NodeLifetime(WebApplication node)
    {
        _node = node;
        _services = [.. node.Services.GetServices<IHostedService>().OfType<BackgroundService>()];
        _lease = node.Services.GetService<NodeLease>();
        _monitor = node.Services.GetService<LeaderMonitor>();
        _stoppingRegistration = node.Lifetime.ApplicationStopping.Register(() => new Thread(ForceExitIfStuck) { IsBackground = true, Name = "end" }.Start());
    }

    /// <summary>
    /// The process exit code: 0 after a stop request, or 1 if a background service failed or the leadership changed.
    /// </summary>
    public int Code => HasLeadChanged || HasServiceFailed ? 1 : 0;

    /// <summary>
    /// Whether the node stopped because the cluster's leader changes: either this node lost the leader's lease, or it
    /// is taking over from a leader that is gone.
    /// </summary>
    public bool HasLeadChanged => _lease?.IsLost == true || _monitor?.IsTakingOver == true;

    private bool HasServiceFailed => _services.Any(service => service.ExecuteTask?.IsFaulted == true);

    /// <summary>
    /// Adds middleware that aborts server-sent event streams at shutdown, because open streams would delay the
    /// shutdown. Viewers reconnect after the restart.
    /// </summary>
    public static void EndStreams(WebApplication node) => node.Use(async (http, next) =>
    {
        var stopping = node.Lifetime.ApplicationStopping;
        using var end = stopping.Register(AbortIfStopping);

        // Also abort a stream that was requested before the shutdown but starts after it began.
        http.Response.OnStarting(() =>
        {
            AbortIfStopping();
            return Task.CompletedTask;
        });
        await next(http);

        void AbortIfStopping()
        {
            if (stopping.IsCancellationRequested && http.Response.ContentType?.StartsWith("text/event-stream", StringComparison.Ordinal) == true)
            {
                http.Abort();
            }
        }
    });

    /// <summary>Starts the node. Returns false if it was stopped during startup.</summary>
    public async Task<bool> Start()
    {
        try
        {
            await _node.StartAsync();
            return true;
        }
        catch (OperationCanceledException) when (_node.Lifetime.ApplicationStopping.IsCancellationRequested)
        {
            // The host throws when startup is interrupted. The cause is in its log.
            return false;
        }
    }

    /// <summary>Runs the node until it stops and returns the process exit code.</summary>
    public async Task<int> Run() => await Start() ? await WaitForShutdown() : Code;

    /// <summary>Waits until the started node has stopped, and returns the process exit code.</summary>
    public async Task<int> WaitForShutdown()
    {
        try
        {
            await _node.WaitForShutdownAsync();
        }
        catch (Exception) when (HasServiceFailed)
        {
            // The host logs a service's failure, and throws it again once everything has stopped.
        }

        return Code;
    }

    /// <summary>Marks the shutdown as complete, which cancels the forced exit.</summary>
    public void Dispose()
    {
        _shutdownComplete.Set();
        _stoppingRegistration.Dispose();
    }

    private void ForceExitIfStuck()
    {
        if (!_shutdownComplete.Wait(ForcedExitDelay))
        {
            Console.Error.WriteLine($"Work still running after {ForcedExitDelay.TotalSeconds:0} seconds was aborted. No acknowledged command is lost.");
            Environment.Exit(Code);
        }
    }
}
