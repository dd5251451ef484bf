using System.Collections.Immutable;
using Trading.Grains.Experts;
using Trading.Grains.Law;
using Trading.Grains.Shell;

namespace Trading.Grains.Draws;

/// <summary>
/// The experts with the specialty that a draw requires, split into the eligible and the excluded. Each excluded expert
/// has a reason.
/// </summary>
public sealed record DrawCandidates(ImmutableArray<ExpertEntry> Eligible, ImmutableArray<ExpertEntry> Excluded)
{
    /// <summary>Exclusion reason: the expert is not approved, or the approval has expired.</summary>
    public const string NotApproved = "not_approved";

    /// <summary>
    /// Exclusion reason: no certificate is linked (尚未绑定证书), so the expert could not log in and would delay the
    /// committee.
    /// </summary>
    public const string Unbound = "unbound";

    /// <summary>
    /// Exclusion reason: the expert's qualification certificate (资格证书) has expired by the day of the evaluation.
    /// </summary>
    public const string CertificateExpired = "certificate_expired";

    /// <summary>Exclusion reason: the expert's training has expired by the day of the evaluation.</summary>
    public const string TrainingExpired = "training_expired";

    /// <summary>Exclusion reason: the expert is suspended from evaluations (暂停参加评审).</summary>
    public const string Suspended = "suspended";

    /// <summary>Exclusion reason: assessments (考评) have deducted all of the expert's yearly points.</summary>
    public const string PointsLost = "points_lost";

    /// <summary>回避: the expert works for an excluded organisation.</summary>
    public const string Recused = "recused";

    /// <summary>Exclusion reason: the expert was already drawn for this committee.</summary>
    public const string Drawn = "drawn";

    /// <summary>
    /// 同一工作单位只取一人: an earlier draw for this committee selected someone from the same employer.
    /// </summary>
    public const string EmployerDrawn = "employer_drawn";

    /// <summary>Exclusion reason: the expert has reached the limit on recent committee service.</summary>
    public const string MetOften = "met_often";

    /// <summary>Exclusion reason: the expert served on the same tenderee's previous committee.</summary>
    public const string MetLast = "met_last";

    /// <summary>
    /// Exclusion reason: the entry duplicates a person who is listed in several of the combined pools. Each person is a
    /// candidate only once.
    /// </summary>
    public const string ListedTwice = "listed_twice";

    /// <summary>Divides the members of one or more pools into eligible and excluded experts.</summary>
    /// <param name="members">
    /// The pool members who have the requested specialty or, if the draw was widened, a specialty in the wider range.
    /// </param>
    /// <param name="drawn">The experts selected by the committee's earlier draws.</param>
    /// <param name="now">When the pool is frozen.</param>
    /// <param name="last">
    /// The tenderee's previous committee, whose members are excluded; null if there was none.
    /// </param>
    public static DrawCandidates Of(
        DrawTerms terms, IEnumerable<PoolMember> members, PreviouslyDrawnExperts drawn, DateTimeOffset now, HeldMeeting? last = null)
    {
        var recused = terms.Recused.ToHashSet();
        var drawnEmployers = terms.OnePerEmployer == true ? drawn.Employers : [];
        var sorted = OncePerPerson([.. members.Select(member => (
                member,
                FindStatusExclusion(member, terms, now)
                    ?? FindConflictExclusion(member, terms, recused, drawn, drawnEmployers)
                    ?? FindFrequencyExclusion(member, terms.Meetings, last, now)))])
            .ToLookup(
                one => one.Reason is not null,
                one => ExpertEntry.Of(
                    one.Member.Expert, SpecialtyOf(one.Member.Expert, terms), one.Reason, one.Member.LentBy));
        return new DrawCandidates([.. sorted[false]], [.. sorted[true]]);
    }

