using Trading.Grains.Shell;

namespace Trading.Grains.Agencies;

/// <summary>A deduction, suspension or removal, with who caused it and the agency's status just before it.</summary>
public sealed record AgencySanction(
    PartyId Party, DateTimeOffset At, Actor By, DateTimeOffset? SuspendedBefore, AgencyRemoval? RemovedBefore)
{
    /// <summary>The number of the deduction, if the sanction is one.</summary>
    public int? Assessment { get; init; }

    /// <summary>The end of the suspension, if an official imposed one.</summary>
    public DateTimeOffset? SuspendedUntil { get; init; }

    /// <summary>Whether an official removed the agency.</summary>
    public bool IsRemoval { get; init; }

    internal static AgencySanction Of(AgencyEvent cause, AgencyMember before) =>
        new(before.Party, cause.At, cause.By, before.SuspendedUntil, before.Removed)
        {
            Assessment = (cause as AgencyAssessed)?.Assessment,
            SuspendedUntil = cause is AgencySuspended { Reason: not (AgencyRules.CreditLow or AgencyRules.RatedBadly) } e
                ? e.Until : null,
            IsRemoval = cause is AgencyRemoved { Reason: not AgencyRules.RuledOutAgain },
        };

    /// <summary>
    /// Returns an agency as if only some of its latest sanctions had been imposed. Automatic suspensions and removals
    /// are then left out too, because they can rest on points that do not count.
    /// </summary>
    internal static AgencyMember Limit(AgencyMember member, List<AgencySanction> latest, Predicate<AgencySanction> counts)
    {
        var (counted, ignored) = (latest.FindAll(counts), latest.FindAll(one => !counts(one)));
        if (ignored.Count == 0)
        {
            return member;
        }

        var imposed = counted.FindLast(one => one.SuspendedUntil is not null)?.SuspendedUntil;
        return member with
        {
            Assessments = member.Assessments.RemoveAll(points => ignored.Exists(one => one.Assessment == points.Number)),
            SuspendedUntil = new[] { latest[0].SuspendedBefore, imposed }.Max(),
            Removed = counted.Exists(one => one.IsRemoval) ? member.Removed : latest[0].RemovedBefore,
        };
    }
}
