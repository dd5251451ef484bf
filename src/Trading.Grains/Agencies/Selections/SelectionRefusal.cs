using System.Collections.Immutable;
using System.Runtime.CompilerServices;
using Trading.Grains.Rounds;
using Trading.Grains.Shell;

namespace Trading.Grains.Selections;

/// <summary>Selection refusals, in order of precedence. Those of the draw are in <see cref="DrawRoundRefusal"/>.</summary>
public static class SelectionRefusal
{
    private const string Source = "docs/specification.md 网上中介超市";

    private static readonly List<Refusal> _all = [];

    public static readonly Refusal SelectionUnknown = Define("There is no selection with this number.", "没有该编号的选取项目。");
    public static readonly Refusal SelectionPublishedAlready = Define("A selection with this number has already been published.", "该编号的选取项目已经发布。");
    public static readonly Refusal SelectionRoleOther = Define("Your role cannot perform this action on a selection.", "选取项目的该操作不属于此角色。");
    public static readonly Refusal SelectionPartyOther = Define("Only another party can perform this action.", "该操作属于另一主体。");
    public static readonly Refusal SelectionStageOther = Define(
        "This action is not available at the selection's current stage.", "选取项目不在该操作的阶段。", Source);
    public static readonly Refusal SelectionTermsMalformed = Define(
        "A term of the notice is missing, invalid or above the limit for this selection method.", "公告内容不完整、格式不对，或者超出该选取方式的限额。", Source);
    public static readonly Refusal SelectionTermsOther = Define("These are not the terms that were published.", "与已发布的公告内容不一致。", Source);
    public static readonly Refusal EntryTooShort = Define("The application period is too short.", "报名时间不足。", Source);
    public static readonly Refusal KeeperCertificateNeeded = Define(
        "Quotes are sealed to the key-share holders: provide your encryption certificate.", "报价须密封给保管方：请提供本人的加密证书。", Source);
    public static readonly Refusal EntryOver = Define("Applications have closed.", "报名已经截止。", Source);
    public static readonly Refusal EntryNotOver = Define("Applications are still open.", "报名尚未截止。", Source);
    public static readonly Refusal AgencyNotEligible = Define(
        "The agency does not meet the conditions of this selection.", "该机构不符合选取条件。", Source);
    public static readonly Refusal QuoteWrong = Define(
        "The quote was not sealed by this agency for this selection, or the selection takes no quotes.", "报价没有按本次选取密封，或者本次选取不需要报价。", Source);
    public static readonly Refusal AgencyNotEntered = Define("This agency has not applied.", "该机构没有报名。");
    public static readonly Refusal EntrantsDiffer = Define("The list does not match the agencies that applied.", "与报名的机构不一致。");
    public static readonly Refusal QuoteHalfWrong = Define(
        "The content does not match what was sealed to this key-share holder.",
        "不是密封给该保管方的内容。", "docs/sealing.md 密封报价");
    public static readonly Refusal QuoteHalfReleased = Define(
        "This holder has already released its key share, or the other key share is missing.",
        "该保管方已经启封，或者另一方尚未启封。");
    public static readonly Refusal AgencyNotListed = Define("This agency is not on the short list.", "该机构不在入围名单中。");
    public static readonly Refusal SelectionReasonNeeded = Define("Enter a reason as one line of 1 to 500 characters.", "须写明理由（一行，1 至 500 字）。");
    public static readonly Refusal ContractOther = Define("This is not the contract that the owner recorded.", "与业主登记的合同不一致。");
    public static readonly Refusal ComplaintOpen = Define(
        "A complaint about the result is awaiting the supervisor's decision.", "对选取结果的投诉尚未处理。", Source);
    public static readonly Refusal ComplaintTooLate = Define("The time for complaints about the result is over.", "已过投诉期限。", Source);
    public static readonly Refusal NothingToDecide = Define("There is no such complaint, or it was decided.", "没有这项投诉，或者已有结论。");
    public static readonly Refusal RatingMalformed = Define("Rate each item from one to five stars.", "每项评价为一至五星。");
    public static readonly Refusal AgencyNotSelected = Define(
        "Before registering this kind of tender, select its agency in the agency market under the tender's number.",
        "此类项目的招标代理机构须先以该项目编号公开选取，再行登记。", Source);
    public static readonly Refusal ContractNotDue = Define(
        "The agency has not missed a deadline. If no period is running, record the contract to start one.",
        "中选机构没有逾期。尚无确认期限的，请先登记合同，期限随即起算。", Source);
    public static readonly Refusal RatingNotDue = Define("The owner's period for rating the service has not ended.", "业主仍在评价期限内。", Source);

    /// <summary>All refusals, in order of precedence.</summary>
    public static ImmutableArray<Refusal> All { get; } = [.. _all];

    private static Refusal Define(string english, string chinese, string? article = null, [CallerMemberName] string code = "")
    {
        var refusal = new Refusal(code, english, chinese, article);
        _all.Add(refusal);
        return refusal;
    }
}
