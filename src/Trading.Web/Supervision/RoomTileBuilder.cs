using Trading.Grains.Auctions;
using Trading.Grains.Draws;
using Trading.Grains.Selections;
using Trading.Web.Agencies.Selections;
using Trading.Web.Auctions;
using Trading.Web.Experts.Draws;
using Trading.Web.Platform.Resources;

namespace Trading.Web.Supervision;

/// <summary>Builds the supervisor's dashboard tiles for expert draws, auctions and agency selections.</summary>
internal sealed class RoomTileBuilder(PageLocalizer texts, DateTimeOffset now)
{
    public DashboardTile Of(DrawRoom room, string tenderName, string? awaited)
    {
        var since = room.Stage >= DrawStage.Sealed ? room.Terms.Meeting : room.CountersignedAt ?? room.OpenedAt;
        var status = room.Stage switch
        {
            > DrawStage.Sealed => TileProgressStatus.Finished,
            DrawStage.Sealed => now < since ? TileProgressStatus.Upcoming : TileProgressStatus.Late,
            _ => now - since > DashboardTile.StuckAfter ? TileProgressStatus.Late : TileProgressStatus.Running,
        };
        return new DashboardTile(
            $"{room.Id}", texts["专家抽取"], tenderName, $"/draws/{room.Id}", texts[DrawLabels.Of(room.Stage)], awaited, status, since)
        {
            Until = room.Stage == DrawStage.Sealed ? since : null,
        };
    }

    public DashboardTile Of(AuctionTile tile)
    {
        var room = tile.Room;
        var awaited = room.Stage switch
        {
            _ when room.Stop is not null => texts["监督部门解除暂停"],
            AuctionStage.Paused => texts["主持人"],
            AuctionStage.Reserve => texts["交易中心、监督部门启封"],
            AuctionStage.Lottery => texts["抽取各方"],
            AuctionStage.Ended or AuctionStage.Quiet => texts["系统处理"],
            _ => texts["竞买人"],
        };
        var price = room.Top is { } top ? texts["{0} 元", AuctionLabels.Yuan(top.Price)] : null;
        return new DashboardTile(
            $"{room.Id}", texts["资产竞价"], room.Terms.Asset.Name, $"/auctions/{room.Id}", AuctionLabels.Of(room.Stage, texts), awaited,
            room.Stage == AuctionStage.Paused || room.Stop is not null ? TileProgressStatus.Late : TileProgressStatus.Running,
            room.PausedAt ?? room.Until ?? now)
        {
            Until = room.Until,
            Progress = tile.Refused > 0 ? $"{price} {texts["被拒绝的报价"]} {tile.Refused}" : price,
        };
    }

    public DashboardTile Of(SelectionRoom room)
    {
        var (awaited, status) = room.Stage switch
        {
            _ when room.Complaints.Any(one => one.IsUpheld is null) => (texts["监督部门处理投诉"], TileProgressStatus.Late),
            _ when now >= room.RespondBefore => (texts["机构确认中选"], TileProgressStatus.Late),
            _ when now >= room.ConfirmBefore => (texts["中选机构确认合同"], TileProgressStatus.Late),
            SelectionStage.Reviewing or SelectionStage.Opening => (texts["交易中心、监督部门"], TileProgressStatus.Running),
            SelectionStage.Drawing => (texts["抽取各方"], TileProgressStatus.Running),
            SelectionStage.Entering => (texts["中介机构"], TileProgressStatus.Upcoming),
            SelectionStage.Choosing => (texts["项目业主"], TileProgressStatus.Running),
            _ => (texts["项目业主、中选机构"], TileProgressStatus.Finished),
        };
        return new DashboardTile(
            $"{room.Id}", texts["中介服务选取"], room.Terms.Name, $"/selections/{room.Id}", texts[SelectionLabels.Of(room.Stage)],
            awaited, status, room.ConfirmBefore ?? room.RespondBefore ?? now)
        {
            Until = room.Stage == SelectionStage.Entering ? room.Deadline : null,
        };
    }
}
