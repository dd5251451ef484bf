using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Trading.Grains.Supervision;
using Trading.Silo.Schedules;

namespace Trading.Silo.Clocks;

/// <summary>
/// Compares the system clock with time servers. It never sets the clock.
/// </summary>
internal sealed partial class ClockOffsetMonitor(SiloOptions options, TimeProvider time, JobScheduler jobs, ILogger<ClockOffsetMonitor> log)
    : BackgroundService, IClockOffsetMonitor
{
    private ClockOffsetReading? _last;

    public ClockOffsetReading? Last => Volatile.Read(ref _last);

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        var servers = options.Clock.Servers.Split(' ', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
        if (servers.Length > 0)
        {
            await jobs.RunPeriodically("time-servers", options.Clock.AskEvery, _ => Compare(), stoppingToken, startNow: true);
        }

        async Task Compare()
        {
            var readings = new List<TimeSpan>();
            var machine = (time as JumpGuardedClock)?.Machine ?? time;
            foreach (var server in servers)
            {
                try
                {
                    readings.Add(await SntpClient.MeasureOffset(server, machine, stoppingToken));
                }
                catch (Exception e) when (!stoppingToken.IsCancellationRequested)
                {
                    TimeServerQueryFailed(log, server, e);
                }
            }

            if (readings.Count > 0)
            {
                // Use the median, so that one wrong server cannot determine the result.
                readings.Sort();
                Volatile.Write(ref _last, new ClockOffsetReading(machine.GetUtcNow(), readings[readings.Count / 2]));
            }
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "Time server {Server} returned no usable time.")]
    private static partial void TimeServerQueryFailed(ILogger log, string server, Exception exception);
}
