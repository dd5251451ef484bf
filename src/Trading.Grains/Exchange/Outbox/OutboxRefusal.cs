using Trading.Grains.Shell;

namespace Trading.Grains.Outbox;

/// <summary>Outbox refusals, in order of precedence.</summary>
public static class OutboxRefusal
{
    private static readonly RefusalList Declare = new();

    public static readonly Refusal NotThisActor = Declare.Forbidden(
        "You are not permitted to perform this action.", "当前操作人无权办理此事项。");

    public static readonly Refusal AnswerMalformed = Declare.Invalid(
        "Each delivery result must include the message's key, version and title, each as one line of at most 500 "
        + "characters.",
        "答复应写明报文标识、版本与名称，每项一行且不超过 500 个字符。");

    public static readonly Refusal NothingNew = Declare.Conflict(
        "There are no new message deliveries to record.", "没有新的报送。", advice: Next.NothingChanged);

    public static readonly Refusal MessageUnknown = Declare.NotFound(
        "This message was not found among those already sent.", "没有报送过这条报文。");

    public static readonly Refusal GoesAgainAlready = Declare.Conflict(
        "The message is already being resent.", "已在重新报送。", advice: Next.DoneByAnother);
}
