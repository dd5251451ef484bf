namespace Trading.Web.Platform.Api;

/// <summary>
/// Counts requests per key in a sliding window of one minute. Unlike .NET's built-in sliding window limiter, it reports
/// how long the caller must wait. It is not thread-safe.
/// </summary>
internal sealed class SlidingWindowCounter
{
    /// <summary>The window's length in seconds, including the current second.</summary>
    public const int Seconds = 60;

    private readonly Dictionary<string, RequestWindow> _windows = new(StringComparer.Ordinal);
    private long _sweptAt;

    /// <summary>The number of keys tracked.</summary>
    public int Count => _windows.Count;

    /// <summary>Returns the seconds until another request is allowed; 0 if it is allowed now.</summary>
    /// <param name="second">The current second on a monotonic clock.</param>
    public int SecondsToWait(string key, int limit, long second)
    {
        if (!_windows.TryGetValue(key, out var window))
        {
            return limit > 0 ? 0 : Seconds;
        }

        if (window.CountAt(second) < limit)
        {
            return 0;
        }

        return (int)(window.Oldest + Seconds - second);
    }

    public void Add(string key, long second)
    {
        if (second >= _sweptAt + Seconds)
        {
            _sweptAt = second;
            foreach (var (idle, _) in _windows.Where(one => one.Value.CountAt(second) == 0))
            {
                _windows.Remove(idle);
            }
        }

        if (!_windows.TryGetValue(key, out var window))
        {
            _windows[key] = window = new RequestWindow();
        }

        window.Add(second);
    }

    /// <summary>
    /// Removes the latest request counted for this key. Does nothing if the key has no counted requests.
    /// </summary>
    public void Refund(string key)
    {
        if (_windows.TryGetValue(key, out var window) && window.RemoveLatest() == 0)
        {
            _windows.Remove(key);
        }
    }

    private sealed class RequestWindow
    {
        private readonly List<(long Second, int Requests)> _seconds = [];
        private int _requests;

        public long Oldest => _seconds[0].Second;

        public int CountAt(long second)
        {
            while (_seconds is [var oldest, ..] && oldest.Second + Seconds <= second)
            {
                _requests -= oldest.Requests;
                _seconds.RemoveAt(0);
            }

            return _requests;
        }

        /// <summary>Removes the latest request from the window, and returns the number that remain.</summary>
        public int RemoveLatest()
        {
            if (_seconds is [.., var last])
            {
                _requests--;
                _seconds[^1] = (last.Second, last.Requests - 1);
                _seconds.RemoveAll(one => one.Requests == 0);
            }

            return _requests;
        }

        public void Add(long second)
        {
            _requests++;
            if (_seconds is [.., var last] && last.Second == second)
            {
                _seconds[^1] = (second, last.Requests + 1);
            }
            else
            {
                _seconds.Add((second, 1));
            }
        }
    }
}
