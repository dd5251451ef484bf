using System.Collections.Immutable;

namespace Trading.Web.Platform.Resources;

/// <summary>An unfamiliar term with a short definition.</summary>
internal sealed record TermDefinition(string Chinese, string English, string Meaning, string MeaningEnglish);

/// <summary>The terms that a page defines automatically if its texts use them.</summary>
internal static class TermDefinitionCatalog
{
    public static ImmutableArray<TermDefinition> All { get; } =
    [
        new("份额", "share", "一把密钥拆成几份，分给不同的人，每份叫一个份额。凑够约定的份数才能打开，单独一份什么也打不开。",
            "One of the parts into which a key is split among several people. An agreed number of them opens it; one alone opens nothing."),
        new("解密截止确认", "window-shut statement", "解密时间结束后由保管人签署的文书，列明哪些投标人按时解密。签署之后才开启报价，谁也不能看了别人的价再决定。",
            "A statement signed by the custodians after the decryption window, listing the bidders who released in time. "
            + "Prices are opened only then, so no bidder can decide after seeing them."),
        new("投标文件递交名单", "list of bids received", "截止时有效的密封文件的清单，由保管人签署；此后不能再增加或更换。",
            "The list of sealed files that were valid at the deadline, signed by the custodians. Nothing can be added or exchanged after it."),
        new("保管人", "custodian", "公告里写明的几个人，各保管一部分开启用的密钥。没有投标人本人，他们合起来也打不开。",
            "One of the people, named in the notice, who each keep a part of the key. Without the bidder, all of them together open nothing."),
        new("应急解密文件", "recovery file", "加密时保存到您电脑上的小文件。密钥丢了，凭它仍能解密；开标之前不要交给任何人。",
            "A small file, also called a seal record, that decrypts your bid if your key is lost. Keep it private until the opening."),
        new("本场开标密钥", "session key", "只用于这一场开标的密钥。见证人员与监督人员各保管一份，服务器重启后由双方共同恢复。",
            "A key used only for this opening. The attestation officer and the supervisor each hold a key share, from "
            + "which it is restored after a restart."),
        new("揭示", "reveal", "抽取时每一方先交出自己随机数的校验码（承诺），都交齐后才公开随机数（揭示），所以谁也不能左右结果。",
            "In a draw each party first submits the digest of its random number, and shows the number only when all have. So nobody can steer the result."),
        new("校验码", "digest", "由内容算出的 64 位字符，好比指纹：内容改动一个字，校验码就完全不同，从校验码却看不出内容。",
            "64 characters computed from a content, like a fingerprint: one changed letter gives another digest, and it tells nothing of the content."),
    ];
}
