using Trading.Grains.Shell;

namespace Trading.Grains.Signatures;

/// <summary>Shared refusals of signatures and signed statements.</summary>
public static class SignatureRefusal
{
    private static readonly RefusalList Declare = new();

    public static readonly Refusal CertificateMalformed = Declare.Invalid(
        "A digital certificate in the request is missing or not in a readable format.", "证书无法读取。", "电子签名法 第十三条");

    public static readonly Refusal CertificateNotActors = Declare.Forbidden(
        "Use the same certificate that you logged in with.", "证书不是登录所用证书。", "电子签名法 第十三条");

    public static readonly Refusal IdentityNumberExposed = Declare.Invalid(
        "This text or certificate would be published, and it contains an identity number. Remove the number, or ask "
        + "the CA for a certificate without it.",
        "该内容或者证书将会公开，其中含有身份证件号码。请删去号码，或者向 CA 申请不含证件号码的证书。");

    public static readonly Refusal CertificateOfAnother = Declare.Forbidden(
        "The certificate was issued to a different organisation: its unified social credit code does not match.",
        "证书所载统一社会信用代码属于他人。",
        "电子签名法 第十三条");

    public static readonly Refusal SuccessorBidsItself = Declare.Conflict(
        "This certificate belongs to your company's legal successor. Take part in new tenders under the "
        + "successor's credit code.",
        "该单位已由本证书所载代码的单位承继：尚未参加的项目，请以承继单位的名义参加。",
        "招标投标法实施条例 第三十八条");

    public static readonly Refusal CertificateUsage = Declare.Invalid(
        "This type of certificate cannot be used here. Signing and encryption each need a certificate issued "
        + "for that purpose.",
        "证书用途不符。",
        "电子签名法 第十三条");

    public static readonly Refusal CertificateNotValid = Declare.Invalid(
        "The certificate has expired or is not yet valid.", "证书不在有效期内。", "电子签名法 第十三条");

    public static readonly Refusal SignatureMissing = Declare.Invalid(
        "A required signature is missing.", "缺少必需的签名。", "电子签名法 第十三条");

    public static readonly Refusal SignatureInvalid = Declare.Invalid(
        "A digital signature does not match the text that was submitted with it.", "签名与文本不符。", "电子签名法 第十三条");

    public static readonly Refusal StatementMalformed = Declare.Invalid(
        "The signed statement is not in the required format.", "声明文本格式不符。", "docs/spec/sealing.md 记录登记表");

    public static readonly Refusal StatementDiffers = Declare.Invalid(
        "A field in the signed statement differs from the value that the platform expects.",
        "声明字段与应有内容不一致。",
        "docs/spec/sealing.md 记录登记表");
}
