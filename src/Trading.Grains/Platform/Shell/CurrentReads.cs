namespace Trading.Grains.Shell;

/// <summary>
/// Makes grain queries include every event that the caller may have read from the journal. A committed event can reach
/// a subscriber before its own grain learns of the commit, so these queries first wait for the grain's pending writes.
/// Requests do not wait: pages must stay readable while a write stalls.
/// </summary>
internal static class CurrentReads
{
    private const string Key = "current-reads";

    public static bool AreRequired => RequestContext.Get(Key) is true;

    /// <summary>Applies to the rest of the calling async method, and to all work that it starts.</summary>
    public static void Require() => RequestContext.Set(Key, true);
}
