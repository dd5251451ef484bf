using Trading.Evaluation.Scoring;
using Trading.Grains.Drafts;
using Trading.Grains.Tenders;
using Trading.Grains.Tests.Tenders.Support;

namespace Trading.Grains.Tests.Drafts;

/// <summary>A reproducible mix of valid and invalid values in the released method fields of one lot.</summary>
internal sealed class GeneratedMethodFields(int seed)
{
    private static readonly string[] Choices =
    [
        "ranking=composite,lowest_price,lowest_evaluated,reasonable_low,gated,finalists,procurement,consulted,"
            + "procured_lowest,pass_or_fail,procured_pass_or_fail,*",
        "marks=plan 方案|technical|40,plan 方案|technical|30\nrecord 业绩|business|10",
        "formula=,,K = draw(1%; 2%)\n基准价 = mean(有效报价) × (1 − K)", "coefficients=,%,1,0.5 1% 1.5",
        "ceiling_weight=,0,0.3", "trim_from=,*,5,７", "full_score=,60,100/3", "above=,2", "below=,0,1",
        "score_floor=,,10", "score_cap=,,30", "score_decimals=,2,4", "total_decimals=,0,3", "best_bids=,,3",
        "best_by=,with_business", "tie_keys=,,无,报价,技术分＞报价,方案 > 价格分", "pass=,3,24", "openings=,one,two",
        "order=,least_deviation,nearest_from_below", "object=,works,goods,services", "small_micro=,,,0,5,10",
        "shared=,,,0,4", "domestic=,0,20", "reserved=,,sme", "deviations=,工期|0.5||10\npay||1000",
        "price_form=,,,fixed,parts,percent_off", "price_items=甲|||20\n乙|||40,甲||\n乙||", "price_base=1000000",
        "price_score=,discount", "drop_from=,5", "point_decimals=,4",
    ];

    private static readonly string[] Mistakes = ["", "x", "-1", "0", "9999", "*"];

    private static readonly string[] Examples =
    [
        "abc_composition", "benchmark_composite", "corrected_prices", "two_coefficients", "two_envelope", "water_slabs",
    ];

    private ulong _state = (ulong)seed;

    public (DraftFieldReader Reader, LotTerms? Published) Next()
    {
        var fields = new Dictionary<string, string>
        {
            ["ceiling"] = "1000000", ["bond"] = "0", ["validity_days"] = "90",
            ["unconfirmed"] = "counts", ["few_opened"] = "evaluate",
        };
        foreach (var choice in Choices.Select(one => one.Split('=', 2)))
        {
            fields[choice[0]] = Pick(Below(50) == 0 ? Mistakes : choice[1].Split(','));
        }

        var isUnpriced = fields["ranking"].EndsWith("pass_or_fail", StringComparison.Ordinal);
        fields["list"] = isUnpriced ? "manager|负责人|text|64" : "price|投标报价|price|";
        fields = fields.ToDictionary(one => DraftFields.Of(TestTenderTerms.Lot.Value, one.Key), one => one.Value);
        var initial = fields.Where(_ => Below(2) == 0).ToDictionary();
        return (new DraftFieldReader(fields, initial), Below(2) == 0 ? null : TermsOf(Pick(Examples)));
    }

    private static LotTerms TermsOf(string example) =>
        EvaluationMethod.Parse(MethodExample.All.Single(one => one.Name == example).Method) switch
        {
            BenchmarkComposite one => TestTenderTerms.LegacyDocuments.Lots[0] with
            {
                Method = one.Price with { Floor = 5, ScoreDecimals = 3 },
                Marks = one.Marks,
                Ranking = one.Ranking with { PriceWeight = 2 },
            },
            var other =>
                TestTenderTerms.LegacyDocuments.Lots[0] with { Method = null, Marks = null, Ranking = null, OtherMethod = other },
        };

    private string Pick(string[] values) => values[Below(values.Length)];

    // A fixed generator, because the sequence of System.Random may change with the runtime.
    private int Below(int limit)
    {
        _state = unchecked((_state * 6364136223846793005) + 1442695040888963407);
        return (int)(_state >> 33) % limit;
    }
}
