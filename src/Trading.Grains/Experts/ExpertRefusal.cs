using System.Collections.Immutable;
using Trading.Grains.Pools;
using Trading.Grains.Shell;

namespace Trading.Grains.Experts;

/// <summary>Refusals of expert pool commands, in order of precedence.</summary>
public static class ExpertRefusal
{
    private const string ExpertRegulation = "评标专家和评标专家库管理办法";

    private static readonly RefusalList Declare = new();

    public static readonly Refusal NotThisRole = Declare.Include(PoolRefusal.NotThisRole);
    public static readonly Refusal TooManyExperts = Declare.Invalid(
        "Enter 1 to 1,000 experts at a time.", "一次录入 1 至 1000 名专家。");
    public static readonly Refusal ExpertMalformed = Declare.Invalid(
        "An expert in the list has a missing or wrongly formatted detail, such as the name or specialty code. "
        + "Correct the row named in this error.",
        "专家信息不完整，或者文字、专业代码的格式不对。",
        "评标专家专业分类标准（发改法规〔2010〕1538号）");
    public static readonly Refusal WorkbookMalformed = Declare.Invalid(
        "The expert list must be a table in an .xlsx or .json file, with at most 100,000 rows.",
        "这不是专家表（.xlsx 或 .json），或者超过十万行。",
        advice: Next.CorrectWorkbook, releasedStatus: 409);
    public static readonly Refusal ExpertTwice = Declare.Invalid(
        "Two expert records have the same expert number, identity or certificate. Each person can be registered as "
        + "an expert only once.",
        "同一编号、人员或者证书对应两名专家，一人会占两个席位。",
        "招标投标法 第三十七条");
    public static readonly Refusal NumberOfOther = Declare.Conflict(
        "This expert number cannot be reused, because it belongs to another person and is linked to their history.",
        "该编号属于另一人，其考评与评审记录随编号保存。",
        advice: Next.CheckExistingRecord);
    public static readonly Refusal ExpertBarred = Declare.Conflict(
        "The person is banned from evaluation committees or permanently disqualified.",
        "该人员在禁止参加评标的期限内，或者已被取消资格。",
        "招标投标法实施条例 第七十一条",
        advice: new(
            "请另选专家；认为处理有误的，由本人向作出决定的监督部门反映。",
            "Choose another expert. The person can take up the ban with the authority that imposed it."));
    public static readonly Refusal ShareMalformed = Declare.Invalid(
        "An agreement to share experts must specify another region, 1 to 100 specialties and an end date that is after "
        + "its start and within five years.",
        "共享须写明另一区域、1 至 100 个专业，以及晚于开始时间、五年之内的截止时间。",
        ExpertRegulation,
        advice: Next.CorrectEntries, releasedStatus: 409);
    public static readonly Refusal ShareUnknown = Declare.NotFound(
        "This agreement to share experts between regions was not found, has ended or has already been accepted.",
        "没有这项共享，或者已经同意、已经结束。",
        advice: Next.RequestAgain, releasedStatus: 409);
    public static readonly Refusal AgreedBySame = Declare.Forbidden(
        "The person who proposed sharing experts cannot accept on behalf of the other region.",
        "提出共享的人不得代另一区域同意。",
        advice: Next.AskColleague, releasedStatus: 409);
    public static readonly Refusal ExpertUnknown = Declare.NotFound(
        "No expert with this number is registered in the expert pool.", "专家库中没有该编号。");
    public static readonly Refusal DisqualificationUnknown = Declare.NotFound(
        "There is no removal to report to the organisation that recommended this expert. The expert's removal "
        + "notice was not found or has already been reported.",
        "没有该出库公告，或者已经通报。");
    public static readonly Refusal UnitNoteWrong = Declare.Invalid(
        "Enter the organisation's name on one line (up to 100 characters), and a date between the expert's "
        + "removal and today.",
        "请用一行（不超过一百个字符）写明单位，日期应在出库之日至今天之间。");
    public static readonly Refusal InvitationMalformed = Declare.Invalid(
        "Each invitation needs an expert number and a new invitation code, without duplicates.",
        "每份邀请须有专家编号和新的邀请码，且不得重复。");
    public static readonly Refusal ExpertBoundAlready = Declare.Conflict(
        "This expert's account already has a digital certificate. If it can no longer be used, replace it at "
        + "/register/successor.",
        "该专家已经绑定证书。密钥不能再用的，请办理密钥接替（/register/successor）。");
    public static readonly Refusal InvitationTime = Declare.Invalid(
        "An invitation must expire in the future, within 30 days.", "邀请的截止时间应在将来，且不超过 30 天。");
    public static readonly Refusal InvitationOver = Declare.NotFound(
        "This invitation is no longer valid. Ask the centre for a new one.", "该邀请已经用过、被撤销或者已过期：请向交易中心再要一个。");
    public static readonly Refusal PersonNeeded = Declare.Forbidden(
        "An expert must link a personal certificate, not an organisation's.", "专家须用本人的证书绑定，不能用单位的证书。");
    public static readonly Refusal InvitationOfOther = Declare.Forbidden(
        "The name on the certificate is not the invited expert's. Use your own certificate, or ask the centre to "
        + "correct the name.",
        "证书上的姓名与受邀专家不同：请换用本人的证书；中心把姓名录错了的，请中心更正。");
    public static readonly Refusal ExpertListChanged = Declare.Conflict(
        "The list of experts has changed since you viewed it. Reload the page and check the list again.",
        "名单与您看到的已经不同，请刷新后重新核对。");
    public static readonly Refusal EnteredBySame = Declare.Forbidden(
        "The person who entered the experts cannot approve them.",
        "录入人员不得审核。",
        "docs/concepts/procedure.md 三科室相互制约",
        advice: Next.AskColleague);
    public static readonly Refusal ExpertUnbound = Declare.Conflict(
        "The experts cannot be approved in bulk, because some have not linked a digital certificate to their "
        + "account. Approve them one by one, or wait until all have linked one.",
        "名单中有人尚未绑定证书：不认识的人不能随整张名单一起通过。请逐人核对后审核，或者等他们绑定。");
    public static readonly Refusal SeatUnbound = Declare.Conflict(
        "An expert drawn for the committee cannot log in, because their account has no digital certificate. Ask "
        + "reception staff to invite the expert to add one (at /experts), then reload this page.",
        "有抽中的专家尚未绑定证书，登录不了：请受理科在“专家库”当场为其生成邀请链接，绑定之后刷新再办理。");
    public static readonly Refusal PointsMalformed = Declare.Invalid(
        "Deduct between 1 and 12 points from an expert at a time.",
        "一次扣 1 至 12 分。",
        ExpertRegulation,
        advice: Next.CorrectEntries, releasedStatus: 409);
    public static readonly Refusal NothingToDispute = Declare.Conflict(
        "You have no such record, or it was already disputed, or the meeting was more than seven days ago.",
        "没有这条应答记录，或者已经提出异议，或者评审已过七日。",
        advice: new("仍有疑问的，请直接联系监督部门。", "Contact the supervisor directly if you still have doubts."));
    public static readonly Refusal NothingToAppeal = Declare.Include(PoolRefusal.NothingToAppeal);
    public static readonly Refusal DecidedBySame = Declare.Include(PoolRefusal.DecidedBySame);
    public static readonly Refusal TimeMalformed = Declare.Include(PoolRefusal.TimeMalformed);
    public static readonly Refusal ReasonNeeded = Declare.Include(PoolRefusal.ReasonNeeded);

    /// <summary>All refusals, in order of precedence.</summary>
    public static ImmutableArray<Refusal> All { get; } = Declare.InOrder;
}
