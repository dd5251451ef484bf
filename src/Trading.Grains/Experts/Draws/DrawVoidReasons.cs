using System.Collections.Immutable;
using Trading.Grains.Rounds;
using Trading.Grains.Shell;

namespace Trading.Grains.Draws;

/// <summary>
/// 作废: the recorded causes that void a draw, each with its legal basis. docs/reference/refusals.md lists them after
/// the refusals.
/// </summary>
public static class DrawVoidReasons
{
    private const string RandomChoice = "招标投标法实施条例 第四十六条";

    private const string Secrecy = "招标投标法 第三十七条";

    public static ImmutableArray<Refusal> All { get; } =
    [
        Refusal.Of(
            DrawRules.TermsRefused,
            "The centre's officer or the supervisor rejected the conditions for drawing experts.",
            "抽取条件被退回。",
            RandomChoice),
        Refusal.Of(
            DrawRules.PoolNotLent,
            "The draw asked for experts from a region that has no current expert-sharing agreement.",
            "没有生效的共享协议，不能从条件所列的区域抽取。",
            "评标专家和评标专家库管理办法"),
        Refusal.Of(
            DrawRules.EarlierDrawForgotten,
            "This draw is void because it could have picked an expert twice: the list of experts drawn earlier for "
            + "the same committee is still sealed.",
            "同一评标委员会先前抽取的名单还没有启封，无法排除已抽中的人。",
            Secrecy),
        Refusal.Of(
            DrawRules.PoolTooSmall,
            "Too few experts were available for a random draw. It needs at least twice as many experts as "
            + "seats, and enough to fill all seats and reserve places.",
            "备选专家不足应抽人数的两倍，或者不足席位与候补之和：等于变相指定专家。",
            RandomChoice),
        Refusal.Of(
            DrawRules.WideningNeedless,
            "The draw was widened to a broader specialty although the original specialty had enough experts.",
            "本专业的备选专家已经足够，不得放宽到上一级专业。",
            RandomChoice),
        Refusal.Of(
            DrawRoundRules.EnvelopeMalformed,
            "The draw is void because a participant's encrypted random number, once decrypted, differed from the "
            + "number that the participant had locked in at the start.",
            "信封与承诺不符。",
            RandomChoice),
        Refusal.Of(
            DrawRoundRules.Withheld,
            "The draw is void because a participant missed the deadline for a step and the other participants could "
            + "not complete that step instead.",
            "没有按时完成，其他方也无法代为完成。",
            RandomChoice),
        Refusal.Of(
            DrawRules.SnapshotLost,
            "The draw is void because the server stopped before saving the result and lost the draw's temporary "
            + "list of eligible experts.",
            "系统在密封名单之前中断，只在内存中的备选名单已经失效。",
            Secrecy),
        Refusal.Of(DrawRules.ExpertsAppointed,
            "The draw is void because the tenderee appointed experts directly, on a statutory ground and with the "
            + "supervisor's approval.",
            "招标人依法直接确定专家，经监督部门会签；抽中的专家不再参加。", "招标投标法实施条例 第四十七条"),
        Refusal.Of(
            DrawRules.MeetingCancelled,
            "The centre and the supervisor jointly cancelled the evaluation before the list of experts was "
            + "unsealed.",
            "名单启封之前，两个保管方取消了本次评审。",
            "docs/concepts/procedure.md 抽取专家"),
        Refusal.Of(
            DrawRules.LotFailed,
            "The lot failed and will not be evaluated. Staff will tell the experts already invited not to attend.",
            "本标段已流标，不再评审；已通知的专家由通知员告知不必前来。",
            "招标投标法 第二十八条"),
    ];

    /// <summary>
    /// Returns the description for the code of a reason why a draw was voided; null if this release does not know the
    /// code.
    /// </summary>
    public static Refusal? Find(string cause) => All.FirstOrDefault(one => one.Code == cause);
}
