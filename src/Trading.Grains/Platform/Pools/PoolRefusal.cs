using Trading.Grains.Shell;

namespace Trading.Grains.Pools;

/// <summary>Refusals shared by the expert and agency pools.</summary>
public static class PoolRefusal
{
    private static readonly RefusalList Declare = new();

    public static readonly Refusal NotThisRole = Declare.Forbidden(
        "Your role cannot perform this action.", "该操作不属于此角色。");

    public static readonly Refusal NothingToAppeal = Declare.Conflict(
        "This performance assessment or its appeal was not found, or has already been handled. An assessment can be "
        + "appealed once, and the appeal can be decided once.",
        "没有这条考评记录，或者已经申诉、已有结论。",
        advice: Next.AwaitTask);

    public static readonly Refusal DecidedBySame = Declare.Forbidden(
        "The person who deducted the points cannot decide the appeal.",
        "扣分的人不得处理申诉。",
        advice: Next.AskColleague, releasedStatus: 409);

    public static readonly Refusal TimeMalformed = Declare.Invalid(
        "Enter an end date that is in the future and no more than five years from now.", "截止时间应在将来，且不超过五年。");

    public static readonly Refusal ReasonNeeded = Declare.Invalid(
        "Enter a reason of 1 to 500 characters.", "须写明理由（1 至 500 字）。");
}
