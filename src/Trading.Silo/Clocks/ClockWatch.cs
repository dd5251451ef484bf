using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Trading.Grains.Supervision;
using Trading.Silo.Journal;
using Trading.Silo.Schedules;

namespace Trading.Silo.Clocks;

/// <summary>
/// Asks time servers how far the clock is off by which acts are stamped. It only tells: nothing is moved by it, and an auction goes on.
/// </summary>
internal sealed partial class ClockWatch(
    SiloOptions options, SqlJournal journal, TimeProvider time, QuartzJobs jobs, ILogger<ClockWatch> log)
    : BackgroundService, IClockWatch
{
    /// <summary>How far the clock may lie behind the last act without a word.</summary>
    private static readonly TimeSpan Unseen = TimeSpan.FromMinutes(1);

    private ClockReading? _last;

    public ClockReading? Last => Volatile.Read(ref _last);

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        CheckAgainstJournal();

        var servers = options.Clock.Servers.Split(' ', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
        if (servers.Length > 0)
        {
            await Compare();
            await jobs.Repeat("time-servers", options.Clock.AskEvery, Compare, stoppingToken);
        }

        async Task Compare()
        {
            var readings = new List<TimeSpan>();
            foreach (var server in servers)
            {
                try
                {
                    readings.Add(await TimeServer.AskAhead(server, time, stoppingToken));
                }
                catch (Exception e) when (!stoppingToken.IsCancellationRequested)
                {
                    NoAnswer(log, server, e);
                }
            }

            if (readings.Count > 0)
            {
                // The middle one: a single server that is wrong itself does not decide.
                readings.Sort();
                Volatile.Write(ref _last, new ClockReading(time.GetUtcNow(), readings[readings.Count / 2]));
            }
        }
    }

    /// <summary>Stamps wait for the clock and never run backwards: deadlines would stand still unseen.</summary>
    private void CheckAgainstJournal()
    {
        try
        {
            if (journal.LastRecordedAt() is var last && last - time.GetUtcNow() > Unseen)
            {
                SetBack(log, last);
            }
        }
        catch (IOException e)
        {
            NotCompared(log, e.Message);
        }
    }

    [LoggerMessage(Level = LogLevel.Warning,
        Message = "Could not compare the clock with the last recorded event: {Cause}")]
    private static partial void NotCompared(ILogger log, string cause);

    [LoggerMessage(Level = LogLevel.Error,
        Message = "The clock was set back: commands get the last event's time, {Last:O}, until the clock passes it.")]
    private static partial void SetBack(ILogger log, DateTimeOffset last);

    [LoggerMessage(Level = LogLevel.Warning, Message = "Time server {Server} returned no usable time.")]
    private static partial void NoAnswer(ILogger log, string server, Exception exception);
}
