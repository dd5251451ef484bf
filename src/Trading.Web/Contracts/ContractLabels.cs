using Trading.Evaluation;
using Trading.Grains.Contracts;
using Trading.Proofs.Records;

namespace Trading.Web.Contracts;

/// <summary>Labels for contract performance, as Chinese resource keys.</summary>
internal static class ContractLabels
{
    public static string Of(ContractPaperKind kind) => kind switch
    {
        ContractPaperKind.Contract => "合同",
        ContractPaperKind.Supplement => "补充协议",
        ContractPaperKind.Acceptance => "验收书",
        ContractPaperKind.Settlement => "结算书",
        ContractPaperKind.HandOver => "交接书",
        _ => "终止协议",
    };

    public static string Of(PaymentGround ground) => ground switch
    {
        PaymentGround.Delivery => "交付",
        PaymentGround.Acceptance => "验收合格",
        PaymentGround.AcceptanceOverdue => "约定的验收期限届满",
        PaymentGround.Settlement => "确认结算金额",
        _ => "分期付款",
    };

    public static string Of(Security security) => security.Kind == SecurityKind.Quality ? "质量保证金" : "履约保证金";

    public static string Of(SecurityForm form) => form switch
    {
        SecurityForm.Transfer => "转账",
        SecurityForm.Guarantee => "保函",
        SecurityForm.Insurance => "保证保险",
        _ => "从应付款中预留",
    };

    /// <summary>Formats a daily rate as a percentage, rounded to four decimal places.</summary>
    public static string Percent(Rational share) => $"{(share * 100).HalfUp(4)}";

    /// <summary>Returns the label and CSS class of the contract's status.</summary>
    public static (string Words, string Class) Stage(PublicContract contract) => contract switch
    {
        { EndedBy.Outcome: ContractOutcome.Cancelled } => ("合同已撤销", "bad"),
        { IsTerminated: true } => ("已终止", "bad"),
        { Ended: not null } => ("履行完毕", "good"),
        { SignedOn: null } => ("待签订", "wait"),
        { Holds.IsEmpty: false } => ("中止履行", "wait"),
        _ => ("履行中", "good"),
    };

    public static (string Words, string State) Of(PaymentClaim claim) => claim switch
    {
        { Status: ClaimStatus.Confirmed } => ("已确认到账", "good"),
        { Status: ClaimStatus.Rejected } => ("监督部门未予认定", "bad"),
        { Status: ClaimStatus.Disputed } => ("收款方有异议，待监督部门认定", "wait"),
        { IsCounted: true } => ("已计为已付", ""),
        _ => ("待收款方确认，未计为已付", "wait"),
    };

    public static string Of(ContractOutcome outcome) => outcome switch
    {
        ContractOutcome.Cancelled => "撤销合同",
        ContractOutcome.Terminated => "终止合同",
        _ => "继续履行",
    };
}
