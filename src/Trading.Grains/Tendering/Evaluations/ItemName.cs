using System.Collections.Immutable;
using Trading.Evaluation.Scoring;

namespace Trading.Grains.Evaluations;

/// <summary>
/// A scoring criterion's id and label. In blind scoring by criterion (逐项暗评), they are matched against file paths to
/// assign a bid's files to criteria. The bid sealing page uses the same rule (<c>item-files.ts</c>).
/// </summary>
public sealed record ItemName(string Id, string Label)
{
    public static ItemName Of(ScoreItem item) => new(item.Id, item.Label);

    /// <summary>
    /// Returns the criterion whose id or name starts a segment of the path, outermost first; null if none does. The
    /// longest match wins, so <c>plan-b.pdf</c> belongs to <c>plan-b</c> rather than <c>plan</c>.
    /// </summary>
    public static string? ItemOf(string path, ImmutableArray<ItemName> items) => path.Split('/', '\\')
        .Select(name => (
            from item in items
            from word in new[] { item.Id, item.Label }
            where StartsWithWord(name, word)
            orderby word.Length descending
            select item.Id).FirstOrDefault())
        .FirstOrDefault(item => item is not null);

    /// <summary>
    /// Whether a name starts with the given whole word. For example, <c>planning</c> does not start with the word
    /// <c>plan</c>, nor <c>10</c> with <c>1</c>.
    /// </summary>
    private static bool StartsWithWord(string name, string word) => word.Length > 0 && name.StartsWith(word, StringComparison.OrdinalIgnoreCase)
        && !(name.Length > word.Length
            && (char.IsAsciiLetter(word[^1]) && char.IsAsciiLetter(name[word.Length])
                || char.IsAsciiDigit(word[^1]) && char.IsAsciiDigit(name[word.Length])));
}
