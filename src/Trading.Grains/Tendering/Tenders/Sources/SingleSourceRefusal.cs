using System.Collections.Immutable;
using Trading.Grains.Shell;

namespace Trading.Grains.Tenders;

/// <summary>
/// Refusals of single-source commands, in order of precedence. docs/reference/refusals.md lists them.
/// </summary>
public static class SingleSourceRefusal
{
    private const string Measures = "政府采购非招标采购方式管理办法 ";

    private static readonly RefusalList Declare = new();

    public static readonly Refusal SourceNotAsked = Declare.Conflict(
        "This tender is not a single-source procurement.", "本项目不是单一来源采购。", "政府采购法 第三十一条", advice: Next.SeeProjectPage);
    public static readonly Refusal SourceNotStated = Declare.Conflict(
        "The purchaser has not yet stated the supplier and the ground for single-source procurement.",
        "采购人还没有说明单一来源的理由和供应商。",
        "政府采购法 第三十一条",
        advice: Next.TendereeActsFirst);
    public static readonly Refusal SourceAbandoned = Declare.Conflict(
        "An objection to single-source procurement was upheld, so another procurement method must be used.",
        "异议成立，应当依法采取其他采购方式。",
        Measures + "第四十条",
        advice: Next.TerminateAndRestart);
    public static readonly Refusal SourceStatedTooOften = Declare.Conflict(
        "A single-source justification can be published at most ten times.",
        "单一来源的说明最多发布十次。",
        advice: Next.LimitReached);
    public static readonly Refusal SourceMalformed = Declare.Invalid(
        "A field in this single-source form is missing or too long. Names, numbers and addresses allow one line "
        + "of 200 characters, and other text 2,000. Include at most 9 opinions, one per person.",
        "有内容未填或者太长：名称、文号、地址限一行 200 字，正文限 2000 字；论证意见最多九份，每人一份。");
    public static readonly Refusal SourceSupplierBarred = Declare.Invalid(
        "This organisation cannot be the single-source supplier. The purchaser, its agency, the centre and any "
        + "supplier that refused to sign the contract are excluded.",
        "该供应商是本项目的采购人、代理机构或者交易中心，或者曾经拒签合同。",
        Measures + "第二十二条");
    public static readonly Refusal SourceOpinionsMissing = Declare.Invalid(
        "The single-source justification requires expert opinions. Give each expert's name, employer and "
        + "professional title.",
        "应当有专业人员的论证意见，写明姓名、工作单位和职称。",
        Measures + "第三十八条、第四十条");
    public static readonly Refusal EmergencyNotInForce = Declare.Invalid(
        "The emergency procurement rules are not in force on this date.", "紧急采购的规定此时还没有施行。");
    public static readonly Refusal AdditionsTooHigh = Declare.Invalid(
        "This lot's budget is too high. Total follow-up purchases from the supplier would exceed the percentage of "
        + "the original contract value that the law allows.",
        "加上本次预算，添购资金总额超过原合同采购金额的法定比例。",
        "政府采购法 第三十一条（三）");
    public static readonly Refusal SourceNotInPublicity = Declare.Conflict(
        "Objections to a single-source purchase are accepted only during its public notice period.",
        "现在不在单一来源的公示期内。",
        Measures + "第三十九条",
        advice: Next.SeeProjectPage);
    public static readonly Refusal SourceObjectionsFull = Declare.Conflict(
        "No more objections to this single-source notice can be filed. The limits are five per party and 500 per lot.",
        "每个主体最多提出五次异议，每个采购包最多五百件。",
        advice: Next.LimitReached);
    public static readonly Refusal SourceInPublicity = Declare.Conflict(
        "The single-source public notice period has not ended.",
        "单一来源的公示期还没有届满。",
        Measures + "第三十八条",
        advice: Next.AwaitTime);
    public static readonly Refusal SourceNotObjected = Declare.Conflict(
        "No further justification is needed, because no objection to the single-source notice is outstanding.",
        "没有需要补充论证的异议。",
        Measures + "第四十条",
        advice: Next.SeeProjectPage);
    public static readonly Refusal SourceNotArgued = Declare.Conflict(
        "The single-source notice has received objections. Respond with a supplementary justification first.",
        "对单一来源公示的异议应当先补充论证。",
        Measures + "第四十条",
        advice: Next.TendereeAnswersFirst);
    public static readonly Refusal SourceNeedsNoApproval = Declare.Conflict(
        "This single-source purchase needs no approval, or its approval has already been recorded.",
        "本采购包不需要批准，或者批准已经登记。",
        Measures + "第四条",
        advice: Next.SeeProjectPage);
    public static readonly Refusal SourceApprovalDay = Declare.Invalid(
        "The approval must be dated between the end of the notice period and today, and not before any "
        + "supplementary justification.",
        "批准日期不得晚于今天，也不得早于公示期满和补充论证。",
        Measures + "第三十八条");
    public static readonly Refusal SourceNotApproved = Declare.Conflict(
        "This single-source purchase reaches the threshold for open tendering, so the finance department must "
        + "approve it before publication.",
        "达到公开招标数额标准的，未经财政部门批准不得开始采购。",
        "政府采购法 第二十七条；" + Measures + "第四条",
        advice: Next.TendereeActsFirst);

    /// <summary>All single-source refusals, in order of precedence.</summary>
    public static ImmutableArray<Refusal> All => Declare.InOrder;
}
