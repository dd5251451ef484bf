using Trading.Grains.Shell;

namespace Trading.Grains.Rounds;

/// <summary>Refusals of commands in the three commit-and-reveal rounds that all random draws use.</summary>
public static class DrawRoundRefusal
{
    public static readonly Refusal DrawNotParty = new(
        nameof(DrawNotParty), "This person is not a party to this draw.", "不是本次抽取的参与方。", "docs/sealing.md D.2");

    public static readonly Refusal DrawRoundOver = new(
        nameof(DrawRoundOver), "This round of the draw is over, or this party has already completed it.", "本轮已结束，或该方已完成。", "docs/sealing.md D.2");

    public static readonly Refusal DrawRoundNotBegun = new(
        nameof(DrawRoundNotBegun), "This round of the draw has not begun.", "本轮尚未开始。", "docs/sealing.md D.2");

    public static readonly Refusal DrawCommitmentEqual = new(
        nameof(DrawCommitmentEqual), "Another party has committed the same value.", "与其他方的承诺值相同。", "docs/sealing.md D.2");

    public static readonly Refusal DrawRevealWrong = new(
        nameof(DrawRevealWrong), "The revealed value does not match the commitment.", "揭示值与承诺不符。", "docs/sealing.md D.2");

    public static readonly Refusal DrawShareWrong = new(
        nameof(DrawShareWrong), "The share does not match the envelope.", "份额与信封不符。", "docs/sealing.md D.2");

    public static readonly Refusal DrawStillInTime = new(
        nameof(DrawStillInTime), "The party's time for this round has not run out yet.", "该方本轮时间未到。", "docs/sealing.md D.2");

    public static readonly Refusal DrawEnvelopeMisaddressed = new(
        nameof(DrawEnvelopeMisaddressed),
        "The envelope is not addressed to the other parties' certificates. Commit the same secret with a corrected envelope.",
        "信封不是封给其他各方现用证书的。请更正信封，以同一随机数重新承诺。", "docs/sealing.md D.2");
}
