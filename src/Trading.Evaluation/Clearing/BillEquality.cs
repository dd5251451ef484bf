using Trading.Evaluation.Bills;

namespace Trading.Evaluation.Clearing;

/// <summary>Equality rules for bills. Texts are compared normalised and without spaces, and units of measurement also by their synonyms.</summary>
internal static class BillEquality
{
    public static bool SameText(BillText left, BillText right) =>
        left.Text == right.Text || Key(left) == Key(right);

    public static bool SameUnit(BillText left, BillText right, ClearingParameters parameters) =>
        left.Text == right.Text || UnitKey(left, parameters) == UnitKey(right, parameters);

    /// <summary>
    /// Whether a bid uses the same pricing standard as the tender. A bid that names no standard also counts as a match,
    /// except with the first version of the bill reader.
    /// </summary>
    public static bool SameStandard(ProjectBill? tender, ProjectBill? bid, ReaderEdition reader) =>
        bid?.Cover.Standard == tender?.Cover.Standard || (reader.IgnoresBlankCoverFields && bid?.Cover.StandardText.IsBlank == true);

    /// <summary>
    /// Whether a price equals a bill's total, apart from rounding. This applies only to bills that are not in the
    /// centre's template. The two may normally differ by one fen. If either is a whole number of yuan, or the total was
    /// inferred, any difference under one yuan is accepted.
    /// </summary>
    public static bool MatchesRoundedTotal(ProjectBill bill, Money price, ReaderEdition reader) =>
        reader.AllowsForRounding && bill is { IsExported: true, Cover.Total.Money: { } total }
        && Math.Abs(total.Fen - price.Fen) < (total.Fen % 100 == 0 || price.Fen % 100 == 0 || bill.OtherFigures is not null ? 100 : 2);

    public static string Key(BillText text) => CellText.Heading(text.Text);

    /// <summary>The key by which an item is found in other bills.</summary>
    public static string ItemKey(BillItem item) => item.Key ?? Key(item.Code);

    public static string UnitKey(BillText text, ClearingParameters parameters)
    {
        var unit = Key(text);
        return parameters.UnitNames.TryGetValue(unit, out var name) ? name : unit.ToLowerInvariant();
    }

    /// <summary>Returns a resource's key, made of its name, specification and unit.</summary>
    public static string ResourceKey(BillText name, BillText spec, BillText unit, ClearingParameters parameters) =>
        $"{Key(name)}|{Key(spec)}|{UnitKey(unit, parameters)}";
}
