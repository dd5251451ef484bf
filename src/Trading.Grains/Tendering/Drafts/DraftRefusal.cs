using Trading.Grains.Shell;

namespace Trading.Grains.Drafts;

/// <summary>The reasons for refusing a command on a draft, in order of precedence.</summary>
public static class DraftRefusal
{
    private static readonly RefusalList Declare = new();

    /// <summary>The caller's role or party may not send this command.</summary>
    public static readonly Refusal NotThisActor = Declare.Forbidden(
        "You are not permitted to perform this action.", "当前操作人无权办理此事项。");

    /// <summary>No such draft.</summary>
    public static readonly Refusal DraftUnknown = Declare.NotFound("The requested draft was not found.", "没有此草稿。");

    /// <summary>A draft with this id already exists.</summary>
    public static readonly Refusal DraftKnown = Declare.Conflict(
        "A draft with this id already exists.", "该编号的草稿已存在。", advice: Next.CheckExistingRecord);

    /// <summary>A credit code is invalid, or the tenderee is its own agency.</summary>
    public static readonly Refusal TendereeInvalid = Declare.Invalid(
        "The credit codes of the tenderee and its agency must be valid and different from each other.",
        "招标人或代理机构的统一社会信用代码无效，或二者相同。",
        "GB 32100-2015");

    /// <summary>No such template.</summary>
    public static readonly Refusal TemplateUnknown = Declare.Invalid("The requested template was not found.", "没有此模板。");

    /// <summary>The draft's state does not allow this command.</summary>
    public static readonly Refusal DraftElsewhere = Declare.Conflict(
        "This action is not available in the draft's current state.",
        "草稿当前状态不能办理此事项。",
        advice: new("请刷新草稿页面，其中写有现在由哪一方办理。", "Reload the draft, which says whose turn it is."));

    /// <summary>The command would exceed a limit.</summary>
    public static readonly Refusal DraftFull = Declare.Conflict(
        "This change cannot be saved, because it would exceed one of the draft's limits.",
        "草稿已达上限。",
        advice: Next.LimitReached);

    /// <summary>The command names a field that drafts do not have.</summary>
    public static readonly Refusal FieldUnknown = Declare.Invalid(
        "The request names a field that does not exist in a tender draft.", "草稿没有此栏目。");

    /// <summary>A value is too long or has unprintable characters.</summary>
    public static readonly Refusal FieldMalformed = Declare.Invalid(
        "A value is too long or contains unprintable characters.", "内容过长或含不可打印字符。");

    /// <summary>
    /// The field cannot be edited. Once the tender is registered, only its times and place may change.
    /// </summary>
    public static readonly Refusal FieldFixed = Declare.Conflict(
        "The tender is already registered with this content, so only its times and location can be changed.",
        "项目已按此内容登记，只能再改时间与地点。",
        advice: Next.CorrectByAmendment);

    /// <summary>Another user changed the same field after the caller read it.</summary>
    public static readonly Refusal FieldMoved = Declare.Conflict(
        "Another user has changed the same field. Review the change, then save again.", "他人同时改动了同一栏目，请看过之后再保存。");

    /// <summary>The draft changed after the caller viewed it.</summary>
    public static readonly Refusal RevisionMoved = Declare.Conflict(
        "The draft has changed since you viewed it. Refresh and try again.", "草稿在您查看之后又有改动，请刷新后再办。");

    /// <summary>The file's name or size is invalid.</summary>
    public static readonly Refusal FileMalformed = Declare.Invalid("A file's name or size is invalid.", "文件名或大小不可用。");

    /// <summary>The file to remove does not exist.</summary>
    public static readonly Refusal FileUnknown = Declare.NotFound(
        "This file was not found in the draft.", "没有此文件。", advice: Next.StartStepAgain, releasedStatus: 409);

    /// <summary>A custodian is duplicated or has invalid certificates.</summary>
    public static readonly Refusal CustodianUnfit = Declare.Invalid(
        "List each key custodian only once, with valid signing and encryption certificates.",
        "保管人重复，或其证书不可用于此。",
        "docs/spec/sealing.md policy/1");

    /// <summary>The required remarks or reason are missing or too long.</summary>
    public static readonly Refusal RemarksMissing = Declare.Invalid(
        "A required comment or reason is empty or too long.", "缺少意见或理由，或过长。");

    /// <summary>The draft is incomplete; the checks give details.</summary>
    public static readonly Refusal DraftIncomplete = Declare.Invalid(
        "The draft is incomplete. Its list of checks shows what is missing.", "草稿尚不完整，请看逐项检查。");

    /// <summary>The tender's registration does not match the draft's content.</summary>
    public static readonly Refusal RegistrationDiffers = Declare.Invalid(
        "The registered tender differs from the draft.", "登记内容与草稿不符。");

    /// <summary>The signed text does not match the statement generated from the draft.</summary>
    public static readonly Refusal TextDiffers = Declare.Invalid(
        "The signed text does not match this draft.", "所签文本不是本草稿的文本。");

    /// <summary>All refusals, in order of precedence.</summary>
    public static IReadOnlyList<Refusal> All { get; } =
    [
        NotThisActor, DraftUnknown, DraftKnown, TendereeInvalid, TemplateUnknown, DraftElsewhere, DraftFull, FieldUnknown,
        FieldMalformed, FieldFixed, FieldMoved, RevisionMoved, FileMalformed, FileUnknown, CustodianUnfit, RemarksMissing,
        DraftIncomplete, RegistrationDiffers, TextDiffers,
    ];
}
