using System.Collections.Immutable;
using Trading.Grains.Shell;

namespace Trading.Grains.Papers;

/// <summary>
/// Refusals of credential commands, in order of precedence. A sender with the wrong role gets
/// <c>PoolRefusal.NotThisRole</c> instead.
/// </summary>
public static class CredentialRefusal
{
    private static readonly RefusalList Declare = new();

    public static readonly Refusal PapersOfOther = Declare.Forbidden(
        "A company can add and remove only its own credentials.", "只能办理本单位的企业资料。");
    public static readonly Refusal PaperMalformed = Declare.Invalid(
        "A detail of the company's licence or other credential is missing or not allowed. Correct the field named "
        + "in this error.",
        "企业资料不完整，或者有内容不能使用。");
    public static readonly Refusal PaperOver = Declare.Invalid(
        "This company credential cannot be accepted, because its expiry date has passed.", "证书已经过期。");
    public static readonly Refusal PaperTwice = Declare.Conflict(
        "This file has already been added to the company's credentials.", "该文件已经录入。", advice: Next.DoneByAnother);
    public static readonly Refusal TooManyCompanyPapers = Declare.Conflict(
        "A company can have at most 1,000 credentials. Remove unused ones first.", "企业资料最多一千份，请先删除不用的。");
    public static readonly Refusal PaperUnknown = Declare.NotFound(
        "This credential was not found in the company's records.", "没有这份资料。");
    public static readonly Refusal PaperReviewed = Declare.Conflict(
        "The trading centre's reception staff have already verified or rejected this company credential.",
        "该资料已经核验或者退回。",
        advice: Next.DoneByAnother);
    public static readonly Refusal PaperReasonMissing = Declare.Invalid(
        "Enter the reason for returning the credential, on one line.", "请用一行说明退回的原因。");

    /// <summary>All refusals, in order of precedence.</summary>
    public static ImmutableArray<Refusal> All { get; } = Declare.InOrder;
}
