using System.Collections.Immutable;
using Trading.Grains.Shell;

namespace Trading.Grains.Tenders;

/// <summary>Refusals that come from a tender's optional terms, its award panel and its published plan.</summary>
public static class TermsRefusal
{
    private static readonly RefusalList Declare = new();

    public static readonly Refusal TermNotAllowed = Declare.Invalid(
        "An optional clause in the tender documents is incomplete or conflicts with another clause.",
        "可选条款填写不完整，或者不能与其他条款同时采用。");

    public static readonly Refusal PlanMalformed = Declare.Invalid(
        "A procurement plan needs a name of at most 200 characters, a summary of requirements, a budget and an "
        + "expected month within the next five years.",
        "须填写名称（200 字以内）、需求概况、预算金额和今后五年之内的预计月份。");

    public static readonly Refusal PlanExists = Declare.Conflict(
        "A procurement plan with this id is already published.",
        "该编号的采购意向或者招标计划已经公开。",
        advice: Next.CheckExistingRecord);

    public static readonly Refusal PlanUnknown = Declare.NotFound(
        "This tenderee has no published procurement plan of this type and date. Check both, and that the plan has "
        + "not been withdrawn.",
        "招标人没有该类别、该日期的采购意向或者招标计划，或者已经撤回。");

    public static readonly Refusal PlanTooRecent = Declare.Invalid(
        "The procurement plan has been public for less than 30 days. Publish the tender notice later, or state why "
        + "the tender is urgent.",
        "采购意向或者招标计划公开不满三十日：请推迟发布公告，或者写明提前的理由。");

    public static readonly Refusal OpinionsMissing = Declare.Invalid(
        "Describe the strengths and risks of each candidate, in up to 2,000 characters each. Leave out bidders "
        + "that are not candidates.",
        "评定分离的，须对每名中标候选人写明优点和风险，各不超过 2,000 字；其他投标人不写。");

    public static readonly Refusal TieVoteMissing = Declare.Invalid(
        "The committee must break ties by vote. List only the tied bids, each once, in the order that the vote "
        + "decided, and record the votes and reasons.",
        "招标文件规定并列的由评标委员会表决：须按表决结果排出全部并列投标的先后，并写明表决情况和理由；没有并列的不填。",
        advice: Next.CorrectEntries, releasedStatus: 409);

    public static readonly Refusal EarlierLotFirst = Declare.Conflict(
        "An earlier lot must be decided first, because this tender's lots are awarded in the published order.",
        "兼投不兼中：须先确定顺序在前的标段的结果。",
        LotLimit.Article,
        advice: Next.TendereeActsFirst);

    public static readonly Refusal CandidatesOutdated = Declare.Conflict(
        "Publish this lot's award candidates again. A bidder was excluded for having won the maximum number of "
        + "lots, but is now eligible because another lot's result has changed.",
        "其他标段的结果已经改变，因兼投不兼中被排除的投标人恢复了中标资格，请重新公示本标段的结果。",
        LotLimit.Article);

    public static readonly Refusal LotLimitReached = Declare.Conflict(
        "This candidate has already won the maximum number of lots. Move to the next candidate.",
        "该候选人可以中标的标段数已满，请由下一名递补。",
        LotLimit.Article,
        advice: Next.TendereeUsesProjectPage);

    public static readonly Refusal PanelNotNeeded = Declare.Conflict(
        "This lot is not waiting for a decision by an award panel.",
        "本标段不采用评定分离，或者定标委员会已经作出决定。",
        advice: Next.SeeProjectPage);

    public static readonly Refusal PanelMalformed = Declare.Invalid(
        "The award panel must have the number of members stated in the tender documents. Each must be a "
        + "different person with the tenderee role.",
        "定标委员会的人数须与招标文件一致；成员不得重复，且须是有招标人角色的本单位人员。");

    public static readonly Refusal PanelConflict = Declare.Conflict(
        "A person who evaluated this lot or declared a conflict of interest cannot be on its award panel.",
        "参加过本标段评标或者已经申请回避的人员，不得担任定标委员会成员。",
        advice: new("由招标人另选定标委员会成员。", "The tenderee must choose another member for the award panel."));

    public static readonly Refusal PanelLimitReached = Declare.Conflict(
        "The award panel can hold at most 50 rounds of voting on a lot, including restarted rounds.",
        "每个标段最多组织五十次投票（含作废的）。",
        advice: Next.LimitReached);

    public static readonly Refusal NoEligibleCandidate = Declare.Conflict(
        "None of the candidates is still eligible to win. Record why each one is passed over, so that the lot ends "
        + "without an award.",
        "已经没有可以中标的候选人，请逐一办理递补，结束本标段。");

    public static readonly Refusal NotPanelMember = Declare.Forbidden(
        "You are not a member of this lot's award panel.", "您不是本标段定标委员会的成员。");

    public static readonly Refusal PanelStepOther = Declare.Conflict(
        "You can complete each step of the award panel's vote only once, when the panel reaches that step.",
        "这一步您已经办理，或者定标委员会还没有进行到这一步。",
        advice: Next.SeeProjectPage);

    public static readonly Refusal BallotNotAsSealed = Declare.Invalid(
        "The ballot that you are opening differs from the sealed ballot that you cast in the award panel's vote.",
        "这不是您密封的那张选票。");

    public static readonly Refusal BallotMalformed = Declare.Invalid(
        "Choose one candidate on your ballot and give a reason. In a ranked vote, rank all the candidates "
        + "instead of choosing one.",
        "选票须选一名候选人（排序票决的须排列全部候选人），并写明理由。");

    public static readonly Refusal DecisionMissing = Declare.Conflict(
        "Only the candidate chosen by the award panel can be awarded the lot.",
        "评定分离的，只能确定定标委员会选定的候选人为中标人。",
        advice: Next.CorrectEntries);

    public static readonly Refusal DelegationNeedsTenderee = Declare.Conflict(
        "The tenderee must sign this notice itself, because the notice grants or withdraws the committee's "
        + "authority to choose the winner.",
        "授权评标委员会确定中标人或者撤回授权的，须由招标人本人签署公告，不能由代理机构代签。",
        advice: new("由招标（采购）人登录，在草稿的最后一步签名。", "The tenderee must log in and sign in the draft's last step."));

    public static readonly Refusal NotCommitteesChoice = Declare.Invalid(
        "The lot must go to the committee's highest-ranked remaining candidate, because the tender documents "
        + "authorise the committee to choose the winner.",
        "招标文件已授权评标委员会确定中标人，只能向其确定的中标人发出中标通知书。",
        "招标投标法 第四十条",
        advice: Next.CorrectEntries, releasedStatus: 409);

    public static ImmutableArray<Refusal> All { get; } = Declare.InOrder;
}
