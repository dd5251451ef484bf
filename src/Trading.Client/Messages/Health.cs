using System.Collections.Immutable;

namespace Trading.Client.Messages;

/// <summary>The server's health status. It omits the load, which must stay confidential before a bid opening.</summary>
/// <param name="Status"><c>serving</c>, or <c>unavailable</c> if commands or files cannot be stored.</param>
public sealed record Health(string Status)
{
    /// <summary>The status of each component: <c>good</c>, <c>strained</c> (degraded) or <c>down</c>.</summary>
    public ImmutableSortedDictionary<string, string> Parts { get; init; } = ImmutableSortedDictionary<string, string>.Empty;

    /// <summary>Whether today's and tomorrow's openings can be held: <c>good</c>, <c>strained</c> or <c>down</c>.</summary>
    public string? Openings { get; init; }

    /// <summary>A code for each component whose state can have several causes, such as <c>rolled_back</c>; null if none has.</summary>
    public ImmutableSortedDictionary<string, string>? Causes { get; init; }

    /// <summary>The page of the manual that says what to do; null while every component is good.</summary>
    public string? Help { get; init; }
}
