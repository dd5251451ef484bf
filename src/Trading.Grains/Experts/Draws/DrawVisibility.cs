using Trading.Grains.Shell;

namespace Trading.Grains.Draws;

/// <summary>
/// Decides who may see a draw. A called expert is told only the time and place (公共资源交易中心招标投标现场管理暂行办法
/// 第十一条), so the draw, which gives that time with the project, is public only from its unsealing.
/// </summary>
public static class DrawVisibility
{
    private const string Withheld = "withheld";

    /// <param name="viewer">The user in each role held; empty for a visitor.</param>
    public static bool IsVisibleTo(this DrawRoom room, IEnumerable<Actor> viewer, DateTimeOffset now)
    {
        // A void draw has the same time as the draw that replaces it.
        var isPublic = room.Stage == DrawStage.Unsealed || (room.Stage == DrawStage.Void && now >= room.Terms.Meeting);
        return isPublic || viewer.Any(actor => TakesPart(room, actor));
    }

    /// <summary>
    /// Returns the draw as a viewer may see it, or null. A notifier, who holds the telephone numbers, gets the time,
    /// the place and the progress of the calls, and nothing that leads to the project.
    /// </summary>
    public static DrawRoom? AsSeenBy(this DrawRoom room, IReadOnlyCollection<Actor> viewer, DateTimeOffset now)
    {
        if (room.IsVisibleTo(viewer, now))
        {
            return room;
        }

        var terms = room.Terms;
        if (terms.Notifier is null || !viewer.Any(actor => actor.Role == Role.Notifier && actor.Serves(room.Centre)))
        {
            return null;
        }

        var meeting = new DrawTerms(
            TenderId.Create(Withheld), LotId.Create(Withheld), Kind: default, Pool: "", Specialty: "", terms.Take,
            terms.Reserve, Recused: [], terms.Meeting, terms.Place, After: [], Notifier: terms.Notifier);
        return new DrawRoom(room.Id, meeting, room.Stage, room.OpenedAt, null, null, [], null, null, [], [], null, [], null)
        {
            Centre = room.Centre, Calls = room.Calls, Missing = room.Missing, Told = room.Told,
        };
    }

    private static bool TakesPart(DrawRoom room, Actor actor) => actor.Role switch
    {
        Role.Tenderee or Role.Agency => room.Terms.Recused.Contains(actor.Party),
        Role.Auditor => true,
        Role.Notifier => false,
        _ => CentreId.Roles.Contains(actor.Role) && actor.Serves(room.Centre),
    };
}
