using System.Collections.Immutable;

namespace Trading.Grains.Outages;

/// <summary>The installation's register of outages, used to extend the deadlines of affected procedures.</summary>
public sealed record OutageRegister
{
    /// <summary>The maximum number of outages kept in <c>Recent</c>. Older outages remain in the journal.</summary>
    public const int RecentLimit = 100;

    /// <summary>The maximum number of reviewed losses kept in <c>Losses</c>.</summary>
    private const int ReviewedLimit = 1_000;

    /// <summary>The latest outages, newest first.</summary>
    public ImmutableArray<OutageRecorded> Recent { get; init; } = [];

    /// <summary>
    /// The outages for which some running procedures may still need their deadlines extended, oldest first.
    /// </summary>
    public ImmutableArray<OutageRecorded> Pending { get; init; } = [];

    /// <summary>A detected outage that has not ended.</summary>
    public OutageBegan? Ongoing { get; init; }

    /// <summary>The end of the last detected outage.</summary>
    public DateTimeOffset? RecoveredAt { get; init; }

    /// <summary>The outage report that a supervisor has yet to confirm or reject, if any.</summary>
    public OutageReported? Report { get; init; }

    public int Reports { get; init; }

    /// <summary>The losses that receipts have proved, oldest first. Only their supervisors may see them.</summary>
    public ImmutableArray<ProvenLoss> Losses { get; init; } = [];

    internal int NextNumber => Recent is [var last, ..] ? last.Number + 1 : 1;

    /// <summary>Returns the procedure's loss whose period contains the given time, or null.</summary>
    public ProvenLoss? FindLoss(string kind, string id, DateTimeOffset at) =>
        Losses.FirstOrDefault(one => one.Procedure.Is(kind, id) && one.Period.Since <= at && at < one.Period.Until);

    internal OutageRegister With(ProvenLoss loss)
    {
        var all = Losses.Where(one => one.Number != loss.Number).Append(loss).OrderBy(one => one.Number).ToList();
        return this with { Losses = [.. all.Except(all.Where(one => one.Due is null).SkipLast(ReviewedLimit))] };
    }
}
