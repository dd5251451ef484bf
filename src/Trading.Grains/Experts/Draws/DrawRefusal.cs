using System.Collections.Immutable;
using Trading.Grains.Rounds;
using Trading.Grains.Shell;

namespace Trading.Grains.Draws;

/// <summary>
/// Refusals of an expert draw, in order of precedence, as listed in docs/reference/refusals.md. Refusals of the
/// commit-reveal rounds are in <see cref="DrawRoundRefusal"/>.
/// </summary>
public static class DrawRefusal
{
    private static readonly RefusalList Declare = new();

    public static readonly Refusal DrawUnknown = Declare.NotFound(
        "There is no expert draw with this number.", "没有该编号的抽取。");
    public static readonly Refusal DrawOpenedAlready = Declare.Conflict(
        "An expert draw with this number already exists.", "该编号的抽取已经录入。", advice: Next.CheckExistingRecord);
    public static readonly Refusal DrawRoleOther = Declare.Forbidden(
        "Your role cannot perform this action on an expert draw.", "抽取的该操作不属于此角色。");
    public static readonly Refusal DrawPartyOther = Declare.Forbidden(
        "Your organisation is not a participant in this expert draw.", "该人员所在单位不是本次抽取的参与方。", "招标投标法 第三十七条");
    public static readonly Refusal DrawStageOther = Declare.Conflict(
        "This action is not available at the current stage of the expert draw.",
        "抽取不在该操作的阶段。",
        "docs/spec/sealing.md 抽取",
        advice: Next.ReloadDrawRoom);
    public static readonly Refusal DrawTermsMalformed = Declare.Invalid(
        "One of the conditions for drawing experts is missing or invalid.", "抽取条件不完整或者格式不对。", "招标投标法实施条例 第四十六条");
    public static readonly Refusal RoomNamed = Declare.Invalid(
        "Remove the room and seat from the evaluation's location. Drawn experts may be told only the trading "
        + "centre's address.",
        "抽中的专家只被告知中心地址：地点不写评标室和席位。",
        "公共资源交易中心招标投标现场管理暂行办法 第十一条");
    public static readonly Refusal RecusedIsPerson = Declare.Invalid(
        "Only organisations can be excluded from an expert draw. An individual expert must declare their own "
        + "conflict of interest.",
        "回避单位只能是单位；专家本人需要回避的，由本人提出。",
        "招标投标法实施条例 第四十六条",
        advice: Next.CorrectEntries, releasedStatus: 409);
    public static readonly Refusal DrawTermsOther = Declare.Invalid(
        "The terms that you are signing differ from those recorded for this expert draw or direct appointment.",
        "与已录入的抽取条件不一致。",
        "docs/concepts/procedure.md 抽取专家");
    public static readonly Refusal DrawPoolNotLent = Declare.Conflict(
        "Experts in this specialty cannot be drawn from that region without a current expert-sharing agreement.",
        "没有生效的共享协议，不能从该区域抽取这一专业的专家。",
        "评标专家和评标专家库管理办法",
        advice: Next.ChangeDrawConditions);
    public static readonly Refusal NothingToSupplement = Declare.Conflict(
        "Additional experts can be drawn only for seats that the original draw left vacant, and only one "
        + "supplementary draw can run at a time.",
        "被补充的抽取不缺这样的席位，或者已经在补充抽取。",
        "招标投标法实施条例 第四十六条",
        advice: Next.ReloadDrawRoom);
    public static readonly Refusal NothingToWiden = Declare.Conflict(
        "The expert draw cannot be widened to a broader specialty, because this specialty has enough available "
        + "experts.",
        "本专业的备选专家已经足够，不能放宽到上一级专业。",
        "招标投标法实施条例 第四十六条",
        advice: Next.ReloadDrawRoom);
    public static readonly Refusal DrawPoolTooSmall = Declare.Conflict(
        "Too few experts are available in this specialty. A draw needs at least twice as many experts as seats, "
        + "and enough to fill all seats and reserve places.",
        "该专业现有的备选专家不足席位的两倍，或者不足席位与候补之和：这样抽取必然作废。减少人数、借入其他区域的专家，或者写明理由放宽到上一级专业。",
        "招标投标法实施条例 第四十六条",
        advice: Next.ChangeDrawConditions);
    public static readonly Refusal DrawTooEarly = Declare.Conflict(
        "It is too early to draw: experts must be drawn shortly before the evaluation.",
        "未到抽取时间：专家应在评审前较短时间内抽取。",
        "财库〔2016〕198号；docs/concepts/procedure.md 抽取专家",
        advice: Next.AwaitTime);
    public static readonly Refusal MeetingBeforeOpening = Declare.Conflict(
        "The evaluation cannot be scheduled before the bid opening.",
        "评审时间早于开标时间。",
        "招标投标法 第三十四条；docs/concepts/procedure.md 抽取专家",
        advice: Next.ChangeDrawConditions);
    public static readonly Refusal NothingToEvaluate = Declare.Conflict(
        "This lot has no pending evaluation.",
        "本标段没有待进行的评审。",
        "docs/concepts/procedure.md 抽取专家",
        advice: Next.SeeProjectPage);
    public static readonly Refusal DrawTooLate = Declare.Conflict(
        "The evaluation's start time has already passed. An expert draw needs a start time in the future.",
        "评审时间已到。",
        "docs/concepts/procedure.md 抽取专家",
        advice: Next.ChangeDrawConditions);
    public static readonly Refusal DrawJoinedAlready = Declare.Conflict(
        "Someone has already joined this expert draw in your role. That person must complete the draw with their "
        + "own certificate.",
        "本方已经有人参加，其他方的信封可能已经封给该证书。",
        "docs/spec/sealing.md 抽取",
        advice: Next.DoneByAnother);
    public static readonly Refusal DrawCertificateOther = Declare.Forbidden(
        "Use the same encryption certificate that was used to join this expert draw. The other participants "
        + "encrypted their data for that certificate.",
        "与本方参加抽取时登记的加密证书不是同一张，其他方的信封封给的是那一张：请换用那一张。",
        "docs/spec/sealing.md 抽取",
        releasedStatus: 409);
    public static readonly Refusal DrawSecretReused = Declare.Invalid(
        "The secret random number that you contributed to this draw was already revealed in another draw. Generate "
        + "a new one.",
        "该随机数已在另一次抽取中揭示，请重新生成。",
        "docs/spec/sealing.md 抽取",
        releasedStatus: 409);
    public static readonly Refusal DrawHeaderWrong = Declare.Invalid(
        "The list of drawn experts must be encrypted for both the centre and the supervisor.",
        "密封名单没有封给中心与监督部门。",
        "docs/spec/sealing.md 密封名单",
        advice: Next.StartStepAgain, releasedStatus: 409);
    public static readonly Refusal SeatNotCalled = Declare.Conflict(
        "This expert cannot be invited yet. Reserve experts must be invited in the order in which they were drawn.",
        "还没有轮到该序号：候补严格按抽取顺序递补。",
        "招标投标法实施条例 第四十六条",
        advice: Next.ReloadDrawRoom);
    public static readonly Refusal SeatAnsweredAlready = Declare.Conflict(
        "This expert has already replied to the invitation to evaluate.", "该序号已经答复。", advice: Next.DoneByAnother);
    public static readonly Refusal SeatToldAlready = Declare.Conflict(
        "This expert has already been invited to the evaluation and still has time to reply.",
        "该序号已经通知，正在等待答复。",
        advice: Next.DoneByAnother);
    public static readonly Refusal AnswerTimeRuns = Declare.Conflict(
        "An expert cannot be skipped before being notified or while there is still time to reply.",
        "没有通知过，或者答复时限未到，不得递补。",
        "招标投标法实施条例 第四十六条",
        advice: Next.AwaitTime);
    public static readonly Refusal DrawReasonNeeded = Declare.Invalid(
        "Enter a reason as one line of 1 to 500 characters. Reprinting a result sheet also requires a reason.",
        "须写明理由（一行，1 至 500 字）；已打印过的结果单，没有理由不得加印。",
        advice: Next.CorrectEntries, releasedStatus: 409);
    public static readonly Refusal ReprintNeedsOther = Declare.Forbidden(
        "You cannot approve your own request to reprint the expert draw's result. The other party (the centre or "
        + "the supervisor) must approve it and print the copy.",
        "您已提出加印，须由另一保管方确认并打印。",
        "docs/spec/sealing.md 密封名单",
        advice: Next.ContactOtherKeyHolder, releasedStatus: 409);
    public static readonly Refusal UndoTooLate = Declare.Conflict(
        "An expert's reply to an invitation can be undone only within one minute, and only before the next expert "
        + "is notified.",
        "只能在一分钟之内、下一位还没有通知之前撤销。",
        advice: Next.ReloadDrawRoom);
    public static readonly Refusal CheckedInAlready = Declare.Conflict(
        "This expert has already checked in.", "该专家已经签到。", advice: Next.AlreadyDone);
    public static readonly Refusal LetterMissing = Declare.Conflict(
        "This draw has no sealed letter listing the drawn experts.", "这次抽取没有密封函。", advice: Next.ReloadDrawRoom);
    public static readonly Refusal LetterSentAlready = Declare.Conflict(
        "You or a colleague has already approved printing this copy of the sealed letter listing the drawn experts.",
        "本方已经确认打印这一份。",
        advice: Next.DoneByAnother);
    public static readonly Refusal LetterPrinterOther = Declare.Conflict(
        "The centre and the supervisor must choose the same printer for the sealed letter listing the drawn "
        + "experts.",
        "另一方选的是另一台打印机：双方须选同一台。",
        advice: Next.ContactOtherKeyHolder);
    public static readonly Refusal LetterStepOther = Declare.Conflict(
        "The print job for the sealed letter listing the drawn experts is not at a stage that allows this action.",
        "这一份密封函不在该步骤。",
        advice: Next.ReloadDrawRoom);
    public static readonly Refusal AppointmentCaseOther = Declare.Invalid(
        "Experts must be drawn at random. Direct appointment is allowed only in the cases listed by law.",
        "专家应当随机抽取；法律只允许在所列的情形下直接确定。",
        "招标投标法实施条例 第四十六条、第四十七条",
        advice: Next.CorrectEntries, releasedStatus: 409);
    public static readonly Refusal NothingAsked = Declare.Conflict(
        "There is no pending request to appoint experts directly.", "没有人提出，或者已经有了结论。", advice: Next.ReloadDrawRoom);
    public static readonly Refusal CancellationNeedsOther = Declare.Forbidden(
        "You cannot confirm your own request to cancel the evaluation. The other party (the centre or the "
        + "supervisor) must confirm it.",
        "您已提出取消评审，须由另一保管方确认。",
        advice: Next.ContactOtherKeyHolder, releasedStatus: 409);
    public static readonly Refusal MeetingStands = Declare.Conflict(
        "The evaluation can be rescheduled only if it was due to take place while the tender was suspended.",
        "评审时间没有落在暂停期内，不另定时间。",
        "docs/concepts/supervision/complaints.md 暂停",
        advice: Next.ReloadDrawRoom);
    public static readonly Refusal UnsealTooEarly = Declare.Conflict(
        "The list of drawn experts cannot be unsealed until 30 minutes before the evaluation.",
        "评审开始前三十分钟之内方可启封。",
        "招标投标法 第三十七条",
        advice: Next.AwaitTime);
    public static readonly Refusal HalfReleasedAlready = Declare.Conflict(
        "Your part of the key that decrypts the list of drawn experts has already been submitted.",
        "该保管方已启封自己的一半。",
        advice: Next.AlreadyDone);
    public static readonly Refusal NamesHalfWrong = Declare.Invalid(
        "The partial key that you submitted is not the one issued to you for decrypting this list of experts.",
        "不是封给该保管方的内容。",
        "docs/spec/sealing.md 密封名单");
    public static readonly Refusal NamesWrong = Declare.Invalid(
        "The unsealed list of experts does not match the result of the draw.",
        "名单与抽中的序号不符。",
        "docs/spec/sealing.md 密封名单",
        advice: Next.StartStepAgain, releasedStatus: 409);

    /// <summary>All refusals, in order of precedence.</summary>
    public static ImmutableArray<Refusal> All { get; } = Declare.InOrder;
}
