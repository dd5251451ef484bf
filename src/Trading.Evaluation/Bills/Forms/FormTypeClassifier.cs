namespace Trading.Evaluation.Bills.Forms;

/// <summary>Decides from a table's title and columns which form it is.</summary>
internal static class FormTypeClassifier
{
    /// <summary>Like <see cref="Of"/>, and also recognises summaries and fee tables that have an unusual title.</summary>
    public static FormType Infer(FormType title, FormHeadings headings, string sheet, bool isLenient)
    {
        var isMeasured = headings.Has(BillColumnRole.Quantity);
        return Of(title, headings) switch
        {
            _ when isLenient && isMeasured => FormType.List,

            // A table that works out a tax or fee for each material only explains a figure in the summary, so classify
            // it as an explanation.
            FormType.Tax or FormType.Fees when isMeasured && headings.Has(BillColumnRole.Unit) && !headings.Has(BillColumnRole.Rate) => FormType.Explanation,
            FormType.Measures or FormType.Fees when headings.Has(BillColumnRole.Rate) && !headings.Has(BillColumnRole.Amount) => FormType.Rates,
            FormType.Items
                when !isMeasured
                    && headings.Has(BillColumnRole.Amount)
                    && !headings.Has(BillColumnRole.Unit)
                    && !headings.Has(BillColumnRole.Price) =>
                FormType.Explanation,
            FormType.List when !isMeasured && headings.LabelOf(BillColumnRole.Name) == "汇总内容" => FormType.Summary,
            FormType.List when !isMeasured && !headings.Has(BillColumnRole.Price) && sheet.Has("汇总") => FormType.Overview,
            FormType.List when !isMeasured && headings.LabelOf(BillColumnRole.Rate).Has("费率") => FormType.Rates,
            FormType.List when !isMeasured && headings.LabelOf(BillColumnRole.Name) == "费用名称" && headings.Has(BillColumnRole.Amount) => FormType.Rates,

            // A summary sheet can look like an item list, because it often shows each of the other sheets as a row with
            // a quantity of one set and a price.
            FormType.List when (title == FormType.Overview || (sheet.Has("汇总") && headings.Unused.Count() <= 1))
                && !headings.Has(BillColumnRole.Feature) && !headings.Has(BillColumnRole.Code) => FormType.Overview,
            var type => type,
        };
    }

    /// <summary>
    /// Returns a table's form type. Some titles can head either a list of plain amounts or a list of items with
    /// quantities and unit prices. For those titles, the columns determine the type.
    /// </summary>
    public static FormType Of(FormType title, FormHeadings headings) =>
        (title, headings.Has(BillColumnRole.Quantity) && headings.Has(BillColumnRole.Price) && !headings.Has(BillColumnRole.Rate)) switch
        {
            (FormType.Measures, true) => FormType.MeasureItems,
            (FormType.Overview, true) => FormType.List,
            (FormType.Items, true) when !headings.Has(BillColumnRole.Code) => FormType.List,
            (FormType.Summary, _) when headings.LabelOf(BillColumnRole.Name).Has("工程名称") => FormType.Overview,
            _ => title,
        };

    public static BillColumnRole[] RequiredFields(FormType type, FormHeadings headings, bool isLenient) => type switch
    {
        FormType.List when isLenient && (headings.Has(BillColumnRole.Price) || headings.Has(BillColumnRole.Amount)
            || (headings.Has(BillColumnRole.Unit) && headings.LabelOf(BillColumnRole.Feature).Has("特征"))) =>
            [BillColumnRole.Name, BillColumnRole.Quantity],
        FormType.List when headings.IsMapped => [BillColumnRole.Name, BillColumnRole.Quantity, BillColumnRole.Price],
        FormType.Items or FormType.MeasureItems when !headings.Has(BillColumnRole.Price) && !headings.Has(BillColumnRole.Amount) =>
            [BillColumnRole.Name, BillColumnRole.Quantity],
        FormType.List or FormType.Items or FormType.MeasureItems => [BillColumnRole.Name, BillColumnRole.Quantity, BillColumnRole.Price, BillColumnRole.Amount],
        FormType.Rates => [BillColumnRole.Name],
        FormType.Analyses => [BillColumnRole.Code, BillColumnRole.Price],
        FormType.ProvisionalMaterials or FormType.OwnerMaterials or FormType.Resources => [BillColumnRole.Name, BillColumnRole.Price],
        _ => [BillColumnRole.Name, BillColumnRole.Amount],
    };
}
