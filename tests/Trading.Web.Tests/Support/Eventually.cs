namespace Trading.Web.Tests.Support;

/// <summary>Polls for work that no barrier covers. On timeout, the error names what was expected.</summary>
internal static class Eventually
{
    public static readonly TimeSpan MaxWait = TimeSpan.FromMinutes(3);

    public static async Task<T> WaitFor<T>(string description, Func<Task<T?>> poll) where T : class
    {
        using var timeout = new CancellationTokenSource(MaxWait);

        // Back off, because a poll may render a page and so slow down the work that it awaits.
        for (var pause = 10; ; pause = Math.Min(pause * 2, 250))
        {
            if (await poll() is { } found)
            {
                return found;
            }

            try
            {
                await Task.Delay(pause, timeout.Token);
            }
            catch (OperationCanceledException)
            {
                throw new TimeoutException($"Timed out after {MaxWait} waiting for: {description}.");
            }
        }
    }
}
