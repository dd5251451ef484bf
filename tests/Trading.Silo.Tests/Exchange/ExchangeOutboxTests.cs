using System.Collections.Immutable;
using System.Diagnostics;
using System.Text;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Trading.Grains.Journal;
using Trading.Grains.National;
using Trading.Grains.Outbox;
using Trading.Grains.Particulars;
using Trading.Grains.Shell;
using Trading.Silo.Exchange;
using Trading.Silo.Tests.Engines;

namespace Trading.Silo.Tests.Exchange;

/// <summary>When a receiver is down or refuses a message, no message is lost and no accepted message is sent again.</summary>
[Trait(TestTier.Name, TestTier.Standard)]
public sealed class ExchangeOutboxTests : IDisposable
{
    private static readonly ProjectParticulars Particulars = new("地址", "法人", "资金", "规模", "监督部门", "资格", "联系人", "电话", TakesConsortia: false);
    private static readonly Actor Reception = new(new PartyId("91350100M000100Y43"), default, Role.Reception);

    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(50);

    /// <summary>
    /// The timeout for waits. It is long enough that only a real failure reaches it, even on a busy host.
    /// </summary>
    private static readonly TimeSpan WaitTimeout = TimeSpan.FromMinutes(10);

    private readonly TestFolder _folder = new();
    private readonly TestClock _clock = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task An_outage_and_a_restart_neither_lose_nor_duplicate_messages()
    {
        var receiver = new Receiver { IsOffline = true };
        using (var node = await Start(receiver))
        {
            await UpdateParticulars(node, "一");
            await WaitUntil(() => receiver.Calls > 0);
            await WaitUntil(() => Waiting(node).Length == 1 && ViewOf(node).AwaySince is not null);
            Assert.Contains("connection", ViewOf(node).Cause, StringComparison.Ordinal);
            await node.StopAsync();
        }

        receiver.IsOffline = false;
        using (var node = await Start(receiver))
        {
            await WaitUntil(() => receiver.Accepted.Count == 1);
            await UpdateParticulars(node, "二");
            await WaitUntil(() => receiver.Accepted.Count == 2 && Waiting(node).IsEmpty);
            await node.StopAsync();
        }

        // Deletes the subscription database to force a rebuild, as after a restore. The rebuild finds the receiver's
        // earlier responses in the journal, so no message is sent twice.
        var (calls, tables) = (receiver.Calls, Directory.GetFiles(_folder.Path, "subscriptions.db*"));
        Assert.NotEmpty(tables);
        Array.ForEach(tables, File.Delete);
        using (var node = await Start(receiver))
        {
            await UpdateParticulars(node, "三");
            await WaitUntil(() => receiver.Accepted.Count == 3);
            await node.StopAsync();
        }

        Assert.Equal(["M1", "M2", "M3"], receiver.Accepted);
        Assert.Equal(calls + 1, receiver.Calls);
    }

    [Fact]
    public async Task Messages_that_depend_on_a_refused_one_wait_until_it_is_resent()
    {
        var receiver = new Receiver { RejectedKey = "M1" };
        using var node = await Start(receiver);
        await UpdateParticulars(node, "一");
        await UpdateParticulars(node, "二");
        await WaitUntil(() => Waiting(node) is [{ Title: "M2" }]);
        Assert.Empty(receiver.Accepted);

        receiver.RejectedKey = null;
        var outbox = node.Services.GetRequiredService<IGrainFactory>().GetGrain<IOutboxGrain>("test.particulars-T1");
        Assert.Equal(Delivery.Refused, (await Retry(outbox.View)).Messages["M1"].Delivery);
        var resend = CreateEnvelope<OutboxCommand>(new SendAgain("M1"));
        Assert.True((await Retry(() => outbox.Send(resend))).IsAccepted);
        await WaitUntil(() => receiver.Accepted.Count == 2 && Waiting(node).IsEmpty);
        Assert.Equal(["M1", "M2"], receiver.Accepted);
        await node.StopAsync();
    }

