using System.Collections.Frozen;
using Trading.Evaluation.Bills;

namespace Trading.Evaluation.Clearing;

/// <summary>
/// Checks the fees that bidders may not reduce (不可竞争费用: GB 50500-2013 3.1.5, 3.1.6; rule F9). For safety measures and
/// statutory fees, a bid may not use a lower rate, calculation base or amount than the tender states.
/// </summary>
internal sealed class FeeConformityChecker(UnitWorks tender, UnitWorks bid, BidCheckFindingCollector notes)
{
    /// <summary>
    /// A fee's calculation basis (计算基础) names the costs on which the fee is charged. This maps each such name to its
    /// subtotal in that section of the bill.
    /// </summary>
    private static readonly FrozenDictionary<string, Func<UnitSums, BillNumber>> _figures = new Dictionary<string, Func<UnitSums, BillNumber>>
    {
        ["分部分项工程费"] = sums => sums.Items,
        ["分部分项费"] = sums => sums.Items,
        ["措施项目费"] = sums => sums.Measures,
        ["其他项目费"] = sums => sums.Others,
        ["规费"] = sums => sums.Fees,
    }.ToFrozenDictionary(StringComparer.Ordinal);

    private readonly decimal _tolerance = ExactArithmetic.ToDecimal(notes.Parameters.SumTolerance);

    private FeeAmountChecker Amounts => field ??= new(bid, notes);

    /// <summary>
    /// Whether a charge is a safety measure or another non-competitive fee, which the law forbids bidders to reduce.
    /// </summary>
    public bool IsSafety(Charge measure) => notes.Reader.ProtectsNonCompetitiveFees
        ? measure.IsNonCompetitive || IsProtected($"{measure.PartOf} {measure.Name}", notes)
        : measure.Kind == ChargeKind.LumpMeasure && IsProtected(measure.Name.Text, notes);

    public static bool IsProtected(string name, BidCheckFindingCollector collector) =>
        collector.Parameters.SafetyMeasures.Any(word => name.Contains(word, StringComparison.Ordinal))
        || (collector.Reader.ProtectsNonCompetitiveFees && name.Contains("不可竞争", StringComparison.Ordinal));

    /// <summary>
    /// Reports a finding if a bid's fee is below what the tender requires. It checks the rate, the base and the amount
    /// in that order, and reports only the first shortfall.
    /// </summary>
    /// <param name="case">The variant of the rule to name in the finding if the rate is too low.</param>
    public void Check(string @case, Charge wanted, Charge found)
    {
        notes.Compared("F9");
        var minimum = notes.ComparesFees ? wanted.Base.Value ?? EvaluateBasis(wanted) - _tolerance : null;
        if (IsBelow(wanted.Rate.Value, found.Rate))
        {
            Add(@case, wanted.Rate, found.Rate, wanted.Rate.Value);
        }
        else if (!found.Base.IsBlank && IsBelow(minimum, found.Base))
        {
            Add("base", wanted.Base, found.Base, wanted.Base.Value ?? EvaluateBasis(wanted));
        }
        else if (notes.ComparesFees && (wanted.Amount.Value ?? MinimumAmount(minimum, wanted, found)) is { } amount && IsBelow(amount, found.Amount))
        {
            Add("amount", wanted.Amount, found.Amount, amount);
        }
        else if (notes.Reader.ChecksProtectedAmounts)
        {
            Amounts.Check(wanted, found, isBaseChecked: minimum > 0);
        }

        void Add(string which, BillNumber from, BillNumber at, decimal? expected) => notes.Add(
            "F9", which, at.At, from.At, tender.Code.Text, wanted.Name.Text, BillNumber.Text(expected!.Value), at.ToString());
    }

    /// <summary>Checks the amount of a tax that prints no base. Rule C9 checks one that does.</summary>
    public void CheckTax(Charge wanted, Charge found)
    {
        var isRateKept = wanted.Rate.Value > 0 && found.Rate.Value == wanted.Rate.Value;
        if (notes.Reader.ChecksProtectedAmounts && isRateKept && found.Base.IsBlank)
        {
            Check("tax", wanted, found);
        }
    }

    /// <summary>
    /// Computes a fee's minimum amount as the required base times the tender's rate. Returns null if the bid states its
    /// own base, or if the base or rate is unknown.
    /// </summary>
    private decimal? MinimumAmount(decimal? baseAmount, Charge wanted, Charge found) =>
        found.Base.IsBlank && baseAmount is { } sum && wanted.Rate.Value is { } rate
            ? ExactArithmetic.Percent(sum, rate) - (notes.TestsReading && found.Amount.Value % 1 == 0 ? 0.5m : 0) : null;

    private bool IsBelow(decimal? minimum, BillNumber found) =>
        minimum is { } bound
        && !found.IsUncertain
        && !(found.Value >= bound)
        && !(notes.IsExported && bound <= 0 && found.IsBlank);

    private static string StandardName(string part) => part switch
    {
        "分部分项合计" => "分部分项工程费",
        "措施合计" or "措施项目合计" => "措施项目费",
        "其他项目" or "其他项目合计" => "其他项目费",
        _ => part,
    };

    /// <summary>
    /// Computes the base amount on which a fee is charged, by adding up the bid's subtotals that the fee's formula
    /// names. Returns null if the formula names one that the bill's summary tables do not show, such as labour cost
    /// (人工费).
    /// </summary>
    private decimal? EvaluateBasis(Charge fee)
    {
        decimal? sum = null;
        foreach (var part in BillEquality.Key(fee.Basis).Split('+', '、'))
        {
            if (bid.IsCombined || (notes.TestsReading && bid.Stated.HasFurtherParts)
                || !_figures.TryGetValue(notes.IsExported ? StandardName(part) : part, out var figure))
            {
                return null;
            }

            // The fee's base may list the total cost of measure items (措施项目费). If the fee is itself a measure item,
            // that total includes the fee. A fee is not charged on itself, so skip that total and add up only the
            // base's other components, which are certain.
            if (notes.TestsReading && fee.Kind == ChargeKind.LumpMeasure && StandardName(part) == "措施项目费")
            {
                continue;
            }

            var amount = figure(bid.Stated) is { Value: not null } stated ? stated : figure(SumArithmeticChecker.Of(bid));
            if (amount.IsUncertain)
            {
                return null;
            }

            sum = (sum ?? 0) + amount.Value;
        }

        return sum;
    }
}
