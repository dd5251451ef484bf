namespace Trading.Grains.Outages;

/// <summary>
/// Reports whether the leader node knows of an ongoing outage. Reading it accesses no store, because the store may be
/// what failed.
/// </summary>
public interface IPlatformAvailability
{
    bool HasOngoingOutage { get; }

    /// <summary>Whether a deadline has passed during the ongoing outage, and so has not taken effect.</summary>
    bool HasPassedInOutage(DateTimeOffset deadline) => false;
}
