using System.Collections.Immutable;
using Trading.Grains.Shell;

namespace Trading.Grains.Assist;

/// <summary>
/// Refusals of language model requests, in order of precedence. Pages still work without the model's answer.
/// </summary>
public static class AssistRefusal
{
    private static readonly RefusalList Declare = new();

    public static readonly Refusal ModelOff = Declare.Conflict(
        "No language model is configured at this centre.", "本中心没有接入模型。", advice: Next.ContinueWithoutModel);

    public static readonly Refusal NothingForModel = Declare.Conflict(
        "There is no text for the language model to read. It cannot read scanned pages.",
        "没有可供模型阅读的文字；扫描件没有文字。",
        advice: Next.ContinueWithoutModel);

    public static readonly Refusal TooManyModelAnswers = Declare.Conflict(
        "The language model accepts at most 2,000 questions per subject, such as one evaluation or one draft "
        + "tender. This limit has been reached.",
        "就这件事已经问过模型两千次，不再询问。",
        advice: Next.ContinueWithoutModel);

    public static readonly Refusal ModelBusy = Declare.Unavailable(
        "The language model is busy with other questions. Ask again in a moment.",
        "模型正在回答其他问题，请稍后再问。",
        releasedStatus: 409);

    public static readonly Refusal ModelSilent = Declare.UpstreamFailed(
        "The language model did not answer in time. You can still use the rest of this page.",
        "模型没有按时答复；本页其他功能不受影响。",
        advice: Next.ContinueWithoutModel, releasedStatus: 409);

    public static readonly Refusal ModelAnswerWrong = Declare.UpstreamFailed(
        "The language model's answer cannot be shown, because it is too long or in the wrong format.",
        "模型的答复过长或者不符合约定的格式，不予显示。",
        advice: Next.ContinueWithoutModel, releasedStatus: 409);

    /// <summary>All refusals, in order of precedence.</summary>
    public static ImmutableArray<Refusal> All { get; } = Declare.InOrder;
}
