using System.Collections.Immutable;
using Trading.Evaluation.Scoring;

namespace Trading.Grains.Drafts;

/// <summary>Converts a method's tie-breakers to and from their names joined by "&gt;".</summary>
internal static class TieKeysField
{
    public const string Name = "tie_keys";

    /// <summary>The field value ("none") for documents that state no tie-breaker.</summary>
    public const string None = "无";

    private static readonly Dictionary<string, TieBreak> TieBreaksByName = new()
    {
        ["报价"] = TieBreak.PriceAscending, ["价格分"] = TieBreak.PriceScoreDescending,
        ["技术分"] = TieBreak.TechnicalDescending, ["商务分"] = TieBreak.BusinessDescending,
        ["price"] = TieBreak.PriceAscending, ["price score"] = TieBreak.PriceScoreDescending,
        ["technical"] = TieBreak.TechnicalDescending, ["commercial"] = TieBreak.BusinessDescending,
    };

    private static readonly RankingMethod LowestPrice =
        new() { TechnicalWeight = 0, BusinessWeight = 1, PriceWeight = 0 };

    /// <summary>Whether a method ranks by lowest price: every total is 0, and price is the first tie-breaker.</summary>
    public static bool IsLowestPrice(EvaluationMethod method) => method is BenchmarkComposite { Ranking: var ranking }
        && ranking with { TieBreaks = LowestPrice.TieBreaks } == LowestPrice
        && ranking.TieBreaks is [TieBreak.PriceAscending, ..]
        && !ranking.TieBreaks.Contains(TieBreak.PriceScoreDescending);

    /// <summary>Returns the method with the draft's tie-breakers. The method's own are the defaults.</summary>
    public static EvaluationMethod Read(
        DraftFieldReader reader, Func<string, string> fieldName, EvaluationMethod method, bool isLowestPrice)
    {
        ImmutableArray<TieBreak> Keys(ImmutableArray<TieBreak> defaults) =>
            Read(reader, fieldName, defaults, isScored: method.Marking is not null);
        return method switch
        {
            CompositeMethod { Ranking: var ranking } one when isLowestPrice => one with
            {
                Ranking = ranking with
                {
                    TieBreaks = [.. Keys(ranking.TieBreaks).Prepend(TieBreak.PriceAscending).Distinct()],
                },
            },
            CompositeMethod one => one with { Ranking = Read(reader, fieldName, one.Ranking, one.Marks) },
            PriceOnlyMethod one => one with { TieBreaks = Keys(one.TieBreaks) },
            TechnicalThenLowestPrice one => one with { TieBreaks = Keys(one.TieBreaks) },
            _ => method,
        };
    }

    public static string Write(EvaluationMethod method, bool isLowestPrice) => method switch
    {
        CompositeMethod one when isLowestPrice => Write(one.Ranking.TieBreaks.Remove(TieBreak.PriceAscending)),
        CompositeMethod one => Write(one.Ranking.TieBreaks, ScoringRowNameResolver.Of(
            one.Ranking.TieCriteria ?? [], one.Marks.Rows(),
            name => name is None or "none" || TieBreaksByName.ContainsKey(name))),
        PriceOnlyMethod one => Write(one.TieBreaks),
        TechnicalThenLowestPrice one => Write(one.TieBreaks),
        _ => None,
    };

    private static RankingMethod Read(
        DraftFieldReader reader, Func<string, string> fieldName, RankingMethod ranking, MarkMethod marks)
    {
        // Keep the default tie-breakers if none are specified, or if the scoring table has an error, because criterion
        // names cannot be resolved then.
        if (KeysOf(reader, fieldName, ranking.TieBreaks) is not { } keys
            || reader.Faults.Any(fault => fault.Field == fieldName(ScoringFieldMapper.Table)))
        {
            return ranking;
        }

        var rows = marks.Rows();
        var kinds = Array.ConvertAll(keys, key => TieBreaksByName.GetValueOrDefault(key, TieBreak.CriteriaDescending));
        var criteria = keys.Where(key => !TieBreaksByName.ContainsKey(key)).Select(key => ScoringRowNameResolver.IdOf(key, rows)).ToList();
        var named = ranking with
        {
            TieBreaks = [.. kinds.Where((kind, at) => at == 0 || kind != kinds[at - 1])],
            TieCriteria = criteria.Count == 0 ? null : [.. criteria.OfType<string>()],
        };
        return criteria.Contains(null) || named.Faults().Any(fault => fault.Parameter is "tie_breaks" or "tie_criteria")
            ? reader.AddError(
                fieldName(Name), "请用“>”连接报价、价格分、技术分、商务分或评分项的名称，不要重复；评分项不得重名，须连续排列，最多 10 个。",
                "Join price, price score, technical, commercial or unique names of criteria with “>”, each once. List up to 10 criteria, next to each other.",
                ranking)
            : named with
            {
                TieBreaks = [.. named.TieBreaks, .. ranking.TieBreaks.Where(one => one == TieBreak.Lottery)],
            };
    }

    /// <summary>
    /// Reads the tie-breakers for a construction works tender whose evaluation method gives bids no total score.
    /// </summary>
    /// <param name="isScored">Whether the committee gives points that a tie-breaker can compare.</param>
    private static ImmutableArray<TieBreak> Read(
        DraftFieldReader reader, Func<string, string> fieldName, ImmutableArray<TieBreak> defaults, bool isScored)
    {
        if (KeysOf(reader, fieldName, defaults) is not { } keys)
        {
            return defaults;
        }

        ImmutableArray<TieBreak> kinds = [.. keys.Select(key => TieBreaksByName.GetValueOrDefault(key, TieBreak.CriteriaDescending)).Distinct()];
        return kinds.All(kind => kind == TieBreak.PriceAscending || (isScored && kind is TieBreak.TechnicalDescending or TieBreak.BusinessDescending)) ? kinds
            : isScored ? reader.AddError(fieldName(Name),
                "这种评标办法只能比较报价、技术分和商务分。", "This method can compare only price, technical and commercial.", defaults)
            : reader.AddError(fieldName(Name), "这种评标办法只能比较报价。", "This method can compare only the price.", defaults);
    }

    private static string Write(ImmutableArray<TieBreak> ties, IEnumerable<string>? criteria = null)
    {
        var keys = ties.SelectMany(tie =>
            tie == TieBreak.CriteriaDescending ? criteria ?? [] : TieBreaksByName.Where(word => word.Value == tie).Take(1).Select(word => word.Key));
        return string.Join(" > ", keys.DefaultIfEmpty(None));
    }

    /// <summary>
    /// Returns the names of the tie-breakers entered in the draft, or null to use the evaluation method's defaults. A
    /// blank field means the defaults in two cases: in government procurement, where the law sets them, and in a draft
    /// created before the field existed.
    /// </summary>
    private static string[]? KeysOf(
        DraftFieldReader reader, Func<string, string> fieldName, ImmutableArray<TieBreak> defaults) =>
        reader.Raw(fieldName(Name)) switch
        {
            None or "none" => [],
            "" => defaults.Contains(TieBreak.Lottery) || !reader.WasInAnyLot(Name) ? null : [],
            var text => text.Split(['>', '＞'], StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries),
        };
}
