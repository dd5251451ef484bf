namespace Trading.Grains.Law;

/// <summary>采购方式: how one buys. Each has rule packs of its own; the kind says which law they come from.</summary>
public enum ProcurementMethod
{
    /// <summary>公开招标.</summary>
    OpenTender,

    /// <summary>邀请招标.</summary>
    InvitedTender,

    /// <summary>竞争性磋商 (财库〔2014〕214号).</summary>
    Consultation,

    /// <summary>竞争性谈判 (财政部令第74号).</summary>
    Negotiation,

    /// <summary>询价: goods alone, one price each (财政部令第74号).</summary>
    Quotation,

    /// <summary>单一来源 (财政部令第74号).</summary>
    SingleSource,

    /// <summary>资格预审: a procedure of its own before a tender, to which those are invited who pass.</summary>
    Prequalification,

    /// <summary>两阶段招标的第一阶段: technical proposals without a price (招标投标法实施条例 第三十条).</summary>
    Proposals,

    /// <summary>封闭式框架协议的征集: a tender by which several enter (财政部令第110号).</summary>
    Framework,
}

/// <summary>What is asked of a method where no pack is at hand.</summary>
public static class ProcurementMethods
{
    /// <summary>Whether a tender that failed may be followed by it with an approval: the others are tenders themselves, or a stage of one.</summary>
    public static bool IsOtherWay(this ProcurementMethod method) => method is > ProcurementMethod.OpenTender and <= ProcurementMethod.SingleSource;
}
