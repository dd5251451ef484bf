namespace Trading.Evaluation.Bills;

/// <summary>Builds items, charges and other rows of a bill from the cells of a form.</summary>
internal static class BillRowFactory
{
    /// <param name="defaultKind">The default kind if the row states none.</param>
    public static BillItem Item(FormValueReader form, ItemKind defaultKind) => new(
        form.Choice("类别", BillColumnLabels.Items, defaultKind), form.Text(ItemFormLabels.Code), form.Text(ItemFormLabels.Name),
        form.Text(ItemFormLabels.Feature), form.Text(ItemFormLabels.Unit), form.Number(ItemFormLabels.Quantity),
        form.Number(ItemFormLabels.UnitPrice), form.Number(ItemFormLabels.Amount),
        form.Number(ItemFormLabels.Provisional))
    {
        Remarks = form.Remarks(),
    };

    public static Charge Measure(FormValueReader form) => new(
        ChargeKind.LumpMeasure, form.Text(ItemFormLabels.Code), form.Text(ItemFormLabels.Name),
        Basis: form.Text("计算基础"), Base: form.Number("计算基数（元）"), Rate: Rate(form),
        Amount: form.Number(FormLayout.Money));

    public static Charge Other(FormValueReader form) => new(
        form.Choice("类别", BillColumnLabels.Others, ChargeKind.ProvisionalSum), form.Text(ItemFormLabels.Code),
        form.Text(ItemFormLabels.Name), form.Text(ItemFormLabels.Unit), form.Number("数量"), form.Number("综合单价（元）"),
        Base: form.Number("计算基数（元）"), Rate: Rate(form), Amount: form.Number(FormLayout.Money));

    public static Charge Fee(FormValueReader form) => new(
        form.Choice("类别", BillColumnLabels.Fees, ChargeKind.StatutoryFee), form.Text(ItemFormLabels.Code), form.Text(ItemFormLabels.Name),
        Basis: form.Text("计算基础"), Base: form.Number("计算基数（元）"), Rate: Rate(form),
        Amount: form.Number(FormLayout.Money));

    public static Resource Resource(FormValueReader form) => new(
        form.Choice("类别", BillColumnLabels.Resources, ResourceKind.Material),
        form.Choice("供应方式", BillColumnLabels.Supplies, Supply.Contractor), form.Text("编码"), form.Text("名称"),
        form.Text("规格型号"), form.Text("单位"), form.Number("数量"), form.Number("单价（元）"), form.Number("合价（元）"));

    public static PriceAnalysis Analysis(FormValueReader form) => new(
        form.Text(ItemFormLabels.Code), form.Number("人工费"), form.Number("材料费"), form.Number("机械费"), form.Number("管理费"),
        form.Number("利润"), form.Number("风险费"), form.Number(ItemFormLabels.UnitPrice),
        form.Number("管理费费率（%）", percent: true), form.Number("利润率（%）", percent: true));

    public static ResourceUse Use(FormValueReader form) => new(
        form.Choice("类别", BillColumnLabels.Resources, ResourceKind.Material), form.Text("编码"), form.Text("名称"),
        form.Text("规格型号"), form.Text("单位"), form.Number("消耗量"), form.Number("单价（元）"), form.Number("合价（元）"));

    private static BillNumber Rate(FormValueReader form) => form.Number("费率（%）", percent: true);
}
