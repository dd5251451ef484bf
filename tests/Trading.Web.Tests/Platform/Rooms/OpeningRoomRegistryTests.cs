using System.Runtime.CompilerServices;
using Trading.Grains.Journal;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Web.Platform.Following;
using Trading.Web.Platform.Identity;
using Trading.Web.Platform.Rooms;

namespace Trading.Web.Tests.Platform.Rooms;

public sealed class OpeningRoomRegistryTests
{
    [Fact]
    public async Task A_room_is_kept_while_a_viewer_is_entering_and_evicted_after_the_viewer_leaves()
    {
        var (tender, lot) = (ScriptedTenderEvents.Tender, ScriptedTenderEvents.Lot);
        using var centre = new ScriptedJournalFixture();
        await centre.Append(ScriptedTenderEvents.Notice());
        var resume = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var empty = TenderStateReducer.Empty(tender, new BuiltInLawProvider());
        var rooms = new OpeningRoomRegistry(new PausedReader(centre.EventReader, resume.Task), _ => empty, centre, TimeProvider.System, UpdateThrottle.Default);
        using var hub = new RoomHub(rooms, new CentreOrigin(null), TimeProvider.System);

        LiveRoom? room;
        await using (var frames = hub.Watch(tender.Value, lot.Value, 0, CancellationToken.None).GetAsyncEnumerator())
        {
            var entering = frames.MoveNextAsync().AsTask();
            await FillRegistry(rooms, "A");
            resume.SetResult();
            Assert.True(await entering);

            room = await rooms.Find(tender, lot, CancellationToken.None);
            Assert.Equal(1, room!.Watchers);
        }

        await FillRegistry(rooms, "B");
        Assert.NotSame(room, await rooms.Find(tender, lot, CancellationToken.None));
    }

    private static async Task FillRegistry(OpeningRoomRegistry rooms, string prefix)
    {
        for (var number = 0; number < OpeningRoomRegistry.MaxTenders; number++)
        {
            Assert.NotNull(await rooms.Find(TenderId.Create($"{prefix}{number}"), ScriptedTenderEvents.Lot, CancellationToken.None));
        }
    }

    /// <summary>Returns the scripted tender's events for every stream. Reads of that tender's own stream wait until resumed.</summary>
    private sealed class PausedReader(IVisibleEventReader inner, Task resumed) : IVisibleEventReader
    {
        public IAsyncEnumerable<VisibleJournalItem> Tail(long afterPosition, CancellationToken cancellation = default) => throw new NotSupportedException();

        public IAsyncEnumerable<VisibleJournalItem> ReadAll(long afterPosition, CancellationToken cancellation = default) => throw new NotSupportedException();

        public async IAsyncEnumerable<RecordedEvent> Read(
            StreamId stream, long fromVersion = 1, [EnumeratorCancellation] CancellationToken cancellation = default)
        {
            var scripted = LiveTenderProjection.StreamOf(ScriptedTenderEvents.Tender);
            if (stream == scripted)
            {
                await resumed;
            }

            await foreach (var recorded in inner.Read(scripted, fromVersion, cancellation))
            {
                yield return recorded;
            }
        }
    }
}
