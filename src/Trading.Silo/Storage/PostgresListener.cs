using System.Collections.Concurrent;
using Npgsql;

namespace Trading.Silo.Storage;

/// <summary>
/// Listens for other nodes' PostgreSQL NOTIFY messages and wakes the readers of the store that changed. Notifications
/// are lost if the connection drops, so the readers of all stores are also woken periodically and after each reconnect.
/// </summary>
internal sealed class PostgresListener : IDisposable
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan ReconnectDelay = TimeSpan.FromSeconds(1);

    private readonly NpgsqlDataSource _source;
    private readonly ConcurrentDictionary<string, AsyncSignal> _signals = [];
    private readonly CancellationTokenSource _stopping = new();
    private readonly Task _listening;

    /// <param name="source">The database.</param>
    /// <param name="node">
    /// This node's id, which is the payload of its own notifications. Notifications with this payload are ignored.
    /// </param>
    public PostgresListener(NpgsqlDataSource source, string node)
    {
        (_source, Node) = (source, node);
        _listening = Task.Run(Listen);
    }

    public string Node { get; }

    public void Add(string store, AsyncSignal signal) => _signals[store] = signal;

    public void Dispose()
    {
        _stopping.Cancel();
        _listening.GetAwaiter().GetResult();
        _stopping.Dispose();
    }

    private async Task Listen()
    {
        while (!_stopping.IsCancellationRequested)
        {
            try
            {
                await ListenOnce(_stopping.Token).ConfigureAwait(false);
            }
            catch (Exception e) when (e is NpgsqlException or IOException or InvalidOperationException or OperationCanceledException)
            {
                // Reconnect without logging, because the stores already report database errors.
                await Task.Delay(ReconnectDelay, _stopping.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            }
        }
    }

    private async Task ListenOnce(CancellationToken cancellation)
    {
        await using var connection = await _source.OpenConnectionAsync(cancellation).ConfigureAwait(false);
        connection.Notification += (_, notice) =>
        {
            if (notice.Payload != Node && _signals.TryGetValue(notice.Channel, out var signal))
            {
                signal.Notify();
            }
        };
        await connection.RunAsync("listen journal; listen log").ConfigureAwait(false);
        while (true)
        {
            foreach (var signal in _signals.Values)
            {
                signal.Notify();
            }

            while (await connection.WaitAsync(PollInterval, cancellation).ConfigureAwait(false))
            {
            }
        }
    }
}
