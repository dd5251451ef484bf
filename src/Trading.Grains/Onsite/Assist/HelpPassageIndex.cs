using System.Collections.Immutable;
using System.Text.RegularExpressions;
using Trading.Evaluation.Papers;
using Trading.Grains.Law;

namespace Trading.Grains.Assist;

/// <summary>A searchable help passage: one legal rule from a rule pack, or one step of the user help.</summary>
/// <param name="Source">The legal article that the rule comes from; null for a passage from the user help.</param>
/// <param name="Address">The URL of the passage's page.</param>
public sealed record HelpPassage(string Zh, string En, string AboutZh, string AboutEn, string? Source, string Address);

/// <summary>
/// Finds the passages that share the most rare terms with a natural-language question. It generates no text.
/// </summary>
public sealed partial class HelpPassageIndex
{
    public const int MaxResults = 5;

    /// <summary>
    /// A passage matches only if it scores at least this fraction of the question's total term weight. Terms that are
    /// not in the index do not count towards the total.
    /// </summary>
    private const double MinScoreFraction = 0.4;

    /// <summary>Maps colloquial words to legal terms.</summary>
    private static readonly (string Said, string Written)[] Synonyms =
        [("押金", "保证金"), ("标书", "投标文件"), ("废标", "否决投标"), ("密码", "口令"), ("退回", "退还"), ("评委", "评标委员会成员"), ("deposit", "bond deposit")];

    private readonly ImmutableArray<HelpPassage> _passages;
    private readonly ILookup<string, int> _passagesByTerm;

    public HelpPassageIndex(IEnumerable<HelpPassage> all)
    {
        _passages = [.. all];
        _passagesByTerm = _passages.SelectMany((one, at) =>
            TermsOf($"{one.Zh} {one.En} {one.AboutZh} {one.AboutEn} {one.Source}").Select(term => (term, at)))
            .ToLookup(one => one.term, one => one.at);
    }

    /// <summary>
    /// Returns a searchable passage for each legal time limit, threshold and waiver in force on the given day. A rule
    /// that appears in several rule packs is returned only once.
    /// </summary>
    public static IEnumerable<HelpPassage> OfLaw(RulePackCatalog catalog, DateOnly day) => (
        from subject in RulePackCatalog.Subjects
        from pack in catalog.Of(subject, day)
        from rule in pack.Clocks.Where(one => one.IsInForceOn(day)).Select(one => (one.Zh, one.En, one.Source))
            .Concat(pack.Limits.Where(one => one.IsInForceOn(day)).Select(one => (one.Zh, one.En, one.Source)))
            .Concat(pack.Waivers.Where(one => one.IsInForceOn(day)).Select(one => (one.Zh, one.En, one.Source)))
        select new HelpPassage(rule.Zh, rule.En, subject.Zh, subject.En, rule.Source, $"/law?method={subject.Id}")).DistinctBy(one => (one.Zh, one.Source));

    /// <summary>Returns matching passages, best first; empty for an unrelated question.</summary>
    public ImmutableArray<HelpPassage> Search(string question)
    {
        var queryTerms = TermsOf(StopWordPattern().Replace(
            Synonyms.Aggregate(
                question, (text, same) => text.Replace(same.Said, same.Written, StringComparison.OrdinalIgnoreCase)),
            " "));
        var known = queryTerms.Where(_passagesByTerm.Contains)
            .Select(term =>
                (Term: term, Weight: Math.Log(1 + (_passages.Length / (double)_passagesByTerm[term].Count()))))
            .ToArray();
        var minScore = known.Sum(one => one.Weight) * MinScoreFraction;
        return
        [
            .. (from one in known
                from at in _passagesByTerm[one.Term]
                group one.Weight by at into found
                where found.Sum() >= minScore && found.Count() * 4 > queryTerms.Length
                let passage = _passages[found.Key]
                // Break ties: legal rules first, in rule pack order, then help passages whose title matches.
                let inTitle = passage.Source is null ? TermsOf($"{passage.AboutZh} {passage.AboutEn}").Intersect(queryTerms).Count() : int.MaxValue
                orderby found.Sum() descending, inTitle descending, found.Key
                select passage).Take(MaxResults),
        ];
    }

    private static ImmutableArray<string> TermsOf(string text) =>
        [.. SearchedText.Terms(text).Select(term => term.Length > 3 ? term.TrimEnd('s') : term).Distinct()];

    [GeneratedRegex(
        "什么时候|多长时间|怎么办|为什么|是多少|什么|怎么|怎样|如何|多少|多久|几天|几个|哪些|哪里|是否|可以|需要|应该|请问|[吗呢的了我要是能]"
        + @"|(?i:\b(?:how|what|when|where|who|which|why|many|much|long|do|does|is|are|the|an|of|to|for|in|can|may|must|my|be|it)\b)")]
    private static partial Regex StopWordPattern();
}
