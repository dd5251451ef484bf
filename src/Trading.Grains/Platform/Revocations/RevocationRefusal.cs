using Trading.Grains.Shell;

namespace Trading.Grains.Revocations;

/// <summary>
/// The reasons for refusing a command that updates the certificate revocation lists (CRLs), in order of precedence.
/// </summary>
public static class RevocationRefusal
{
    private static readonly RefusalList Declare = new();

    public static readonly Refusal NotThisActor = Declare.Forbidden(
        "You are not permitted to perform this action.", "当前操作人无权办理此事项。");

    public static readonly Refusal RevocationListKnown = Declare.Conflict(
        "This certificate revocation list is already in use.", "该吊销列表已经在用。", advice: Next.DoneByAnother);

    public static readonly Refusal RevocationListOlder = Declare.Conflict(
        "This certificate revocation list was not loaded, because it is older than the one in use.",
        "所得吊销列表早于在用的列表，继续使用在用的列表。",
        "RFC 5280",
        advice: new(
            "由系统管理员向证书颁发机构核对吊销列表的地址。",
            "The system administrator checks the list's address with the certificate authority."));

    public static readonly Refusal RevocationListMissedAlready = Declare.Conflict(
        "The failure to obtain a revocation list from this address has already been recorded.",
        "已经记录该地址未能提供吊销列表。",
        advice: Next.DoneByAnother);
}
