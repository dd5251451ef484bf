using Trading.Grains.Shell;

namespace Trading.Grains.Rounds;

/// <summary>Refusals of commands in the three commit-and-reveal rounds that all random draws use.</summary>
public static class DrawRoundRefusal
{
    private static readonly RefusalList Declare = new();

    public static readonly Refusal DrawNotParty = Declare.Forbidden(
        "You are not a participant in this random draw.", "不是本次抽取的参与方。", "docs/spec/sealing.md D.2");

    public static readonly Refusal DrawRoundOver = Declare.Conflict(
        "You can take part in each round of the random draw only once, while that round is open.",
        "本轮已结束，或该方已完成。",
        "docs/spec/sealing.md D.2",
        advice: Next.SeeProjectPage);

    public static readonly Refusal DrawRoundNotBegun = Declare.Conflict(
        "This round of the draw has not begun.", "本轮尚未开始。", "docs/spec/sealing.md D.2", advice: Next.JoinDrawFirst);

    public static readonly Refusal DrawCommitmentEqual = Declare.Conflict(
        "Each participant must contribute their own secret random number to this draw. Yours duplicates another "
        + "participant's, so generate a new one.",
        "与其他方的承诺值相同。",
        "docs/spec/sealing.md D.2",
        advice: Next.StartStepAgain);

    public static readonly Refusal DrawRevealWrong = Declare.Invalid(
        "The random number that you revealed differs from the one that you locked in at the start of this draw.",
        "揭示值与承诺不符。",
        "docs/spec/sealing.md D.2");

    public static readonly Refusal DrawShareWrong = Declare.Invalid(
        "The partial key that you submitted cannot be used to recover that participant's encrypted random number in "
        + "this draw.",
        "份额与信封不符。",
        "docs/spec/sealing.md D.2");

    public static readonly Refusal DrawStillInTime = Declare.Conflict(
        "This participant still has time to complete the current round of the draw.",
        "该方本轮时间未到。",
        "docs/spec/sealing.md D.2",
        advice: Next.AwaitTime);

    public static readonly Refusal DrawEnvelopeMisaddressed = Declare.Invalid(
        "Your random number for this draw was encrypted with the wrong certificates. Encrypt the same number with "
        + "the other participants' current certificates and submit it again.",
        "信封不是封给其他各方现用证书的。请更正信封，以同一随机数重新承诺。",
        "docs/spec/sealing.md D.2",
        releasedStatus: 409);
}
