using System.Runtime.CompilerServices;
using Trading.Grains.Shell;
using Trading.Web.Platform.Components;
using Trading.Web.Platform.LivePages;
using Trading.Web.Platform.Rooms;

namespace Trading.Web.Tendering.Openings;

/// <summary>Live updates of the opening room.</summary>
internal sealed class OpeningLivePage(OpeningRoomRegistry rooms) : ILivePage
{
    private readonly ConditionalWeakTable<RoomView, OpeningSnapshotBuilder> _boards = [];

    public string Route => "tenders/{tender}/lots/{lot}/room";

    public string Part => "own";

    public async ValueTask<LiveTopic?> Open(LivePageRequest visit, CancellationToken cancellation)
    {
        var tender = TenderId.Create(visit["tender"]);
        using var pin = rooms.Pin(tender);
        if (await rooms.Find(tender, LotId.Create(visit["lot"]), cancellation) is not { } room)
        {
            return null;
        }

        int? page = visit.Query["mode"] == "projector" ? null : ListPage.NumberOf(visit.Query);
        return new LiveTopic(ScheduleOf)
        {
            NextChange = () => room.NextChange,
            Document = () => BoardOf(room).Document(page, visit.Language),
            PanelKey = isOfficial => isOfficial ? room.View.Version : BoardOf(room).PanelKeyOf(visit.Party),
            Watchers = () => room.Watchers,
            Place = room.Enter(),
        };
    }

    private static FragmentRefreshSchedule ScheduleOf(string panel) => new(
        panel.Contains("data-awaits-unseen=\"yes\"", StringComparison.Ordinal) ? 3 : 20,
        HasPriority: panel.Contains("data-official=\"yes\"", StringComparison.Ordinal));

    private OpeningSnapshotBuilder BoardOf(LiveRoom room) => _boards.GetValue(room.View, view => new OpeningSnapshotBuilder(view));
}
