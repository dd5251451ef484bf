using Trading.Grains.Shell;

namespace Trading.Web.Platform.Identity;

/// <summary>Refusals of an irreversible command's step-up signature, in the order of the checks.</summary>
internal static class StepUpRefusal
{
    private static readonly RefusalList Declare = new();

    private const string Article = "电子签名法 第十三条";

    public static readonly Refusal StepUpNeeded = Declare.NeedsSignature(
        "This action is irreversible and must be confirmed with a new signature (step-up/1).",
        "此事项办理后不可撤回，须由您当场签署办理确认书（step-up/1）。",
        Article);

    public static readonly Refusal StepUpMalformed = Declare.BadRequest(
        "The confirmation must be in the step-up/1 format and have exactly one signature.",
        "办理确认书不是由一人签名的 step-up/1 记录。",
        "docs/spec/sealing.md step-up/1");

    public static readonly Refusal StepUpOriginDiffers = Declare.Forbidden(
        "The confirmation was signed for a different website address.", "办理确认书所指网站与本站不符。");

    public static readonly Refusal StepUpCertificateDiffers = Declare.Forbidden(
        "The confirmation was not signed with the certificate you are logged in with.",
        "办理确认书不是用您登录所用的证书签署的。",
        Article);

    public static readonly Refusal StepUpActDiffers = Declare.Invalid(
        "The signed confirmation is for a different action. Confirm this action and sign again.", "办理确认书所指的不是这一事项。");

    public static readonly Refusal StepUpContentDiffers = Declare.Invalid(
        "The submitted content differs from what you confirmed with your signature.", "办理确认书所指内容与提交的内容不符。");

    public static readonly Refusal StepUpCertificateRefused = Declare.Forbidden(
        "The certificate is no longer valid on this platform.", "证书在本平台已无效。", Article);

    public static readonly Refusal StepUpSignatureInvalid = Declare.Invalid(
        "The confirmation's signature does not match the text and certificate.", "办理确认书的签名与文本或证书不符。", Article);

    public static readonly Refusal StepUpChallengeUnknown = Declare.Conflict(
        "This confirmation is not valid. Each one must be requested from the server and used once, within two "
            + "minutes. Sign again.",
        "办理确认书已使用、已超过两分钟或从未申请，请重新签署。");
}
