using System.Collections.Immutable;
using Trading.Grains.Shell;

namespace Trading.Grains.KeptPapers;

/// <summary>Refusals of document filing, in order of precedence.</summary>
public static class DocumentFilingRefusal
{
    private static readonly RefusalList Declare = new();

    public static readonly Refusal KeptPaperRoleOther = Declare.Forbidden(
        "Your role cannot handle this type of document; ask the attestation department. The reception and "
        + "organisation departments can file only tender plans, approvals, notices and tender documents.",
        "资料由见证部门保存；受理、组织部门可以保存招标计划、审批文件、公告和招标文件。");

    public static readonly Refusal KeptPaperTextWrong = Declare.Invalid(
        "Each text field for a filed document, such as its title or the location of the original, must be one line "
        + "of 1 to 300 characters.",
        "项目名称、资料名称、核对人、原件存放处和理由各为一行，1 至 300 个字符。");

    public static readonly Refusal KeptPaperDayAhead = Declare.Invalid(
        "The document's date cannot be in the future.", "资料的日期不能晚于今天。");

    public static readonly Refusal KeptPaperFileUnknown = Declare.Invalid(
        "The file must be a PDF, an image (PNG, JPEG), an office document or a zip archive.",
        "文件须为 PDF、图片（PNG、JPEG）、办公文档或者 zip 压缩包。");

    public static readonly Refusal KeptPaperLotUnknown = Declare.NotFound(
        "This tender has no lot with this code.", "该项目没有这个标段。");

    public static readonly Refusal KeptPaperBeforeOpening = Declare.Conflict(
        "Documents that name bidders can be filed only after the opening. For a paper-based tender, file the opening "
        + "record first.",
        "载有投标人的资料在开标之后保存；纸质招标的，先保存开标记录。",
        "招标投标法 第二十二条",
        advice: Next.AwaitOpening);

    public static readonly Refusal KeptPaperTwice = Declare.Conflict(
        "This file is already among the tender's filed documents.", "该文件已经保存。", advice: Next.DoneByAnother);

    public static readonly Refusal TooManyKeptPapers = Declare.Conflict(
        "A tender can have at most 2,000 filed documents.", "每个项目最多保存两千份资料。", advice: Next.LimitReached);

    public static readonly Refusal KeptPaperUnknown = Declare.NotFound(
        "The document does not exist, or is already marked as filed in error.", "没有该份资料，或者已经标记为误存。");

    /// <summary>All refusals, in order of precedence.</summary>
    public static ImmutableArray<Refusal> All { get; } = Declare.InOrder;
}
