using System.Collections.Immutable;
using Trading.Grains.Shell;

namespace Trading.Grains.Tenders;

/// <summary>A second interface of the tender's grain, because the released <see cref="ITenderGrain"/> cannot grow.</summary>
public interface IPendingTasksGrain : IGrainWithStringKey
{
    /// <summary>
    /// Returns the tasks that the tender is waiting for, as far as the reader may know them. The result is empty unless
    /// the reader runs or supervises the tender.
    /// </summary>
    [AlwaysInterleave]
    Task<ImmutableArray<PendingTask>> PendingFor(Actor reader);
}
