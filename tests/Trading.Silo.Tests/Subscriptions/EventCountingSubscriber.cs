using System.Collections.Concurrent;
using Trading.Grains.Journal;
using Trading.Silo.Subscriptions;

namespace Trading.Silo.Tests.Subscriptions;

/// <summary>
/// Test subscriber that counts the events of each tender stream, so that a lost or duplicated event shows up as a wrong
/// count.
/// </summary>
internal sealed class EventCountingSubscriber : JournalSubscriber
{
    public EventCountingSubscriber(
        SubscriptionRuntime runtime, int version = 1, Func<string, Task>? job = null, Func<int>? maxRunning = null)
        : base(runtime, "tally", version, EventFilter.Kind("tender"))
    {
        Rows = Table<Row>("rows", isOpen: row => row.Last != "closed", terms: row => [row.Last], order: row => row.Count);
        Jobs = Queue("jobs", (key, _) => job?.Invoke(key) ?? Task.CompletedTask, maxRunning: maxRunning);
    }

    public ReadTable<Row> Rows { get; }

    public WorkQueue Jobs { get; }

    public ConcurrentQueue<long> Seen { get; } = [];

    public long FailsAt { get; set; }

    protected internal override TimeSpan RetryDelay => TimeSpan.FromMilliseconds(10);

    public static async Task WaitUntil(Func<bool> condition)
    {
        using var timeout = new CancellationTokenSource(TimeSpan.FromSeconds(60));
        while (!condition())
        {
            await Task.Delay(5, timeout.Token);
        }
    }

    protected override ValueTask Handle(RecordedEvent recorded, CancellationToken cancellation)
    {
        var key = recorded.Stream.Value;
        Rows.Put(key, new Row(key, (Rows.Get(key)?.Count ?? 0) + 1, recorded.Type));
        Assert.Contains(Rows.Get(key), Rows.Find(recorded.Type));
        if (recorded.Type == "closed")
        {
            Jobs.Add(key);
        }

        ArgumentOutOfRangeException.ThrowIfEqual(recorded.Position, FailsAt);
        Seen.Enqueue(recorded.Position);
        return default;
    }

    internal sealed record Row(string Stream, int Count, string Last);
}
