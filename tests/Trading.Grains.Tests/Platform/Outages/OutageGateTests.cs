using System.Collections.Concurrent;
using Microsoft.Extensions.Logging;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Grains.Tests.Tenders.Support;

namespace Trading.Grains.Tests.Outages;

[Trait(TestTier.Name, TestTier.Standard)]
public sealed class OutageGateTests : IAsyncLifetime
{
    private readonly FaultInjectionNode _node = new(TestTenderTerms.Deadline.AddSeconds(-1));

    public async ValueTask InitializeAsync()
    {
        await _node.Start();
        await _node.Seed(TenderTimedPhases.Stream, TenderTimedPhases.TwoBids.Events, one => one.At);
        await _node.Check();
    }

    public async ValueTask DisposeAsync() => await _node.DisposeAsync();

    [Fact]
    public async Task A_deadline_that_passes_while_a_probe_hangs_waits_for_the_result()
    {
        var entered = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var result = new TaskCompletionSource();
        _node.BeforeSigning = () =>
        {
            entered.TrySetResult();
            result.Task.Wait();
        };
        await entered.Task;
        _node.Clock.Advance(TimeSpan.FromSeconds(2));

        var bid = Bid();
        result.SetException(new IOException("The key is unavailable."));

        await Assert.ThrowsAsync<RetryCommandException>(() => bid);
    }

    [Fact]
    public async Task A_brief_outage_at_a_deadline_is_logged()
    {
        using var log = new LogLines();
        _node.Get<ILoggerFactory>().AddProvider(log);
        _node.Clock.Advance(TimeSpan.FromSeconds(1));

        await Bid();

        Assert.Contains(log.Lines, line => line.StartsWith("A brief outage (Frozen)", StringComparison.Ordinal));
    }

    private Task<CommandOutcome> Bid() => _node.Send<TenderCommand>(
        TenderTimedPhases.Stream, TenderStageFixture.BidderActor(2), TestBids.Submit(TestParticipants.Bidders[2]));

    private sealed class LogLines : ILoggerProvider, ILogger
    {
        public ConcurrentQueue<string> Lines { get; } = [];

        public ILogger CreateLogger(string categoryName) => this;

        public IDisposable? BeginScope<T>(T state) where T : notnull => null;

        public bool IsEnabled(LogLevel level) => level >= LogLevel.Warning;

        public void Log<T>(LogLevel level, EventId id, T state, Exception? error, Func<T, Exception?, string> format) =>
            Lines.Enqueue(format(state, error));

        public void Dispose()
        {
        }
    }
}
