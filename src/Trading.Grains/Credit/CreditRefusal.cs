using System.Collections.Immutable;
using Trading.Grains.Shell;

namespace Trading.Grains.Credit;

/// <summary>
/// Credit register refusals, in order of precedence. A caller with the wrong role gets <c>PoolRefusal.NotThisRole</c>.
/// </summary>
public static class CreditRefusal
{
    private const string Source = "docs/concepts/parties/credit.md";

    private static readonly RefusalList Declare = new();

    public static readonly Refusal CreditListUnknown = Declare.NotFound(
        "The requested public credit list was not found.", "没有这份名单。", Source);
    public static readonly Refusal CreditListAhead = Declare.Invalid(
        "The credit list's date cannot be in the future.", "名单日期晚于今天。", Source);
    public static readonly Refusal CreditListOlder = Declare.Conflict(
        "A more recent version of this credit list has already been loaded.",
        "已经载入日期更晚的名单。",
        Source,
        advice: new("请核对名单日期，载入最新的名单。", "Check the list's date and load the latest one."));
    public static readonly Refusal CreditListUnreadable = Declare.Invalid(
        "The credit list cannot be read. It must be a complete table of at most 300,000 rows. Download it again "
        + "as .xlsx, .xls or .csv.",
        "文件不是能读取的表格、下载不完整，或者超过 30 万行。请重新下载 .xlsx、.xls 或 .csv 文件。",
        Source);
    public static readonly Refusal CreditColumnsMissing = Declare.Invalid(
        "The credit list is missing required columns. Add them, or rename the headings to match the template.",
        "表格缺少必需的列。请补上，或按空白模板修改表头。",
        Source);
    public static readonly Refusal CreditColumnUnclear = Declare.Invalid(
        "This column's meaning or unit is unclear. Rename it 罚款金额（元） for fines in yuan, 罚款金额（万元） for fines in "
        + "10,000 yuan or 期满日期 for end dates. Delete it if it is unrelated.",
        "这一列可能是罚款金额或期满日期，但含义或单位不明。请把表头改为“罚款金额（元）”“罚款金额（万元）”或“期满日期”；无关的请删除该列。",
        Source);
    public static readonly Refusal CreditCodesWrong = Declare.Invalid(
        "The listed rows contain invalid unified social credit codes. Check the codes against the official list and "
        + "format their cells as text.",
        "这些行的统一社会信用代码有误。请对照发布机关的原文更正，并以文本格式保存。",
        "GB 32100-2015");
    public static readonly Refusal CreditRowsWrong = Declare.Invalid(
        "These rows of the credit list are invalid. Each needs a decision number and a start date (such as "
        + "2026-03-01) no later than the list's date. End dates must follow start dates, and fines must be "
        + "numbers.",
        "这些行的内容不能使用。请填写文号；日期写作 2026-03-01，起始日期不晚于名单日期，期满日期晚于起始日期；金额写数字。",
        Source);
    public static readonly Refusal CreditListEmpty = Declare.Invalid(
        "The credit list contains no organisations. Download the list of legal entities that shows their full "
        + "credit codes.",
        "名单中没有任何单位。请下载带有完整统一社会信用代码的法人名单。",
        Source);
    public static readonly Refusal CreditTotalDiffers = Declare.Invalid(
        "The number of rows in the uploaded credit list differs from the total published by the issuing authority.",
        "文件的行数与发布机关公布的总数不符。",
        Source);
    public static readonly Refusal CreditListShrunk = Declare.Conflict(
        "This credit list may be incomplete: it has fewer than half as many rows as the previous one. If it is "
        + "complete, enter the total that its issuer published.",
        "名单不到上一份的一半，可能下载不完整。确认完整的，请填写发布机关公布的总数。",
        Source);
    public static readonly Refusal PenaltyMalformed = Declare.Invalid(
        "A detail of the penalty decision is missing or not allowed. Correct the field named in this error.",
        "处罚信息不完整，或者有内容不能使用。",
        Source);
    public static readonly Refusal PenaltyTooLong = Declare.Invalid(
        "The length of the ban is outside the statutory range.", "取消资格的期限不符合法律规定。");
    public static readonly Refusal PenaltyTwice = Declare.Conflict(
        "This penalty decision has already been recorded.", "该决定书已经登记。", advice: Next.DoneByAnother);
    public static readonly Refusal PenaltyUnknown = Declare.NotFound(
        "The penalty does not exist or is no longer published.", "没有这项处罚，或者已经不再公示。");
    public static readonly Refusal PenaltyOfOther = Declare.Forbidden(
        "A company can appeal only against its own penalties.", "只能对本单位的处罚提出申诉。");
    public static readonly Refusal PenaltyNotAppealed = Declare.Conflict(
        "There is no pending appeal against this penalty.", "没有待处理的申诉。", advice: Next.AwaitTask);
    public static readonly Refusal PenaltyAppealed = Declare.Conflict(
        "An appeal against this penalty has already been filed.", "已经提出过申诉。", advice: Next.DoneByAnother);
    public static readonly Refusal PenaltyDecidedBySame = Declare.Forbidden(
        "The person who imposed the penalty cannot decide the appeal.", "作出处罚的人不得处理申诉。", advice: Next.AskColleague);
    public static readonly Refusal PenaltyReasonMissing = Declare.Invalid(
        "Enter a reason of 1 to 500 characters.", "须写明理由（1 至 500 字）。");
    public static readonly Refusal PenaltyStillRuns = Declare.Conflict(
        "This penalty cannot be removed from the public credit record until the ban that it imposes has expired.",
        "附带期限的处罚在期限届满前不得提前终止公示。",
        "招标投标领域信用管理暂行办法 第十三条",
        advice: new("被处罚的一方可以在期限届满之后再申请。", "The penalised party can apply after the penalty expires."));

    /// <summary>All refusals, in order of precedence.</summary>
    public static ImmutableArray<Refusal> All { get; } = Declare.InOrder;
}