    /// <summary>
    /// Merges the candidate lists of a draw's specialties into one pool. An expert eligible for several specialties is
    /// assigned to the one where candidates are scarcest. An expert excluded from one specialty is excluded from all.
    /// </summary>
    /// <param name="parts">
    /// The candidates for each specialty, in the order in which the draw's terms list the specialties.
    /// </param>
    public static DrawCandidates Merge(DrawTerms terms, IReadOnlyList<DrawCandidates> parts)
    {
        if (parts.Count == 1)
        {
            return parts[0];
        }

        var exclusions = parts.SelectMany(part => part.Excluded)
            .Where(one => one.Reason != ListedTwice)
            .DistinctBy(one => one.Party)
            .ToDictionary(one => one.Party, one => one.Reason);
        var eligibleParts = parts.SelectMany((part, at) => part.Eligible.Where(one => !exclusions.ContainsKey(one.Party)).Select(one => (one.Party, At: at)))
            .GroupBy(one => one.Party, one => one.At).ToList();
        var needed = terms.AllParts().Select(part => terms.Of(part).LeastPool()).ToList();
        var counts = new int[parts.Count];
        var seats = new Dictionary<PartyId, int>();
        foreach (var person in eligibleParts.OrderBy(one => one.Count()).ThenBy(one => one.Key.Value, StringComparer.Ordinal))
        {
            var at = person.MinBy(part => (decimal)counts[part] / needed[part]);
            (seats[person.Key], counts[at]) = (at, counts[at] + 1);
        }

        var sorted = parts.SelectMany((part, at) => part.Eligible.Select(one => one with
            {
                Reason = exclusions.GetValueOrDefault(one.Party) ?? (seats[one.Party] == at ? null : ListedTwice),
            })).ToLookup(one => one.Reason is not null);
        return new DrawCandidates([.. sorted[false]], [.. parts.SelectMany(part => part.Excluded), .. sorted[true]]);
    }

    /// <summary>Returns the specialty that qualifies an expert, preferring the requested one.</summary>
    private static string SpecialtyOf(Expert expert, DrawTerms terms) =>
        expert.Specialties.Contains(terms.Specialty) ? terms.Specialty : expert.Specialties.First(terms.Fits);

    private static string? FindStatusExclusion(PoolMember member, DrawTerms terms, DateTimeOffset now)
    {
        if (!member.IsApproved(now))
        {
            return NotApproved;
        }

        if (member.IsBarredUnbound(now))
        {
            return Unbound;
        }

        if (member.Expert.CertifiedUntil < BeijingDay.Of(terms.Meeting))
        {
            return CertificateExpired;
        }

        if (member.Expert.TrainedUntil < BeijingDay.Of(terms.Meeting))
        {
            return TrainingExpired;
        }

        if (member.IsSuspended(now))
        {
            return Suspended;
        }

        if (member.PointsLost(now) >= ExpertRules.YearlyPoints)
        {
            return PointsLost;
        }

        return null;
    }

    private static string? FindConflictExclusion(
        PoolMember member, DrawTerms terms, HashSet<PartyId> recused, PreviouslyDrawnExperts drawn,
        ImmutableHashSet<PartyId> drawnEmployers)
    {
        bool WorksForOneOf(IReadOnlySet<PartyId> employers) =>
            member.Expert.Employer is { } employer && employers.Contains(employer);

        if (recused.Contains(member.Expert.Party) || WorksForOneOf(recused))
        {
            return Recused;
        }

        var wasDrawnBefore = drawn.Has(member.Expert.Party, member.LentBy ?? terms.Pool, member.Expert.Number)
            || (member.FormerParty is { } former && drawn.Persons.Contains(former));
        if (wasDrawnBefore)
        {
            return Drawn;
        }

        if (WorksForOneOf(drawnEmployers))
        {
            return EmployerDrawn;
        }

        return null;
    }

    private static string? FindFrequencyExclusion(
        PoolMember member, MeetingLimit? limit, HeldMeeting? last, DateTimeOffset now)
    {
        if (limit is null)
        {
            return null;
        }

        var hasReachedMeetingLimit = limit is { Count: { } count, Days: { } days }
            && member.Meetings.Count(one => one.At > now.AddDays(-days)) >= count;
        if (hasReachedMeetingLimit)
        {
            return MetOften;
        }

        var attendedLastMeeting = limit.Tenderee is not null
            && last is not null
            && member.Meetings.Any(one => one.IsOf(last.Tender, last.Lot));
        if (attendedLastMeeting)
        {
            return MetLast;
        }

        return null;
    }

    /// <summary>
    /// Keeps one entry per person, preferring the local pool. A person excluded in one pool is excluded in all.
    /// </summary>
    private static IEnumerable<(PoolMember Member, string? Reason)> OncePerPerson(IReadOnlyCollection<(PoolMember Member, string? Reason)> all)
    {
        if (all.All(one => one.Member.LentBy is null))
        {
            return all;
        }

        var exclusions = all.Where(one => one.Reason is not null).DistinctBy(one => one.Member.Expert.Party)
            .ToDictionary(one => one.Member.Expert.Party, one => one.Reason);
        var seen = new HashSet<PartyId>();
        return all.OrderBy(one => one.Member.LentBy is not null).Select(one => one with
        {
            Reason = one.Reason ?? exclusions.GetValueOrDefault(one.Member.Expert.Party) ?? (seen.Add(one.Member.Expert.Party) ? null : ListedTwice),
        });
    }
}
