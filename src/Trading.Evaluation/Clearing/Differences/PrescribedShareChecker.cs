using System.Globalization;
using System.Text.RegularExpressions;
using Trading.Evaluation.Bills;
using Trading.Evaluation.Bills.Forms;

namespace Trading.Evaluation.Clearing.Differences;

/// <summary>
/// Checks a provisional sum or safety fee that the tender prescribes as a percentage in its name, such as
/// 暂列金额（即6×10%=8）, where 6 is the number of another row.
/// </summary>
internal sealed partial class PrescribedShareChecker(
    PrintedBill tender, PrintedRowPairer rows, ProjectBill bid, BidCheckFindingCollector collector)
{
    /// <summary>Highway bills round each amount to whole yuan.</summary>
    private const decimal Tolerance = 1;

    /// <summary>Far above any price, and small enough that the sums here cannot overflow.</summary>
    private const double MaxAmount = 1e20;

    public void Check()
    {
        foreach (var wanted in tender.Shares)
        {
            var label = CellText.Heading(wanted.Label!.Value.Words!);
            var isProvisional = RowLabelClassifier.ChargeOf(label) == ChargeKind.ProvisionalSum;
            if (rows.PartnerOf(wanted).Line is { } found && (isProvisional || FeeConformityChecker.IsProtected(label, collector)))
            {
                Check(wanted, found, Share().Match(label), isProvisional ? "F7" : "F9");
            }
        }
    }

    /// <summary>Whether a row's name states a percentage, and the tender leaves its amount to the bidder.</summary>
    public static bool StatesShare(PrintedLine line) => line.Role != LineRole.Heading
        && Array.Exists(line.Cells, cell => cell.Words.AsSpan().ContainsAny('%', '％'))
        && line.Label is { Words: { } label } && Share().IsMatch(CellText.Heading(label)) && AmountOf(line) == 0
        && line.Table.KindOf(line.Label.Value.Column) != ColumnKind.Serial;

    private void Check(PrintedLine wanted, PrintedLine found, Match share, string rule)
    {
        var (rate, amount) = (decimal.Parse(share.Groups["rate"].Value, CultureInfo.InvariantCulture) / 100, AmountOf(found));
        var at = found.PlaceOf(found.Cells[^1]);
        var (name, from) = (wanted.Label!.Value.Words, wanted.PlaceOf(wanted.Label.Value));
        if (share.Groups["row"].Success && BaseOf(wanted, share.Groups["row"].Value) is { } named)
        {
            collector.Compared(rule);
            if (amount < (named * rate) - Tolerance || (rule == "F7" && amount > (named * rate) + Tolerance))
            {
                collector.Add(rule, "amount", at, from, subject: name, expected: TextOf(named * rate), found: TextOf(amount));
            }

            return;
        }

        // Without a named row, the base must be a printed sum that makes up most of the price.
        var total = bid.Cover.Total.Value ?? bid.RowsSum().Value ?? 0;
        var sums = tender.Sheets[wanted.Sheet - 1].Select(line => rows.PartnerOf(line).Line).OfType<PrintedLine>().Select(AmountOf);
        if (sums.Any(sum => sum > 0 && sum * 2 >= total && Math.Abs((sum * rate) - amount) <= Tolerance))
        {
            collector.Compared(rule);
            return;
        }

        collector.Add("R1", "protected", at, from, subject: name, expected: $"{share.Groups["rate"].Value}%", found: TextOf(amount));
    }

    /// <summary>Returns the bid's amount in a numbered row, recalculated if the row states a formula such as 4-5=6.</summary>
    private decimal? BaseOf(PrintedLine wanted, string number)
    {
        if (Numbered(wanted, number) is not { } line)
        {
            return null;
        }

        var terms = Formula().Match(CellText.Heading(line.Label?.Words ?? "")).Groups["term"].Captures.Select(term => term.Value).ToList();
        return terms.Count == 0 ? AmountIn(line)
            : terms.Aggregate((decimal?)0, (sum, term) => sum + ((term[0] == '-' ? -1 : 1) * AmountIn(Numbered(wanted, term.TrimStart('+', '-')))));
    }

    private PrintedLine? Numbered(PrintedLine wanted, string number) => tender.Sheets[wanted.Sheet - 1].Take(wanted.Index)
        .LastOrDefault(line => line.IsSerial(line.Cells[0]) && line.Cells[0].ToString() == number);

    private decimal? AmountIn(PrintedLine? wanted) => wanted is not null && rows.PartnerOf(wanted).Line is { } found ? AmountOf(found) : null;

    private static decimal AmountOf(PrintedLine line)
    {
        var cell = line.Cells.LastOrDefault(cell => cell.Words is null && line.Table.KindOf(cell.Column) == ColumnKind.Money);
        return CellText.ToDecimal(double.MaxNumber(double.MinNumber(cell.Figure, MaxAmount), -MaxAmount));
    }

    private static string TextOf(decimal yuan) => yuan.ToString("0.##", CultureInfo.InvariantCulture);

    [GeneratedRegex(@"(\(?(?<row>[0-9]{1,2})\)?[x*])?(?<rate>[0-9]{1,2}(\.[0-9]{1,3})?)%")]
    private static partial Regex Share();

    [GeneratedRegex(@"(?<term>[0-9]{1,2})(?<term>[+-][0-9]{1,2}){1,20}=")]
    private static partial Regex Formula();
}
