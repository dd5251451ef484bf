using Microsoft.Extensions.Logging;
using Trading.Silo.AtRest;
using Trading.Silo.Clocks;
using Trading.Silo.Journal;
using Trading.Silo.Schedules;
using Trading.Silo.Storage;
using Trading.Silo.Tests.Journal;

namespace Trading.Silo.Tests.Clocks;

public sealed class ClockWatchTests
{
    /// <summary>Stamps would stand still unseen until the clock has passed the last act.</summary>
    [Theory]
    [InlineData(0, false)]
    [InlineData(60, false)]
    [InlineData(61, true)]
    [InlineData(365 * 86_400, true)]
    public async Task A_clock_that_was_set_back_is_told_at_the_start(int secondsBehind, bool isTold)
    {
        using var folder = new TestFolder();
        using var journal = new SqlJournal(new SqliteFiles(folder.Path), new SoftwareAtRestKey(new byte[32]));
        var story = new Story("tender-A");
        var last = story.Next();
        await journal.Append(story.Entry(null, last));
        var heard = new Heard();
        await using var jobs = new QuartzJobs(TimeProvider.System, new NudgeOptions());
        using var watch = new ClockWatch(new SiloOptions { Data = folder.Path }, journal, new TestClock(last.RecordedAt.AddSeconds(-secondsBehind)), jobs, heard);

        await watch.StartAsync(default);
        await watch.ExecuteTask!.WaitAsync(TimeSpan.FromSeconds(30));

        Assert.Equal(isTold, heard.Lines.Any(line => line.StartsWith("The clock was set back", StringComparison.Ordinal)));
    }

    private sealed class Heard : ILogger<ClockWatch>
    {
        public List<string> Lines { get; } = [];

        public IDisposable? BeginScope<TState>(TState state) where TState : notnull => null;

        public bool IsEnabled(LogLevel logLevel) => true;

        public void Log<TState>(LogLevel logLevel, EventId eventId, TState state, Exception? exception, Func<TState, Exception?, string> formatter) =>
            Lines.Add(formatter(state, exception));
    }
}
