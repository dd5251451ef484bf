using System.Runtime.CompilerServices;
using Microsoft.AspNetCore.SignalR;
using Trading.Grains.Shell;
using Trading.Web.Platform.Identity;

namespace Trading.Web.Platform.Rooms;

/// <summary>Serves opening rooms over SignalR, with one stream per viewer. The hub is stateless.</summary>
internal sealed class RoomHub(OpeningRoomRegistry rooms, CentreOrigin origin, TimeProvider clock) : PublicHub(origin, clock)
{
    public const string Path = SessionValidationMiddleware.LiveRooms;

    /// <summary>Streams the room's latest view after each change, and heartbeats in between.</summary>
    public async IAsyncEnumerable<RoomFrame> Watch(
        string tender, string lot, long after, [EnumeratorCancellation] CancellationToken cancellation)
    {
        using var pin = rooms.Pin(new TenderId(tender));
        var room = await Find(tender, lot, cancellation) ?? throw new HubException("NoSuchRoom");
        await foreach (var frame in room.Watch(after, cancellation))
        {
            yield return frame;
        }
    }

    private async ValueTask<LiveRoom?> Find(string tender, string lot, CancellationToken cancellation)
    {
        try
        {
            return await rooms.Find(TenderId.Create(tender), LotId.Create(lot), cancellation);
        }
        catch (FormatException)
        {
            return null;
        }
    }
}
