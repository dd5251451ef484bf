using Trading.Grains.Ledgers;

namespace Trading.Web.Tendering;

/// <summary>Labels and CSS classes of deposit states.</summary>
internal static class DepositLabels
{
    public static string Of(DepositStanding standing) => standing switch
    {
        { IsUnconfirmed: true, State: DepositState.Valid } => "待财务复核",
        { IsUnconfirmed: true } => "财务登记为无效，待复核",
        { IsAccountUnchecked: true } => "已到账，基本账户未核对",
        _ => Of(standing.State),
    };

    public static string Of(DepositState state) => state switch
    {
        DepositState.Valid => "有效",
        DepositState.Undecided => "待银行确认时刻",
        DepositState.NotPaid => "未缴纳",
        DepositState.Short => "金额不足",
        DepositState.Late => "逾期到账",
        DepositState.PayerOther => "付款人与投标人不一致",
        DepositState.GuaranteeWrong => "保函无效",
        _ => "非基本账户转出",
    };

    /// <summary>Returns the label of the reason why a guarantee is not accepted as a deposit.</summary>
    public static string Of(GuaranteeFault fault) => fault switch
    {
        GuaranteeFault.Unreadable => "保函文件不能识别",
        GuaranteeFault.SignatureWrong => "签名不是出函机构的",
        GuaranteeFault.IssuerNotTrusted => "出函机构的证书当时无效，或属于别的单位",
        GuaranteeFault.LotOther => "保函属于别的标段",
        GuaranteeFault.BeneficiaryOther => "受益人不是招标人",
        GuaranteeFault.ApplicantOther => "申请人不是投标人",
        GuaranteeFault.Conditional => "不是见索即付的不可撤销保函",
        GuaranteeFault.AmountShort => "担保金额少于保证金",
        GuaranteeFault.Revoked => "出函机构声明撤销",
        _ => "有效期不能覆盖投标有效期",
    };

    public static string ClassOf(DepositStanding standing) => standing switch
    {
        { IsAccountUnchecked: true } or { IsUnconfirmed: true } or { State: DepositState.Undecided } => "wait",
        { State: DepositState.Valid } => "good",
        _ => "bad",
    };

    public static string Of(Payment payment) => payment switch
    {
        { Stage: PaymentStage.Prepared } => "退款待复核",
        { Stage: PaymentStage.Refunding } => "退款在途",
        { Stage: PaymentStage.Refunded } => "已退还",
        { Stage: PaymentStage.Reversed } => "银行冲正",
        { Forfeited: not null } => "不予退还",
        { Used.As: DepositUse.PerformanceBond } => "转作履约保证金",
        { Used.As: DepositUse.Price } => "抵作价款",
        { IsInterest: true } => "待退利息",
        { CameBack: not null } => "退汇，重新在管",
        { Party: null } => "待认领",
        _ => "在管",
    };

    public static string ClassOf(Payment payment) => payment switch
    {
        { Stage: PaymentStage.Refunded or PaymentStage.Reversed } => "",
        { Party: null } or { CameBack: not null } or { Stage: not PaymentStage.Held } => "wait",
        _ => "good",
    };

    public static string Of(PayerStanding payer) => payer switch
    {
        PayerStanding.Own => "投标人自己的账户",
        PayerStanding.Other => "其他单位或个人的账户",
        _ => "投标人的非基本账户",
    };

    public static string Of(BookAccount account) => account switch
    {
        BookAccount.Unmatched => "待认领款项",
        BookAccount.Held => "在管保证金",
        BookAccount.Refunding => "退款在途",
        BookAccount.Forfeited => "不予退还",
        BookAccount.Interest => "利息结余",
        BookAccount.Unexplained => "待查支出",
        BookAccount.Carried => "期初余额",
        BookAccount.Fees => "手续费",
        BookAccount.Used => "转作合同款项",
        _ => "银行存款",
    };

    /// <summary>
    /// Returns the instructions shown to finance staff for a deposit that has been used as part of the price or as the
    /// performance bond.
    /// </summary>
    public static string HintOf(DepositUse use) => use == DepositUse.Price
        ? "已经抵作价款：填写出让人或者财政专户的账户。" : "已经转作履约保证金：划转招标人的，填写其账户；合同履行完毕退还中标人的，不填。";

    public static string Of(BatchStage stage) => stage switch { BatchStage.Prepared => "待复核", BatchStage.Released => "已放行", _ => "已退回" };
}
