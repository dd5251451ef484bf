using System.Collections.Immutable;

namespace Trading.Client.Messages;

/// <summary>Serving or not; how busy is nobody's to know before an opening.</summary>
/// <param name="Status"><c>serving</c>, or <c>unavailable</c> where acts or files cannot be kept.</param>
public sealed record Health(string Status)
{
    /// <summary>How each part is: <c>good</c>, <c>strained</c> or <c>down</c>.</summary>
    public ImmutableSortedDictionary<string, string> Parts { get; init; } = ImmutableSortedDictionary<string, string>.Empty;

    /// <summary>Whether today's and tomorrow's openings can be held: <c>good</c>, <c>strained</c> or <c>down</c>.</summary>
    public string? Openings { get; init; }
}
