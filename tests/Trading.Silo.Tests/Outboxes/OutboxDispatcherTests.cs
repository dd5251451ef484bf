using System.Threading.Channels;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;
using Trading.Silo.Outboxes;
using Trading.Silo.Tests.Notifications;

namespace Trading.Silo.Tests.Outboxes;

public sealed class OutboxDispatcherTests : IAsyncLifetime
{
    private readonly TestClock _clock = new();
    private readonly TestOutbox _outbox = new();
    private readonly OutboxDispatcher _dispatcher;

    public OutboxDispatcherTests() => _dispatcher = new([_outbox], _clock, NullLogger<OutboxDispatcher>.Instance);

    public async ValueTask InitializeAsync() => await _dispatcher.StartAsync(default);

    public async ValueTask DisposeAsync()
    {
        await _dispatcher.StopAsync(default);
        _dispatcher.Dispose();
    }

    [Fact]
    public async Task A_stalled_queue_does_not_block_other_queues_and_runs_again_if_woken_during_the_stall()
    {
        var (wake, stalled, other) = (await _outbox.Wake.Task, new TestQueue(_clock), new TestQueue(_clock));
        wake(stalled);
        var first = await stalled.NextCall();
        wake(stalled);
        wake(other);
        (await other.NextCall()).SetResult(null);
        Assert.False(stalled.HasCall);

        first.SetResult(null);
        await stalled.NextCall();
        await _dispatcher.StopAsync(default);
        Assert.True(_outbox.IsClosed);
    }

    [Fact]
    public async Task Failures_back_off_until_a_delivery_succeeds()
    {
        var (wake, queue, start) = (await _outbox.Wake.Task, new TestQueue(_clock), _clock.GetUtcNow());
        int[] delays = [5, 10, 12, 12];
        wake(queue);
        foreach (var (index, seconds) in delays.Index())
        {
            (await queue.NextCall()).SetException(new HttpRequestException("offline"));
            await MessagingFixture.WaitUntil(() => queue.Failure?.Count == index + 1);
            Assert.Equal((start, start.AddSeconds(seconds)), (queue.Failure!.Since, queue.Failure.RetryAt));
            queue.RetryRequested.Notify();
        }

        (await queue.NextCall()).SetResult(TimeSpan.Zero);
        await queue.NextCall();
        Assert.Null(queue.Failure);
    }

    [Theory]
    [InlineData(HttpRequestError.ConnectionError, 3)]
    [InlineData(HttpRequestError.ResponseEnded, 1)]
    public async Task The_HTTP_client_retries_only_requests_that_were_not_sent(HttpRequestError error, int attempts)
    {
        using var handler = new FailingHandler(error);
        var services = new ServiceCollection();
        services.AddOutboundClient("test").WithConnectionRetries().ConfigurePrimaryHttpMessageHandler(() => handler);
        await using var provider = services.BuildServiceProvider();
        using var http = provider.GetRequiredService<IHttpClientFactory>().CreateClient("test");
        await Assert.ThrowsAsync<HttpRequestException>(() => http.PostAsync("https://receiver.invalid", null));
        Assert.Equal(attempts, handler.Attempts);
    }

    private sealed class FailingHandler(HttpRequestError error) : HttpMessageHandler
    {
        public int Attempts { get; private set; }

        protected override Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
        {
            Attempts++;
            throw new HttpRequestException(error);
        }
    }

    private sealed class TestOutbox : IOutbox
    {
        public TaskCompletionSource<Action<OutboxQueue>> Wake { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public bool IsClosed { get; private set; }

        public Task Watch(Action<OutboxQueue> wake, CancellationToken cancellation) => Task.FromResult(Wake.TrySetResult(wake));

        public Task Close() => Task.FromResult(IsClosed = true);
    }

    private sealed class TestQueue(TimeProvider timer)
        : OutboxQueue("Test", RetrySchedule.Doubling(TimeSpan.FromSeconds(5), TimeSpan.FromSeconds(12)), timer)
    {
        private readonly Channel<TaskCompletionSource<TimeSpan?>> _calls = Channel.CreateUnbounded<TaskCompletionSource<TimeSpan?>>();

        public bool HasCall => _calls.Reader.Count > 0;

        public Task<TaskCompletionSource<TimeSpan?>> NextCall() => _calls.Reader.ReadAsync().AsTask().WaitAsync(TimeSpan.FromMinutes(3));

        public override Task<TimeSpan?> Deliver(CancellationToken cancellation)
        {
            var call = new TaskCompletionSource<TimeSpan?>(TaskCreationOptions.RunContinuationsAsynchronously);
            _calls.Writer.TryWrite(call);
            return call.Task.WaitAsync(cancellation);
        }
    }
}
