using Microsoft.AspNetCore.SignalR;
using Trading.Application.Parties;
using Trading.Grains.Draws;
using Trading.Web.Platform.Identity;
using Trading.Web.Platform.Rooms;

namespace Trading.Web.Experts.Draws;

/// <summary>
/// The SignalR hub that streams the version number of a draw's public view, so that clients know when to reload it. The
/// same stream is available as server-sent events.
/// </summary>
internal sealed class DrawHub(
    IExpertDrawIndex draws, ChangeNotificationStream stream, CurrentUserAccessor visitors, CentreOrigin origin,
    TimeProvider clock) : PublicHub(origin, clock)
{
    public const string Path = SessionValidationMiddleware.LiveRooms + "/draws";

    public async Task<IAsyncEnumerable<DrawFrame>> Watch(string? draw, CancellationToken cancellation)
    {
        var visitor = await visitors.Of(Context.User, cancellation);
        return Version() is not null
            ? stream.Versions(draws.Changes, Version, cancellation).Select(version => new DrawFrame(Now, version))
            : throw new HubException("NoSuchRoom");

        long? Version() => VisibleVersion(draws, draw ?? "", visitor, Now);
    }

    /// <summary>Returns a draw's version; null if the draw is unknown or the visitor may not see it yet.</summary>
    internal static long? VisibleVersion(IExpertDrawIndex index, string draw, CurrentUser? user, DateTimeOffset now) =>
        DrawPage.TryParseId(draw, out var id) && index.Find(id) is { } found
        && found.Room.AsSeenBy([.. user?.InEachRole ?? []], now) is not null ? found.Version : null;
}

/// <summary>
/// A message from the draw's SignalR hub, sent on a change or as a heartbeat. A client fetches the draw again when the
/// version changes.
/// </summary>
internal sealed record DrawFrame(DateTimeOffset Time, long? Version);
