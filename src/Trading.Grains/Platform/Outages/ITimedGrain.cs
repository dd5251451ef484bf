namespace Trading.Grains.Outages;

/// <summary>A grain with deadlines that an outage can affect.</summary>
public interface ITimedGrain : IGrainWithStringKey
{
    /// <summary>Whether a deadline falls after the first time and no later than the second.</summary>
    [AlwaysInterleave]
    Task<bool> HasDeadlineBetween(DateTimeOffset since, DateTimeOffset until);
}
