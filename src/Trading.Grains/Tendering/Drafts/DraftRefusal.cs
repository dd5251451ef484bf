using Trading.Grains.Shell;

namespace Trading.Grains.Drafts;

/// <summary>The reasons for refusing a command on a draft, in order of precedence.</summary>
public static class DraftRefusal
{
    /// <summary>The caller's role or party may not send this command.</summary>
    public static readonly Refusal NotThisActor = new(
        "NotThisActor", "You are not permitted to perform this action.", "当前操作人无权办理此事项。");

    /// <summary>No such draft.</summary>
    public static readonly Refusal DraftUnknown = new("DraftUnknown", "The requested draft was not found.", "没有此草稿。");

    /// <summary>A draft with this id already exists.</summary>
    public static readonly Refusal DraftKnown = new("DraftKnown", "A draft with this id already exists.", "该编号的草稿已存在。");

    /// <summary>A credit code is invalid, or the tenderee is its own agency.</summary>
    public static readonly Refusal TendereeInvalid = new(
        "TendereeInvalid",
        "The credit codes of the tenderee and its agency must be valid and different from each other.",
        "招标人或代理机构的统一社会信用代码无效，或二者相同。",
        "GB 32100-2015");

    /// <summary>No such template.</summary>
    public static readonly Refusal TemplateUnknown = new(
        "TemplateUnknown",
        "The requested template was not found.",
        "没有此模板。");

    /// <summary>The draft's state does not allow this command.</summary>
    public static readonly Refusal DraftElsewhere = new(
        "DraftElsewhere", "This action is not available in the draft's current state.", "草稿当前状态不能办理此事项。");

    /// <summary>The command would exceed a limit.</summary>
    public static readonly Refusal DraftFull = new(
        "DraftFull",
        "This change cannot be saved, because it would exceed one of the draft's limits.",
        "草稿已达上限。");

    /// <summary>The command names a field that drafts do not have.</summary>
    public static readonly Refusal FieldUnknown = new(
        "FieldUnknown",
        "The request names a field that does not exist in a tender draft.",
        "草稿没有此栏目。");

    /// <summary>A value is too long or has unprintable characters.</summary>
    public static readonly Refusal FieldMalformed = new(
        "FieldMalformed", "A value is too long or contains unprintable characters.", "内容过长或含不可打印字符。");

    /// <summary>
    /// The field cannot be edited. Once the tender is registered, only its times and place may change.
    /// </summary>
    public static readonly Refusal FieldFixed = new(
        "FieldFixed",
        "The tender is already registered with this content, so only its times and location can be changed.",
        "项目已按此内容登记，只能再改时间与地点。");

    /// <summary>Another user changed the same field after the caller read it.</summary>
    public static readonly Refusal FieldMoved = new(
        "FieldMoved", "Another user has changed the same field. Review the change, then save again.", "他人同时改动了同一栏目，请看过之后再保存。");

    /// <summary>The draft changed after the caller viewed it.</summary>
    public static readonly Refusal RevisionMoved = new(
        "RevisionMoved", "The draft has changed since you viewed it. Refresh and try again.", "草稿在您查看之后又有改动，请刷新后再办。");

    /// <summary>The file's name or size is invalid.</summary>
    public static readonly Refusal FileMalformed = new(
        "FileMalformed", "A file's name or size is invalid.", "文件名或大小不可用。");

    /// <summary>The file to remove does not exist.</summary>
    public static readonly Refusal FileUnknown = new("FileUnknown", "This file was not found in the draft.", "没有此文件。");

    /// <summary>A custodian is duplicated or has invalid certificates.</summary>
    public static readonly Refusal CustodianUnfit = new(
        "CustodianUnfit",
        "List each key custodian only once, with valid signing and encryption certificates.",
        "保管人重复，或其证书不可用于此。",
        "docs/spec/sealing.md policy/1");

    /// <summary>The required remarks or reason are missing or too long.</summary>
    public static readonly Refusal RemarksMissing = new(
        "RemarksMissing", "A required comment or reason is empty or too long.", "缺少意见或理由，或过长。");

    /// <summary>The draft is incomplete; the checks give details.</summary>
    public static readonly Refusal DraftIncomplete = new(
        "DraftIncomplete", "The draft is incomplete. Its list of checks shows what is missing.", "草稿尚不完整，请看逐项检查。");

    /// <summary>The tender's registration does not match the draft's content.</summary>
    public static readonly Refusal RegistrationDiffers = new(
        "RegistrationDiffers", "The registered tender differs from the draft.", "登记内容与草稿不符。");

    /// <summary>The signed text does not match the statement generated from the draft.</summary>
    public static readonly Refusal TextDiffers = new(
        "TextDiffers", "The signed text does not match this draft.", "所签文本不是本草稿的文本。");

    /// <summary>All refusals, in order of precedence.</summary>
    public static IReadOnlyList<Refusal> All { get; } =
    [
        NotThisActor, DraftUnknown, DraftKnown, TendereeInvalid, TemplateUnknown, DraftElsewhere, DraftFull, FieldUnknown,
        FieldMalformed, FieldFixed, FieldMoved, RevisionMoved, FileMalformed, FileUnknown, CustodianUnfit, RemarksMissing,
        DraftIncomplete, RegistrationDiffers, TextDiffers,
    ];
}
