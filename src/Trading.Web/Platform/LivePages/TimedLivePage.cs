namespace Trading.Web.Platform.LivePages;

/// <summary>A live page that is rendered at an interval, because no public event announces its changes.</summary>
internal sealed record TimedLivePage(string Route, string Part, int Seconds) : ILivePage
{
    /// <summary>Whether anybody may open the page. Its viewers must then not delay the users of other pages.</summary>
    public bool IsPublic { get; init; }

    public ValueTask<LiveTopic?> Open(LivePageRequest visit, CancellationToken cancellation) => new(
        new LiveTopic(panel => new FragmentRefreshSchedule(Seconds, HasPriority: !IsPublic && panel.Length > 0)));
}
