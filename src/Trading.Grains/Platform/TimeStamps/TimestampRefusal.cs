using Trading.Grains.Shell;

namespace Trading.Grains.TimeStamps;

/// <summary>Refusals of the timestamp register, in order of precedence.</summary>
public static class TimestampRefusal
{
    private static readonly RefusalList Declare = new();

    public static readonly Refusal NotThisActor = Declare.Forbidden(
        "You are not permitted to perform this action.", "当前操作人无权办理此事项。");

    public static readonly Refusal StampMalformed = Declare.Invalid(
        "This timestamp was not issued for a checkpoint of the public log.",
        "不是对日志检查点加盖的时间戳。",
        "RFC 3161",
        advice: Next.CheckTimestampService, releasedStatus: 409);

    public static readonly Refusal StampUnknown = Declare.NotFound(
        "The timestamp to be renewed was not found.",
        "没有可续盖的时间戳。",
        advice: Next.CheckTimestampService, releasedStatus: 409);

    public static readonly Refusal StampRefused = Declare.Conflict(
        "The timestamp cannot be verified. It must have a valid signature from a timestamp authority that this "
        + "centre trusts.",
        "时间戳无效：服务不在本中心认可之列，或者签名不成立。",
        "RFC 3161",
        advice: Next.CheckTimestampService);

    public static readonly Refusal MissedAlready = Declare.Conflict(
        "The timestamp service outage is already recorded.", "已经记录时间戳服务无应答。", advice: Next.DoneByAnother);
}
