using Trading.Grains.Shell;

namespace Trading.Grains.Draws;

/// <summary>Keeps an expert off two committees that sit at the same time.</summary>
internal static class SimultaneousCommittees
{
    /// <summary>How long a committee is taken to sit, because a draw states only when it meets.</summary>
    private static readonly TimeSpan SittingTime = TimeSpan.FromHours(4);

    /// <summary>
    /// The lots of one tender may share their experts. A committee that has already met may have finished.
    /// </summary>
    public static bool Clash(DrawTerms own, DrawTerms other, DateTimeOffset now) =>
        other.Tender != own.Tender && now < other.Meeting && (other.Meeting - own.Meeting).Duration() < SittingTime;

    /// <summary>
    /// Returns the positions of a draw that must yield to another draw, once both lists are unsealed. This finds what a
    /// restart hid while they were sealed. An expert whom both have invited stays with the list that was opened first.
    /// </summary>
    public static IEnumerable<int> FindShared(Draw draw, Draw other, DateTimeOffset now)
    {
        if (draw is not { Contacts: not null, Ended: null, Unsealed: { } own }
            || other is not { Ended: null, Unsealed: { } theirs }
            || !Clash(draw.Terms!, other.Terms!, now - DrawRules.UnsealingTime))
        {
            return [];
        }

        var isLater = own.At == theirs.At ? string.CompareOrdinal(draw.Id.Value, other.Id.Value) > 0 : own.At > theirs.At;

        // The earlier list yields only an expert whom the other has already reached, so that not both give one up.
        var booked = Expected(other).Where(one => isLater || other.Reached.Contains(one.Place))
            .Select(one => one.Person).ToHashSet();
        return from one in Expected(draw)
               where booked.Contains(one.Person) && !draw.CheckedIn.ContainsKey(one.Place)
               where isLater || !draw.Reached.Contains(one.Place)
               select one.Place;
    }

    private static IEnumerable<(int Place, PartyId Person)> Expected(Draw draw) =>
        from name in draw.Unsealed!.Names?.Names ?? []
        where draw.Waiting.Concat(draw.Accepted).Contains(name.Index)
        select (name.Index, ExpertEntry.Parse(name.Entry).Party);
}