    private static ImmutableArray<WaitingSubject> Waiting(IHost node) => ViewOf(node).Waiting;

    private static DestinationView ViewOf(IHost node) => node.Services.GetRequiredService<IExchangeOutbox>().Destinations.Single(one => one.Name == "test");

    private async Task UpdateParticulars(IHost node, string address)
    {
        var (grain, envelope) = (node.Services.GetRequiredService<IGrainFactory>().GetGrain<IParticularsGrain>("T1"), CreateEnvelope<ParticularsCommand>(new StateParticulars(Particulars with { Address = address })));
        Assert.True((await Retry(() => grain.Send(envelope))).IsAccepted);
    }

    /// <summary>Retries a call after a timeout or a transient error, as any caller does under load.</summary>
    private static async Task<T> Retry<T>(Func<Task<T>> call)
    {
        while (true)
        {
            try
            {
                return await call();
            }
            catch (Exception e) when (e is TimeoutException or RetryCommandException or GrainBusyException)
            {
                await Task.Delay(PollInterval);
            }
        }
    }

    private CommandEnvelope<TCommand> CreateEnvelope<TCommand>(TCommand command) where TCommand : class => new(CommandId.Create(Guid.NewGuid().ToString("N")), Reception, _clock.GetUtcNow(), command);

    private static async Task WaitUntil(Func<bool> condition)
    {
        var limit = Stopwatch.StartNew();
        while (!condition())
        {
            Assert.True(limit.Elapsed < WaitTimeout, $"It did not come about within {WaitTimeout}.");
            await Task.Delay(PollInterval);
        }
    }

    private Task<IHost> Start(Receiver receiver) => TestNode.Start(services =>
    {
        services.AddSingleton<TimeProvider>(_clock);
        services.AddTradingSilo(new SiloOptions { Data = _folder.Path });
        services.AddExchange(new ReportingCentre("", "", "", "", "", "", ""));
        services.AddSingleton<IOutboxDestination>(receiver);
    });

    /// <summary>Receives one message per update of the project reporting details. Each message depends on the previous one.</summary>
    private sealed class Receiver : IOutboxDestination
    {
        private int _count;

        public string Name => "test";

        public bool IsOpen => true;

        public ImmutableArray<string> StreamKinds => [IParticularsGrain.Kind];

        public bool IsOffline { get; set; }

        public string? RejectedKey { get; set; }

        public int Calls { get; private set; }

        public List<string> Accepted { get; } = [];

        public StreamId? SubjectOf(RecordedEvent recorded)
        {
            if (recorded.Stream.KeyOf(IParticularsGrain.Kind) is null)
            {
                return null;
            }

            _count = (int)recorded.Version;
            return recorded.Stream;
        }

        public ValueTask<ImmutableArray<OutboxMessage>> MessagesOf(StreamId subject, long position, CancellationToken cancellation) => ValueTask.FromResult(Enumerable.Range(1, _count).Select(
            number => new OutboxMessage($"M{number}", 1, $"M{number}", Encoding.UTF8.GetBytes($"{number}"), "text/plain", number == 1 ? [] : [$"M{number - 1}"], [])).ToImmutableArray());

        public ValueTask<(Delivery Delivery, string? Answer)> Send(OutboxMessage message, CancellationToken cancellation)
        {
            Calls++;
            if (IsOffline)
            {
                throw new HttpRequestException("no connection");
            }

            if (message.Key == RejectedKey)
            {
                return ValueTask.FromResult<(Delivery, string?)>((Delivery.Refused, "不要"));
            }

            // A duplicate has the same key and version, so the receiver can ignore it.
            if (!Accepted.Contains(message.Key))
            {
                Accepted.Add(message.Key);
            }

            return ValueTask.FromResult<(Delivery, string?)>((Delivery.Taken, null));
        }
    }
}
