using System.Collections.Immutable;
using Trading.Grains.Shell;

namespace Trading.Grains.Dossiers;

/// <summary>
/// The reasons for refusing commands on dossiers and on authorities' requests to consult them (调阅), in order of
/// precedence.
/// </summary>
public static class DossierRefusal
{
    private static readonly RefusalList Declare = new();

    public static readonly Refusal DossierRoleOther = Declare.Forbidden(
        "Only the centre's attestation department can manage lot dossiers (archived records) and requests to access "
        + "them.",
        "卷宗和调阅由见证部门办理。");

    public static readonly Refusal LotStillRuns = Declare.Conflict(
        "This lot has no dossier (archived records): it has not ended yet, or it ended before dossiers became "
        + "mandatory.",
        "该标段没有卷宗：招标投标活动尚未结束，或者在办法施行之前已经结束。",
        DossierSchedule.Clock.Source,
        advice: Next.AskRecordsStaff);

    public static readonly Refusal TooManySupplements = Declare.Conflict(
        "A lot's dossier (archived records) can have at most 1,000 volumes.",
        "一个标段的卷宗最多一千册。",
        advice: Next.LimitReached);

    public static readonly Refusal NothingToFile = Declare.Conflict(
        "There is nothing to add to this lot's dossier: no document is new since its last volume was compiled.",
        "上一册形成之后没有新的材料，无需补充。",
        advice: Next.AwaitTask);

    public static readonly Refusal VolumeUnknown = Declare.NotFound(
        "This lot's dossier has no volume with this number.", "卷宗没有这一册。");

    public static readonly Refusal VolumeSignedAlready = Declare.Conflict(
        "This volume of the lot's dossier has already been countersigned.", "这一册已经会签。", advice: Next.AlreadyDone);

    public static readonly Refusal CountersignerIsCentre = Declare.Forbidden(
        "Countersign the lot's dossier with your personal signing key, not the centre's.", "请用本人的密钥会签，不能用交易中心的密钥。");

    public static readonly Refusal CaseNumberTaken = Declare.Conflict(
        "Another dossier access request already has this number.", "这个调阅编号已经用过。", advice: Next.CheckExistingRecord);

    public static readonly Refusal CaseBeforeLaw = Declare.Conflict(
        "Requests to access dossiers cannot be registered until the regulation that governs them takes effect.",
        "办法施行之日起才登记调阅。",
        DossierSchedule.Current.Cases,
        advice: Next.AskRecordsStaff);

    public static readonly Refusal CaseWithoutPaper = Declare.Invalid(
        "Access to a dossier requires the authority's written request. Enter its reference number on one line "
        + "and attach a scan (PDF, OFD or image, at most 50 MB).",
        "调阅须有文书：请填写文号，并上传扫描件（PDF、OFD 或者图片，不超过 50 MB）。",
        DossierSchedule.Current.Cases);

    public static readonly Refusal CaseUnexplained = Declare.Invalid(
        "Enter the authority (at most 60 characters) and the purpose of access (at most 200), each on one line.",
        "请写明调阅机关（一行，不超过六十个字符）和调阅事由（一行，不超过二百个字符）。");

    public static readonly Refusal CaseOfficersWrong = Declare.Invalid(
        "Name two different investigating officers, using at most 60 characters for each name.",
        "请填写两名不同的办案人员，每人不超过六十个字符。");

    public static readonly Refusal CaseEndWrong = Declare.Invalid(
        "The period of access to the dossier must end between today and 366 days from now.", "调阅期限不能早于今天，最长三百六十六天。");

    public static readonly Refusal CaseReaderWrong = Declare.Invalid(
        "Only an organisation registered as a supervisory or audit authority can be allowed to view a dossier from "
        + "its own account.",
        "只有登记为行政监督部门或者审计机构的主体才能自行登录查阅。");

    public static readonly Refusal CaseUnknown = Declare.NotFound(
        "No dossier access request with this number was found.", "没有这项调阅。");

    public static readonly Refusal CaseEnded = Declare.Conflict(
        "The period of access to this dossier has ended. Further access needs a new written request.",
        "调阅期限已过或者已经结束，再次查阅须有新的文书。",
        DossierSchedule.Current.Cases,
        advice: new("由调阅机关出具新的文书，交易中心重新登记。", "The requesting body issues a new order, and the centre registers it."));

    public static readonly Refusal OutsideOfCase = Declare.Forbidden(
        "This material is not covered by the authority's written request for access.",
        "这不在调阅文书所列的范围之内。",
        DossierSchedule.Current.Cases);

    public static readonly Refusal TooManyLooks = Declare.Conflict(
        "This dossier access request has reached its limit of 10,000 views. Register a new request.",
        "每项调阅最多一万次查阅，请另行登记。");

    /// <summary>All refusals, in order of precedence.</summary>
    public static ImmutableArray<Refusal> All { get; } = Declare.InOrder;
}
