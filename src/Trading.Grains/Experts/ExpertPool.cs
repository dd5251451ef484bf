using System.Collections.Immutable;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Experts;

/// <summary>专家库: a region's experts. Only approved experts in good standing can be drawn.</summary>
/// <param name="Region">The pool's key.</param>
public sealed record ExpertPool(string Region)
{
    public ImmutableDictionary<ExpertNumber, PoolMember> Members { get; init; } = ImmutableDictionary<ExpertNumber, PoolMember>.Empty;

    /// <summary>The experts who were removed from the pool, keyed by party id.</summary>
    public ImmutableDictionary<PartyId, FormerPoolMember> Former { get; init; } = ImmutableDictionary<PartyId, FormerPoolMember>.Empty;

    /// <summary>The public disqualification notices (出库公告), oldest first.</summary>
    public ImmutableArray<Disqualification> Disqualified { get; init; } = [];

    /// <summary>Maps the digest of each expert's latest invitation code to the expert.</summary>
    public ImmutableDictionary<Digest, ExpertNumber> Codes { get; init; } = ImmutableDictionary<Digest, ExpertNumber>.Empty;

    /// <summary>The time from which only experts with a linked certificate are drawn, if set.</summary>
    public DateTimeOffset? BindsFrom { get; init; }

    /// <summary>When the monthly number of experts per specialty was last published; null if never.</summary>
    public DateTimeOffset? CountedAt { get; init; }

    /// <summary>
    /// The agreements to share this pool's experts with other regions, in the order in which they were offered.
    /// </summary>
    public ImmutableArray<PoolShare> Shares { get; init; } = [];

    /// <summary>The recent records that an invited expert will not come, unless they were disputed.</summary>
    public ImmutableArray<RecordedRefusal> Refusals { get; init; } = [];

    /// <summary>Returns the records that a person can still dispute.</summary>
    internal IEnumerable<RecordedRefusal> RefusalsOf(PartyId person, DateTimeOffset now) =>
        Refusals.Where(one => now < one.Until && Members.GetValueOrDefault(one.Number)?.Expert.Party == person);

    /// <summary>Replaces all invitations of the given experts.</summary>
    internal ExpertPool Invite(IEnumerable<ExpertNumber> experts, ImmutableArray<ExpertInvitation> invitations, DateTimeOffset? until)
    {
        var numbers = experts.ToHashSet();
        return this with
        {
            Codes = Codes.RemoveRange(Codes.Where(one => numbers.Contains(one.Value)).Select(one => one.Key))
                .SetItems(invitations.Select(one => KeyValuePair.Create(one.Code, one.Number))),
            Members = Members.SetItems(
                from number in numbers
                where Members.ContainsKey(number)
                select KeyValuePair.Create(number, Members[number] with { InvitedUntil = until })),
        };
    }

    /// <summary>
    /// Returns the expert-sharing agreement (专家共享) with this number; null if it is unknown or has ended.
    /// </summary>
    internal PoolShare? ShareOf(int number, DateTimeOffset now) => Shares.FirstOrDefault(share => share.Number == number && !share.IsOver(now));

    internal ExpertPool Change(int share, Func<PoolShare, PoolShare> change) =>
        this with { Shares = [.. Shares.Select(one => one.Number == share ? change(one) : one)] };

    internal ExpertPool Change(ExpertNumber number, Func<PoolMember, PoolMember> change) =>
        Members.TryGetValue(number, out var member) ? this with { Members = Members.SetItem(number, change(member)) } : this;
}
