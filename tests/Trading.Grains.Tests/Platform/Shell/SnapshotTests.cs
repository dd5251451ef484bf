using System.Collections.Concurrent;
using Microsoft.Extensions.DependencyInjection;
using Trading.Grains.Journal;
using Trading.Grains.Shell;
using Trading.Grains.Tests.Support;

namespace Trading.Grains.Tests.Shell;

/// <summary>
/// A grain with a long stream activates from its latest snapshot, or from the journal if the snapshot is unusable.
/// </summary>
[Trait(TestTier.Name, TestTier.Standard)]
public sealed class SnapshotTests
{
    private const int CommandCount = 700;

    private static readonly Actor Sender = new(PartyId.Create("91350100M000100Y43"), default, Role.Bidder);
    private static readonly StreamId Stream = StreamId.Of("till", "a");

    private readonly MemoryJournal _journal = new();
    private readonly MemorySnapshots _snapshots = new();

    [Fact]
    public async Task Activation_replays_only_events_after_the_snapshot()
    {
        await FillJournal();
        var saved = _snapshots.Saved[Stream];
        Assert.Equal(2 * CommandCount, saved.Head.Version);

        // Corrupt an event before the snapshot: activation would fail if it were read.
        _journal.Tamper(Stream, 500, e => e with { Body = "{}" });
        await using var node = await Start();
        Assert.Equal(2 * CommandCount, await Till(node).Sum());
        Assert.True((await Till(node).Execute(Put("more"))).IsAccepted);
        Assert.Equal(2 * CommandCount + 2, await Till(node).Sum());
    }

    [Theory]
    [InlineData("another build")]
    [InlineData("another stream")]
    [InlineData("ahead of its stream")]
    [InlineData("no state")]
    [InlineData("store is gone")]
    public async Task An_unusable_snapshot_is_discarded(string fault)
    {
        await FillJournal();
        var saved = _snapshots.Saved[Stream];
        var wrong = System.Text.Encoding.UTF8.GetBytes("""{"key":"a","sum":1,"notes":[]}""");
        _snapshots.Saved[Stream] = fault switch
        {
            "another build" => saved with { Build = "of yesterday", State = wrong },
            "another stream" => saved with { Head = saved.Head with { Digest = default }, State = wrong },
            "ahead of its stream" => saved with { Head = saved.Head with { Version = 100_000 }, State = wrong },
            "no state" => saved with { State = "{"u8.ToArray() },
            _ => saved,
        };
        _snapshots.IsUnavailable = fault == "store is gone";
        await using var node = await Start();
        Assert.Equal(2 * CommandCount, await Till(node).Sum());
    }

    private async Task FillJournal()
    {
        await using var node = await Start();
        await Task.WhenAll(Enumerable.Range(0, CommandCount).Select(i => Till(node).Execute(Put($"{i}"))));
    }

    private Task<GrainHost> Start() => GrainHost.Start(_journal, services => services.AddSingleton<ISnapshotStore>(_snapshots));

    private static ITillGrain Till(GrainHost node) => node.Grains.GetGrain<ITillGrain>("a");

    private static CommandEnvelope<TillCommand> Put(string id) =>
        new(CommandId.Create(id), Sender, new DateTimeOffset(2026, 3, 2, 4, 0, 0, TimeSpan.Zero), new TillCommand.PutTwice(1));

    private sealed class MemorySnapshots : ISnapshotStore
    {
        public ConcurrentDictionary<StreamId, Snapshot> Saved { get; } = [];

        public bool IsUnavailable { get; set; }

        public ValueTask<Snapshot?> Find(StreamId stream, CancellationToken cancellation = default) =>
            IsUnavailable ? throw new IOException("There is no store.") : ValueTask.FromResult(Saved.GetValueOrDefault(stream));

        public ValueTask Save(StreamId stream, Snapshot snapshot, CancellationToken cancellation = default)
        {
            Saved[stream] = IsUnavailable ? throw new IOException("There is no store.") : snapshot;
            return ValueTask.CompletedTask;
        }
    }
}
