using System.Collections.Immutable;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Grains.Complaints;

/// <summary>Complaint refusals, in order of precedence.</summary>
public static class ComplaintRefusal
{
    private static readonly RefusalList Declare = new();

    public static readonly Refusal NotThisPerson = Declare.Forbidden(
        "Your role cannot perform this action.", "该操作不属于此角色。");
    public static readonly Refusal ComplaintKnown = Declare.Conflict(
        "A complaint with this number already exists.", "该投诉编号已存在。", advice: Next.CheckExistingRecord);
    public static readonly Refusal ComplaintUnknown = Declare.NotFound(
        "No complaint with this number was found.", "没有该投诉。");
    public static readonly Refusal ComplaintElsewhere = Declare.Conflict(
        "This action is not available at the complaint's current stage.", "投诉不在该操作的阶段。", advice: Next.AwaitTask);
    public static readonly Refusal TooManyPapers = Declare.Conflict(
        "This complaint already has the maximum number of documents.", "案件材料数量已达上限。", advice: Next.LimitReached);
    public static readonly Refusal NotComplainant = Declare.Forbidden(
        "Only the complainant can do this.", "只有投诉人可以办理。");
    public static readonly Refusal NothingToJoin = Declare.Conflict(
        "Your company has already filed or joined this complaint. Wait for the authority to accept it.",
        "贵单位已经是投诉人，请等待监督部门受理。",
        ComplaintMatter.JointArticle);
    public static readonly Refusal ComplaintNotJoint = Declare.Conflict(
        "A consortium's complaint must be made by all its members. Ask the complainant to have the other "
        + "members join, and decline the complaint if they do not.",
        "联合体的投诉应当由全体成员共同提出；请要求补正，由其他成员确认共同投诉，逾期未确认的不予受理。",
        ComplaintMatter.JointArticle);
    public static readonly Refusal MatterUnknown = Declare.NotFound(
        "The tender or lot named in the complaint was not found.", "没有该项目或者标段。");
    public static readonly Refusal CorrectionAskedOnce = Declare.Conflict(
        "The complainant can be asked to correct the complaint only once. Accept or decline it as submitted.",
        "已经要求补正过一次，应当决定是否受理。",
        "政府采购质疑和投诉办法 第二十一条",
        advice: Next.ChooseOtherDecision);
    public static readonly Refusal ComplaintGroundUnknown = Declare.Invalid(
        "This is not a statutory ground for declining a complaint.", "法律没有规定该不予受理的情形。");
    public static readonly Refusal CaseTextMalformed = Declare.Invalid(
        "Enter 1 to 2,000 characters in at most 40 paragraphs.", "须填写一至二千字的文字，不超过四十段。");
    public static readonly Refusal CaseNumberMissing = Declare.Invalid(
        "Enter the reference number of the written notice or decision.", "须填写通知书或者决定书的文号。");
    public static readonly Refusal CaseDayImpossible = Declare.Invalid(
        "This date does not fit the complaint's timeline. Past events must be in order and dated no later than "
        + "today. A correction deadline must be after today. The decision's delivery date can be recorded only once.",
        "已发生事项的日期不得晚于今天，也不得早于其依据的日期；补正期限须晚于今天；送达日期只能登记一次。");
    public static readonly Refusal PartiesMissing = Declare.Invalid(
        "List the parties that must reply to the complaint. Each must be registered and listed only once.",
        "须写明需要答复的当事人，且不得重复。");
    public static readonly Refusal WithdrawalMissing = Declare.Conflict(
        "The complainant has not withdrawn the complaint. Choose another outcome.",
        "投诉人没有撤回投诉，应当作出其他决定。",
        advice: Next.ChooseOtherDecision);
    public static readonly Refusal OrdersMisplaced = Declare.Invalid(
        "Remedies can be ordered only if the complaint is upheld in whole or in part. List each remedy once.",
        "投诉全部或者部分成立的，才能责令处理；每项只写一次。");

    public static readonly Refusal NothingOrdered = Declare.Conflict(
        "You have no corrective action to report. The decision on the complaint required none from you, or it has "
        + "already been reported.",
        "没有责令该主体处理的事项，或者已经报告执行情况。",
        advice: Next.AwaitTask);

    /// <summary>All refusals, in order of precedence.</summary>
    public static ImmutableArray<Refusal> All { get; } = Declare.InOrder;
}
