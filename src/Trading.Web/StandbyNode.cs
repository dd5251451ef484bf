using Microsoft.AspNetCore.Connections;
using Trading.Silo.Leases;
using Trading.Web.Platform.Identity;

namespace Trading.Web;

/// <summary>
/// A node that becomes the leader if there is none, and otherwise joins the leader (decision 0031). At each change of leader it restarts
/// the host within the same process. Its sockets stay open, so clients that connect in the meantime wait.
/// </summary>
/// <param name="args">The command line.</param>
/// <param name="time">The clock for commands' receive times; null for the system's or the demo's clock.</param>
/// <param name="configure">Adds or replaces services.</param>
internal sealed class StandbyNode(string[] args, TimeProvider? time = null, Action<WebApplicationBuilder>? configure = null)
{
    /// <summary>The delay before a failed restart is retried.</summary>
    private static readonly TimeSpan RetryDelay = TimeSpan.FromSeconds(1);

    private bool _hasRun;

    /// <summary>The current host; null during a restart.</summary>
    public WebApplication? CurrentHost { get; private set; }

    /// <summary>Whether this node is the leader.</summary>
    public bool IsLeader { get; private set; }

    /// <summary>Runs until stopped and returns the process exit code.</summary>
    /// <exception cref="InvalidDataException">The node is not set up to be a standby. The message is meant for the operator.</exception>
    public async Task<int> Run()
    {
        await using var listeners = new PersistentSocketListeners();
        while (true)
        {
            try
            {
                if (await RunHost(listeners) is { } code)
                {
                    return code;
                }
            }
            catch (IOException e) when (_hasRun)
            {
                // The node has already run with these settings, so treat the error as transient.
                await Console.Error.WriteLineAsync(e.Message);
                await Task.Delay(RetryDelay);
            }
        }
    }

    /// <summary>
    /// Runs the host once, either as the leader or as a node that joins the leader. Returns the exit code, or null if
    /// the host must restart because the leader changed.
    /// </summary>
    private async Task<int?> RunHost(PersistentSocketListeners listeners)
    {
        var options = CentreHostBuilder.OptionsOf(args);
        var stores = CentreHostBuilder.StoreOptionsOf(args) with { Keys = CentreKeys.FingerprintOf(options) };
        var leader = await StandbyCheck.Run(stores);
        if (leader is { Address: null } && options.Join is null)
        {
            throw new InvalidDataException(
                $"The lease of the leader node {leader.Machine} has no address. Start the leader with Lease:Address, or this node with --join.");
        }

        IsLeader = leader is null;
        await using var node = CentreHostBuilder.Build(args, isJoined: !IsLeader, time, builder =>
        {
            builder.Services.AddSingleton<IConnectionListenerFactory>(listeners);
            configure?.Invoke(builder);
        });
        try
        {
            CentreHostBuilder.ValidateServices(node);
        }
        catch (LeaseHeldException)
        {
            // If another standby took the lease first, restart and join it. If there is still no leader, another
            // process is using this data directory, so rethrow: retrying cannot help.
            if (await StandbyCheck.Run(stores) is null)
            {
                throw;
            }

            return null;
        }

        using var lifetime = new NodeLifetime(node);
        CurrentHost = node;
        try
        {
            var code = await lifetime.Run();
            return lifetime.HasLeadChanged ? null : code;
        }
        finally
        {
            CurrentHost = null;
            _hasRun |= node.Lifetime.ApplicationStarted.IsCancellationRequested;
        }
    }
}
