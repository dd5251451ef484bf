using System.Collections.Immutable;
using Trading.Grains.Pools;

namespace Trading.Grains.Experts;

/// <summary>An expert's appeal against a deduction of points that is still awaiting a decision (待处理的申诉).</summary>
public sealed record PendingExpertAppeal(ExpertNumber Number, string Name, Assessment Assessment);

/// <summary>An expert's view of their own pool entry and status.</summary>
/// <param name="Pool">The region of the expert pool.</param>
public sealed record ExpertStandingView(string Pool, PoolMember Member)
{
    /// <summary>The meetings for which the expert is down as not coming, and which can still be disputed.</summary>
    public ImmutableArray<OwnRefusal> Refusals { get; init; } = [];
}

/// <summary>What an expert may know of a <see cref="RecordedRefusal"/>.</summary>
public sealed record OwnRefusal(string Id, DateTimeOffset Meeting);
