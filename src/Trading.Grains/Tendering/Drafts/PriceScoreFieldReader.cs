using System.Collections.Immutable;
using Trading.Evaluation;
using Trading.Evaluation.PriceMethods;
using Trading.Evaluation.Scoring;
using Trading.Grains.Tenders;
using Trading.Grains.Typing;

namespace Trading.Grains.Drafts;

/// <summary>
/// Reads the price scoring settings that depend on how prices are quoted: points for individual priced items, and
/// scoring by discount rate.
/// </summary>
internal static class PriceScoreFieldReader
{
    /// <summary>
    /// The name of the field that selects the price scoring rule. Its value is <c>discount</c> if discounts are scored.
    /// </summary>
    public const string Rule = "price_score";

    /// <summary>Adapts a method's price score to the way in which the lot's prices are quoted.</summary>
    public static EvaluationMethod Apply(
        DraftFieldReader reader, Func<string, string> fieldName, EvaluationMethod method)
    {
        var parts = PartsOf(reader, fieldName);
        return method switch
        {
            ProcurementComposite one when reader.Raw(fieldName("price_form")) == "fixed" =>
                one with { Price = new ProcurementPrice { Object = one.Price.Object, Points = 0, IsFixed = true } },
            ProcurementComposite one =>
                one with { Price = one.Price with { Parts = parts, Discount = DiscountOf(reader, fieldName) } },
            BenchmarkComposite one => one with { Price = one.Price with { Parts = parts } },
            TwoEnvelope one => one with { Price = one.Price with { Parts = parts } },
            _ => method,
        };
    }

    /// <summary>
    /// Returns the priced items that are scored separately, which are the rows of <c>price_items</c> with points in the
    /// fourth column; null if there are none.
    /// </summary>
    public static ImmutableArray<ScoredPart>? PartsOf(DraftFieldReader reader, Func<string, string> fieldName)
    {
        var rows = reader.Raw(fieldName("price_form")) is "parts" or "unit_prices" ? OptionalTermsFieldMapper.ItemRows(reader, fieldName("price_items")) : [];
        ImmutableArray<ScoredPart> parts =
        [
            .. from row in rows.Index()
               where row.Item is [_, _, _, { Length: > 0 }]
               select new ScoredPart(
                   Pricing.FieldOf(row.Index),
                   row.Item[0],
                   Rational.TryParse(UserInputParser.ToHalfWidth(row.Item[3]), out var points) ? points : 0),
        ];
        return parts.IsEmpty ? null : parts;
    }

    public static DiscountScore? DiscountOf(DraftFieldReader reader, Func<string, string> fieldName) =>
        reader.Raw(fieldName("price_form")) == "percent_off" && reader.Choice(fieldName(Rule), ("", false), ("discount", true))
        && UserInputParser.TryParseAmount(reader.Raw(fieldName("price_base")), out var basis) && basis > Money.Zero
            ? new DiscountScore(basis) { Decimals = reader.Number(fieldName("price_decimals"), 0, Pricing.MaximumDecimals, whenEmpty: 2) }
            : null;

    /// <summary>
    /// Adds a validation error for each price scoring setting that the chosen evaluation method would ignore.
    /// </summary>
    public static void Check(DraftFieldReader reader, Func<string, string> fieldName, LotTerms terms)
    {
        if (reader.Raw(fieldName("ranking")) == DraftFields.AsPublished)
        {
            return;
        }

        if (PartsOf(reader, fieldName) is not null && terms.Evaluation.ScoredParts.IsEmpty)
        {
            AddPartsError(reader, fieldName);
        }

        if (DiscountOf(reader, fieldName) is not null && terms.Evaluation is not ProcurementComposite)
        {
            reader.AddError(fieldName(Rule), "只有政府采购的综合评分法可以按下浮率计分。", "Only the composite method of government procurement can score discounts.", 0);
        }
    }

    public static void AddPartsError(DraftFieldReader reader, Func<string, string> fieldName) => reader.AddError(
        fieldName("price_items"), "分别计分的，评标办法须计算总分，各项分值之和须等于报价满分，且不设报价最低、最高得分。",
        "Separate scores need a method with a total, points that add up to the full price score, and no lowest or highest price score.", 0);
}
