using Trading.Grains.Shell;

namespace Trading.Grains.Openings;

/// <summary>The opening service's refusals, in order of precedence.</summary>
public static class OpeningRefusal
{
    private static readonly RefusalList Declare = new();

    public static readonly Refusal CustodianCertificatesExpire = Declare.Conflict(
        "Too few key custodians have a signing certificate that is valid at the time of the bid opening. They "
        + "must renew their certificates first.",
        "开标时签名证书仍然有效的保管人不足，请保管人先更新证书。");

    public static readonly Refusal CentreCertificateExpires = Declare.Conflict(
        "The centre's certificate expires before decryption would end. Renew it, then start the opening.",
        "交易中心的证书将在解密结束之前到期，请更新证书后再开标。");

    public static readonly Refusal SealedBidDamaged = Declare.Conflict(
        "A sealed bid is damaged in storage, so the opening has not begun. Ask the system administrator to repair it "
        + "from a backup.",
        "有密封的投标文件在存储中损坏，开标尚未开始。请系统管理员用备份修复后再开标。");

    public static readonly Refusal NoSession = Declare.NotFound(
        "The required opening or evaluation session has not been started for this lot.",
        "该标段没有开标会话。",
        "docs/spec/sealing.md C.3");

    public static readonly Refusal SessionClosed = Declare.Conflict(
        "The session cannot continue, because the server was restarted. The attestation officer and the "
        + "supervisor must submit their shares of the session key.",
        "系统已重启，须由见证人与监督人共同确认恢复开标。",
        "docs/spec/sealing.md C.3",
        advice: new(
            "请主持人联系见证人和监督人，在开标室办理。",
            "The host should ask the witness and the supervisor to do this in the opening room."));

    public static readonly Refusal SessionOpen = Declare.Conflict(
        "The session does not need to be restored, because the server still has its key.",
        "开标没有中断，无需恢复。",
        "docs/spec/sealing.md C.3",
        advice: Next.DoneByAnother);

    public static readonly Refusal KeeperUnfit = Declare.Invalid(
        "Each key-share holder must have the required role and a valid encryption certificate.",
        "保管人证书不是该角色人员的有效加密证书。",
        "docs/spec/sealing.md C.3");

    public static readonly Refusal HalfWrong = Declare.Invalid(
        "The submitted key share is not the one issued to your role for this session.",
        "提交的并非所保管的那一份开标密钥。",
        "docs/spec/sealing.md C.3");

    public static readonly Refusal EnvelopeUnreadable = Declare.Invalid(
        "The submitted data cannot be read. It must be encrypted for the current session and have the expected "
        + "content.",
        "信封无法用本场开标密钥打开，或内容不符。",
        "docs/spec/sealing.md C.3");

    public static readonly Refusal CopyMissing = Declare.Invalid(
        "The unencrypted copy of the bid was not uploaded completely. Upload it again.",
        "明文副本未完整上传。",
        "电子招标投标办法 第三十一条");

    public static readonly Refusal LogBehind = Declare.Conflict(
        "Some earlier events have not been published in the public log yet. Try again after the log's next "
        + "update.",
        "公开日志尚未包含此前全部操作，请在下一批次后再开始。",
        "docs/spec/sealing.md E");
}
