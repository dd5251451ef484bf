using Trading.Application.Platform;
using Trading.Grains.Auctions;
using Trading.Grains.Draws;
using Trading.Grains.Selections;
using Trading.Grains.Shell;
using Trading.Web.Agencies.Selections;
using Trading.Web.Auctions;
using Trading.Web.Experts.Draws;
using Trading.Web.Platform.Resources;

namespace Trading.Web.Supervision;

/// <summary>Builds the supervisor's dashboard tiles for expert draws, auctions and agency selections. The inboxes say whom they wait for.</summary>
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

    public DashboardTile Of(AuctionTile tile, Role[] owners)
    {
        var room = tile.Room;
        var takesOffers = room.Stage is AuctionStage.Listing or AuctionStage.Asking or AuctionStage.Bidding
            or AuctionStage.Quantity or AuctionStage.FinalOffer;
        var awaited = room.Stop is not null ? texts["监督部门解除暂停"] : NamesOf(owners, "出让人") ?? texts[takesOffers ? "竞买人" : "系统处理"];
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

    public DashboardTile Of(SelectionRoom room, Role[] owners)
    {
        var isLate = room.Complaints.Any(one => one.IsUpheld is null) || now >= room.RespondBefore || now >= room.ConfirmBefore;
        var status = room.Stage switch
        {
            _ when isLate => TileProgressStatus.Late,
            SelectionStage.Entering => TileProgressStatus.Upcoming,
            SelectionStage.Reviewing or SelectionStage.Opening or SelectionStage.Drawing or SelectionStage.Choosing => TileProgressStatus.Running,
            _ => TileProgressStatus.Finished,
        };
        var withoutTask = room.Stage == SelectionStage.Entering ? "中介机构" : "系统处理";
        var awaited = NamesOf(owners, "项目业主") ?? texts[room.Held is null ? withoutTask : "监督部门解除暂停"];
        return new DashboardTile(
            $"{room.Id}", texts["中介服务选取"], room.Terms.Name, $"/selections/{room.Id}", texts[SelectionLabels.Of(room.Stage)],
            awaited, status, room.ConfirmBefore ?? room.RespondBefore ?? now)
        {
            Until = room.Stage == SelectionStage.Entering ? room.Deadline : null,
        };
    }

    /// <summary>Names the roles; null if there are none.</summary>
    /// <param name="tenderee">What the procedure calls the party in the tenderee's role.</param>
    private string? NamesOf(Role[] roles, string tenderee)
    {
        var labels = roles.Select(role => role switch
        {
            Role.Tenderee => tenderee,
            Role.Agency => "中选机构",
            _ => RoleLabels.Of(role),
        });
        return roles.Length == 0 ? null : string.Join(texts["、"], labels.Select(label => texts[label]));
    }
}
