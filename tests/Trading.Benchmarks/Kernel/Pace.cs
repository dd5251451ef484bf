using System.Diagnostics;

namespace Trading.Benchmarks.Kernel;

/// <summary>Lets people come at a steady rate and in their order, each at its moment, whether or not those before were answered.</summary>
internal static class Pace
{
    /// <returns>For each the seconds from its moment to its end.</returns>
    public static async Task<double[]> Come<T>(IReadOnlyList<T> all, double perSecond, Func<T, Task> act)
    {
        // On a thread of its own: thousands of timers would fire out of order, and wait behind the work that they measure.
        var coming = await Task.Factory.StartNew(
            () =>
            {
                var from = Stopwatch.GetTimestamp();
                return all.Select((one, n) =>
                {
                    var due = TimeSpan.FromSeconds(n / perSecond);
                    while (Stopwatch.GetElapsedTime(from) < due)
                    {
                        Thread.Sleep(1);
                    }

                    return Task.Run(async () =>
                    {
                        await act(one);
                        return (Stopwatch.GetElapsedTime(from) - due).TotalSeconds;
                    });
                }).ToArray();
            },
            TaskCreationOptions.LongRunning);
        return await Task.WhenAll(coming);
    }
}
