using Microsoft.Extensions.DependencyInjection;
using Trading.Grains.Shell;
using Trading.Grains.Tests.Support;
using Trading.Silo.Engines;

namespace Trading.Grains.Tests.Shell;

/// <summary>
/// Tests that a node immediately rejects grain calls beyond its load limits, while calls within the limits proceed.
/// </summary>
[Trait(TestTier.Name, TestTier.Standard)]
public sealed class NodeLoadLimitsTests : IAsyncLifetime
{
    private static readonly Actor Sender = new(PartyId.Create("91350100M000100Y43"), default, Role.Bidder);

    private readonly MemoryJournal _journal = new();
    private GrainHost _host = null!;

    public async ValueTask InitializeAsync() =>
        _host = await GrainHost.Start(_journal, services => services.AddSingleton(new NodeLoadLimits { Calls = 3, Grains = 2 }));

    public async ValueTask DisposeAsync() => await _host.DisposeAsync();

    [Fact]
    public async Task A_call_beyond_the_queue_limit_is_rejected_and_queued_calls_complete()
    {
        _journal.Hold();
        var waiting = Enumerable.Range(0, 3).Select(i => Put("a", $"{i}")).ToArray();
        await _journal.WaitUntilHeld(3);

        await Assert.ThrowsAsync<GrainBusyException>(() => Till("a").Sum());

        _journal.Release();
        Assert.All(await Task.WhenAll(waiting), answer => Assert.True(answer.IsAccepted));
        Assert.Equal(3, await Till("a").Sum());
    }

    [Fact]
    public async Task A_grain_beyond_the_activation_limit_is_rejected_until_another_deactivates()
    {
        await Put("a", "1");
        await Put("b", "1");
        await Assert.ThrowsAsync<GrainBusyException>(() => Put("c", "1"));
        Assert.Equal(1, await Till("a").Sum());

        // A failed write deactivates its grain, so fail a write of grain "b" to make room for grain "c".
        _journal.AppendFailure = _ => new IOException("The disk is full.");
        await Assert.ThrowsAsync<RetryCommandException>(() => Put("b", "2"));
        _journal.AppendFailure = null;
        while (!await HasRoom())
        {
            await Task.Delay(5);
        }

        Assert.Equal(1, await Till("c").Sum());
    }

    private async Task<bool> HasRoom()
    {
        try
        {
            return (await Put("c", "1")).IsAccepted;
        }
        catch (GrainBusyException)
        {
            return false;
        }
    }

    private Task<CommandOutcome> Put(string till, string id) => Till(till).Execute(
        new CommandEnvelope<TillCommand>(CommandId.Create(id), Sender, new DateTimeOffset(2026, 3, 2, 4, 0, 0, TimeSpan.Zero), new TillCommand.Put(1)));

    private ITillGrain Till(string key) => _host.Grains.GetGrain<ITillGrain>(key);
}
