using System.Diagnostics;

namespace Trading.Silo.Storage;

/// <summary>
/// Retries failed operations for the first few seconds of a database outage, long enough for a restart. Use it only
/// where a failed attempt writes nothing. Later in the outage, calls are tried only once, until one succeeds.
/// </summary>
internal sealed class DatabaseRetryPolicy(TimeSpan retryWindow) : IDisposable
{
    private static readonly TimeSpan RetryDelay = TimeSpan.FromMilliseconds(100);

    private volatile bool _isClosed;

    /// <summary>
    /// The <c>Stopwatch</c> timestamp at which the current outage's first failed attempt began; 0 while the database is
    /// reachable.
    /// </summary>
    private long _outageStart;

    /// <summary>Runs an operation, retrying it during a short outage.</summary>
    /// <exception cref="DatabaseUnreachableException">The database is still unreachable.</exception>
    public async Task<T> Execute<T>(Func<Task<T>> work)
    {
        while (true)
        {
            var began = Stopwatch.GetTimestamp();
            try
            {
                var result = await work().ConfigureAwait(false);
                Volatile.Write(ref _outageStart, 0);
                return result;
            }
            catch (DatabaseUnreachableException)
            {
                if (!IsWithinRetryWindow(began) || _isClosed)
                {
                    throw;
                }

                await Task.Delay(RetryDelay).ConfigureAwait(false);
            }
        }
    }

    /// <summary>Cancels all retries.</summary>
    public void Dispose() => _isClosed = true;

    private bool IsWithinRetryWindow(long began)
    {
        var since = Interlocked.CompareExchange(ref _outageStart, began, 0);
        return Stopwatch.GetElapsedTime(since == 0 ? began : since) < retryWindow;
    }
}

/// <summary>The database did not respond, or the connection broke during an operation.</summary>
internal sealed class DatabaseUnreachableException(string message, Exception inner) : IOException(message, inner);
