using System.Collections.Concurrent;

namespace Trading.Web.Tests.Support;

/// <summary>Records the messages that a mock receives, and wakes the tests that wait for one.</summary>
internal sealed class ReceivedMessages<T>
{
    private readonly ConcurrentQueue<T> _messages = new();
    private TaskCompletionSource _added = NewSignal();

    public IEnumerable<T> All => _messages;

    public void Add(T message)
    {
        _messages.Enqueue(message);
        Interlocked.Exchange(ref _added, NewSignal()).SetResult();
    }

    /// <summary>Returns the first matching message, and waits for it if it has not arrived yet.</summary>
    public async Task<T> WaitFor(string description, Func<T, bool> matches)
    {
        using var timeout = new CancellationTokenSource(Eventually.MaxWait);
        while (!timeout.IsCancellationRequested)
        {
            // Take the signal before reading, so that no message is missed.
            var added = Volatile.Read(ref _added).Task;
            if (_messages.Any(matches))
            {
                return _messages.First(matches);
            }

            await added.WaitAsync(timeout.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        throw new TimeoutException($"Timed out after {Eventually.MaxWait} waiting for: {description}.");
    }

    private static TaskCompletionSource NewSignal() => new(TaskCreationOptions.RunContinuationsAsynchronously);
}
